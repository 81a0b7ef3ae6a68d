// SPDX-License-Identifier: BSL-1.0
// Workloads that build, edit, compare and write documents.
#pragma once

#include "comparison.hpp"
#include "inputs.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace bench::growth {

inline Seconds set_arguments(int count) {
  tfpp::Body body;
  return timed([&] {
    for (int i = 0; i < count; ++i) body.set(numbered("a#", i), i);
  });
}

inline Seconds set_members(int count) {
  tfpp::Object object;
  return timed([&] {
    for (int i = 0; i < count; ++i) object.set(numbered("a#", i), i);
  });
}

inline tfpp::Document resources_and_locals(int count) {
  tfpp::Document document;
  for (int i = 0; i < count; ++i)
    document.add(tfpp::Resource("t", numbered("r#", i)).set("x", i),
                 tfpp::Locals().set(numbered("l#", i), i));
  return document;
}

inline Seconds add_blocks(int count) {
  return timed([&] { resources_and_locals(count); });
}

inline Seconds edit_blocks(int count) {
  tfpp::Document document = resources_and_locals(count);
  return timed([&] {
    for (int i = 0; i < count; ++i) {
      document.edit<tfpp::Resource>(numbered("t.r#", i),
                                    [&](tfpp::Resource& resource) { resource.set("y", i); });
      document.edit<tfpp::Locals>(numbered("local.l#", i),
                                  [&](tfpp::Locals& locals) { locals.set(numbered("m#", i), i); });
    }
  });
}

inline Seconds edit_inside_for_each(int count) {
  tfpp::Root root("app");
  root.add(servers(count));
  root.add(tfpp::Locals().set("last", ""));
  const auto add_companion = [&](tfpp::Resource& server) {
    root.add(tfpp::Resource("aws_eip", server.set("seen", true).label(1)));
    root.document().edit<tfpp::Locals>("local.last",
                                       [&](tfpp::Locals& locals) { locals.set("last", server); });
  };
  return timed([&] { root.for_each<tfpp::Resource>("aws_*", add_companion); });
}

inline Seconds edit_while_holding_views(int count) {
  tfpp::Document document = resources_and_locals(count);
  tfpp::Locals copies;
  std::vector<tfpp::ValueReader> held;
  return timed([&] {
    for (const tfpp::BlockView& block : document.resources()) {
      held.push_back(document.at(block.address()).get("x"));
      held.push_back(copies.set(block.label(1), held.back()).get(block.label(1)));
      document.edit<tfpp::Resource>(block.address(), [&](tfpp::Resource& edited) {
        document.add(tfpp::Output(edited.set("x", "new").label(1)).value(block.get("x")));
      });
    }
  });
}

inline Seconds compare_reordered_blocks(int count) {
  const auto add_pair = [](tfpp::Document& document, int number) {
    document.add(tfpp::Resource("t", numbered("x#", number)).set("n", number),
                 tfpp::Block("gizmo", {}, {{"n", number}}));
  };
  tfpp::Document ascending;
  tfpp::Document descending;
  for (int i = 0; i < count; ++i) {
    add_pair(ascending, i);
    add_pair(descending, count - 1 - i);
  }
  return timed([&] {
    require(ascending == descending);
    descending.add(tfpp::Output("o"));
    require(tfpp::diff(ascending, descending).text() == "+ output.o\n");
  });
}

/// Each kind of change grows: renamed blocks, reversed rules and elements, and words of one line.
inline Seconds report_many_changes(int count) {
  const auto version = [&](bool is_new) {
    tfpp::Document document;
    tfpp::Resource large("t", "large");
    tfpp::List elements;
    std::string words;
    for (int i = 0; i < count; ++i) {
      const int number = is_new ? count - i : i;
      document.add(tfpp::Resource("t", numbered(is_new ? "new#" : "old#", i))
                       .set("n", i)
                       .set("is_new", is_new && i % 2 == 0));
      large.block("rule", {{"port", number}, {"is_new", is_new}});
      elements.add(numbered("e#", number));
      words += numbered(is_new && i % 20 == 0 ? "changed# " : "word# ", i);
    }
    return document.add(large.set("elements", elements).set("words", words));
  };
  const tfpp::Document before = version(false);
  const tfpp::Document after = version(true);
  return timed([&] { require(tfpp::diff(before, after).text().contains("renamed")); });
}

