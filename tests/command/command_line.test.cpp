// SPDX-License-Identifier: BSL-1.0
// End-to-end tests of the `tfpp` executable.
#include "command/tested_command.hpp"
#include "support/fake_program.hpp"
#include "support/preconditions.hpp"
#include "support/process.hpp"
#include "support/scratch_directory.hpp"
#include <tfpp/source_map.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>
#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace command_line_tests {

namespace json = boost::json;
using tfpp_test::Files;
using tfpp_test::ProcessResult;

ProcessResult tfpp(std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), tfpp_test::tested_command());
  return tfpp_test::run_process(arguments, tfpp_test::environment_without("NO_COLOR"));
}

/// Runs the tool with `text` as its standard input.
ProcessResult tfpp_with_input(const std::string& arguments, const std::string& text) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"input", text}});
  const std::string command =
      tfpp_test::tested_command() + " " + arguments + " <" + (folder.path() / "input").string();
  return tfpp_test::run_process({"sh", "-c", command}, tfpp_test::environment_without("NO_COLOR"));
}

bool has(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

/// A temporary directory with the given files.
struct Folder {
  tfpp_test::ScratchDirectory directory{};
  explicit Folder(const Files& files) { directory.write(files); }
  [[nodiscard]] std::string path(std::string_view name = "") const {
    return name.empty() ? directory.path().string() : (directory.path() / name).string();
  }
};

constexpr const char* unformatted = R"({"output": {"o": {"value": "${var.x}"}},
 "variable": {"x": {}}})";
constexpr const char* formatted_text =
    "{\n  \"output\": {\n    \"o\": {\n      \"value\": \"${var.x}\"\n    }\n  },\n"
    "  \"variable\": {\n    \"x\": {}\n  }\n}\n";
constexpr const char* faulty = R"({"output": {"o": {"value": "${var.x}"}}})";

BOOST_AUTO_TEST_SUITE(command_line)

BOOST_AUTO_TEST_CASE(explain_adds_source_lines_to_terraforms_output) {
  const Folder folder({});
  const auto wrong = tfpp::Output("o").value(tfpp::var("missing"));
  tfpp::Document().add(wrong).save(folder.path("main.tf.json"), {.source_map = true});
  const std::string byte =
      std::to_string(tfpp_test::read_file(folder.path("main.tf.json")).find("var."));
  const std::string diagnostic =
      R"({"severity":"error","summary":"No","range":{"filename":"main.tf.json",)"
      R"("start":{"line":4,"column":1,"byte":)" +
      byte + "}}}";
  for (const std::string& output :
       {R"({"valid":false,"diagnostics":[)" + diagnostic + "]}",
        "{\"type\":\"version\"}\n{\"type\":\"diagnostic\",\"diagnostic\":" + diagnostic + "}\n"}) {
    const ProcessResult result = tfpp_with_input("explain " + folder.path(), output);
    BOOST_TEST(result.status == 1);
    BOOST_TEST(has(result.out, tfpp::detail::to_text(wrong.where())), result.out);
  }
  BOOST_TEST(tfpp_with_input("explain", R"({"valid":true,"diagnostics":[]})").status == 0);
  BOOST_TEST(tfpp_with_input("explain", "Success!").status == 2);
}

BOOST_AUTO_TEST_CASE(check_prints_nothing_for_a_valid_module) {
  const Folder folder(Files{{"main.tf.json", unformatted}});
  const ProcessResult result = tfpp({"check", folder.path()});
  BOOST_TEST(result.status == 0);
  BOOST_TEST(result.out == "");
  BOOST_TEST(result.err == "");
}

BOOST_AUTO_TEST_CASE(check_reports_file_line_and_rule) {
  const Folder folder(Files{{"main.tf.json", faulty}});
  const ProcessResult result = tfpp({"check", folder.path()});
  BOOST_TEST(result.status == 1);
  BOOST_TEST(has(result.out, folder.path("main.tf.json") +
                                 ":1:31: error: Reference to undeclared input variable "
                                 "[undeclared-variable]\n  in output.o, value\n"));
  BOOST_TEST(has(result.out, "\n1 error, 0 warnings\n"));
  BOOST_TEST(!has(result.out, "\033"), "expected colors only on a terminal");
}

