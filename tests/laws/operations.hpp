// SPDX-License-Identifier: BSL-1.0
// Every public call that takes a document, values or a plan. Add a new call to the table here, and
// a new option to operation_state.hpp.
#pragma once

#include "operation_state.hpp"
#include <tfpp/write_hcl.hpp>

#include <cstddef>
#include <optional>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp_test::operations {

using namespace tfpp;
using namespace tfpp::testing;
using S = OperationState;

struct Operation {
  const char* name;
  void (*run)(OperationState&);
};

/// Prints results, because messages and reports are often put together only then.
template <class... Results>
void print(const Results&... results) {
  std::ostringstream out;
  (out << ... << results);
}

inline void ignore_chunk(const char* /*data*/, std::size_t /*size*/) {}

/// Continues with what the loader has recovered, even if the text has errors.
inline void load_text(S& s, const std::string& text, const std::string& name) {
  const Loaded loaded = load(text, s.load_options(name));
  print(loaded, loaded.diagnostics().json());
  if (s.one_in(8)) print(check(loaded, s.check_options()), checks_clean(loaded));
  s.replace(loaded.partial());
}

inline void read_value(const ValueReader& value) {
  print(value, value.kind(), value.try_as<Expr>().has_value(), value.try_as<Type>().has_value(),
        value.try_as<int>().has_value(), value.try_as<std::string>().has_value(), value.to_value());
  if (value.is_object()) print(value["a"]);
  if (value.is_list()) print(value.empty(), value.to_value().empty(), value[0]);
  if (value.is_string()) print(value.empty());
}

inline void read_block(S& s, const BlockView& block) {
  print(block, block.address(), block.comments().size(), block.labels().size(), block == s.block());
  for (const ArgumentView& argument : block.arguments()) {
    read_value(argument.value);
    if (s.one_in(50)) print(block.get(argument.name)[0], block.block(argument.name));
    for (const BlockView& nested : block.static_blocks(argument.name)) read_block(s, nested);
  }
  for (const BlockView& nested : block.blocks()) read_block(s, nested);
}

template <class B>
void edit_body(S& s, B& body, const std::string& path) {
  const std::size_t end = path.find_first_of(".[");
  const std::string name = path.substr(0, end);
  const std::size_t dot = path.find('.');
  const std::string rest = dot == std::string::npos ? "a" : path.substr(dot + 1);
  switch (s.random.between(0, 14)) {
    case 0:
      body.set(name, s.value());
      break;
    case 1:
      body.set_in(path, s.value());
      break;
    case 2:
      body.set_in(path, std::nullopt);
      break;
    case 3:
      body.erase(name);
      break;
    case 4:
      body.erase_blocks(name);
      break;
    case 5:
      body.merge(name, s.value());
      break;
    case 6:
      body.set_arguments(Object{{name, s.value()}});
      break;
    case 7:
      body.block(name, s.value());
      break;
    case 8:
      body.block_in_list(name, {{"a", s.value()}});
      break;
    case 9:
      body.dynamic(Dynamic(name).for_each(s.value()).content({{"a", s.value()}}));
      break;
    case 10:
      body.comment_above("above", path).comment_after(path, "after");
      break;
    case 11:
      body.comment("first").comment_here("last").erase_comments("ab");
      break;
    default:
      body.edit_blocks(name, [&](Body& nested) { edit_body(s, nested, rest); });
  }
}

inline void edit_block(S& s) {
  const std::string address = s.block().address();
  const std::string path = s.path(address);
  s.changed().edit<Block>(address, [&](Block& block) { edit_body(s, block, path); });
}

inline void test_blocks(S& s, const Subject& subject) {
  const Selector selectors[] = {
      resources(),
      data_sources(),
      variables(),
      outputs(),
      modules(),
      providers(),
      locals(),
      ephemerals(),
      blocks("terraform"),
      resources().without_modules().having("tags").where(s.expectation())};
  const Selector selector = s.one_in(2) ? resources() : s.random.pick(selectors);
  const Expectation expected = s.expectation();
  print(has(subject, selector, expected), none(subject, selector, expected),
        all(subject, selector, expected), count_is(subject, selector, 1, expected));
}

inline void test_changes(S& s, const Plan& plan) {
  const Expectation expected = s.expectation();
  const ChangeSelector selector = s.one_in(4) ? creates().where(s.expectation()) : creates();
  print(has(plan, selector, expected), none(plan, selector, expected),
        all(plan, selector, expected), count_is(plan, selector, 1, expected),
        none(plan, data_sources(), expected));
}

