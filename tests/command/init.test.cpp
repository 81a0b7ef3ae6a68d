// SPDX-License-Identifier: BSL-1.0
// `tfpp init` with schemas from a file. tests/build/package/providers.sh builds a project with real
// providers.
#include "command/sandbox.hpp"
#include <tfpp/version.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace command_init_tests {

using namespace tfpp_command_test;

/// Returns a file with the provider random, whose `prefix` has this flag, and another provider.
std::string schemas(const std::string& flag) {
  return R"({"format_version": "1.0", "provider_versions": {"hashicorp/random": "3.6.0"},
    "provider_schemas": {"example.com/acme/other": {},
    "registry.terraform.io/hashicorp/random": {"resource_schemas": {"random_pet": {"block":
    {"attributes": {"prefix": {"type": "string", ")" +
         flag + R"(": true}}}}}}}})";
}

tfpp_test::ProcessResult run(const std::string& script) {
  return Sandbox({{"old.json", schemas("required")}, {"new.json", schemas("optional")}})
      .run(script);
}

BOOST_AUTO_TEST_SUITE(command_init)

BOOST_AUTO_TEST_CASE(a_project_gets_the_providers_of_a_file_of_schemas) {
  const std::string all = run("tfpp init p --schemas new.json && cat p/CMakeLists.txt p/*.cpp && "
                              "tfpp schema show random_pet --schemas p/providers.tfpp-schemas")
                              .out;
  for (const char* part : {"\"example.com/acme/other\"", "#include <infra/random/pet.hpp>",
                           "Pet(\"example\").prefix(", "optional"})
    BOOST_TEST(has(all, part), part << " in " << all);
  const std::string one = run("tfpp init p --schemas old.json --provider 'hashicorp/random=~> 3.0' "
                              "&& cat p/CMakeLists.txt p/*.cpp")
                              .out;
  BOOST_TEST((has(one, "\"hashicorp/random=~> 3.0\"") && has(one, "{.prefix = ") &&
              !has(one, "acme/other")),
             one);
}

BOOST_AUTO_TEST_CASE(only_the_source_file_that_uses_typed_classes_includes_them) {
  for (const char* options : {"", " --env dev"}) {
    const auto result = run(std::string("tfpp init p --schemas new.json") + options +
                            " >&2 && grep -l '#include <infra/' p/*pp");
    BOOST_TEST(result.out == "p/configuration.cpp\n", options << ": " << result.out << result.err);
  }
}

BOOST_AUTO_TEST_CASE(a_mistake_creates_nothing) {
  for (const char* options :
       {"--env a --env A", "--env ../a", "--env a,b", "--schemas none.json",
        "--schemas new.json --provider hashicorp/aws", "--provider hashicorp/aws@6",
        "--provider hashicorp/aws --program ./none"}) {
    const auto result = run(std::string("tfpp init p ") + options + "; echo $?; ls");
    BOOST_TEST(result.out == "2\nnew.json\nold.json\n",
               options << ": " << result.out << result.err);
  }
}

BOOST_AUTO_TEST_CASE(an_argument_that_became_optional_is_listed_as_breaking_typed_programs) {
  BOOST_TEST(run("tfpp schema diff --breaking old.json new.json; echo $?").out ==
             "~ random_pet.prefix: changed from required to optional; typed classes take it in a "
             "setter, not in braces\n1\n");
}

BOOST_AUTO_TEST_CASE(an_existing_readme_stays_and_states_are_ignored) {
  const std::string out =
      run("mkdir p; echo mine >p/README.md; tfpp init p >&2; cat p/README.md p/.gitignore").out;
  BOOST_TEST((out.starts_with("mine\n/build/") && has(out, "*.tfstate*")), out);
}

BOOST_AUTO_TEST_CASE(the_command_finds_the_schemas_from_a_root_of_the_project) {
  const std::string out = run("tfpp init p --env dev --schemas new.json && mkdir -p "
                              "p/terraform/dev && cd p/terraform/dev && "
                              "echo 'resource random_pet a { prefx = 1 }' >a.tf; tfpp check 2>&1")
                              .out;
  BOOST_TEST(has(out, "Did you mean \"prefix\"?"), out);
}