BOOST_AUTO_TEST_CASE(check_of_a_file_sees_the_rest_of_its_module) {
  const Folder folder(Files{{"main.tf.json", faulty},
                            {"other.tf.json", R"({"variable": {"x": {}}})"},
                            {"bad.tf.json", R"({"output": {"p": {"value": "${local.y}"}}})"}});
  BOOST_TEST(tfpp({"check", folder.path("main.tf.json")}).status == 0);
  BOOST_TEST(tfpp({"check", folder.path("bad.tf.json")}).status == 1);
}

BOOST_AUTO_TEST_CASE(check_recurses_into_subdirectories) {
  const Folder folder(Files{{"a/main.tf.json", faulty}, {"b/c/main.tf.json", unformatted}});
  BOOST_TEST(tfpp({"check", folder.path()}).status == 2);
  const ProcessResult result = tfpp({"check", "-r", folder.path()});
  BOOST_TEST(result.status == 1);
  BOOST_TEST(has(result.out, "1 error, 0 warnings"));
}

BOOST_AUTO_TEST_CASE(check_reads_the_standard_input) {
  const ProcessResult result = tfpp_with_input("check -", faulty);
  BOOST_TEST(result.status == 1);
  BOOST_TEST(has(result.out, "<stdin>:1:31: error: "));
}

BOOST_AUTO_TEST_CASE(check_writes_json_like_terraform_validate) {
  const Folder folder(Files{{"main.tf.json", faulty}});
  const ProcessResult result = tfpp({"check", "--format", "json", folder.path()});
  const json::value report = json::parse(result.out);
  BOOST_TEST(result.status == 1);
  BOOST_TEST(!report.at("valid").as_bool());
  const json::value& first = report.at("diagnostics").at(0);
  BOOST_TEST(first.at("summary").as_string() == "Reference to undeclared input variable");
  BOOST_TEST(first.at("range").at("start").at("column").to_number<int>() == 31);
}

BOOST_AUTO_TEST_CASE(check_writes_sarif) {
  const Folder folder(Files{{"main.tf.json", faulty}});
  const ProcessResult result = tfpp({"check", "--format", "sarif", folder.path()});
  const json::value run = json::parse(result.out).at("runs").at(0);
  BOOST_TEST(run.at("tool").at("driver").at("rules").at(0).at("id").as_string() ==
             "undeclared-variable");
  BOOST_TEST(run.at("tool").at("driver").at("rules").at(0).at("shortDescription").at("text") ==
             "Reference to undeclared input variable");
  const json::value& first = run.at("results").at(0);
  BOOST_TEST(first.at("level").as_string() == "error");
  const json::value& place = first.at("locations").at(0).at("physicalLocation");
  BOOST_TEST(place.at("artifactLocation").at("uri").as_string() ==
             "file://" + folder.path("main.tf.json"));
  BOOST_TEST(place.at("region").at("startColumn").to_number<int>() == 31);
}

BOOST_AUTO_TEST_CASE(check_writes_annotations_for_github) {
  const Folder folder(Files{{"main.tf.json", faulty}});
  const ProcessResult result = tfpp({"check", "--format", "github", folder.path()});
  BOOST_TEST(result.out == "::error file=" + folder.path("main.tf.json") +
                               ",line=1,col=31,title=Reference to undeclared input variable "
                               "[undeclared-variable]::There is no variable \"x\" in the "
                               "module.\n");
}

BOOST_AUTO_TEST_CASE(check_lists_the_rules) {
  const ProcessResult result = tfpp({"check", "--rules"});
  BOOST_TEST(result.status == 0);
  BOOST_TEST(result.err == "");
  for (const char* part : {"json-syntax ", "\nundeclared-variable ", "\nunknown-function ",
                           " language  Reference to undeclared input variable\n",
                           " tool      Nested too deep\n", " lint      Unused local value\n"})
    BOOST_TEST(has(result.out, part), "no " << part);
}

