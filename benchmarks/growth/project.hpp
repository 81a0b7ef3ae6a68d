// SPDX-License-Identifier: BSL-1.0
// Workloads that plan and save projects.
#pragma once

#include "comparison.hpp"
#include "inputs.hpp"
#include <tfpp/load.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/testing.hpp>

#include <map>
#include <string>

namespace bench::growth {

/// Times loading and planning a directory with `files`.
inline Seconds time_plan(const Files& files, const tfpp::OfflineOptions& options = {}) {
  const tfpp::TemporaryDirectory directory = directory_with(files);
  return timed(
      [&] { require(tfpp::plan_offline(tfpp::load_directory(directory.path()), options).ok); });
}

inline Seconds plan_linked_instances(int count) {
  const std::string root = R"(
    variable "all" { type = map(number) }
    resource "terraform_data" "a" {
      count = length(var.all)
      input = { name = "a${count.index}" }
    }
    resource "terraform_data" "b" {
      for_each = var.all
      input = [terraform_data.a[each.value].id, element(terraform_data.a[*].input, each.value),
               element(terraform_data.a[*].input.name, each.value)]
      triggers_replace = length(keys(var.all))
    }
    module "m" {
      source   = "./m"
      for_each = var.all
      v        = terraform_data.b[each.key].input[2]
    }
    output "o" { value = length([for key, n in var.all : module.m[key].o]) })";
  const std::string child = "variable v {}\noutput o { value = var.v }";
  std::map<std::string, int> all;
  for (int i = 0; i < count; ++i) all.emplace(std::to_string(i), i);
  return time_plan({{"main.tf", root}, {"m/main.tf", child}}, {.variables = {{"all", all}}});
}

inline Seconds plan_chain(int count) {
  const std::string links = series(
      "locals { l@ = terraform_data.r@.input + 1 }\n"
      "resource terraform_data r@ { input = local.l# }\n",
      count);
  const std::string output = numbered("output o { value = local.l# }\n", count);
  return time_plan({{"main.tf", output + links + "locals { l0 = 0 }"}});
}

inline Seconds plan_mocked_instances(int count) {
  tfpp::Mocks mocks;
  const Seconds mocking = timed([&] {
    for (int i = 0; i < count; ++i) {
      const char* pattern = i % 2 == 0 ? "module.m[#].t_a.r" : "*module.m[#].t_a.r";
      mocks.resource(numbered(pattern, i), {{"id", "x"}});
    }
  });
  const Files files{{"main.tf", numbered("module m {\nsource = \"./m\"\ncount = #\n}", count)},
                    {"m/main.tf", "resource t_a r {}"}};
  return mocking + time_plan(files, {.mocks = mocks});
}

/// Times the search for the moves of a renamed block. `text` has `NAME` in place of its name.
inline Seconds time_rename(const std::string& text) {
  const auto named = [&](const char* name) {
    std::string own = text;
    own.replace(own.find("NAME"), 4, name);
    return *tfpp::load(own, {.name = "main.tf"});
  };
  const tfpp::Document before = named("old");
  const tfpp::Document after = named("new");
  return timed([&] { require(tfpp::suggest_moves(before, after).moves.size() == 1); });
}

inline Seconds moves_of_long_for_each(int count) {
  std::string text = "resource t_record NAME {\nname = each.key\nfor_each = {\n";
  for (int i = 0; i < count; ++i) text += numbered("host# = \"shop.example.com\"\n", i);
  return time_rename(text + "}\n}\n");
}

inline Seconds moves_with_splat(int count) {
  return time_rename(numbered("resource t_vm web { count = # }\n", count) +
                     numbered("resource t_ip NAME {\ncount = #\n", count) +
                     "vm = element(t_vm.web[*].id, count.index)\n}\n");
}

/// Times three saves of a project, with every resource renamed between them.
inline Seconds save_moves(int count) {
  const tfpp::TemporaryDirectory directory;
  return timed([&] {
    for (const char* name : {"a#", "b#", "c#"}) {
      tfpp::Root root("app");
      for (int i = 0; i < count; ++i)
        root.add(tfpp::Resource("terraform_data", numbered(name, i)).set("input", i));
      tfpp::Project().add(root).save(directory.path(), {.accepted_moves = {"*"}});
    }
  });
}

/// Times the saves of resources that are renamed and changed: first without their moves, and then
/// with them.
inline Seconds save_changed_renames(int count) {
  const tfpp::TemporaryDirectory directory;
  const auto save = [&](const char* name, int size, bool has_moves) {
    tfpp::Root root("app");
    for (int i = 0; i < count; ++i) {
      const auto block =
          tfpp::Resource("terraform_data", numbered(name, i)).set("input", tfpp::List{i, size});
      root.add(block);
      if (has_moves) root.add(tfpp::Moved(numbered("terraform_data.a#", i), block));
    }
    tfpp::Project().add(root).save(directory.path(), {.dry_run = !has_moves && size == -2});
  };
  save("a#", -1, false);
  return timed([&] {
    save("b#", -2, false);
    save("b#", -2, true);
  });
}

