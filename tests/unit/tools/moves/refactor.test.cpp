// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/refactor.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace refactor_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::says;

template <class... Blocks>
Document document(const Blocks&... blocks) {
  Document doc;
  doc.add(blocks...);
  return doc;
}

Resource thing(std::string_view name, const ValueView& input) {
  return Resource("terraform_data", name).set("input", input);
}

BOOST_AUTO_TEST_SUITE(refactoring)

BOOST_AUTO_TEST_CASE(finds_renames_whose_references_changed_too) {
  const auto chain = [](std::string_view first, std::string_view second) {
    return document(thing(first, 1), thing(second, thing(first, 1).attr("id")));
  };
  BOOST_TEST(suggest_moves(chain("a", "b"), chain("c", "d")).text() ==
             "terraform_data.a -> terraform_data.c (same content)\n"
             "terraform_data.b -> terraform_data.d (same content)\n");
  BOOST_TEST(suggest_moves(chain("a", "b"), chain("a", "b")).text() == "");
}

BOOST_AUTO_TEST_CASE(moves_into_for_each) {
  const Document after =
      document(thing("all", expr("each.value")).for_each(Object{{"x", 1}, {"y", 2}}));
  const MoveSuggestions found = suggest_moves(document(thing("a", 2), thing("b", 1)), after);
  BOOST_TEST_REQUIRE(found.moves.size() == 2U, found);
  BOOST_TEST(found.moves[0].to == R"(terraform_data.all["y"])");
  BOOST_TEST(found.moves[1].to == R"(terraform_data.all["x"])");
}

BOOST_AUTO_TEST_CASE(refuses_to_guess) {
  const MoveSuggestions found =
      suggest_moves(document(thing("a", 1)), document(thing("b", 1), thing("c", 1)));
  BOOST_TEST(found.moves.empty());
  BOOST_TEST(says(found.text(),
                  {"terraform_data.a is not moved", "terraform_data.b or terraform_data.c"}));
  BOOST_TEST(suggest_moves(document(thing("a", 1)), document(thing("b", 2))).text() ==
             "terraform_data.a would be destroyed: its address is no longer declared\n");
}

BOOST_AUTO_TEST_CASE(respects_existing_blocks) {
  const Document before = document(thing("a", 1));
  BOOST_TEST(
      suggest_moves(before, document(thing("b", 1), Moved("terraform_data.a", "terraform_data.b")))
          .text() == "");
  BOOST_TEST(suggest_moves(before, document(thing("b", 1), Removed("terraform_data.a"))).text() ==
             "terraform_data.a would be destroyed: a removed block names it\n");
  BOOST_TEST(
      suggest_moves(before, document(thing("b", 1), Removed("terraform_data.a").destroy(false)))
          .text() == "");
}

BOOST_AUTO_TEST_CASE(the_guard_passes_once_the_moves_are_added) {
  const Document before = document(thing("a", 1));
  Document after = document(thing("b", 1));
  const Verdict verdict = keeps_addresses(before, after, resources("terraform_*"));
  BOOST_TEST(!verdict);
  BOOST_TEST(says(verdict.message(), {"terraform_data.a would be destroyed", "terraform_data.b"}));
  after.add(suggest_moves(before, after).blocks());
  BOOST_TEST(keeps_addresses(before, after, resources("terraform_*")));
  BOOST_TEST(!keeps_addresses(before, after, resources("misspelled_*")));
}

BOOST_AUTO_TEST_CASE(the_guard_follows_a_computed_path_out_of_the_root) {
  const auto guard = [](const std::string& path, const std::string& rows) {
    const tfpp_test::ScratchDirectory top;
    for (const std::string version : {"old", "new"}) {
      top.write({{version + "/a/main.tf",
                  "variable f { default = \"dev.csv\" }\n"
                  "locals { f = { default = \"dev.csv\", prod = \"../shared/prod.csv\" } }\n"
                  "resource terraform_data r { for_each = { for r in csvdecode(file(" +
                      path + ")) : r.k => r } }"},
                 {version + "/a/dev.csv", "k\na"},
                 {version + "/a/prod.tfvars", "f = \"../values/prod.csv\""},
                 {version + "/shared/default.csv", "k\na"},
                 {version + "/shared/prod.csv", "k\na\nb"},
                 {version + "/values/prod.csv", "k\na\nb"}});
    }
    if (!rows.empty()) top.write({{"new/" + rows + "/prod.csv", "k\na"}});
    return keeps_addresses(load_directory(top.path() / "old/a"),
                           load_directory(top.path() / "new/a"), resources("*"));
  };
  for (const std::string path : {"var.f", "local.f[terraform.workspace]",
                                 R"(format("../shared/%s.csv", terraform.workspace))"}) {
    BOOST_TEST(guard(path, ""), path);
    BOOST_TEST(guard(path, path == "var.f" ? "values" : "shared").undecided(), path);
  }
}