BOOST_AUTO_TEST_CASE(check_respects_the_target) {
  const Folder folder(Files{{"main.tf.json", R"({"ephemeral": {"random_password": {"p": {}}}})"}});
  BOOST_TEST(tfpp({"check", "--target", "terraform:1.11", folder.path()}).status == 0);
  BOOST_TEST(tfpp({"check", "--target", "terraform:1.5", folder.path()}).status == 1);
  const ProcessResult unknown = tfpp({"check", "--target", "pulumi", folder.path()});
  BOOST_TEST(unknown.status == 2);
  BOOST_TEST(has(unknown.err, "unknown target pulumi; write terraform:1.9"));
}

BOOST_AUTO_TEST_CASE(fmt_rewrites_files_and_names_them) {
  const Folder folder(Files{{"main.tf.json", unformatted}, {"other.tf.json", formatted_text}});
  BOOST_TEST(tfpp({"fmt", "--check", folder.path()}).status == 1);
  BOOST_TEST(tfpp_test::read_file(folder.path("main.tf.json")) == unformatted);
  const ProcessResult result = tfpp({"fmt", folder.path()});
  BOOST_TEST(result.status == 0);
  BOOST_TEST(result.out == folder.path("main.tf.json") + "\n");
  BOOST_TEST(tfpp_test::read_file(folder.path("main.tf.json")) == formatted_text);
  BOOST_TEST(tfpp({"fmt", "--check", folder.path()}).status == 0);
}

BOOST_AUTO_TEST_CASE(fmt_shows_a_diff) {
  const Folder folder(Files{{"main.tf.json", unformatted}});
  const ProcessResult result = tfpp({"fmt", "--diff", folder.path()});
  BOOST_TEST(result.status == 1);
  BOOST_TEST(has(result.out, "--- " + folder.path("main.tf.json") + "\n+++ "));
  BOOST_TEST(has(result.out, "\n+    \"o\": {\n"));
  BOOST_TEST(tfpp_test::read_file(folder.path("main.tf.json")) == unformatted);
}

BOOST_AUTO_TEST_CASE(fmt_filters_the_standard_input) {
  const ProcessResult result = tfpp_with_input("fmt -", unformatted);
  BOOST_TEST(result.status == 0);
  BOOST_TEST(result.out == formatted_text);
}

BOOST_AUTO_TEST_CASE(fmt_accepts_the_insertion_order_by_name) {
  const ProcessResult result = tfpp_with_input("fmt --order insertion -", unformatted);
  BOOST_TEST(result.status == 0);
  BOOST_TEST(result.out == formatted_text);
}

BOOST_AUTO_TEST_CASE(fmt_skips_invalid_files_and_formats_the_others) {
  const Folder folder(Files{{"bad.tf.json", "{\"output\": }"}, {"main.tf.json", unformatted}});
  const ProcessResult result = tfpp({"fmt", folder.path()});
  BOOST_TEST(result.status == 2);
  BOOST_TEST(has(result.err, "bad.tf.json has errors and was not formatted"));
  BOOST_TEST(tfpp_test::read_file(folder.path("bad.tf.json")) == "{\"output\": }");
  BOOST_TEST(tfpp_test::read_file(folder.path("main.tf.json")) == formatted_text);
}

BOOST_AUTO_TEST_CASE(diff_ignores_formatting) {
  const Folder folder(
      {{"a.tf.json", unformatted}, {"b.tf.json", formatted_text}, {"c.tf.json", faulty}});
  BOOST_TEST(tfpp({"diff", folder.path("a.tf.json"), folder.path("b.tf.json")}).status == 0);
  const ProcessResult result = tfpp({"diff", folder.path("a.tf.json"), folder.path("c.tf.json")});
  BOOST_TEST(result.status == 1);
  BOOST_TEST(result.out == "- var.x\n");
}

BOOST_AUTO_TEST_CASE(diff_accepts_directories_and_standard_input) {
  const Folder folder(Files{{"main.tf.json", unformatted}});
  BOOST_TEST(tfpp_with_input("diff - " + folder.path(), formatted_text).status == 0);
  BOOST_TEST(tfpp({"diff", "-", "-"}).status == 2);
}

