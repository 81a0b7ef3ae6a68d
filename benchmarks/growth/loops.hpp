// SPDX-License-Identifier: BSL-1.0
// Workloads that fill one block in a loop. Each call copies the block, so they are not linear.
#pragma once

#include "comparison.hpp"
#include "inputs.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>

#include <functional>
#include <string>

namespace bench::growth {

inline constexpr int loop_calls = 2'000;

/// Times `call` with a new name each time.
inline Seconds time_loop(const std::function<void(const std::string&)>& call) {
  return timed([&] {
    for (int i = 0; i < loop_calls; ++i) call(numbered("k#", i));
  });
}

inline Seconds merge_members(const tfpp::Value& first) {
  auto block = tfpp::Resource("t", "r").set("tags", first);
  return time_loop([&](const std::string& name) { block.merge("tags", {{name, 1}}); });
}

inline Seconds set_in_values() {
  tfpp::VariableValues values;
  return time_loop([&](const std::string& name) { values.set_in("hosts." + name, 1); });
}

inline Seconds edit_locals() {
  tfpp::Locals all;
  time_loop([&](const std::string& name) { all.set(name, 1); });
  tfpp::Document document = tfpp::Document().add(all);
  return time_loop([&](const std::string& name) {
    document.edit<tfpp::Locals>("local." + name, [&](tfpp::Locals& own) { own.set(name, 0); });
  });
}

inline Seconds add_dependencies() {
  tfpp::Resource block("t", "r");
  return time_loop([&](const std::string& name) { block.depends_on(tfpp::resource("t", name)); });
}

/// Times a scope that gets a list of `count` resources before or after them.
inline Seconds add_to_scope(int count, bool is_list_first) {
  tfpp::Document document;
  tfpp::Scope scope(document, "shop");
  tfpp::List ids;
  for (int i = 0; i < count; ++i) ids.add(tfpp::resource("t", numbered("r#", i)).attr("id"));
  return timed([&] {
    if (is_list_first) scope.add(tfpp::Output("ids").value(ids));
    for (int i = 0; i < count; ++i) scope.add(tfpp::Resource("t", numbered("r#", i)));
    if (!is_list_first) scope.add(tfpp::Output("ids").value(ids));
  });
}

/// The bars are two to three times the unoptimized ratios, so they only catch a slowdown.
inline Comparisons loop_comparisons() {
  const auto fill_object = [] {
    tfpp::Object object;
    return time_loop([&](const std::string& name) { object.set(name, 1); });
  };
  return {
      {"loop/merge", [] { return merge_members(tfpp::Object()); }, fill_object, 250},
      {"loop/merge_into_expression", [] { return merge_members(tfpp::var("tags")); }, fill_object,
       2'200},
      {"loop/set_in", set_in_values, fill_object, 750},
      {"loop/edit_locals", edit_locals, fill_object, 2'500},
      {"loop/depends_on", add_dependencies, fill_object, 15},
      {"loop/scope_in_reverse", [] { return add_to_scope(500, true); },
       [] { return add_to_scope(500, false); }, 30},
  };
}

}  // namespace bench::growth