BOOST_AUTO_TEST_CASE(the_guard_follows_a_computed_path_out_of_a_called_module) {
  const auto guard = [](const std::string& path, const std::string& changed) {
    const tfpp_test::ScratchDirectory top;
    for (const std::string version : {"old", "new"}) {
      top.write({{version + "/env/a/main.tf",
                  "variable f {}\nvariable d { default = \"../../lib/values\" }\n"
                  "module m {\n source = \"../../lib/m\"\n f = var.f\n d = var.d\n}\n"},
                 {version + "/env/a/prod.tfvars", "f = \"../values/prod.csv\""},
                 {version + "/lib/m/main.tf",
                  "variable f {}\nvariable d {}\nlocals { w = terraform.workspace }\n"
                  "locals { d = \"${path.module}/../shared/${local.w}\" }\n"
                  "resource terraform_data r { for_each = { for r in csvdecode(file(" +
                      path + ")) : r.k => r } }"}});
      for (const char* folder : {"/lib/m", "/lib/shared", "/lib/values", "/other"})
        top.write({{version + folder + "/default.csv", "k\na"},
                   {version + folder + "/prod.csv", "k\na\nb"}});
    }
    top.write({{"new/" + changed + "/prod.csv", "k\na"}});
    return keeps_addresses(load_directory(top.path() / "old/env/a"),
                           load_directory(top.path() / "new/env/a"), resources("*"));
  };
  constexpr std::pair<const char*, const char*> cases[] = {
      {R"(format("%s/../shared/%s.csv", path.module, local.w))", "lib/shared"},
      {R"(format("%s/%s.csv", path.module, local.w))", "lib/m"},
      {R"(join("/", [path.module, "..", "shared", "${local.w}.csv"]))", "lib/shared"},
      {R"("${dirname(path.module)}/shared/${local.w}.csv")", "lib/shared"},
      {R"("${path.module}/${var.f}")", "lib/values"},
      {R"(join("/", [path.root, "..", "..", "lib", "shared", "${local.w}.csv"]))", "lib/shared"},
      {R"("${dirname(dirname(abspath(path.root)))}/lib/shared/prod.csv")", "lib/shared"},
      {R"("${local.d}.csv")", "lib/shared"},
      {R"("${var.d}/prod.csv")", "lib/values"},
      {R"(format("%s/%s", path.module, var.f))", "lib/values"}};
  for (const auto& [path, changed] : cases) {
    BOOST_TEST(guard(path, "other"), path);
    BOOST_TEST(!guard(path, changed).passed(), path);
  }
}

