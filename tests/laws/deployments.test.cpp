// SPDX-License-Identifier: BSL-1.0
// Law S3: if Terraform destroys an object that lost its address, tfpp said so, or said that it
// cannot tell, whatever the variables and the workspace are. Terraform applies one version of a
// project in several deployments, and plans the next. A round makes 50 refactorings.
#include "support/answers.hpp"
#include "support/hostile_text.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/terraform.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <filesystem>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

namespace laws_deployments_tests {

using namespace tfpp;
using tfpp_test::Files;
using tfpp_test::Random;

constexpr std::size_t parts_per_round = 50;

/// Ways to get a list of keys. `@` stands for the prefix of the part.
constexpr const char* sources[] = {
    "local.@keys",
    "var.@keys",
    "var.@given",
    "var.@inherited",
    "var.@shared",
    "[for k, v in var.@given : tostring(k)]",
    R"(jsondecode(templatefile("@t.tftpl", { env = var.env })))",
    R"((var.env == "prod" ? var.@keys : []))",
    "(local.@is_on ? local.@keys : [])",
    R"((terraform.workspace == "default" ? [] : local.@keys))",
    R"(jsondecode(file("@${var.env}.json")))",
    R"(jsondecode(file("${path.module}/@${terraform.workspace}.json")))",
    R"(jsondecode(file("@all.txt"))[var.env])",
    R"(jsondecode(file(".@keys.${var.env}")))",
    "data.terraform_remote_state.net.outputs.@keys",
    "flatten(module.@lists[*].keys)",
    "data.terraform_remote_state.net.outputs.@ids",
    "terraform_data.@holder.input"};

/// Ways to repeat a block for the keys `#`.
constexpr const char* repetitions[] = {"for_each = toset(#)", "count = length(#)",
                                       "count = length(#) > 1 ? 1 : 0", ""};

std::string with_text(std::string_view pattern, char mark, const std::string& text) {
  std::string out;
  for (const char c : pattern) out += c == mark ? text : std::string(1, c);
  return out;
}

/// One resource, and everything that decides its instances.
struct Part {
  std::string prefix{};
  std::size_t source = 0;
  std::size_t repetition = 0;
  bool is_in_module = false;
  std::string name = "a";
  std::string keys = R"(["x", "y"])";
  std::string env = "prod";
  std::string input = "1";
  std::string type = "list";
  bool exists = true;
  /// Whether `terraform.tfvars` hides the value that the environment gives.
  bool is_pinned = false;
  /// Whether its address and what decides its instances are as before.
  bool is_unchanged = true;

  [[nodiscard]] bool is_remote() const {
    return std::string_view(sources[source]).starts_with("data.");
  }

  void change(Random& random) {
    const int kind = random.between(0, 9);
    is_unchanged = kind < 2;
    if (kind == 1) input = "2";
    if (kind == 2) name = "b";
    if (kind == 3) exists = false;
    if (kind == 4) repetition = (repetition + random.between<std::size_t>(1, 3)) % 4;
    is_pinned = kind >= 5 && kind <= 8;
    if (kind == 5 || kind == 6) keys = R"(["x"])";
    if (kind == 7) keys = R"(["x", "y", "z"])";
    if (kind == 8) env = "production";
    if (kind == 8) type = "set";
    if (kind == 9) is_in_module = !is_in_module;
  }