/// Returns the values as a program gets them from a file of settings.
inline Value values_from_file(S& s) {
  const char* const names[] = {"values.json", "values.yaml"};
  const std::string path = s.file(s.random.pick(names));
  const std::string text = boost::json::serialize(to_boost_json(s.values));
  s.scratch->write({{path, text}});
  const LoadedValue file = s.one_in(3)   ? load_value_text(text, path)
                           : s.one_in(2) ? load_value(path)
                                         : load_layers({path, path});
  return file.as<Value>({.ignore_unknown_keys = s.one_in(2)});
}

// clang-format off
inline constexpr Operation table[] = {
  // Templates and values. The test starts a third of its chains with the first row.
  {"render_template", [](S& s) { s.replace(render_template(s.document, s.values)); }},
  {"render_template from a file", [](S& s) {
     s.replace(render_template(s.document, values_from_file(s)));
   }},
  {"render_template with any value", [](S& s) {
     s.replace(render_template(s.document, s.one_in(2) ? s.value() : Value(Object())));
   }},
  {"render_template with unknown keys", [](S& s) {
     s.replace(render_template(s.document, Object(s.values).set("unknown", s.value()),
                               {.ignore_unknown_keys = true}));
   }},
  {"fill_variables", [](S& s) {
     fill_variables(s.changed(), s.values, {.ignore_unknown_keys = s.one_in(2)});
   }},
  {"example_values", [](S& s) {
     const VariableValues examples = example_values(s.document);
     print(examples, to_hcl(examples));
     s.values = load(to_json(examples), {.kind = FileKind::variables}).as<Object>();
   }},
  {"files of values", [](S& s) {
     VariableValues values = VariableValues::from(s.values);
     values.set("added", s.value()).set_arguments(s.value()).set_in("inner.part", s.value());
     print(values.get("added"), values.values().size(), check(values),
           to_hcl(BackendConfig().set_arguments(s.values)));
   }},

  // Writing and loading.
  {"JSON", [](S& s) { load_text(s, to_json(s.document, s.write_options()), "main.tf.json"); }},
  {"HCL", [](S& s) { load_text(s, to_hcl(s.document, s.write_options()), "main.tf"); }},
  {"JSON with a slip", [](S& s) {
     load_text(s, RandomSlips(s.random).with_slip(to_json(s.document)), "main.tf.json");
   }},
  {"Boost.JSON", [](S& s) {
     s.replace(boost::json::value_to<Document>(boost::json::value_from(s.document)));
   }},
  {"has and value_from", [](S& s) {
     for (const BlockView& block : s.document.blocks()) {
       print(block.has("ingress"), block.copy<Block>().has("tags"));
       for (const ArgumentView& argument : block.arguments())
         if (!argument.value.to_value().holds_expression()) print(boost::json::value_from(argument.value));
     }
   }},
  {"streams", [](S& s) {
     std::ostringstream out;
     write(out, s.document, s.write_options());
     write_chunks(s.document, ignore_chunk, s.write_options());
     print(s.document, s.document.kind(), s.document.size(), s.document.empty());
   }},
  {"StreamWriter", [](S& s) {
     StreamWriter writer(&ignore_chunk, s.write_options());
     for (const BlockView& block : s.document.blocks()) writer.add(block.copy<Block>());
     writer.finish();
   }},
  {"save", [](S& s) {
     const char* const names[] = {"main.tf", "main.tf.json", "a_override.tf", "a.tftest.hcl"};
     const std::string path = s.file(s.random.pick(names));
     s.document.save(path, {.write = s.write_options(), .override_file = s.one_in(2),
                            .any_name = s.one_in(2), .source_map = s.one_in(2)});
     s.replace(load_file(path, s.load_options("")).partial());
   }},
  {"load_directory", [](S& s) {
     s.document.save(s.file(s.one_in(2) ? "main.tf" : "main.tf.json"));
     if (s.one_in(3)) s.earlier.save(s.file("override.tf"), {.override_file = true});
     const LoadedDirectory directory = load_directory(s.file(""), s.load_options(""));
     print(directory, directory.path(), directory.files().size());
     s.replace(directory.partial());
     switch (s.random.between(0, 3)) {
       case 0: return print(tfpp::detail::with_source_lines(check(directory, s.check_options()), s.file("")));
       case 1: return print(to_cpp(directory, {.schemas = s.maybe_schemas()}));
       case 2: return print(plan_offline(directory, s.offline_options()));
       default: return test_blocks(s, directory);
     }
   }},
  {"rewrite", [](S& s) {
     const bool is_json = s.one_in(2);
     const std::string name = is_json ? "main.tf.json" : "main.tf";
     const std::string text = is_json ? to_json(s.earlier) : format_hcl(to_hcl(s.earlier)).text;
     load_text(s, rewrite(text, s.document, s.load_options(name)), name);
   }},
  {"verify", [](S& s) { print(verify(s.document, s.write_options())); }},
  {"to_cpp", [](S& s) {
     print(to_cpp(s.document, {.scope = s.one_in(2) ? "" : "infra", .schemas = s.maybe_schemas(),
                               .classes = s.one_in(2) ? "" : "generated"}));
   }},
  {"assumptions", [](S& s) {
     print(assumptions(s.document, s.one_in(2) ? Syntax::json : Syntax::native, s.maybe_schemas()));
   }},
  {"conform", [](S& s) { s.replace(conform(s.document, s.schemas)); }},

  // Reading and comparing.
  {"views", [](S& s) { read_block(s, s.one_in(2) ? s.document.find(s.address()) : s.block()); }},
  {"lookups", [](S& s) {
     const Document& doc = s.document;
     print(doc.data_sources().size(), doc.ephemerals().size(), doc.variables().size(),
           doc.outputs().size(), doc.modules().size(), doc.providers().size(), doc.local("tags"),
           doc.comments().size(), doc.at(s.address()));
   }},
  {"references", [](S& s) {
     for (const BlockReference& reference : s.document.references()) print(reference);
     print(references(s.document, s.address(), s.address()));
   }},
  {"diff", [](S& s) { print(diff(s.earlier, s.document, s.compare_options())); }},
  {"diff of schemas", [](S& s) {
     print(diff(s.schemas, sample_schemas(), {.used_by = &s.document}),
           diff(sample_schemas(), s.schemas, {.used_by = &s.document}));
   }},
  {"equal", [](S& s) {
     print(s.earlier == s.document, equal(s.earlier, s.document, s.compare_options()));
   }},
  {"suggest_moves", [](S& s) {
     const MoveSuggestions moves = suggest_moves(s.earlier, s.document, s.target());
     print(moves, keeps_addresses(s.earlier, s.document));
     s.changed().add(moves.blocks());
   }},

  // Editing.
  {"edit", edit_block},
  {"edit again", edit_block},
  {"for_each", [](S& s) {
     const std::string path = s.path(s.block().address());
     s.changed().for_each<Resource>("*", [&](Resource& block) { edit_body(s, block, path); });
   }},
  {"erase", [](S& s) { s.changed().erase(s.address()); }},
  {"erase_if", [](S& s) { s.changed().erase_if([&](const BlockView&) { return s.one_in(4); }); }},
  {"rename", [](S& s) {
     const std::string address = s.address();
     s.changed().rename(address, address + "_new", {.moved = s.one_in(3)});
   }},
  {"comments", [](S& s) {
     s.changed().erase_comments(s.one_in(2) ? "" : "The").comment("top").comment_here("end");
     if (s.one_in(3)) s.document.comment_value(s.value());
   }},
  {"add", [](S& s) { s.replace(Document().add(std::as_const(s.document), Locals().set("added", s.values))); }},
  {"build_from", [](S& s) {
     const std::string path = s.file("places.json");
     s.scratch->write({{path, boost::json::serialize(to_boost_json(s.values))}});
     const SettingPlace place = load_value(path).at(s.one_in(2) ? "a.b[0]" : s.address(), 0);
     print(place.error("wrong"));
     Document noted;
     build_from(place, [&] { noted.add(std::as_const(s.document)); });
     s.replace(noted);
   }},
  {"a chain on a temporary document", [](S& s) {
     s.replace(Document(s.document).comment("First.").erase_comments("ab").erase(s.address()));
   }},
  {"a change after add", [](S& s) {
     auto block = s.block().copy<Block>();
     print(Document().add(block), Block(block).set("added", s.value()));
     if (s.one_in(2)) block.set("added", s.value());
   }},
  {"add_or_replace", [](S& s) {
     s.document.add_or_replace(s.earlier.at(s.address()).copy<Block>());
   }},
  {"move_block", [](S& s) {
     Document other;
     move_block(s.changed(), s.address(), other);
     if (s.one_in(2)) s.document.add(other);
   }},
  {"merge", [](S& s) {
     for (const MergeConflict& conflict : merge(s.document, s.earlier)) print(conflict);
   }},
  {"apply_override", [](S& s) { print(apply_override(s.document, s.earlier).size()); }},
  {"Scope", [](S& s) {
     Document outer;
     Scope scope(outer, "blue");
     if (s.one_in(2)) {
       scope.add(std::as_const(s.document));
     } else {
       for (const BlockView& block : s.document.blocks()) scope.add(block.copy<Block>());
     }
     s.replace(outer);
   }},
  {"inner", [](S& s) {
     Document outer = s.earlier;
     Scope scope(outer, "green");
     scope.add(scope.inner(s.document));
     s.replace(outer);
   }},
  {"providers", [](S& s) {
     print(implied_providers(s.document));
     require_used_providers(s.changed(), {{"aws", "hashicorp/aws", "~> 6.0"}});
   }},

  // Checks and tests.
  {"check", [](S& s) {
     const Diagnostics found = check(s.document, s.check_options());
     print(found, found.json(), has_diagnostic(found, "undeclared-variable"));
   }},
  {"check of several files", [](S& s) {
     const VariableValues values = VariableValues::from(s.values);
     const ModuleFiles files{{"main.tf.json", &s.document}, {"terraform.tfvars", &values}};
     print(check(files, s.check_options()), minimum_version(files));
   }},
  {"minimum_version", [](S& s) {
     print(minimum_version(s.document, s.one_in(2) ? terraform : opentofu));
   }},
  {"predicates", [](S& s) { test_blocks(s, s.document); }},
  {"predicates by name", [](S& s) {
     const Document& doc = s.document;
     const Expectation expected = s.expectation();
     print(has_resource(doc, "*", expected), has_data_source(doc, "*", expected),
           has_variable(doc, "*", expected), has_output(doc, "*", expected),
           has_module(doc, "*", expected), has_provider(doc, "*", expected));
   }},
  {"checks_clean", [](S& s) {
     print(checks_clean(s.document, s.check_options()),
           has_diagnostic(s.document, "unused-local", "*", s.check_options()));
   }},
  {"round_trips", [](S& s) { print(round_trips(s.document, s.write_options())); }},
  {"matches_golden", [](S& s) {
     const std::string path = s.file(s.one_in(2) ? "main.tf" : "main.tf.json");
     s.earlier.save(path);
     print(matches_golden(s.document, path, s.write_options()));
   }},

  // Plans.
  {"plan_offline", [](S& s) {
     s.last_plan = plan_offline(s.document, s.offline_options());
     print(s.plan(), s.plan().find(s.address()) != nullptr, s.plan().prior_state);
     test_changes(s, s.plan());
   }},
  {"predicates over a plan", [](S& s) {
     Plan plan = s.plan();
     const Expectation expected = s.expectation();
     print(is_no_op(plan), creates(plan, "*", expected), updates(plan, "*"), replaces(plan, "*"),
           destroys(plan, "*"), has_output(plan, "*", expected), output_is(plan, "id", s.matcher()),
           has_diagnostic(plan, "undeclared-variable"),
           each_has(plan, creates("aws_vpc"), creates(), {.argument = "vpc_id"}, expected),
           exempt(plan, s.address()));
   }},
  {"parse_plan", [](S& s) {
     const std::string text = RandomSlips(s.random).with_slip(s.plan().json.json());
     s.last_plan = parse_plan(text);
     print(s.plan(), parse_state(text), parse_outputs(text));
     test_changes(s, s.plan());
   }},

  // Projects.
  {"save a project", [](S& s) {
     const std::string name = s.one_in(2) ? "main.tf" : "main.tf.json";
     print(s.project(s.earlier, name).save(s.file("out"), s.project_options()));
     Project next = s.project(s.document, name).file("notes.txt", "text");
     if (s.one_in(6)) next.move_scope("blue", "green");
     if (s.one_in(6)) next.hand_back("app/main.tf");
     if (s.one_in(4)) next.laid_over(s.file("out"));
     print(next.is_current(s.file("out")), next.save(s.file("out"), s.project_options()));
   }},
  {"check a project", [](S& s) {
     const Project project = conform(s.project(s.document), s.schemas);
     print(project.in_order().size(), project.documents().size(), project.roots().size(),
           check(project, s.check_options()), check(project.root("app"), s.check_options()),
           diff(s.project(s.earlier).root("app"), project.root("app"), s.compare_options()));
   }},
  {"test a project", [](S& s) {
     const Project project = s.project(s.document);
     test_blocks(s, project);
     s.last_plan = plan_offline(project, s.offline_options());
     test_changes(s, s.plan());
   }},
};
// clang-format on

}  // namespace tfpp_test::operations