/// All blocks share a rename, a replaced text and a new value.
inline Seconds report_shared_changes(int count) {
  const auto version = [&](const std::string& color) {
    tfpp::Document document;
    for (int i = 0; i < count; ++i) {
      const std::string name = color + numbered("_#", i);
      document.add(tfpp::Resource("t", name).set("name", name).set("size", color.size()));
    }
    return document;
  };
  const tfpp::Document before = version("blue");
  const tfpp::Document after = version("green");
  return timed([&] { require(tfpp::diff(before, after).text().contains("replaced")); });
}

inline Seconds compare_reordered_locals(int count) {
  tfpp::Locals ascending;
  tfpp::Locals descending;
  for (int i = 0; i < count; ++i) ascending.set(numbered("x#", i), i);
  for (int i = count - 1; i >= 0; --i) descending.set(numbered("x#", i), i);
  return timed([&] { require(ascending == descending); });
}

/// Times building and writing a resource in which static and dynamic blocks alternate.
inline Seconds time_mixed_blocks(std::string_view type_pattern, int count) {
  return timed([&] {
    tfpp::Resource resource("a_b", "c");
    for (int i = 0; i < count; ++i) {
      const std::string type = numbered(type_pattern, i);
      resource.block(type, tfpp::Body());
      resource.dynamic(tfpp::Dynamic(type).for_each(tfpp::var("v")).content(tfpp::Body()));
    }
    const tfpp::Document document = tfpp::Document().add(resource);
    for (const tfpp::Order order : {tfpp::Order::insertion, tfpp::Order::sorted})
      require(!tfpp::to_json(document, {.order = order}).empty());
  });
}

inline Seconds mixed_blocks_of_one_type(int count) { return time_mixed_blocks("d", count); }

inline Seconds mixed_blocks_of_many_types(int count) { return time_mixed_blocks("d#", count); }

inline Seconds set_arguments_again(int count) {
  tfpp::Locals locals;
  for (int i = 0; i < count; ++i) locals.set(numbered("k#", i), i);
  return timed([&] {
    for (int i = 0; i < count; ++i) locals.set(numbered("k#", i), "longer text");
  });
}

/// @param sets whether each call sets the whole map anew, instead of commenting on one entry
inline Seconds time_entries(int count, bool sets) {
  tfpp::Object entries;
  for (int i = 0; i < count; ++i) entries.set(numbered("k#", i), i);
  auto locals = tfpp::Locals().set("map", entries);
  return timed([&] {
    for (int i = 0; i < count; ++i)
      sets ? locals.set("map", tfpp::raw(entries))
           : locals.comment_after(numbered("map.k#", i), "why");
  });
}

/// Each block reads a variable of its own, and one entry of a map that all blocks share.
inline Seconds time_template(int count, bool renders) {
  tfpp::Document document;
  document.add(tfpp::Variable("sizes").type(tfpp::type("map(number)")));
  std::map<std::string, tfpp::Value> values;
  for (int i = 0; i < count; ++i) {
    const std::string name = numbered("v#", i);
    values.emplace(name, i);
    document.add(tfpp::Variable(name), tfpp::Output(name).value(tfpp::tmpl(
                                           "{}-{}", tfpp::var(name), tfpp::var("sizes")[name])));
  }
  values.emplace("sizes", tfpp::Value(values));
  return timed([&] {
    if (renders) {
      document = tfpp::render_template(document, values);
    } else {
      tfpp::fill_variables(document, values);
    }
    require(document.at("output.v1").get("value").as_string() == "1-1");
  });
}

inline Seconds fill_template(int count) { return time_template(count, false); }
inline Seconds render_template(int count) { return time_template(count, true); }