  void write(Files& app, Files& net, Files& beside) const {
    const auto add = [&](Files& files, const std::string& path, const std::string& text) {
      files[with_text(path, '@', prefix)] += with_text(with_text(text, '@', prefix), '~', keys);
    };
    add(app, "@main.tf",
        "variable @keys { default = ~ }\nvariable @given {\ndefault = []\ntype = " + type +
            "(string)\n}\n"
            "locals {\n@keys = ~\n@is_on = var.env == \"" +
            env + "\"\n}\n");
    add(app, "prod.tfvars", "@given = ~\n");
    add(app, "@main.tf", "variable @shared { default = [] }\n");
    add(beside, "env/prod.tfvars", "@shared = ~\n");
    add(app, "@main.tf", "variable @inherited {\ntype = list(string)\ndefault = []\n}\n");
    add(app, "terraform.tfvars", is_pinned ? "@inherited = []\n" : "");
    for (const char* file : {"@prod.json", ".@keys.prod"}) add(app, file, "~");
    add(app, "@t.tftpl", R"(${file("@${env}.json")})");
    for (const char* file : {"@dev.json", "@default.json", ".@keys.dev"}) add(app, file, "[]");
    add(app, "@all.txt", R"({"dev": [], "prod": ~})");
    add(net, "main.tf", "output @keys { value = ~ }\n");
    const std::string from = sources[source];
    if (from.ends_with("ids"))
      add(net, "main.tf",
          "resource terraform_data @id { triggers_replace = ~ }\noutput @ids { value = "
          "[terraform_data.@id.id] }\n");
    if (from.contains("holder"))
      add(app, "@main.tf", "resource terraform_data @holder { input = ~ }\n");
    if (from.contains("lists")) {
      add(app, "@main.tf",
          "module @lists {\nsource = \"./@lists\"\ncount = local.@is_on ? 1 : 0\n}\n");
      add(app, "@lists/main.tf", "output keys { value = ~ }\n");
    }
    if (!exists) return;
    const std::string block =
        "resource terraform_data @" + name + " {\ninput = \"@" + input + "\"\n" +
        with_text(repetitions[repetition], '#', is_in_module ? "var.keys" : from) + "\n}\n";
    if (!is_in_module) return add(app, "@main.tf", block);
    add(app, "@main.tf", "module @m {\nsource = \"./@m\"\nkeys = " + from + "\n}\n");
    add(app, "@m/main.tf", "variable keys {}\n" + block);
  }
};

Project project_of(const std::vector<Part>& parts, const std::string& path) {
  Files app_files{{"main.tf", "variable env { default = \"dev\" }\n"},
                  {"prod.tfvars", "env = \"prod\"\n"}};
  Files net_files;
  Files beside;
  for (const Part& part : parts) part.write(app_files, net_files, beside);
  const Root net = Root("net").file("main.tf", net_files["main.tf"]);
  Root app(path);
  if (path == "app") {
    app.backend("local", {{"path", "../app.tfstate"}, {"workspace_dir", "../workspaces"}});
  } else {
    // The renamed root names the same state in a file, and gains another state.
    app.backend("local", {})
        .file("app.tfbackend", "path = \"../app.tfstate\"\nworkspace_dir = \"../workspaces\"\n")
        .file("new.tfbackend", "path = \"../new.tfstate\"\nworkspace_dir = \"../new\"\n");
  }
  app.add(Output("read").value(app.read(net)));
  for (const auto& [name, text] : app_files) app.file(name, text);
  return Project().add(net, app).file("env/prod.tfvars", beside["env/prod.tfvars"]);
}

/// Returns the warnings for a hand-written root `app` that gets the parts as generated files.
std::string warnings_by_hand(const std::vector<Part>& parts, const std::filesystem::path& out,
                             bool is_dry_run) {
  Files app_files{{"prod.tfvars", "env = \"prod\"\n"}};
  Files net_files;
  Files beside;
  for (const Part& part : parts) part.write(app_files, net_files, beside);
  Project project;
  project.add(Root("net").file("main.tf", net_files["main.tf"]));
  project.file("env/prod.tfvars", beside["env/prod.tfvars"]);
  for (const auto& [name, text] : app_files) project.file("app/" + name, text);
  std::string text;
  for (const std::string& warning : project.save(out, {.dry_run = is_dry_run}).unaccepted)
    text += warning + '\n';
  return text;
}

/// The default workspace with the defaults, and two others with a file and with a variable.
RunOptions deployment(int number) {
  RunOptions run = tfpp_test::without_settings();
  if (number == 0) return run;
  run.environment.push_back({"TF_WORKSPACE", number == 1 ? "prod" : "dev"});
  for (std::size_t i = 0; i < parts_per_round; ++i)
    run.environment.push_back({"TF_VAR_r" + std::to_string(i) + "_inherited", R"(["x", "y"])"});
  run.arguments = {number == 1 ? "-var-file=prod.tfvars" : "-var=env=prod"};
  if (number == 1) run.arguments.emplace_back("-var-file=../env/prod.tfvars");
  return run;
}

/// Applies the root `net`, and initializes the root `path`.
WorkingDirectory prepared(const std::filesystem::path& folder, const std::string& path) {
  const TerraformProgram program(tfpp_test::TerraformJudge::program());
  BOOST_TEST_REQUIRE(WorkingDirectory(program, folder / "net").apply({.run = deployment(0)}));
  WorkingDirectory app(program, folder / path);
  InitOptions options{.run = deployment(0)};
  if (path != "app") options.backend_config_files = {folder / path / "app.tfbackend"};
  BOOST_TEST_REQUIRE(app.init(options));
  return app;
}

std::string addresses_in(const std::vector<MoveWarning>& objects) {
  std::string out = "\n";
  for (const MoveWarning& object : objects) out += object.address + '\n';
  return out;
}

bool has(const std::string& text, const std::string& part) { return text.contains(part); }

struct Tally {
  std::size_t harmful = 0;
  std::size_t harmless = 0;
  std::size_t doubted = 0;
};

void try_refactorings(Random& random, const std::string& new_path, Tally& tally) {
  std::vector<Part> parts;
  parts.reserve(parts_per_round);
  for (std::size_t i = 0; i < parts_per_round; ++i)
    parts.push_back({"r" + std::to_string(i) + '_', i % std::size(sources),
                     random.between<std::size_t>(0, 6) % 4, random.flip()});
  const tfpp_test::ScratchDirectory out;
  const tfpp_test::ScratchDirectory earlier;
  for (const auto* folder : {&out, &earlier}) project_of(parts, "app").save(folder->path());
  const WorkingDirectory first = prepared(out.path(), "app");
  for (int i = 0; i < 3; ++i) BOOST_TEST_REQUIRE(first.apply({.run = deployment(i)}));
  const tfpp_test::ScratchDirectory mixed;
  mixed.write({{"app/main.tf",
                "variable env { default = \"dev\" }\n"
                "data terraform_remote_state net { backend = \"local\" }\n"}});
  warnings_by_hand(parts, mixed.path(), false);

  for (Part& part : parts) part.change(random);
  const std::string warned = warnings_by_hand(parts, mixed.path(), true);
  std::string asked;
  for (const std::string& line :
       project_of(parts, new_path)
           .save(out.path(), tfpp_test::accepting_moves({.dry_run = true}))
           .unaccepted)
    asked += line + '\n';
  const MoveSuggestions report =
      project_of(parts, new_path).save(out.path(), tfpp_test::accepting_all()).moves[new_path];
  const std::string guard =
      testing::keeps_addresses(earlier.path() / "app", out.path() / new_path).message();
  const std::string doubted = addresses_in(report.unknown);
  const std::string said = addresses_in(report.lost) + doubted;
  const WorkingDirectory second = prepared(out.path(), new_path);
  std::string destroyed;
  for (int i = 0; i < 3; ++i) {
    const Plan plan = second.plan({.run = deployment(i)});
    BOOST_TEST_REQUIRE(plan.ok, plan.diagnostics);
    for (const ResourceChange& change : plan.changes) {
      if (change.action != ChangeAction::destroy) continue;
      const std::string& address =
          change.previous_address.empty() ? change.address : change.previous_address;
      const std::string block = address.substr(0, address.find('['));
      const Part& part = parts[std::stoul(change.name.substr(1))];
      const bool is_gone = !part.exists;
      BOOST_TEST(
          (has(said, '\n' + address + '\n') || has(said, '\n' + block + (is_gone ? "" : "[*]"))),
          address << " is destroyed in deployment " << i << '\n'
                  << report);
      BOOST_TEST(has(asked, block), address << " is destroyed\n" << asked);
      BOOST_TEST(has(guard, block), address << " is destroyed\n" << guard);
      BOOST_TEST(has(warned, block), address << " is destroyed\n" << warned);
      destroyed += address + '\n';
    }
  }
  for (const Part& part : parts) {
    if (part.is_unchanged) BOOST_TEST(!has(said, part.prefix), part.prefix << '\n' << report);
    if (part.is_unchanged) BOOST_TEST(!has(warned, part.prefix), part.prefix << '\n' << warned);
    if (part.is_unchanged && !part.is_remote())
      BOOST_TEST(!has(guard, part.prefix), part.prefix << '\n' << guard);
    if (part.is_unchanged) continue;
    ++(has(destroyed, part.prefix) ? tally.harmful : tally.harmless);
    if (!has(destroyed, part.prefix) && has(doubted, part.prefix)) ++tally.doubted;
  }
}

BOOST_AUTO_TEST_SUITE(laws_deployments, *tfpp_test::needs_terraform())

BOOST_AUTO_TEST_CASE(no_deployment_loses_an_object_without_notice, *tfpp_test::random_test()) {
  Random random(4004);
  Tally tally;
  for (std::size_t round = 0; round < tfpp_test::test_rounds(); ++round)
    try_refactorings(random, round % 2 == 0 ? "web" : "app", tally);
  BOOST_TEST_MESSAGE(tally.harmful << " changes destroy something; cannot tell about "
                                   << tally.doubted << " of " << tally.harmless << " others");
  BOOST_TEST(tally.harmful >= 5 * tfpp_test::test_rounds());
  BOOST_TEST(tally.doubted < tally.harmless);
}

BOOST_AUTO_TEST_CASE(a_state_that_skips_a_version_loses_no_object_without_notice) {
  const std::string variable = "variable n { default = 1 }\n";
  for (const std::string block : {"resource terraform_data @ {\ncount = var.n\ninput = 1\n}\n",
                                  "module @ {\nsource = \"./m\"\ncount = var.n\n}\n"}) {
    const tfpp_test::ScratchDirectory out;
    const auto save = [&](const std::string& text) {
      const Root root = Root("app")
                            .file("main.tf", variable + text)
                            .file("m/main.tf", "resource terraform_data r {}");
      return tfpp_test::save_with_answers(Project().add(root), out.path()).moves["app"];
    };
    save(with_text(block, '@', "a"));
    const std::string renamed = with_text(block, '@', "b");
    BOOST_TEST(save(renamed).unknown.empty());
    // Only the first instance keeps its move, because the old name is in use again.
    std::string reused = with_text(block, '@', "a");
    reused.replace(reused.find("count = var.n"), 13, R"(for_each = toset(["z"]))");
    const MoveSuggestions report = save(renamed + reused);
    BOOST_TEST(has(addresses_in(report.unknown), ".a[*]"), report);
    BOOST_TEST(save(renamed + reused).text() == "");
  }
}

BOOST_AUTO_TEST_CASE(a_move_that_other_values_would_break_is_listed) {
  const auto version = [](const std::string& each) {
    return *load("variable s { default = " + each +
                     " }\nresource terraform_data a { for_each = toset(var.s) }",
                 {.name = "main.tf"});
  };
  const MoveSuggestions found = suggest_moves(version(R"(["x"])"), version(R"(["y"])"));
  BOOST_TEST(found.moves.size() == 1U);
  BOOST_TEST(has(found.text(), "rejects its move"), found);
}

BOOST_AUTO_TEST_CASE(an_address_that_a_variable_file_gives_to_another_object_is_listed) {
  const tfpp_test::ScratchDirectory out;
  const auto save = [&](const std::string& names) {
    const Root root = Root("app")
                          .file("prod.tfvars", "s = " + names)
                          .file("main.tf",
                                "variable s { default = [] }\n"
                                "resource terraform_data a {\ncount = length(var.s)\ninput = "
                                "var.s[count.index]\n}");
    return Project().add(root).save(out.path(), tfpp_test::accepting_all()).moves["app"];
  };
  save(R"(["a"])");
  BOOST_TEST(save(R"(["a", "b"])").text() == "");
  BOOST_TEST(addresses_in(save(R"(["z", "a", "b"])").unknown) ==
             "\nterraform_data.a[0]\nterraform_data.a[1]\n");
}

BOOST_AUTO_TEST_CASE(a_trigger_that_a_variable_file_changes_is_listed) {
  const tfpp_test::ScratchDirectory out;
  const auto save = [&](const std::string& values) {
    const Root root =
        Root("app")
            .file("prod.tfvars", values)
            .file("main.tf",
                  "variable v { default = 1 }\nvariable w { default = 1 }\n"
                  "resource terraform_data a {\ntriggers_replace = var.v\ninput = var.w\n}");
    return Project().add(root).save(out.path(), tfpp_test::accepting_all()).moves["app"];
  };
  save("v = 2");
  BOOST_TEST(save("v = 2\nw = 2").text() == "");
  BOOST_TEST(addresses_in(save("v = 3\nw = 2").unknown) == "\nterraform_data.a\n");
}

BOOST_AUTO_TEST_CASE(a_removed_block_keeps_its_object_as_long_as_its_module_moves_whole) {
  const tfpp_test::ScratchDirectory out;
  const auto call = [](const std::string& name, const std::string& folder) {
    return "module " + name + " { source = \"./" + folder + "\" }\n";
  };
  const auto save = [&](const std::string& calls) {
    const Root root =
        Root("app")
            .file("main.tf", calls)
            .file("m/main.tf",
                  "resource terraform_data k { input = 1 }\n"
                  "removed {\nfrom = terraform_data.a\nlifecycle { destroy = false }\n}")
            .file("n/main.tf", "resource terraform_data other {}");
    return tfpp_test::save_with_answers(Project().add(root), out.path()).moves["app"];
  };
  save(call("x", "m"));
  const MoveSuggestions renamed = save(call("y", "m"));
  BOOST_TEST((renamed.moves.size() == 1 && renamed.unknown.empty()), renamed);
  const MoveSuggestions reused = save(call("y", "m") + call("x", "n"));
  BOOST_TEST(has(reused.text(), "a removed block no longer keeps it"), reused);
}

BOOST_AUTO_TEST_CASE(moves_are_found_in_the_default_workspace) {
  const auto version = [](const std::string& rest) {
    return *load("resource terraform_data " + rest + "\ninput = 1\n}", {.name = "main.tf"});
  };
  const MoveSuggestions found = suggest_moves(
      version("a {"), version("b {\ncount = terraform.workspace == \"default\" ? 1 : 0"));
  BOOST_TEST(has(found.text(), "terraform_data.a -> terraform_data.b[0]"), found);
  BOOST_TEST(!found.unknown.empty(), found);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace laws_deployments_tests