/// Times a save of many roots. Each has a variable file and data files, which a shared module lists
/// by a computed path.
inline Seconds save_roots(int count) {
  const tfpp::TemporaryDirectory directory;
  const auto save = [&](int input) {
    tfpp::Project project;
    project.add(tfpp::LocalModule("modules/rules")
                    .file("main.tf", numbered(R"(
      variable "folder" { type = string }
      variable "size" { type = number }
      resource "terraform_data" "rule" {
        for_each = var.size > 0 ? try(fileset(var.folder, "*.yaml"), []) : []
        input    = #
      })",
                                              input)));
    for (int i = 0; i < count; ++i) {
      tfpp::Root root(numbered("r#", i));
      root.file("prod.tfvars", numbered("size = #", i)).file("main.tf", R"(
        variable "folder" { default = "data" }
        variable "size" { default = 1 }
        module "rules" {
          source = "../modules/rules"
          folder = var.folder
          size   = var.size
        })");
      for (int file = 0; file < 8; ++file) root.file(numbered("data/#.yaml", file), "a: 1");
      project.add(root);
    }
    require(project.save(directory.path()).moves.empty());
  };
  save(1);
  return timed([&] { save(2); });
}

/// Times the first save of resources that each have a flag in a variable file.
inline Seconds save_flags(int count) {
  tfpp::Root root("app");
  tfpp::VariableValues values;
  for (int i = 0; i < count; ++i) {
    const std::string flag = numbered("on#", i);
    root.add(tfpp::Variable(flag).default_(false),
             tfpp::Resource("terraform_data", flag).count(tfpp::cond(tfpp::var(flag), 1, 0)));
    values.set(flag, true);
  }
  const tfpp::TemporaryDirectory directory;
  return timed([&] { tfpp::Project().add(root.values(values)).save(directory.path()); });
}

/// Times the first save of a root that passes each output of another to a module.
inline Seconds save_read_outputs(int count) {
  tfpp::Root base("base");
  tfpp::Root app("app");
  for (int i = 0; i < count; ++i) {
    const std::string name = numbered("a#", i);
    base.add(tfpp::Resource("terraform_data", name),
             tfpp::Output(name).value(tfpp::resource("terraform_data", name).attr("id")));
  }
  for (int i = 0; i < count; ++i)
    app.add(tfpp::Module(numbered("m#", i))
                .source("acme/worker/aws")
                .version("1.0.0")
                .set("id", app.read(base).attr(numbered("a#", i))));
  const tfpp::TemporaryDirectory directory;
  return timed([&] { tfpp::Project().add(base, app).save(directory.path()); });
}

/// Times the first save of a root that reads one of many outputs, each set by a variable file.
inline Seconds save_one_read_output(int count) {
  tfpp::Root base("base");
  tfpp::VariableValues values;
  for (int i = 0; i < count; ++i) {
    const std::string name = numbered("a#", i);
    base.add(tfpp::Variable(name), tfpp::Output(name).value(tfpp::var(name)));
    values.set(name, i);
  }
  base.values(values);
  tfpp::Root app("app");
  app.add(tfpp::Resource("terraform_data", "a").count(app.read(base).attr(numbered("a#", 1))));
  const tfpp::TemporaryDirectory directory;
  return timed([&] { tfpp::Project().add(base, app).save(directory.path()); });
}

inline Seconds save_first(int count) {
  tfpp::Root root("app");
  for (int i = 0; i < count; ++i) root.add(tfpp::Resource("t", numbered("a#", i)).set("x", i));
  const tfpp::TemporaryDirectory directory;
  return timed([&] { tfpp::Project().add(root).save(directory.path()); });
}

/// Times the first save of files with one resource each.
inline Seconds save_files(int count) {
  tfpp::Root root("app");
  for (int i = 0; i < count; ++i)
    root.file(numbered("a#.tf.json", i),
              tfpp::Document().add(tfpp::Resource("terraform_data", numbered("a#", i))));
  const tfpp::TemporaryDirectory directory;
  return timed([&] { tfpp::Project().add(root).save(directory.path()); });
}

/// Times a save that accepts the loss of each instance by its address.
inline Seconds save_exact_answers(int count) {
  const tfpp::TemporaryDirectory directory;
  const auto save = [&](const tfpp::Object& keys, const tfpp::ProjectOptions& options) {
    tfpp::Project()
        .add(tfpp::Root("app").add(tfpp::Resource("terraform_data", "a").for_each(keys)))
        .save(directory.path(), options);
  };
  tfpp::Object keys{{"kept", 0}};
  tfpp::ProjectOptions answers;
  for (int i = 0; i < count; ++i) {
    keys.set(numbered("k#", i), i);
    answers.accepted_losses.push_back(numbered("app:terraform_data.a[\"k#\"]", i));
  }
  save(keys, {});
  return timed([&] { save({{"kept", 0}}, answers); });
}

inline Comparisons project_comparisons() {
  return {
      linear("project/plan_linked_instances", plan_linked_instances, 1'000),
      linear("project/plan_chain", plan_chain, 1'500),
      linear("project/plan_mocked_instances", plan_mocked_instances, 2'000),
      linear("project/save_flags", save_flags, 800),
      linear("project/save_read_outputs", save_read_outputs, 800),
      linear("project/save_one_read_output", save_one_read_output, 800),
      linear("project/save_first", save_first, 10'000),
      linear("project/save_files", save_files, 2'000),
      linear("project/save_exact_answers", save_exact_answers, 1'000),
      linear("project/save_moves", save_moves, 400),
      linear("project/moves_of_long_for_each", moves_of_long_for_each, 2000),
      linear("project/moves_with_splat", moves_with_splat, 1000),
      linear("project/save_changed_renames", save_changed_renames, 2'000),
      {.name = "project/save_200_roots_against_20",
       .subject = [] { return save_roots(200); },
       .baseline = [] { return save_roots(20); },
       .bar = 15},
  };
}

}  // namespace bench::growth