BOOST_AUTO_TEST_CASE(the_guard_follows_any_path_that_a_variable_file_makes_known) {
  constexpr std::pair<const char*, const char*> cases[] = {
      {R"(lower("../../my data/${var.e}.json"))", "my data/prod.json"},
      {R"(lower("../../a,b's/${var.e}.json"))", "a,b's/prod.json"},
      {R"(lower("../../keys-${var.e}.json"))", "keys-prod.json"},
      {R"(lower("${local.start}${var.e}.json"))", "keys_prod.json"},
      {R"(chomp("../../caf\u00e9/${var.e}.json"))", "caf\xc3\xa9/prod.json"},
      {R"(jsondecode(file("list.json"))[var.e])", "caf\xc3\xa9 2/prod.json"},
      {R"(lower("${local.up}/${local.up}/data/${var.e}.json"))", "data/prod.json"},
      {R"(lower("${local.up}/../data/${var.e}.json"))", "data/prod.json"},
      {R"("../../${var.e}/${var.e}.json")", "prod/prod.json"},
      {R"(jsondecode(file("../../lists/${var.e}.json")).keys)", "listed/keys.json"},
      {R"(trimspace(file("${var.e}.path")))", "named/keys.json"},
      {R"(jsondecode(templatefile("t.json", { e = var.e })).keys)", "rendered/prod.json"},
      {R"("${jsondecode(file("${var.e}.json")).folder}/${var.e}.json")", "set/prod.json"},
      {R"("../../up/${var.e}/../keys-${var.e}.json")", "up/keys-prod.json"},
      {R"(var.e == "prod" ? "../../a.json" : "../../b.json")", "b.json"},
      {R"(local.paths[var.e])", "b.json"},
      {R"(join("/", concat([".."], ["..", "data", "${var.e}.json"])))", "data/prod.json"}};
  for (const auto& [path, file] : cases) {
    const auto guard = [&, read = path, changed = std::string(file)](const std::string& keys) {
      const tfpp_test::ScratchDirectory top;
      std::string root = "variable e {}\nresource terraform_data r {\nfor_each = jsondecode(file(";
      root.append(read).append("))\n}\n");
      const auto add = [&](std::string_view name, std::string_view definition) {
        if (root.find(name) != std::string::npos) root.append(definition) += '\n';
      };
      add("local.start", R"(locals { start = "../../keys_" })");
      add("local.paths", R"(locals { paths = { a = "../../a.json", b = "../../b.json" } })");
      add("local.up", R"(locals { up = ".." })");
      for (const std::string version : {"old/", "new/"}) {
        top.write({{version + "env/a/main.tf", root},
                   {version + "env/a/prod.tfvars", R"(e = "prod")"},
                   {version + "env/a/prod.path", "../../named/keys.json\n"},
                   {version + "env/a/prod.json", R"({"folder": "../../set"})"},
                   {version + "env/a/t.json", R"({"keys": "../../rendered/${e}.json"})"},
                   {version + "lists/prod.json", R"({"keys": "../../listed/keys.json"})"},
                   {version + "env/a/list.json", R"({"prod": "..\/..\/caf\u00e9 2\/prod.json"})"},
                   {version + changed, version == "old/" ? R"({"a": 1})" : keys}});
      }
      return keeps_addresses(load_directory(top.path() / "old/env/a"),
                             load_directory(top.path() / "new/env/a"), resources("*"));
    };
    BOOST_TEST(guard(R"({"a": 1})"), path);
    BOOST_TEST(guard("{}").undecided(), path);
  }
}

BOOST_AUTO_TEST_CASE(the_guard_compares_the_files_next_to_an_offered_path) {
  const auto guard = [](const std::string& path, const std::string& changed) {
    const tfpp_test::ScratchDirectory top;
    for (const std::string version : {"old/", "new/"}) {
      top.write({{version + "a/main.tf",
                  "variable dir { default = \"../data\" }\nvariable env { default = \"dev\" }\n"
                  "variable path { default = \"../data/dev.json\" }\n"
                  "resource terraform_data r { for_each = toset(jsondecode(file(" +
                      path + "))) }"}});
      for (const char* file : {"data/dev.json", "data/default.json", "data/prod.json",
                               "data/dev/users.json", "data/prod/users.json", "other/prod.json"})
        top.write({{version + file, R"(["a", "b"])"}});
    }
    top.write({{"new/" + changed, R"(["a"])"}});
    return keeps_addresses(load_directory(top.path() / "old/a"),
                           load_directory(top.path() / "new/a"));
  };
  constexpr std::pair<const char*, const char*> cases[] = {
      {R"("${var.dir}/${var.env}.json")", "data/prod.json"},
      {R"("${var.dir}/${terraform.workspace}.json")", "data/prod.json"},
      {R"("${path.cwd}/../data/${var.env}.json")", "data/prod.json"},
      {R"("${path.cwd}/../data/prod.json")", "data/prod.json"},
      {"var.path", "data/prod.json"},
      {R"("${var.dir}/${var.env}/users.json")", "data/prod/users.json"}};
  for (const auto& [path, file] : cases) {
    BOOST_TEST(guard(path, file).undecided(), path);
    for (const char* unrelated : {"other/prod.json", "data/README.md", "data/old/prod.json"})
      BOOST_TEST(guard(path, unrelated), path << " with " << unrelated);
  }
}

BOOST_AUTO_TEST_CASE(the_guard_ignores_other_files_if_a_path_is_one_of_a_few) {
  for (const std::string path :
       {R"(var.e == "prod" ? "prod.json" : "dev.json")", "local.paths[var.e]"}) {
    const auto guard = [&](const std::string& changed) {
      const tfpp_test::ScratchDirectory top;
      std::string root =
          "variable e {}\nlocals { paths = { a = \"prod.json\", b = \"dev.json\" } }\n";
      root.append("resource terraform_data r { for_each = jsondecode(file(").append(path) += ")) }";
      for (const std::string version : {"old/", "new/"})
        top.write({{version + "main.tf", root},
                   {version + "prod.json", R"({"a": 1})"},
                   {version + "dev.json", R"({"a": 1})"}});
      top.write({{"new/" + changed, "{}"}});
      return keeps_addresses(load_directory(top.path() / "old"), load_directory(top.path() / "new"),
                             resources("*"));
    };
    BOOST_TEST(guard("other.json"), path);
    for (const char* file : {"prod.json", "dev.json"}) BOOST_TEST(!guard(file).passed(), path);
  }
}

BOOST_AUTO_TEST_CASE(the_guard_names_the_values_and_files_that_it_assumes_unchanged) {
  const tfpp_test::ScratchDirectory top;
  const char* root =
      "variable f {}\nresource terraform_data r { for_each = jsondecode(file(var.f)) }";
  top.write({{"old/a/main.tf", root}, {"new/a/main.tf", root}, {"new/keys.json", "{}"}});
  const testing::Verdict verdict =
      keeps_addresses(load_directory(top.path() / "old/a"), load_directory(top.path() / "new/a"));
  BOOST_TEST(verdict);
  BOOST_TEST(tfpp_test::says(verdict.message(), {"assumed unchanged", "var.f", "outside file"}));
}

BOOST_AUTO_TEST_CASE(an_optional_attribute_of_its_elements_keeps_the_keys_of_a_map) {
  const auto with_type = [](const std::string& type) {
    return load("variable d { type = " + type + " }\nresource t_a r { for_each = var.d }",
                {.name = "main.tf"});
  };
  BOOST_TEST(
      keeps_addresses(with_type("map(object({ a = optional(number, 1) }))"),
                      with_type("map(object({ a = optional(number, 1), b = optional(bool) }))")));
  BOOST_TEST(keeps_addresses(with_type("object({ a = optional(bool), b = optional(bool) })"),
                             with_type("object({ a = optional(bool) })"))
                 .undecided());
}

BOOST_AUTO_TEST_CASE(the_guard_follows_a_path_that_a_template_computes) {
  const auto guard = [](const std::string& keys) {
    const tfpp_test::ScratchDirectory top;
    for (const std::string version : {"old", "new"}) {
      top.write({{version + "/a/main.tf",
                  "resource terraform_data r {\nfor_each = jsondecode(templatefile(\"t.tpl\", { w "
                  "= terraform.workspace }))\n}"},
                 {version + "/a/t.tpl", R"(${file(format("../data/%s.json", w))})"},
                 {version + "/data/default.json", version == "old" ? R"({"a": 1})" : keys}});
    }
    return keeps_addresses(load_directory(top.path() / "old/a"),
                           load_directory(top.path() / "new/a"), resources("*"));
  };
  BOOST_TEST(guard(R"({"a": 1})"));
  BOOST_TEST(!guard("{}"));
}

BOOST_AUTO_TEST_CASE(the_guard_names_a_variable_file_with_which_terraform_rejects_a_move) {
  const auto guard = [](const std::string& keys) {
    const tfpp_test::ScratchDirectory top;
    const std::string root =
        "variable x { default = [\"a\"] }\nresource terraform_data r { for_each = toset(var.x) }\n";
    top.write({{"old/main.tf", root},
               {"old/prod.tfvars", "x = " + keys},
               {"new/main.tf",
                root + "moved {\nfrom = terraform_data.r[\"b\"]\nto = terraform_data.r[\"c\"]\n}"},
               {"new/prod.tfvars", "x = " + keys}});
    return keeps_addresses(load_directory(top.path() / "old"), load_directory(top.path() / "new"),
                           resources("*"));
  };
  BOOST_TEST(guard(R"(["c"])"));
  BOOST_TEST(says(guard(R"(["b"])").message(), {"cannot tell", "prod.tfvars"}));
}

BOOST_AUTO_TEST_CASE(nested_blocks_have_the_same_content_in_each_spelling) {
  const auto moves = [](const std::string& json, const Resource& now) {
    const Document old = load(R"({"resource": {"x_y": {"old": )" + json + "}}}").value();
    return suggest_moves(old, document(now)).text();
  };
  const Resource empty("x_y", "now");
  const std::string found = "x_y.old -> x_y.now (same content)\n";
  const Resource nested = Resource(empty).block("a", Body{{"n", 1}}.block("b", {{"n", 2}}));
  BOOST_TEST(moves(R"({"a": [{"n": 1, "b": [{"n": 2}]}]})", nested) == found);
  BOOST_TEST(moves(R"({"a": {"n": 1, "b": [{"n": 2}]}})", nested) == found);
  BOOST_TEST(moves(R"({"a": [{"n": 1, "b": [{"n": 3}]}]})", nested) != found);
  const Resource generated = Resource(empty).block(
      "a",
      Body().dynamic(
          Dynamic("b").for_each(List{1, 2}).iterator("it").content({{"n", expr("it.value")}})));
  BOOST_TEST(moves(R"({"a": [{"dynamic": {"b":
      {"for_each": [1, 2], "iterator": "it", "content": [{"n": "${it.value}"}]}}}]})",
                   generated) == found);
  // This argument takes any type, so the list matters.
  const Object data{{"n", 1}};
  BOOST_TEST(
      suggest_moves(document(thing("a", data)), document(thing("b", List{data}))).moves.empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace refactor_tests
