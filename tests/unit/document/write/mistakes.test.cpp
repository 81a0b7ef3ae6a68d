// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/built_in.hpp>
#include <tfpp/check.hpp>
#include <tfpp/convert.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/ostream.hpp>
#include <tfpp/project.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/stream_writer.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/describe/class.hpp>
#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <filesystem>
#include <functional>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

namespace mistakes_tests {

using namespace tfpp;
using tfpp_test::line_of;
using tfpp_test::rejection;
using tfpp_test::rejects;
using tfpp_test::says;
using tfpp_test::this_file;

struct Script {
  std::string name;
  std::vector<std::string> lines;
};
BOOST_DESCRIBE_STRUCT(Script, (), (name, lines))

constexpr const char* slip = "web-${var.env}";

Document with_block(const Resource& block) {
  return Document().add(Variable("env"), Resource("t_r", "logs"), Data("t_d", "base"),
                        Module("net").source("./net"), Resource(block));
}
Document with_input(const ValueView& value) {
  return with_block(Resource("t_r", "a").set("input", value));
}
std::string problem(const Document& document) {
  return rejection([&] { return to_json(document); });
}
bool is_written(const Document& document) { return problem(document) == "(nothing was rejected)"; }

BOOST_AUTO_TEST_SUITE(mistakes)

BOOST_AUTO_TEST_CASE(a_reference_in_a_string_names_the_block_the_line_and_the_call) {
  const Resource block = Resource("t_r", "a").block("disk", {{"name", slip}});
  BOOST_TEST(says(problem(with_block(block)),
                  {"t_r", "disk.name", line_of(block), "tmpl(", R"(var("env"))", "as_is("}));
}

BOOST_AUTO_TEST_CASE(the_suggested_call_builds_the_whole_expression) {
  BOOST_TEST(says(problem(with_input("${t_r.logs.arn}/*")), {R"(expr("t_r.logs.arn"))"}));
  BOOST_TEST(says(problem(with_input("${module.net.id}")), {R"(expr("module.net.id"))"}));
  BOOST_TEST(says(problem(with_input("${ lower(var.env) }")), {R"x(expr("lower(var.env)"))x"}));
  BOOST_TEST(says(problem(with_input(R"(${var.env["a"]})")), {R"x(R"tf(var.env["a"])tf")x"}));
  BOOST_TEST(says(problem(with_input("${each.key}")), {"each::key"}));
}

BOOST_AUTO_TEST_CASE(text_that_can_only_be_terraform_throws) {
  for (const char* text :
       {"${var.undeclared}", "${local.a}", "${each.key}", "${each.value.port}", "${count.index}",
        "${path.module}/a", "${path.root}", "${path.cwd}", "${terraform.workspace}",
        "${t_r.logs.arn}/*", "${t_r.logs}", "${data.t_d.base.id}", "${module.net.id}",
        "${ var.env }", "${upper(var.env)}", "%{ if var.env }a%{ endif }", "${HOME}/${var.env}",
        R"({"a": "${join(\",\", var.env)}"})", "$\r${var.env}"})
    BOOST_TEST(says(problem(with_input(text)), {"never evaluates"}), text);
}

BOOST_AUTO_TEST_CASE(text_of_other_languages_is_written) {
  for (const char* text : {"${HOME}",
                           "${aws:userid}",
                           "${self.location}",
                           "${user.name}",
                           "${u_r.other.id}",
                           "${data.items.length}",
                           "${module.exports}",
                           "${path.join(a, b)}",
                           "${path.sep}",
                           "${count.toFixed(2)}",
                           "${each.name}",
                           "${logs.arn}",
                           "${FILE%.txt}",
                           "${__field.name}",
                           "${env:var.env}",
                           "var.other",
                           "${",
                           "${var.",
                           "{var.env}",
                           "${var}"})
    BOOST_TEST(is_written(with_input(text)), text);
}

BOOST_AUTO_TEST_CASE(a_string_that_is_a_declared_reference_throws) {
  for (const char* text :
       {"t_r.logs.id", "t_r.logs[0].id", "t_r.logs[0]", "module.net.vpc_id", "var.env",
        "var.env.name", "data.t_d.base.id", "t_r.logs.settings.with_a_very_long_name"}) {
    BOOST_TEST_INFO_SCOPE(text);
    for (const Value& value :
         {Value(text), Value(List{text}), Value(Object{{"k", text}}),
          Value(fn::jsonencode({{"k", text}})), Value(cond(var("env"), text, "b"))}) {
      BOOST_TEST(says(problem(with_input(value)), {text, "never evaluates"}));
      const Document meant = with_input(as_is(value));
      BOOST_TEST(is_written(*load(to_json(meant))));
      BOOST_TEST(is_written(*load(to_hcl(meant), {.name = "main.tf"})));
    }
    BOOST_TEST(!is_written(with_input(text)));
    BOOST_TEST(!is_written(with_block(Resource("t_r", "a").block("disk", {{"name", text}}))));
    BOOST_TEST(says(to_cpp(with_input(as_is(text))), {"as_is("}));
    BOOST_TEST(
        !check(with_input(as_is(text)), {.lint = true}).text().contains("reference-in-text"));
  }
  BOOST_TEST(!is_written(
      Document().add(Resource("auth0_client", "a"), Output("o").value("auth0_client.a.id"))));
  BOOST_TEST(
      rejects([] { return render_template(with_input(var("env")), {{"env", "t_r.logs.id"}}); },
              {"as_is("}));
  Document scoped;
  Scope(scoped, "db").add(Resource("t_r", "logs"), Output("o").value("t_r.logs.id"));
  BOOST_TEST(!is_written(scoped));
}

BOOST_AUTO_TEST_CASE(the_key_of_an_instance_counts_only_in_a_repeated_block) {
  const Resource each = Resource("t_r", "a").for_each(var("env"));
  BOOST_TEST(says(problem(with_block(Resource(each).set("name", "each.key"))), {"each::key"}));
  BOOST_TEST(!is_written(with_block(Resource(each).set("name", "each.value.name"))));
  BOOST_TEST(!is_written(with_block(Resource("t_r", "a").count(2).set("name", "count.index"))));
  BOOST_TEST(is_written(with_block(Resource(each).set("name", "each.txt"))));
  BOOST_TEST(is_written(with_input("each.key")));
}

BOOST_AUTO_TEST_CASE(names_of_files_hosts_and_settings_are_written) {
  for (const char* text : {"t_r.logs", "module.net", "data.t_d.base", "t_r.other.id",
                           "t_r.logs.id/a", "local.example.com", "data.json", "app_v1.tar.gz",
                           "path.module", "var.environment.name", "see t_r.logs.id"})
    BOOST_TEST(is_written(with_input(text)), text);
  BOOST_TEST(is_written(with_input({{"var.env.name", 1}})));
  BOOST_TEST(is_written(with_input(fn::jsonencode({{"t_r.logs.id", 1}}))));
  BOOST_TEST(is_written(with_input(fn::jsonencode(List{as_is(slip), "app_v1.tar.gz"}))));
  BOOST_TEST(
      is_written(with_input(1).add(Terraform().backend("s3", {{"key", "module.net.tfstate"}}))));
  BOOST_TEST(is_written(with_block(
      Resource("t_r", "a")
          .dynamic(Dynamic("tls").for_each(var("env")).content({{"file", "tls.key"}})))));
}

BOOST_AUTO_TEST_CASE(an_edit_does_not_blame_the_text_of_a_loaded_file) {
  const Document meant = with_block(
      Resource("t_r", "a")
          .set("tags", as_is({{"a", "t_r.logs.id"}}))
          .block("disk", {{"id", as_is("module.net.id")}, {"time", as_is("${uuid()}")}}));
  for (Document doc : {*load(to_json(meant)), *load(to_hcl(meant), {.name = "main.tf"})}) {
    doc.edit<Resource>("t_r.a", [](Resource& block) {
      block.merge("tags", {{"b", 1}}).set_in("tags.c", 1).set("copy", block.get("tags"));
      block.edit_blocks("disk", [](Body& disk) { disk.set("size", 1); });
    });
    BOOST_TEST(is_written(doc));
    BOOST_TEST(is_written(render_template(doc, {{"env", "dev"}})));
  }
}

BOOST_AUTO_TEST_CASE(a_call_for_the_time_or_a_uuid_throws) {
  BOOST_TEST(says(problem(with_input("${uuid()}")), {"fn::uuid()"}));
  BOOST_TEST(says(problem(with_input("${plantimestamp()}")), {"fn::plantimestamp()"}));
  BOOST_TEST(says(problem(with_input("${md5(uuid())}")), {R"x(expr("md5(uuid())"))x"}));
  BOOST_TEST(!is_written(with_input((std::ostringstream() << "built-" << fn::timestamp()).str())));
  BOOST_TEST(!is_written(with_input(tmpl("{}-${{timestamp()}}", var("env")))));
  for (const char* text : {"uuid()", "{uuid()}", "${uuid(4)}", "${my_uuid()}", "${crypto.uuid()}",
                           "${id + uuid()}", "${HOME} default current_timestamp()", "${timestamp}"})
    BOOST_TEST(is_written(with_input(text)), text);
}

BOOST_AUTO_TEST_CASE(a_reference_is_found_wherever_the_text_went) {
  const std::vector<Value> values{List{1, List{slip}},
                                  Object{{"k", slip}},
                                  Object{{slip, 1}},
                                  Script{"a", {slip}},
                                  fn::upper(slip),
                                  fn::jsonencode({{"k", slip}}),
                                  tmpl("{}{}", slip, var("env")),
                                  cond(var("env"), slip, "b"),
                                  var("env") == slip,
                                  var("env")[slip]};
  for (const Value& value : values) {
    BOOST_TEST(says(problem(with_input(value)), {"var.env"}), value);
    BOOST_TEST(is_written(with_input(as_is(value))), value);
  }
  BOOST_TEST(!is_written(with_input(tmpl("web-${{var.env}}-{}", var("env")))));
  BOOST_TEST(is_written(with_input(tmpl("${{aws:userid}}-{}", var("env")))));
  BOOST_TEST(!is_written(Document().add(Variable("a").default_(slip))));
  BOOST_TEST(!is_written(Document().add(Locals{{"a", slip}})));
  BOOST_TEST(!is_written(Document().add(built_in::Data("a").input(slip))));
  BOOST_TEST(!is_written(Document().add(Terraform().backend("s3", {{"key", slip}}))));
  BOOST_TEST(rejects([] { return to_json(VariableValues().set("a", slip)); }, {"a (", "as_is("}));
  BOOST_TEST(is_written(Document().add(Variable("a").description(slip))));
}

BOOST_AUTO_TEST_CASE(a_dollar_before_a_placeholder_throws) {
  BOOST_TEST(says(problem(with_input(tmpl("web-${}", var("env")))), {this_file(), "{}, not ${}"}));
  BOOST_TEST(!is_written(with_input(fn::upper(tmpl("${}", var("env"))))));
  BOOST_TEST(!is_written(with_input(tmpl("web-${}", std::string("dev")))));
  BOOST_TEST(!is_written(with_input(tmpl("web-${}", 3))));
  BOOST_TEST(!is_written(with_input(tmpl("web-${}", tmpl("a{}", var("env"))))));
  BOOST_TEST(!is_written(with_input(tmpl("web-DB${}", var("env")))));
  BOOST_TEST(!is_written(with_input({{tmpl("web-${}", "dev"), 1}})));
  BOOST_TEST(is_written(with_input(tmpl("${{{}}}", var("env")))));
  BOOST_TEST(is_written(with_input(tmpl("$HOME/US${}$", var("env")))));
  BOOST_TEST(is_written(with_input(as_is(tmpl("costs ${}", var("env"))))));
}

BOOST_AUTO_TEST_CASE(as_is_changes_nothing_in_the_output) {
  const auto ignoring = [](const ValueView& value) {
    return Resource("t_r", "a").set("input", value).comment("tfpp:ignore reference-in-text");
  };
  for (const Value& value : {Value(slip), Value(Script{"a", {slip}}), Value(fn::upper(slip))})
    BOOST_TEST(to_json(with_block(ignoring(as_is(value)))) == to_json(with_block(ignoring(value))));
  BOOST_TEST(says(to_hcl(with_input(as_is(slip))), {R"("web-$${var.env}")"}));
  BOOST_TEST(is_written(Document().add(built_in::Data("a").input(as_is(slip)))));
  BOOST_TEST(is_written(Document().add(Variable("a").default_(as_is(slip)))));
  BOOST_TEST(is_written(with_input(fn::upper(as_is(slip)))));
  BOOST_TEST(is_written(with_input(tmpl("{}{}", as_is(slip), var("env")))));
  BOOST_TEST(!is_written(with_input(List{as_is(slip), slip})));
  BOOST_TEST(to_json(with_input(as_is(std::optional<std::string>()))) ==
             to_json(with_input(std::nullopt)));
  BOOST_TEST(is_written(with_input(as_is(std::optional<std::string>(slip)))));
}

BOOST_AUTO_TEST_CASE(text_that_a_program_puts_into_a_loaded_block_is_examined) {
  const auto edited = [](const auto& edit) {
    Document doc =
        *load(R"({"resource": {"t_r": {"a": {"t": {"k": "$${var.a}"}, "e": "${var.e}"}}}})");
    doc.edit<Resource>("t_r.a", edit);
    return doc;
  };
  BOOST_TEST(!is_written(edited([](Resource& block) { block.set_in("t.more", slip); })));
  BOOST_TEST(!is_written(edited([](Resource& block) { block.merge("t", {{"more", slip}}); })));
  BOOST_TEST(!is_written(
      edited([](Resource& block) { block.merge("e", {{"more", tmpl("${}", var("a"))}}); })));
  BOOST_TEST(is_written(edited([](Resource& block) { block.merge("t", {{"more", 1}}); })));
}

BOOST_AUTO_TEST_CASE(a_scope_hides_no_mistake) {
  const auto scoped = [](const auto& value) {
    Document doc;
    Scope db(doc, "db");
    db.add(Variable("env"), Resource("t_r", "logs"), Output("o").value(value(db)));
    return problem(doc);
  };
  BOOST_TEST(says(scoped([](Scope&) { return "${t_r.logs.id}"; }), {R"(expr("t_r.logs.id"))"}));
  BOOST_TEST(says(scoped([](Scope& db) { return db.inner(tmpl("${}", var("env"))); }), {"${}"}));
  BOOST_TEST(says(scoped([](Scope& db) { return db.inner(tmpl("{}{}", slip, var("env"))); }),
                  {"never evaluates"}));
  BOOST_TEST(says(scoped([](Scope&) { return "${user.name}"; }), {"nothing"}));
}

BOOST_AUTO_TEST_CASE(editing_keeps_apart_what_is_meant_and_what_is_not) {
  const std::vector<std::function<Document(Document)>> edits{
      [](Document doc) { return doc.rename("t_r.logs", "t_r.other", {.moved = false}); },
      [](Document doc) { return doc.rename("t_r.a", "t_r.b", {.moved = false}); },
      [](Document doc) {
        doc.edit<Resource>("t_r.a", [](Resource& block) { block.set_in("input.more", 1); });
        return doc;
      },
      [](const Document& doc) {
        Document outer;
        Scope(outer, "db").add(doc);
        return outer;
      },
      [](const Document& doc) {
        Document outer;
        BOOST_TEST(merge(outer, doc).empty());
        return outer;
      },
      [](const Document& doc) { return render_template(doc, {{"env", "dev"}}); },
      [](const Document& doc) { return with_input(doc.at("t_r.a").get("input")); },
      [](const Document& doc) { return with_block(doc.at("t_r.a").copy<Resource>()); }};
  for (std::size_t i = 0; i != edits.size(); ++i) {
    for (const Value& text : {Value(slip), Value(tmpl("{}{}{}", slip, var("env"),
                                                      resource("t_r", "logs").attr("id")))}) {
      const Document meant = with_input({{"k", as_is(text)}});
      BOOST_TEST(is_written(edits[i](meant)), i << ": " << text);
      BOOST_TEST(is_written(edits[i](*load(to_json(meant)))), i << ": " << text);
      BOOST_TEST(is_written(edits[i](*load(to_hcl(meant), {.name = "main.tf"}))),
                 i << ": " << text);
      BOOST_TEST(rejects([&] { return to_json(edits[i](with_input({{"k", text}}))); }, {"as_is("}),
                 i << ": " << text);
    }
  }
}

BOOST_AUTO_TEST_CASE(every_way_of_writing_throws_and_leaves_no_file) {
  const Document doc = with_input(slip);
  const tfpp_test::ScratchDirectory folder;
  const auto discard = [](const char*, std::size_t) {};
  const std::vector<std::function<void()>> ways{
      [&] { static_cast<void>(to_hcl(doc)); },
      [&] { doc.save(folder.path() / "main.tf.json"); },
      [&] { doc.save(folder.path() / "main.tf"); },
      [&] { write_chunks(doc, discard); },
      [&] {
        StreamWriter out(discard);
        out.add(Resource("t_r", "a").set("input", slip));
      },
      [&] { static_cast<void>(Project().add(Root("app").add(doc)).save(folder.path())); }};
  for (const auto& way : ways) BOOST_TEST(rejects(way, {"t_r", "var.env"}));
  BOOST_TEST(std::filesystem::is_empty(folder.path()));
}

BOOST_AUTO_TEST_CASE(a_block_in_another_file_of_the_root_counts_as_declared) {
  Root root("app");
  root.document("a.tf").add(Output("o").value("${t_r.logs.arn}"));
  root.document("b.tf").add(Resource("t_r", "logs"));
  const tfpp_test::ScratchDirectory folder;
  BOOST_TEST(rejects([&] { return Project().add(root).save(folder.path()); }, {"t_r.logs"}));
}

BOOST_AUTO_TEST_CASE(a_value_for_a_template_is_examined_too) {
  const Document model = with_input(var("env"));
  BOOST_TEST(rejects([&] { return render_template(model, {{"env", slip}}); }, {"as_is("}));
  BOOST_TEST(is_written(render_template(model, {{"env", as_is(slip)}})));
  Document joined = with_input(tmpl("a{}", var("env")));
  BOOST_TEST(is_written(render_template(joined, {{"env", as_is(slip)}})));
  fill_variables(joined, {{"env", as_is(slip)}});
  BOOST_TEST(is_written(joined));
}

BOOST_AUTO_TEST_CASE(checking_comparing_and_printing_still_work) {
  const Document doc = with_input(slip);
  for (const bool lint : {false, true}) {
    std::size_t count = 0;
    for (const Diagnostic& one : check(doc, {.lint = lint})) {
      if (!one.violates(rules::reference_in_text)) continue;
      ++count;
      BOOST_TEST((one.severity == Severity::error && one.address == "t_r.a"));
    }
    BOOST_TEST(count == 1U);
  }
  const std::string meant = check(with_input(as_is(slip)), {.lint = true}).text();
  BOOST_TEST(meant.find("reference-in-text") == std::string::npos, meant);
  BOOST_TEST(diff(doc, with_input(as_is(slip))).empty());
  BOOST_TEST(says(diff(with_input(1), doc).text(), {"var.env"}));
  BOOST_TEST(says((std::ostringstream() << doc).str(), {"var.env"}));
}

BOOST_AUTO_TEST_CASE(the_converter_to_cpp_writes_as_is_only_where_it_is_needed) {
  const std::string code = to_cpp(with_input(as_is(List{"${HOME}", slip})));
  BOOST_TEST(says(code, {R"("${HOME}")", R"(as_is("web-${var.env}"))"}));
  BOOST_TEST(code.find("as_is") == code.rfind("as_is"));
  BOOST_TEST(says(to_cpp(with_input(as_is(Object{{slip, 1}}))), {"as_is(Object{"}));
  BOOST_TEST(says(to_cpp(with_input(as_is(tmpl("a${}", var("env"))))), {"as_is(tmpl("}));
}

BOOST_AUTO_TEST_CASE(a_string_key_that_is_compared_with_a_number_throws) {
  const auto with_test = [](const Expr& test) {
    return with_block(Resource("t_r", "a").for_each(List{80, 443}).set("tls", test));
  };
  BOOST_TEST(says(problem(with_test(each::value == 443)), {"t_r", this_file(), "fn::tonumber"}));
  BOOST_TEST(is_written(with_test(fn::tonumber(each::value) == 443)));
  BOOST_TEST(is_written(*load(to_json(with_test(as_is(each::value == 443))))));
}

BOOST_AUTO_TEST_CASE(a_dotted_key_in_ignore_changes_throws) {
  const auto ignoring = [](const char* entry) {
    return with_block(Resource("t_r", "a").lifecycle(Lifecycle().ignore_changes({"ami", entry})));
  };
  BOOST_TEST(says(problem(ignoring("tags.Name")), {"t_r", this_file(), R"(tags["Name"])"}));
  for (const char* entry : {R"(tags["Name"])", "tags", "disk[0].size", "settings.tier"})
    BOOST_TEST(is_written(ignoring(entry)), entry);
  BOOST_TEST(is_written(
      *load(R"({"resource": {"t_r": {"a": {"lifecycle": {"ignore_changes": ["tags.Name"]}}}}})")));
}

BOOST_AUTO_TEST_CASE(a_hidden_iterator_throws) {
  const auto nesting = [](const Dynamic& inner) {
    const auto fill = [&](Body& body, const Iterator& outer) {
      body.dynamic(Dynamic(inner).for_each(outer.value).content({{"a", outer.key}}));
    };
    return with_block(
        Resource("t_r", "a").dynamic(Dynamic("rule").for_each(var("env")).content(fill)));
  };
  BOOST_TEST(says(problem(nesting(Dynamic("rule"))), {"t_r", this_file(), "iterator("}));
  BOOST_TEST(is_written(nesting(Dynamic("rule").iterator("inner"))));
}

BOOST_AUTO_TEST_CASE(a_scope_does_not_guess_between_two_blocks) {
  const Resource outside("t_r", "main");
  const Resource inside("t_r", "main");
  const auto scoped = [&](const auto& choose) {
    Document doc = Document().add(outside);
    Scope db(doc, "db");
    db.add(inside, Output("o").value(choose(db, outside.attr("id"))));
    return doc;
  };
  BOOST_TEST(says(problem(scoped([](Scope&, const Expr& id) { return id; })),
                  {"output", line_of(inside), line_of(outside), "inner(", "outer("}));
  BOOST_TEST(says(to_json(scoped([](Scope& db, const Expr& id) { return db.outer(id); })),
                  {"${t_r.main.id}"}));
  BOOST_TEST(says(to_json(scoped([](Scope& db, const Expr& id) { return db.inner(id); })),
                  {"${t_r.db_main.id}"}));
}

BOOST_AUTO_TEST_CASE(equal_data_sources_are_not_ambiguous) {
  const auto scoped = [](const char* inner_name) {
    const Data inside = Data("t_d", "base").set("name", inner_name);
    Document doc = Document().add(Data("t_d", "base").set("name", "debian"));
    Scope(doc, "db").add(inside, Output("o").value(inside.attr("id")));
    return doc;
  };
  BOOST_TEST(says(to_json(scoped("debian")), {"${data.t_d.db_base.id}"}));
  BOOST_TEST(!is_written(scoped("ubuntu")));
}

BOOST_AUTO_TEST_CASE(data_sources_that_refer_to_equal_ones_are_equal_too) {
  const auto component = [](const char* account) {
    const Data caller = Data("t_d", "caller").set("name", account);
    const Data policy = Data("t_d", "policy").set("id", caller.attr("id"));
    return Document().add(caller, policy, Output("o").value(policy.attr("json")));
  };
  const auto scoped = [&](const char* account) {
    Document doc = component("a");
    Scope(doc, "db").add(component(account));
    return doc;
  };
  BOOST_TEST(is_written(scoped("a")));
  BOOST_TEST(!is_written(scoped("b")));
}

BOOST_AUTO_TEST_CASE(a_component_counts_as_added_after_inner) {
  Document doc;
  Document component = Document().add(Variable("a"));
  Scope db(doc, "db");
  db.add(db.inner(component));
  BOOST_TEST(rejects([&] { component.add(Variable("b")); }, {"already been added"}));
}

BOOST_AUTO_TEST_CASE(inner_settles_all_references_of_a_component) {
  const auto component = [](const Expr& given) {
    const Resource own("t_r", "main");
    return Document().add(own, Output("o").value(List{own.attr("id"), given, var("env")}),
                          Moved(resource("t_r", "old"), own));
  };
  Document doc = Document().add(Variable("env"), Resource("t_r", "main"));
  Scope db(doc, "db");
  db.add(db.inner(component(db.outer(resource("t_r", "main").attr("arn")))));
  BOOST_TEST(says(to_json(doc), {"t_r.db_main.id", "t_r.main.arn", "var.env", "t_r.db_old"}));
}

BOOST_AUTO_TEST_CASE(a_former_name_without_the_prefix_throws) {
  Document doc;
  const Resource web("t_r", "web");
  Scope(doc, "db").add(web, Moved(resource("t_r", "old"), web));
  BOOST_TEST(says(problem(doc), {"moved", this_file(), "t_r.old", "inner(", "outer("}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace mistakes_tests
