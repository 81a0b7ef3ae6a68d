// SPDX-License-Identifier: BSL-1.0
// A forgotten reference is never saved as text, by a document or by a project.
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/fill.hpp>
#include <tfpp/ostream.hpp>
#include <tfpp/project.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <map>
#include <sstream>
#include <string>

namespace references_in_text_tests {

using namespace tfpp;
using tfpp_test::rejects;

Document with_text(const ValueView& text) {
  return Document().add(Variable("pw"), Resource("acme_vm", "a").set("data", text));
}

bool throws(const auto& call) {
  return static_cast<bool>(rejects(call, {"Terraform never evaluates a C++ string"}));
}
bool is_rejected(const Document& document) {
  return throws([&] { return to_json(document); });
}

struct Request {
  std::string url;
};

BOOST_AUTO_TEST_SUITE(references_in_text)

BOOST_AUTO_TEST_CASE(in_a_document_alone_the_shape_decides) {
  for (const char* text : {"${aws_instance.web.public_ip}", "${aws_instance.web[0].id}",
                           "${acme_disk.a.id}", "${module.vpc.vpc_id}", "${data.aws_ami.base.id}",
                           "${local.server.port}", "var.pw", R"(${file("init.sh")})"})
    BOOST_TEST(is_rejected(with_text(text)), text);
  for (const char* text :
       {"${api_response.body.id}", "${http_res.body.id}", "${data.amount}", "${user.name}",
        "${module.exports}", "${self.location}", "${tag.key}", "var.other", "local.example.com",
        "${file(./serverless.yml)}", "${file(item.path)}"})
    BOOST_TEST(!is_rejected(with_text(text)), text);
  BOOST_TEST(!is_rejected(with_text(as_is("var.pw"))));
}

BOOST_AUTO_TEST_CASE(self_and_an_iterator_count_where_they_exist) {
  const Resource vm("t_vm", "a");
  BOOST_TEST(is_rejected(Document().add(
      Resource(vm).provisioner(Provisioner("local-exec").set("command", "echo ${self.id}")))));
  BOOST_TEST(is_rejected(Document().add(Resource(vm).dynamic(
      Dynamic("tag").for_each(var("tags")).content({{"key", "${tag.key}"}})))));
}

BOOST_AUTO_TEST_CASE(a_printed_expression_or_document_shows_the_mistake) {
  std::ostringstream script;
  script << "ENV=" << var("env") << ' ' << tmpl("a-{}", var("env")) << ' ' << Value(var("b"));
  BOOST_TEST(script.str() == "ENV=${var.env} a-${var.env} ${var.b}");
  std::ostringstream file;
  file << with_text(script.str());
  BOOST_TEST(tfpp_test::says(file.str(), {"never evaluates", "\"resource\""}));
}

BOOST_AUTO_TEST_CASE(a_project_throws_for_what_terraform_would_resolve) {
  const auto is_refused = [](const char* text, const char* by_hand = "") {
    const tfpp_test::ScratchDirectory folder;
    folder.write({{"app/own.tf", by_hand}});
    const Project project = Project().add(Root("app").add(with_text(text)));
    const bool has_thrown = throws([&] { return project.save(folder.path()); });
    const Diagnostics found = check(Project(project).laid_over(folder.path()));
    BOOST_TEST(found.text().contains("never evaluates") == has_thrown, text);
    BOOST_TEST(testing::round_trips(project));
    return has_thrown;
  };
  BOOST_TEST(is_refused("${var.undeclared}"));
  BOOST_TEST(is_refused("${path.module}"));
  BOOST_TEST(!is_refused("${local.server.port}"));
  BOOST_TEST(is_refused("${local.server.port}", "locals { server = {} }"));
  BOOST_TEST(!is_refused("${aws_vpc.main.id}"));
  BOOST_TEST(is_refused("${other_vpc.main.id}", "resource other_vpc main {}"));
  BOOST_TEST(!is_refused("${each.key}"));
  BOOST_TEST(!is_refused("var.db_password"));
  BOOST_TEST(is_refused("var.db_password", "variable db_password {}"));
  BOOST_TEST(!is_refused("other_vpc.main.id"));
  BOOST_TEST(is_refused("other_vpc.main.id", "resource other_vpc main {}"));
}

BOOST_AUTO_TEST_CASE(data_for_a_template_is_never_checked) {
  const Document model = Document().add(Variable("url"), Output("o").value(var("url")));
  const std::string url = "http://a:${local.server.port}";
  const std::map<std::string, std::string> map{{"url", url}};
  BOOST_TEST(to_json(render_template(model, Request{url})).contains("a:$${local.server.port}"));
  BOOST_TEST(to_json(render_template(model, map)).contains("a:$${local.server.port}"));
  BOOST_TEST(throws([&] { return render_template(model, {{"url", url}}); }));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace references_in_text_tests
