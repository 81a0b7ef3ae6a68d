// SPDX-License-Identifier: BSL-1.0
// An edit by hand of a secret that changes instances is reported, or was announced as one that no
// save can see.
#include "support/folder_contents.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace block_digests_tests {

using namespace tfpp;
using tfpp_test::says;
using Folder = tfpp_test::ScratchDirectory;

std::string said_by(const Project& project, const Folder& out) {
  SaveReport report = project.save(out.path(), {.moves = MoveHistory{}});
  report.written.clear();
  return report.text();
}

bool doubts(const std::string& text) { return says(text, {"no save can tell", "a_b.c"}); }
bool is_silent(const std::string& text) { return text.starts_with("0 written"); }

Root with_secret(const std::string& path, const std::string& rest) {
  return Root(path).file("main.tf",
                         "variable s { sensitive = true }\nvariable t { sensitive = true }\n"
                         "variable env { default = \"d\" }\n" +
                             rest);
}

std::string keyed_by(const std::string& keys) {
  return "resource a_b c { for_each = nonsensitive(toset(" + keys + ")) }";
}

std::string exporting(const std::string& value) {
  return "output z {\nvalue = " + value + "\nsensitive = true\n}";
}

BOOST_AUTO_TEST_SUITE(block_digests)

BOOST_AUTO_TEST_CASE(a_secret_that_other_values_select_from_is_announced_by_each_save) {
  for (const std::string& block :
       {keyed_by(R"(terraform.workspace == "prod" ? var.s : [])"),
        keyed_by(R"(var.env == "only with -var" ? var.s : [])"),
        keyed_by("var.s[terraform.workspace]"), keyed_by(R"([for u in var.s : "${var.env}-${u}"])"),
        keyed_by("setintersection(var.s, var.t)"), keyed_by("data.a_b.d.names"),
        std::string("resource terraform_data r { triggers_replace = var.s }\n") +
            keyed_by("[terraform_data.r.id]")}) {
    BOOST_TEST_INFO_SCOPE(block);
    const Project project = Project().add(with_secret("a", "data a_b d { key = var.s }\n" + block));
    const Folder out;
    BOOST_TEST(is_silent(said_by(project, out)));
    out.write({{"a/secret.tfvars", R"(s = ["hunter"])"}});
    const std::string text = said_by(project, out);
    BOOST_TEST((doubts(text) && says(text, {"root a"}) && !says(text, {"hunter"})), text);
    BOOST_TEST(doubts(said_by(project, out)));
  }
}

BOOST_AUTO_TEST_CASE(a_secret_that_decides_alone_is_followed_without_a_warning) {
  const Root root = with_secret("a", R"(module m {
source = "./m"
count = terraform.workspace == "prod" ? 1 : 0
s = var.s
}
resource a_b other {
count = var.env == "p" ? 1 : 0
password = var.s
})")
                        .file("m/main.tf", "variable s {}\n" + keyed_by("var.s"));
  const Folder out;
  out.write({{"a/terraform.tfvars", R"(s = ["ann"])"}});
  BOOST_TEST(is_silent(said_by(Project().add(root), out)));
  out.write({{"a/terraform.tfvars", R"(s = ["bob"])"}});
  BOOST_TEST(says(said_by(Project().add(root), out), {"module.m.a_b.c cannot be compared"}));
}

BOOST_AUTO_TEST_CASE(a_block_is_announced_whichever_save_brings_it) {
  const std::string selected = keyed_by(R"(var.env == "p" ? var.s : [])");
  for (const bool has_moves : {true, false}) {
    const Folder out;
    out.write({{"a/terraform.tfvars", R"(s = ["ann"])"}});
    said_by(Project().add(with_secret("a", has_moves ? keyed_by("var.s") : "")), out);
    const Project next = Project().add(with_secret("a", selected));
    BOOST_TEST(doubts(has_moves ? said_by(next, out) : next.save(out.path()).text()));
  }
  const Folder out;
  out.write(
      {{"old/main.tf",
        "variable env {}\nvariable s {\nsensitive = true\ndefault = [\"ann\"]\n}\n" + selected}});
  BOOST_TEST(doubts(said_by(Project().add(Root("a")), out)));
}

BOOST_AUTO_TEST_CASE(a_secret_from_another_root_is_announced) {
  const auto said_of = [](const std::string& output, const std::string& passed) {
    const Root net = with_secret("net", exporting(output));
    Root middle("middle");
    middle.add(Output("y").value(middle.read(net).attr("z")).sensitive());
    Root app("app");
    app.add(Resource("a_b", "c")
                .for_each(fn::toset(app.read(passed == "y" ? middle : net).attr(passed))));
    const Folder out;
    out.write({{"net/prod.tfvars", R"(s = ["ann"])"}});
    const Project project = Project().add(net, middle, app);
    return said_by(project, out);
  };
  BOOST_TEST(doubts(said_of("var.s", "z")));
  BOOST_TEST(doubts(said_of("var.s", "y")));
  BOOST_TEST(doubts(said_of(R"(terraform.workspace == "prod" ? var.s : [])", "z")));
}

BOOST_AUTO_TEST_CASE(a_reader_of_one_of_several_secrets_is_announced) {
  const Folder out;
  out.write({{"a/terraform.tfvars", R"(s = ["ann"])"},
             {"b/terraform.tfvars", R"(s = ["bob"])"},
             {"old/main.tf", "data terraform_remote_state b { backend = \"local\" }\n" +
                                 keyed_by("data.terraform_remote_state.b.outputs.z")}});
  BOOST_TEST(doubts(said_by(
      Project().add(with_secret("a", exporting("var.s")), with_secret("b", exporting("var.s"))),
      out)));
}

BOOST_AUTO_TEST_CASE(the_manifest_does_not_depend_on_a_password_that_reaches_an_output) {
  const auto manifest_with = [](const std::string& password) {
    const Root net = with_secret(
        "net", "resource a_b db { password = var.s }\noutput z { value = a_b.db.names }");
    Root app("app");
    app.add(Resource("a_b", "c").for_each(fn::toset(app.read(net).attr("z"))));
    const Folder out;
    out.write({{"net/terraform.tfvars", "s = \"" + password + '"'}});
    BOOST_TEST(doubts(said_by(Project().add(net, app), out)));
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
    BOOST_TEST(Project().add(root).save(out.path(), {.moves = MoveHistory{}}).moves.empty());
    return tfpp_test::read_file(out.path() / ".tfpp-manifest.json");
  };
  const std::string first = manifest_with("\n");
  out.write({{"a/users.yaml", "- ann\r\n- bo\r\n"}, {"a/secrets.auto.tfvars", R"(s = "x")"}});
  BOOST_TEST(manifest_with("\r\n") == first);
}

BOOST_AUTO_TEST_CASE(a_file_named_like_working_data_leaves_the_digests_of_release_0_7) {
  const Folder out;
  out.write({{".terraform-version", "1.1\n"}, {"h/a.txt", "a\n"}, {"app/h.tf", R"(
    resource terraform_data b { for_each = fileset("..", "*/a.txt") }
    resource terraform_data c { for_each = toset([file("../.terraform-version")]) })"}});
  said_by(Project().add(Root("app").file("gen.tf", Document())), out);
  BOOST_TEST(says(tfpp_test::read_file(out.path() / ".tfpp-manifest.json"),
                  {"5c27f6b7b9718f28", "6c6b7671cc318b2d"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace block_digests_tests
