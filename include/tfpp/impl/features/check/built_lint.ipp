// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/impl/features/check/built_document.hpp>
#include <tfpp/impl/features/check/built_lint.hpp>
#include <tfpp/impl/features/check/diagnostics.hpp>
#include <tfpp/impl/features/check/module/views.hpp>
#include <tfpp/impl/features/edit/rewriter.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>
#include <tfpp/impl/language/syntax/address/traversal.hpp>
#include <tfpp/impl/load/places/built_lines.hpp>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

class BuiltLint {
 public:
  Diagnostics run(const std::vector<ModuleFile>& files, const Document& module,
                  bool with_loaded) && {
    for (const ModuleFile& file : files) declare(*file.document);
    declare(module);
    for (const ModuleFile& file : files) {
      file_ = file.name;
      for (const BlockView& block : file.document->blocks()) {
        block_ = node_of(block);
        if (with_loaded || block_.is_built())
          for_each_value_in(block,
                            [this](const ValuePosition& position) { check_value(position); });
      }
    }
    return std::move(found_);
  }

 private:
  void declare(const Document& document) {
    for (const BlockView& block : document.blocks()) {
      for (const std::string& address : declared_by(node_of(block))) {
        declared_.insert(address);
        printed_.insert(address);
      }
      for (const auto [written, other] : node_of(block).notes())
        if (other.empty()) printed_.emplace(written.text());
    }
  }

  void check_value(const ValuePosition& position) {
    const ValueRef value = node_of(position.value);
    if (!holds_text(position.value)) return;
    const TextRole role = role_at(position);
    if (role == TextRole::data) return check_literal(position, value.text());
    with_syntax_as(position.value, role, [&](const SyntaxTree& tree) {
      visit(tree.root(), [&](const SyntaxNode& node) {
        if (node.kind() == SyntaxKind::text) check_literal(position, node.text());
        if (node.kind() == SyntaxKind::object) check_keys(position, node);
      });
    });
  }

  void check_keys(const ValuePosition& position, const SyntaxNode& object) {
    std::set<std::string> keys;
    std::size_t parts = 0;
    for (const SyntaxNode key : object) {
      // Keys and values alternate.
      if (parts++ % 2 != 0) continue;
      const bool is_number = key.kind() == SyntaxKind::number;
      if (!is_number && key.kind() != SyntaxKind::text) continue;
      if (keys.insert(is_number ? number_as_string(key.text()) : std::string(key.text())).second)
        continue;
      report(rules::repeated_key, node_of(position.value), position.path,
             {"Terraform keeps only the last value of \"", key.text(), "\". Remove the others."},
             key.text());
    }
  }

  void check_literal(const ValuePosition& position, std::string_view text) {
    const ValuePlace& place = place_of(position.value);
    // Prose may well name an object.
    if (!is_live(place.reading) || place.name == "error_message" ||
        position.path.ends_with("description"))
      return;
    for (std::size_t at = 0; at < text.size(); ++at) {
      // `reference-in-text` covers interpolations, and strings that are nothing but a reference.
      if (text.substr(at, 2) == "${" || text.substr(at, 2) == "%{")
        at = (std::min)(text.find('}', at), text.size());
      if (at != 0 && is_alphanumeric(text[at - 1])) continue;
      const std::string_view found = reference_at(text.substr(at));
      if (found.empty()) continue;
      if (at == 0 && text == node_of(position.value).text() && declared_.contains(found) &&
          traversal_shape(text).is_traversal &&
          text.find_first_of("-_", found.size()) != found.size())
        return;
      return report(rules::streamed_reference, node_of(position.value), position.path,
                    {"\"", found,
                     "\" is part of a literal string, so Terraform does not evaluate it. Build the "
                     "string with tmpl(...), not with << or to_native."},
                    found);
    }
  }

  static bool is_alphanumeric(char c) noexcept {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
  }

  /// Returns the address that `text` starts with, if that is how a reference to a value is printed.
  [[nodiscard]] std::string_view reference_at(std::string_view text) const {
    for (std::size_t end = 1; end <= text.size(); ++end) {
      if (end < text.size() && is_alphanumeric(text[end])) continue;
      const std::string_view address = text.substr(0, end);
      const auto next = printed_.lower_bound(address);
      if (next == printed_.end() || !next->starts_with(address)) break;
      if (*next != address) continue;
      // The bare address of an object may well be meant as text.
      const AddressKind kind = root_kind(first_name(address));
      const bool is_object =
          kind == AddressKind::unknown || kind == AddressKind::module || is_resource_mode(kind);
      const std::string_view rest = text.substr(end);
      if (!is_object || rest.starts_with('[') ||
          (rest.size() > 1 && rest[0] == '.' && is_alphanumeric(rest[1])))
        return address;
    }
    return {};
  }

  void report(const Rule& rule, NodeRef node, std::string_view path,
              std::initializer_list<std::string_view> detail, std::string_view subject = {}) {
    if (comments_.is_silenced(block_, rule.id)) return;
    Diagnostic diagnostic = built_warning({rule, joined(detail)}, file_, line_around(block_, node));
    diagnostic.address = BlockView(block_).address();
    diagnostic.built_from = settings_of(block_);
    diagnostic.path = path;
    diagnostic.subject = subject;
    found_.add(std::move(diagnostic));
  }

  std::set<std::string, std::less<>> declared_{};
  /// The addresses that the program can have printed, including those that a scope has prefixed.
  std::set<std::string, std::less<>> printed_{"count.index", "each.key",  "each.value",
                                              "path.module", "path.root", "terraform.workspace"};
  CheckDiagnostics comments_{std::vector<const Document*>(), nullptr};
  Diagnostics found_{};
  std::string file_{};
  BlockRef block_{};
};

TFPP_INLINE Diagnostics lint_built(const std::vector<ModuleFile>& files, const Document& module,
                                   bool with_loaded) {
  return BuiltLint().run(files, module, with_loaded);
}

}  // namespace tfpp::detail