BOOST_AUTO_TEST_CASE(a_module_that_needs_another_provider_version_is_checked_without_them) {
  const auto check = [](const std::string& files, const std::string& arguments) {
    return run("tfpp init p --schemas new.json >&2 && "
               "mkdir -p p/legacy/m && cd p && "
               "echo 'resource random_pet a { old = 1 }' >legacy/m/a.tf && "
               "echo 'module m { source = \"./m\" }' >legacy/a.tf && " +
               files + " tfpp check " + arguments + " 2>&1; echo $?")
        .out;
  };
  const auto requiring = [](const std::string& version) {
    return "printf 'terraform {\\nrequired_providers { random = { version = \"" + version +
           "\" } }\\n}' >legacy/v.tf;";
  };
  const auto locking = [](const std::string& version) {
    return "printf 'provider \"example.com/hashicorp/random\" {\\nversion = \"" + version +
           "\"\\n}' >legacy/.terraform.lock.hcl;";
  };
  for (const std::string& files : {requiring("~> 2.0"), locking("2.3.1")}) {
    for (const char* arguments : {"legacy", "-r legacy", "legacy/a.tf"}) {
      const std::string out = check(files, arguments);
      BOOST_TEST((out.ends_with("\n0\n") && has(out, "is checked without")), out);
    }
  }
  for (const std::string& files : {requiring("~> 3.0"), locking("3.5.0")})
    BOOST_TEST(check(files, "legacy").ends_with("\n1\n"), files);
  BOOST_TEST(
      check(requiring("~> 2.0"), "--schemas providers.tfpp-schemas legacy").ends_with("\n1\n"));
}

BOOST_AUTO_TEST_CASE(every_kind_of_project_says_which_tfpp_it_needs_and_how_to_install_it) {
  const std::string needs = "needs tfpp " + std::to_string(TFPP_VERSION_MAJOR) + '.' +
                            std::to_string(TFPP_VERSION_MINOR) + " or later";
  for (const char* options : {"", "--env dev", "--schemas new.json", "--from old"}) {
    for (const char* file : {"README.md", "CMakeLists.txt"}) {
      const std::string out = run(std::string("mkdir old && echo 'locals {}' >old/main.tf && "
                                              "tfpp init p --program ./none ") +
                                  options + " >&2 && cat p/" + file)
                                  .out;
      for (const char* part : {needs.c_str(), "docs/installing.md", "-G Ninja", "--parallel",
                               "cmake --install", "-DCMAKE_PREFIX_PATH="})
        BOOST_TEST(has(out, part), options << ": " << part << " in " << out);
    }
  }
}

BOOST_AUTO_TEST_CASE(the_readme_quotes_the_path_of_the_program) {
  const std::string out = run("tfpp init p --program '/opt/my tools/tofu' && cat p/README.md").out;
  BOOST_TEST(has(out, "\"/opt/my tools/tofu\" init"), out);
}

BOOST_AUTO_TEST_CASE(the_host_and_the_program_that_the_user_wrote_are_kept) {
  const std::string source = "registry.terraform.io/hashicorp/random";
  const std::string out = run("tfpp init p --schemas new.json --program tofu --provider " + source +
                              " && cat p/CMakeLists.txt p/validate.cpp")
                              .out;
  BOOST_TEST((has(out, source) && has(out, "TerraformProgram(\"tofu\")")), out);
}

BOOST_AUTO_TEST_CASE(every_kind_of_project_saves_with_moves_and_refusals) {
  for (const std::string options : {"", "--env dev", "--schemas new.json", "--from old"}) {
    const std::string out = run("mkdir old && echo 'locals {}' >old/main.tf && "
                                "tfpp init p --program ./none " +
                                options + " >&2 && cat p/*.cpp")
                                .out;
    for (const char* part : {"save_as_command(", ".moves = {.version = 1}", ".is_current("})
      BOOST_TEST(has(out, part), options << ": " << part << " in " << out);
    BOOST_TEST(!has(out, ".accepted_"), options);
    BOOST_TEST(has(out, ".keep_layout = true") == has(options, "--from"), options);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_init_tests