/// A chain of local values, blocks that are switched off, and loops over one long list.
inline Seconds render_logic(int count) {
  tfpp::Document model;
  model.add(tfpp::Variable("ports"), tfpp::Locals().set("l0", tfpp::expr("length(var.ports)")));
  tfpp::List<> ports;
  for (int i = 1; i <= count; ++i) {
    const tfpp::Expr previous = tfpp::local(numbered("l#", i - 1));
    ports.add(i);
    model.add(tfpp::Locals().set(numbered("l#", i), previous + 1),
              tfpp::Resource("a_b", numbered("r#", i)).count(previous % 2));
  }
  const tfpp::Body rule{{"port", tfpp::expr("var.ports[rule.key]")}};
  model.add(tfpp::Resource("a_b", "all")
                .set("ids", tfpp::expr("{ for port in var.ports : port => c_d.e[port].id }"))
                .dynamic(tfpp::Dynamic("rule").for_each(tfpp::var("ports")).content(rule)));
  return timed([&] {
    const tfpp::Document result = tfpp::render_template(model, {{"ports", ports}});
    require(result.at("a_b.all").blocks("rule").size() == ports.size());
  });
}

inline Seconds time_report(const tfpp::Document& before, const tfpp::Document& after) {
  return timed([&] { require(diff(before, after).text().starts_with('~')); });
}

/// Times the report on small blocks that refer to each other, of which one in ten changes.
inline Seconds report_few_changes(int count) {
  const auto version = [&](int size) {
    tfpp::Document document;
    for (int i = 0; i < count; ++i) {
      document.add(tfpp::Resource("t", numbered("r#", i))
                       .set("size", i % 10 == 0 ? size : 0)
                       .set("peer", tfpp::expr(numbered("t.r#.id", i / 2))));
    }
    return document;
  };
  return time_report(version(1), version(2));
}

/// Times the report on one changed member of the JSON in a string.
inline Seconds report_on_json_string(int count) {
  const std::string panels = series(R"({"id": #, "targets": [{"expr": "up"}]},)", count);
  const auto version = [&](const char* last) {
    return tfpp::Document().add(tfpp::Resource("t", "r").set("json", "[" + panels + last));
  };
  return time_report(version(R"({"y": 1}])"), version(R"({"y": 2}])"));
}

inline Comparisons document_comparisons() {
  return {
      linear("document/set_arguments", set_arguments, 100'000),
      linear("document/set_members", set_members, 100'000),
      // Each of these calls moves the bytes after its item, so they are not quite linear.
      {"document/set_arguments_again", [] { return set_arguments_again(8'000); },
       [] { return set_arguments(8'000); }, 30},
      {"document/comment_by_path", [] { return time_entries(1'000, false); },
       [] { return time_entries(1'000, true); }, 0.5},
      linear("document/add_blocks", add_blocks, 50'000),
      linear("document/edit_blocks", edit_blocks, 20'000),
      linear("document/edit_inside_for_each", edit_inside_for_each, 3'000),
      linear("document/edit_while_holding_views", edit_while_holding_views, 5'000),
      linear("document/fill_variables", fill_template, 2'000),
      linear("document/render_template", render_template, 2'000),
      linear("document/render_logic", render_logic, 2'000),
      {"document/render_against_filling", [] { return render_template(4'000); },
       [] { return fill_template(4'000); }, 2},
      linear("document/compare_reordered_blocks", compare_reordered_blocks, 10'000),
      linear("document/report_many_changes", report_many_changes, 2'000),
      linear("document/report_few_changes", report_few_changes, 10'000),
      linear("document/report_on_json_string", report_on_json_string, 10'000),
      linear("document/report_shared_changes", report_shared_changes, 2'000),
      linear("document/compare_reordered_locals", compare_reordered_locals, 20'000),
      linear("document/mixed_blocks_of_one_type", mixed_blocks_of_one_type, 3'000),
      linear("document/mixed_blocks_of_many_types", mixed_blocks_of_many_types, 3'000),
  };
}

}  // namespace bench::growth
