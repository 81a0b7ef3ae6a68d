// SPDX-License-Identifier: BSL-1.0
// The digests in a manifest depend on no secret and on no checkout.
#include "support/answers.hpp"
#include "support/folder_contents.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <set>
#include <string>

namespace block_digests_tests {

using namespace tfpp;
using tfpp_test::says;
using Folder = tfpp_test::ScratchDirectory;

Root with_secret(const std::string& path, const std::string& rest) {
  return Root(path).file("main.tf",
                         "variable s { sensitive = true }\nvariable t { sensitive = true }\n"
                         "variable env { default = \"d\" }\n" +
                             rest);
}

std::string keyed_by(const std::string& keys) {
  return "resource a_b c { for_each = nonsensitive(toset(" + keys + ")) }";
}

BOOST_AUTO_TEST_SUITE(block_digests)

BOOST_AUTO_TEST_CASE(the_manifest_does_not_depend_on_a_password_that_reaches_an_output) {
  const auto manifest_with = [](const std::string& password) {
    const Root net = with_secret(
        "net", "resource a_b db { password = var.s }\noutput z { value = a_b.db.names }");
    Root app("app");
    app.add(Resource("a_b", "c").for_each(fn::toset(app.read(net).attr("z"))));
    const Folder out;
    out.write({{"net/terraform.tfvars", "s = \"" + password + '"'}});
    Project().add(net, app).save(out.path());
    return tfpp_test::read_file(out.path() / ".tfpp-manifest.json");
  };
  BOOST_TEST(manifest_with("one") == manifest_with("two"));
}

BOOST_AUTO_TEST_CASE(the_manifest_is_the_same_in_every_checkout) {
  const Folder sources;
  const Folder out;
  const auto manifest_with = [&](const std::string& line_end) {
    sources.write({{"users.yaml", "- ann" + line_end + "- bo" + line_end}});
    out.write({{"a/prod.tfvars", "env = \"p\"" + line_end}});
    const Root root =
        with_secret("a", keyed_by(R"(concat([var.env], yamldecode(file("users.yaml"))))"))
            .copy("users.yaml", sources.path() / "users.yaml");
    BOOST_TEST(Project().add(root).save(out.path(), tfpp_test::accepting_all()).moves.empty());
    return tfpp_test::read_file(out.path() / ".tfpp-manifest.json");
  };
  const std::string first = manifest_with("\n");
  out.write({{"a/users.yaml", "- ann\r\n- bo\r\n"}, {"a/secrets.auto.tfvars", R"(s = "x")"}});
  BOOST_TEST(manifest_with("\r\n") == first);
}

BOOST_AUTO_TEST_CASE(a_file_named_like_working_data_leaves_the_digests_of_release_0_7) {
  const Folder out;
  out.write({{".terraform-version", "1.1\n"}, {"h/a.txt", "a\n"}});
  const Root app = Root("app").file("h.tf", R"(
    resource terraform_data b { for_each = fileset("..", "*/a.txt") }
    resource terraform_data c { for_each = toset([file("../.terraform-version")]) })");
  Project().add(app).save(out.path());
  BOOST_TEST(says(tfpp_test::read_file(out.path() / ".tfpp-manifest.json"),
                  {"5c27f6b7b9718f28", "6c6b7671cc318b2d"}));
}

BOOST_AUTO_TEST_CASE(each_value_of_a_variable_file_reaches_the_digest_of_its_blocks) {
  const Root app = Root("app").file("main.tf", R"(
    variable a {}
    variable b {}
    variable c {}
    locals { size = var.a }
    resource a_b through_local { count = local.size }
    resource a_b of_two { count = var.b + var.c })");
  std::set<std::string> manifests;
  for (const char* values : {"a = 1\nb = 1\nc = 1", "a = 2\nb = 1\nc = 1", "a = 1\nb = 2\nc = 1",
                             "a = 1\nb = 1\nc = 2"}) {
    const Folder out;
    out.write({{"app/prod.tfvars", values}});
    Project().add(app).save(out.path());
    BOOST_TEST(manifests.insert(tfpp_test::read_file(out.path() / ".tfpp-manifest.json")).second,
               values);
  }
}

BOOST_AUTO_TEST_CASE(the_digest_of_a_reader_has_only_the_values_of_the_output_that_it_reads) {
  const auto digest_with = [](const std::string& values) {
    const Root base = Root("base").add(Variable("a"), Variable("b"), Output("a").value(var("a")),
                                       Output("b").value(var("b")));
    Root app("app");
    app.add(Resource("a_b", "reader").count(app.read(base).attr("a")));
    const Folder out;
    out.write({{"base/prod.tfvars", values}});
    Project().add(base, app).save(out.path());
    const std::string manifest = tfpp_test::read_file(out.path() / ".tfpp-manifest.json");
    const std::size_t start = manifest.find("\"a_b.reader\"");
    return manifest.substr(start, manifest.find('\n', start) - start);
  };
  BOOST_TEST(digest_with("a = 1\nb = 1") == digest_with("a = 1\nb = 2"));
  BOOST_TEST(digest_with("a = 1\nb = 1") != digest_with("a = 2\nb = 1"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace block_digests_tests
