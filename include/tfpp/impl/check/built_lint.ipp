// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/check/built_document.hpp>
#include <tfpp/impl/check/built_lint.hpp>
#include <tfpp/impl/check/diagnostics.hpp>
#include <tfpp/impl/check/hidden_iterators.hpp>
#include <tfpp/impl/check/inserted_references.hpp>
#include <tfpp/impl/check/module/views.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/files/places/built_lines.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>
#include <tfpp/impl/language/syntax/address/traversal.hpp>
#include <tfpp/impl/meaning/edit/rewriter.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <source_location>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

class BuiltLint {
 public:
  Diagnostics run(const std::vector<ModuleFile>& files, const Document& module,
                  bool with_loaded) && {
    for (const ModuleFile& file : files) declare(*file.document);
    declare(module);
    for (const ModuleFile& file : files) {
      file_ = file.name;
      document_ = &*file.document;
      for (const BlockTree::Entry& entry : tree_of(*document_).entries()) {
        const BlockView block(block_of(*document_, entry));
        entry_ = entry;
        block_ = node_of(block);
        // A scope prefixes loaded blocks too.
        for (const auto [kind, address] : block_.notes())
          if (kind.text() == former_name_note) check_former_name(address.text());
        if (with_loaded || block_.is_built()) {
          check_block(block);
        } else {
          check_loaded_block(block);
        }
      }
    }
    return std::move(found_);
  }

 private:
  void declare(const Document& document) {
    for (const BlockView& block : document.blocks()) {
      auto local = Access::items(block).arguments().begin();
      for (const std::string& address : declared_by(node_of(block))) {
        const std::source_location own =
            block.row() == grammar::locals_block ? (*local++).where() : no_location;
        declared_.emplace(address, is_known(own) ? to_text(own) : block_place(node_of(block)));
        printed_.insert(address);
      }
      for (const auto [written, other] : node_of(block).notes())
        if (other.empty()) printed_.emplace(written.text());
    }
  }

  void find_rivals() {
    rivals_.clear();
    for (const auto [used, other] : block_.notes()) {
      if (used.text() == other.text() || !declared_.contains(other.text())) continue;
      rivals_.emplace(used.text(), other.text());
      if (used.empty())
        report(rules::ambiguous_reference, block_, {},
               {"Scope::resolve returned ", with_line(other.text()), " before this block (",
                block_place(block_),
                ") declared that name in the scope. Call resolve after add, or pass it "
                "scope.outer(...)."});
    }
  }

  void check_loaded_block(const BlockView& block) {
    find_rivals();
    if (rivals_.empty()) return;
    for_each_value_in(block, [this](const ValuePosition& position) {
      if (holds_text(position.value) && role_at(position) != TextRole::data)
        check_references(position, role_at(position));
    });
  }

  void check_block(const BlockView& block) {
    find_rivals();
    check_nested(block_);
    iterators_ = HiddenIterators(block_);
    for_each_value_in(block, [this](const ValuePosition& position) { check_value(position); });
  }

  void check_former_name(std::string_view address) {
    for (const Reference& from :
         references_in(argument_text_of(block_, "from"), TextRole::native, {})) {
      if (from.address.text() != address) continue;
      report(rules::unprefixed_move, block_, "from",
             {"The scope does not declare ", address,
              ", so it added no prefix. If the object was "
              "in the scope, Terraform will destroy it; write scope.inner(...). Otherwise write "
              "scope.outer(...)."});
    }
  }

  /// Reports an iterator that hides one which the program has as an `Iterator`.
  void check_iterators(const ValuePosition& position, std::string_view name) {
    const NodeRef hiding = iterators_.hiding(node_of(position.value), name);
    if (!hiding) return;
    const std::source_location where = hiding.as_block() ? hiding.as_block().where() : no_location;
    report(rules::shadowed_iterator, node_of(position.value), position.path,
           {iterators_.is_each(name) ? "The block and a dynamic block in it both have the iterator "
                                     : "Two nested dynamic blocks have the iterator ",
            name, ", so this means the inner one",
            is_known(where) ? joined({" (", to_text(where), ")"}) : "",
            ". Give it another name with iterator(...)."});
  }

  void check_nested(BlockRef block) {
    if (block.discards()) report_discarded(block, block.type());
    for (const BlockRef nested : block.items().blocks()) check_nested(nested);
  }

  void check_value(const ValuePosition& position) {
    const ValueRef value = node_of(position.value);
    if (value.discards()) report_discarded(value, position.path);
    if (!holds_text(position.value)) return;
    const TextRole role = role_at(position);
    if (role == TextRole::data) return check_literal(position, value.text());
    check_references(position, role);
    if (!position.local_names.empty()) {
      for (const Reference& used : references_in(value.text(), role, {}))
        check_iterators(position, first_name(value.text().substr(used.begin)));
    }
    if (value.is_expression() && has_stray_dollar(value.text()))
      report(rules::stray_dollar, value, position.path,
             {"The result has a literal $ before the inserted value. The placeholder of tmpl is "
              "{}, not ${}."});
    with_syntax_as(position.value, role, [&](const SyntaxTree& tree) {
      visit(tree.root(), [&](const SyntaxNode& node) {
        if (node.kind() == SyntaxKind::text) check_literal(position, node.text());
        if (node.kind() == SyntaxKind::object) check_keys(position, node);
        if (node.op() == SyntaxOperator::equal || node.op() == SyntaxOperator::not_equal ||
            (node.kind() == SyntaxKind::call && node.text() == "contains"))
          check_comparison(position, node);
      });
    });
  }

