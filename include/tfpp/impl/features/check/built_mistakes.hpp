// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/module_files.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/impl/document/write/suspect_syntax.hpp>
#include <tfpp/impl/features/check/built_document.hpp>
#include <tfpp/rules.hpp>

#include <algorithm>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

/// Lets `check` report what would make writing throw.
namespace tfpp::detail {

/// Returns an error for each mistake in the `files` of one module; see mistakes.hpp.
inline Diagnostics mistakes_in(const std::vector<ModuleFile>& files,
                               const OtherFiles* others = nullptr) {
  std::vector<const Document*> module;
  module.reserve(files.size());
  for (const ModuleFile& file : files) module.push_back(&*file.document);
  Diagnostics out;
  // The search of a scope may find a string again.
  std::set<std::pair<NodeRef, std::string>> seen;
  const auto add = [&](const Document& document, const Mistake& mistake) {
    if (!seen.emplace(mistake.node, mistake.detail).second) return;
    const auto file = std::ranges::find_if(
        files, [&](const ModuleFile& one) { return &*one.document == &document; });
    Diagnostic error = built_warning({*find_rule(mistake.rule), std::string(mistake.detail)},
                                     file->name, line_around(mistake.block, mistake.node));
    error.severity = Severity::error;
    error.address = BlockView(mistake.block).address();
    error.built_from = settings_of(mistake.block);
    walk_block(mistake.block, [&](const ValuePosition& at) {
      if (node_of(at.value) == mistake.node) error.path = at.path;
    });
    out.add(std::move(error));
  };
  find_mistakes(module, add, others);
  for (const ModuleFile& file : files) {
    try {
      check_values_of(*file.document, module, others);
    } catch (const Error& error) {
      out.add(not_writable(error, file.name));
    }
  }
  return out;
}

/// Returns whether `value` has literal text that would be suspect, if it came straight from C++.
inline bool is_text_as_is(ValueRef value) {
  if ((!value.is_text() && !value.is_expression()) || has_suspect_text(value)) return false;
  if (value.is_text()) return !value.is_verbatim() && suspects_in(value.text()) != 0;
  bool has_text = false;
  if (const ParsedSyntax parsed = syntax_of(value); parsed.ok()) {
    for_each_node(parsed.tree(), [&](const SyntaxNode& node) {
      has_text = has_text || (node.kind() == SyntaxKind::text && suspects_in(node.text()) != 0);
    });
  }
  return has_text;
}

/// Returns `found`, which comes from the written text of `files`, with their `mistakes`. It drops
/// the lint warnings that an error repeats, or that the program has answered with `as_is`.
inline Diagnostics with_mistakes(Diagnostics found, const Diagnostics& mistakes,
                                 const std::vector<ModuleFile>& files) {
  const auto is_guess = [](const Diagnostic& one) {
    return one.violates(rules::reference_in_text) || one.violates(rules::dotted_map_key);
  };
  if (std::ranges::any_of(found, is_guess)) {
    std::set<std::tuple<std::string, std::string, std::string>> settled;
    for (const Diagnostic& one : mistakes) settled.emplace(one.range.file, one.address, one.path);
    for (const ModuleFile& file : files) {
      for (const BlockView& block : file.document->blocks()) {
        walk_block(node_of(block), [&](const ValuePosition& at) {
          const ValueRef value = node_of(at.value);
          if (is_text_as_is(value) && is_known(line_around(node_of(block), value)))
            settled.emplace(file.name, block.address(), at.path);
        });
      }
    }
    Diagnostics rest;
    for (Diagnostic& one : found.with_notes())
      if (!is_guess(one) || !settled.contains({one.range.file, one.address, one.path}))
        rest.add(std::move(one));
    found = std::move(rest);
  }
  found.add(mistakes);
  return found;
}

}  // namespace tfpp::detail