BOOST_AUTO_TEST_CASE(graph_prints_an_edge_for_each_reference) {
  const Folder folder(Files{{"main.tf.json", R"({
    "variable": {"x": {}}, "locals": {"a": "${var.x}"},
    "output": {"o": {"value": "${local.a}"}}})"}});
  const ProcessResult result = tfpp({"graph", folder.path()});
  BOOST_TEST(result.status == 0);
  BOOST_TEST(has(result.out, "digraph module {\n"));
  BOOST_TEST(has(result.out, "  \"local.a\" -> \"var.x\";\n  \"output.o\" -> \"local.a\";\n"));
}

BOOST_AUTO_TEST_CASE(graph_does_not_mark_blocks_without_labels_as_undeclared) {
  const ProcessResult result = tfpp_with_input("graph -", R"({
    "variable": {"id": {}}, "resource": {"terraform_data": {"a": {}}},
    "import": {"to": "terraform_data.a", "id": "${var.id}"}})");
  BOOST_TEST(has(result.out, "\"import.terraform_data.a\" -> \"var.id\""));
  BOOST_TEST(!has(result.out, "color=red"));
}

BOOST_AUTO_TEST_CASE(graph_omits_permitted_self_references) {
  const Folder folder(Files{{"main.tf.json", R"({
    "variable": {"v": {"validation": {"condition": "${var.v > 1}", "error_message": "m"}}},
    "resource": {"terraform_data": {
      "a": {"input": "${var.v}",
            "connection": {"host": "${terraform_data.a.id}"},
            "provisioner": {"local-exec": {"command": "echo ${terraform_data.a.id}"}},
            "lifecycle": {"postcondition": {"condition": "${terraform_data.a.id != var.v}",
                                            "error_message": "m"}}},
      "wrong": {"input": "${terraform_data.wrong.id}"}}}})"}});
  const ProcessResult result = tfpp({"graph", folder.path()});
  BOOST_TEST(result.status == 0);
  BOOST_TEST(!has(result.out, "\"terraform_data.a\" -> \"terraform_data.a\""));
  BOOST_TEST(!has(result.out, "\"var.v\" -> \"var.v\""));
  BOOST_TEST(has(result.out, "\"terraform_data.a\" -> \"var.v\""));
  // An invalid self-reference is still drawn.
  BOOST_TEST(has(result.out, "\"terraform_data.wrong\" -> \"terraform_data.wrong\""));
}

BOOST_AUTO_TEST_CASE(graph_grays_out_objects_that_other_files_may_declare) {
  const std::string main = R"({"output": {"o": {"value": "${var.x}"}}})";
  const auto drawn = [](const ProcessResult& result, bool in_red) {
    BOOST_TEST(result.status == 0);
    BOOST_TEST(has(result.out, in_red ? "\"var.x\" [color=red]" : "\"var.x\" [color=gray"));
    BOOST_TEST(has(result.err, "note: ") != in_red);
    BOOST_TEST(has(result.err, "var.x") != in_red);
  };
  const Folder alone(Files{{"main.tf.json", main}, {"values.json", "{}"}});
  drawn(tfpp({"graph", alone.path()}), true);
  drawn(tfpp({"graph", alone.path() + "/main.tf.json"}), true);
  drawn(tfpp_with_input("graph -", main), true);
  const Folder native(Files{{"main.tf.json", main}, {"x.tf", "variable \"x\" {}\n"}});

  drawn(tfpp({"graph", native.path() + "/main.tf.json"}), false);
  const Folder json(Files{{"main.tf.json", main}, {"x.tf.json", R"({"variable":{"x":{}}})"}});
  drawn(tfpp({"graph", json.path() + "/main.tf.json"}), false);
  const ProcessResult whole = tfpp({"graph", json.path()});
  BOOST_TEST(has(whole.out, "\"var.x\" [shape=note]"));
  BOOST_TEST(whole.err == "");
}

BOOST_AUTO_TEST_CASE(graph_says_that_drawing_needs_graphviz) {
  const Folder folder(Files{{"main.tf.json", unformatted}});
  const ProcessResult result = tfpp_test::run_process(
      {tfpp_test::tested_command(), "graph", "--svg", folder.path()}, {"PATH=/nowhere"});
  BOOST_TEST(result.status == 2);
  BOOST_TEST(has(result.err, "--svg needs Graphviz"));
}

BOOST_AUTO_TEST_CASE(graph_draws_with_graphviz,
                     *tfpp_test::run_if(tfpp_test::is_program("dot"), false, "install Graphviz")) {
  const Folder folder(Files{{"main.tf.json", unformatted}});
  const ProcessResult result = tfpp({"graph", "--svg", folder.path()});
  BOOST_TEST(result.status == 0);
  BOOST_TEST(has(result.out, "<svg"));
  BOOST_TEST(has(result.out, "output.o"));
}

BOOST_AUTO_TEST_CASE(invalid_usage_exits_with_2) {
  BOOST_TEST(tfpp({}).status == 2);
  BOOST_TEST(tfpp({"chek"}).status == 2);
  BOOST_TEST(tfpp({"check", "--format", "xml"}).status == 2);
  const ProcessResult missing = tfpp({"check", "/no/such/folder"});
  BOOST_TEST(missing.status == 2);
  BOOST_TEST(missing.err == "tfpp: no such file or directory: /no/such/folder\n");
}

BOOST_AUTO_TEST_CASE(help_and_version_exit_with_0) {
  const ProcessResult help = tfpp({"--help"});
  BOOST_TEST(help.status == 0);
  BOOST_TEST(has(help.out, "Exit codes:"));
  BOOST_TEST(tfpp({"check", "--help"}).status == 0);
  BOOST_TEST(has(tfpp({"--version"}).out, "tfpp "));
}

BOOST_AUTO_TEST_CASE(completion_scripts_work_and_cover_all_commands) {
  const Folder folder(Files{{"tfpp.bash", tfpp({"completion", "bash"}).out}});
  const std::string check =
      "source " + folder.path("tfpp.bash") +
      "; COMP_WORDS=(tfpp c); COMP_CWORD=1; _tfpp; echo \"${COMPREPLY[@]}\"; "
      "COMP_WORDS=(tfpp check --f); COMP_CWORD=2; _tfpp; echo \"${COMPREPLY[@]}\"";
  const ProcessResult result =
      tfpp_test::run_process({"bash", "-c", check}, tfpp_test::environment_without("NO_COLOR"));
  BOOST_TEST(result.out == "check cpp completion\n--format\n");
  for (const char* shell : {"bash", "zsh", "fish"}) {
    const std::string script = tfpp({"completion", shell}).out;
    for (const char* command : {"check", "fmt", "diff", "graph", "completion"})
      BOOST_TEST(has(script, command), shell << " lacks " << command);
  }
}

// tests/build/package/start.sh builds the project.
BOOST_AUTO_TEST_CASE(init_creates_a_project_but_replaces_no_file) {
  const Folder folder(Files{{"main.cpp", "mine"}});
  BOOST_TEST(tfpp({"init", folder.path("new/infra")}).status == 0);
  BOOST_TEST(std::filesystem::exists(folder.path("new/infra/CMakeLists.txt")));

  const ProcessResult refused = tfpp({"init", folder.path()});
  BOOST_TEST(refused.status == 2);
  BOOST_TEST(has(refused.err, "main.cpp already exists"));
  BOOST_TEST(tfpp_test::read_file(folder.path("main.cpp")) == "mine");
  BOOST_TEST(!std::filesystem::exists(folder.path("CMakeLists.txt")));
}

BOOST_AUTO_TEST_CASE(manual_page_has_commands_options_and_exit_codes) {
  const std::string page = tfpp({"man"}).out;
  for (const char* part :
       {".TH TFPP 1", "tfpp check", "tfpp fmt", "\\fB\\-\\-recursive\\fR", "Exit codes:"})
    BOOST_TEST(has(page, part), "no " << part);
}

BOOST_AUTO_TEST_CASE(check_promotes_rules_to_errors) {
  const Folder folder(Files{{"main.tf.json", R"({"variable": {"x": {}}})"}});
  BOOST_TEST(tfpp({"check", "--lint", folder.path()}).status == 0);
  BOOST_TEST(tfpp({"check", "--lint", "--error", "unused-variable", folder.path()}).status == 1);
}

constexpr const char* shapes = TFPP_TESTS "/unit/features/schemas/shapes.json";
constexpr const char* misspelled =
    R"({"resource": {"shapes_server": {"a": {"name": "a", "sise": 1}}}})";

BOOST_AUTO_TEST_CASE(check_uses_the_given_schemas_or_else_the_packed_file_of_the_module) {
  const Folder folder(Files{{"main.tf.json", misspelled}});
  BOOST_TEST(tfpp({"check", folder.path()}).status == 0);
  BOOST_TEST(
      has(tfpp({"check", "--schemas", shapes, folder.path()}).out, "Did you mean \"size\"?"));
  BOOST_TEST(tfpp({"check", "--schemas", folder.path("main.tf.json"), folder.path()}).status == 2);
  BOOST_TEST(tfpp({"schema", "pack", shapes, "-o", folder.path(".tfpp-schemas"),
                   "--provider-version", "shapes=3.0.0"})
                 .out == "hashicorp/shapes 3.0.0\n");
  BOOST_TEST(tfpp({"check", folder.path()}).status == 1);
  BOOST_TEST(tfpp({"check", "--no-schemas", folder.path()}).status == 0);
}

BOOST_AUTO_TEST_CASE(schema_pack_asks_terraform_for_schemas_and_versions) {
  const tfpp_test::FakeProgram program(
      std::string("[ $1 = version ] || exec cat ") + shapes +
      R"(; echo '{"provider_selections": {"registry.terraform.io/hashicorp/shapes": "4.5.6"}}')");
  const std::string command = "cd " + program.folder().string() + " && " +
                              tfpp_test::tested_command() + " schema pack --program " +
                              program.path().string();
  BOOST_TEST(
      tfpp_test::run_process({"sh", "-c", command}, tfpp_test::environment_without("NO_COLOR"))
          .out == "hashicorp/shapes 4.5.6\n");
  BOOST_TEST(std::filesystem::exists(program.folder() / ".tfpp-schemas"));
}

BOOST_AUTO_TEST_CASE(schema_show_prints_a_schema_or_lists_matches) {
  const auto show = [](const char* what) {
    return tfpp({"schema", "show", what, "--schemas", shapes});
  };
  BOOST_TEST(show("shapes_server.disk").out ==
             "shapes_server.disk: list of blocks\n"
             "  backup  list of blocks, at most 2\n"
             "    days  number, optional\n"
             "  serial  string, read-only\n"
             "  size    number, required\n");
  BOOST_TEST(show("function.upper").out ==
             "function.upper: (first: bool, more: number...) -> list(string)\n");
  BOOST_TEST(show("data.*").out == "data.shapes_image\ndata.terraform_remote_state\n");
  BOOST_TEST(has(show("shapes_sever").err, "Did you mean \"shapes_server\"?"));
}

BOOST_AUTO_TEST_CASE(schema_diff_lists_the_changes_that_affect_a_module) {
  const Folder folder(
      Files{{"main.tf.json", misspelled}, {"new.json", R"({"provider_schemas": {"shapes": {}}})"}});
  BOOST_TEST(tfpp({"schema", "diff", shapes, shapes}).status == 0);
  const ProcessResult result =
      tfpp({"schema", "diff", shapes, folder.path("new.json"), "--used-by", folder.path()});
  BOOST_TEST(result.status == 1);
  BOOST_TEST(result.out == "! shapes_server: removed (used by shapes_server.a)\n");
}

BOOST_AUTO_TEST_CASE(converts_between_the_syntaxes) {
  const std::string native = "output \"o\" {\n  value = var.x\n}\n\nvariable \"x\" {}\n";
  BOOST_TEST(tfpp_with_input("hcl -", unformatted).out == native);
  BOOST_TEST(tfpp_with_input("json -", native).out == formatted_text);
  BOOST_TEST(has(tfpp_with_input("json --general -", native).out, "\"variable\": ["));
  BOOST_TEST(has(tfpp_with_input("cpp -", native).out, "main_tf().save(\"main.tf\", "));
  BOOST_TEST(tfpp_with_input("json -", "output {}").status == 2);
  BOOST_TEST(has(tfpp_with_input("hcl -", R"({"resource": {"a": {"b": {"c": [{}]}}}})").err,
                 "Assumed to be a block"));

  const Folder folder(Files{{"in/main.tf", native}, {"in/tests/a.tftest.hcl", "run \"r\" {}"}});
  BOOST_TEST(tfpp({"json", folder.path("in"), "-o", folder.path("in")}).status == 2);
  BOOST_TEST(tfpp({"json", folder.path("in"), "-o", folder.path("out")}).status == 0);
  BOOST_TEST(tfpp({"diff", folder.path("in/main.tf"), folder.path("out/main.tf.json")}).status ==
             0);
  BOOST_TEST(std::filesystem::exists(folder.path("out/tests/a.tftest.json")));
}

BOOST_AUTO_TEST_CASE(hcl_leaves_out_null_members_if_attributes_become_blocks) {
  const std::string text =
      R"({"resource": {"aws_security_group": {"a": {"ingress": [{"to_port": 1, "self": null}]}}}})";
  BOOST_TEST(has(tfpp_with_input("hcl -", text).out, "self"));
  BOOST_TEST(has(tfpp_with_input("hcl --attributes-as-blocks -", text).out, "to_port = 1\n  }"));
}

BOOST_AUTO_TEST_CASE(diff_can_ignore_comments) {
  const Folder folder(
      Files{{"a.tf", "# Why.\nvariable \"a\" {}\n"}, {"b.tf", "variable \"a\" {}\n"}});
  BOOST_TEST(tfpp({"diff", folder.path("a.tf"), folder.path("b.tf")}).status == 1);
  BOOST_TEST(tfpp({"diff", "--no-comments", folder.path("a.tf"), folder.path("b.tf")}).status == 0);
}

BOOST_AUTO_TEST_CASE(fmt_formats_native_files) {
  const Folder folder(Files{{"env/a.tfvars", "a=1\n"}, {"broken.tf", "a = \n"}});
  BOOST_TEST(tfpp({"fmt", "-r", folder.path()}).status == 2);
  BOOST_TEST(tfpp_test::read_file(folder.path("env/a.tfvars")) == "a = 1\n");
  BOOST_TEST(tfpp_test::read_file(folder.path("broken.tf")) == "a = \n");
}

BOOST_AUTO_TEST_CASE(check_never_passes_what_it_has_skipped) {
  std::string errors;
  for (int i = 0; i <= 1000; ++i)
    errors += "output \"o" + std::to_string(i) + "\" { value = var.x }\n";
  const Folder folder({{"full/a.tf", errors},
                       {"full/z.tf", "output \"z\" { value = var.missing }\n"},
                       {"remote/main.tf", "module \"m\" { source = \"acme/net/aws\" }\n"}});
  for (const char* path : {"full/z.tf", "remote"}) {
    BOOST_TEST(tfpp({"check", folder.path(path)}).status == 1, path);
    BOOST_TEST(has(tfpp({"check", "--format=json", folder.path(path)}).out, "\"valid\": false"));
  }
  BOOST_TEST(tfpp({"check", folder.path("remote/main.tf")}).status == 0);
  BOOST_TEST(tfpp({"check", "--disable=uninstalled-module", folder.path("remote")}).status == 0);
}

BOOST_AUTO_TEST_CASE(check_judges_the_top_level_variables_of_a_test_file_like_terraform) {
  const auto output = [](const std::string& value, const std::string& version) {
    const Folder folder({{"main.tf", "variable \"a\" {}\nlocals { q = 1 }\n"},
                         {"a.tftest.hcl", "variables { a = " + value + " }\nrun \"r\" {}\n"}});
    return tfpp({"check", "--target", "terraform:" + version, folder.path()}).out;
  };
  BOOST_TEST(has(output("local.q", "1.11"), "Invalid reference"));
  BOOST_TEST(output("\"${var.a}-x\"", "1.11") == "");
  BOOST_TEST(has(output("\"${var.a}-x\"", "1.15"), "Self reference: var.a"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_line_tests