  static bool is_number_or_bool(const SyntaxNode& node) {
    if (node.kind() == SyntaxKind::tuple) return !node.empty() && is_number_or_bool(*node.begin());
    return node.kind() == SyntaxKind::number || node.kind() == SyntaxKind::boolean ||
           node.op() != SyntaxOperator::none;
  }

  /// `for_each` turns keys, and the numbers and bools of a list, into strings, which equal neither.
  void check_comparison(const ValuePosition& position, const SyntaxNode& comparison) {
    if (std::ranges::count(position.local_names, "each") != 0) return;
    const bool is_set = argument_text_of(block_, "for_each").starts_with("toset(");
    bool has_each = false;
    bool has_literal = false;
    for (const SyntaxNode side : comparison) {
      const bool is_each =
          side.kind() == SyntaxKind::reference && side.text() == "each" && !side.empty();
      has_each = has_each || (is_each && (is_set || ((*side.begin()).text() == "key" &&
                                                     block_.row() != grammar::import_block)));
      has_literal = has_literal || is_number_or_bool(side);
    }
    if (has_each && has_literal)
      report(rules::string_key_compared, node_of(position.value), position.path,
             {"for_each makes this a string, and a string never equals a number or a bool. Compare "
              "with a string, or convert with fn::tonumber or fn::tobool."});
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

  static bool has_stray_dollar(std::string_view text) noexcept {
    // This is how a template keeps a literal dollar sign from escaping the next interpolation.
    constexpr std::string_view dollar = R"(${"$"}${)";
    for (std::size_t at = 0; (at = text.find(dollar, at)) != std::string_view::npos; ++at) {
      // As in US$ and R$.
      const std::size_t capitals =
          at - (text.substr(0, at).find_last_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ") + 1);
      const bool is_currency = capitals == 1 || capitals == 2;
      if (!is_currency) return true;
    }
    return false;
  }

  void check_references(const ValuePosition& position, TextRole role) {
    if (rivals_.empty()) return;
    const ValueRef value = node_of(position.value);
    for (const Reference& used : references_in(value.text(), role, position.local_names)) {
      const std::string address = used.address.text();
      if (!rivals_.contains(address) || !declared_.contains(address)) continue;
      if (!block_.is_built() && !inserted_.has(*document_, entry_, value, address)) continue;
      const auto rival = rivals_.extract(address);
      report(rules::ambiguous_reference, value, position.path,
             {"This block refers to ", with_line(rival.key()), ", but the program may mean ",
              with_line(rival.mapped()),
              ". Write scope.inner(...) or scope.outer(...) around the reference."});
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

  [[nodiscard]] std::string with_line(std::string_view address) const {
    return joined({address, " (", declared_.find(address)->second, ")"});
  }

  void report_discarded(NodeRef node, std::string_view path) {
    report(rules::discarded_elements, node, path,
           {"The setter replaced ", path,
            ", so elements from an earlier call are lost. Pass them all in one call, add to a map "
            "with merge(name, members), or erase the earlier ones first."});
  }

  void report(const Rule& rule, NodeRef node, std::string_view path,
              std::initializer_list<std::string_view> detail, std::string_view subject = {}) {
    if (comments_.is_silenced(block_, rule.id)) return;
    Diagnostic diagnostic = built_warning({rule, joined(detail)}, file_, line_of(block_, node, {}));
    diagnostic.address = BlockView(block_).address();
    diagnostic.path = path;
    diagnostic.subject = subject;
    found_.add(std::move(diagnostic));
  }

  static std::source_location line_of(ItemRef item, NodeRef node, std::source_location line) {
    if (is_known(where_built(item))) line = where_built(item);
    for (const ItemRef inner : item.as_block() ? item.as_block().items() : Items())
      if (inner.contains(node)) return line_of(inner, node, line);
    return line;
  }

  /// The C++ line or the file for each address.
  std::map<std::string, std::string, std::less<>> declared_{};
  /// The addresses that the program can have printed, including those that a scope has prefixed.
  std::set<std::string, std::less<>> printed_{"count.index", "each.key",  "each.value",
                                              "path.module", "path.root", "terraform.workspace"};
  CheckDiagnostics comments_{std::vector<const Document*>(), nullptr};
  Diagnostics found_{};
  std::string file_{};
  HiddenIterators iterators_{};
  InsertedReferences inserted_{};
  const Document* document_ = nullptr;
  BlockTree::Entry entry_{};
  BlockRef block_{};
  /// For addresses that the block may refer to, another that the program may mean.
  std::map<std::string_view, std::string_view> rivals_{};
};

TFPP_INLINE Diagnostics lint_built(const std::vector<ModuleFile>& files, const Document& module,
                                   bool with_loaded) {
  return BuiltLint().run(files, module, with_loaded);
}

}  // namespace tfpp::detail
