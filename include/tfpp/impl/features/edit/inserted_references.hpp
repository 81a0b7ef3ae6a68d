// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/view/place_text.hpp>
#include <tfpp/impl/features/edit/rewriter.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// Tells the references that a program has put into a loaded block from those of the file's author,
/// who can only have meant the file's own blocks. If the file has `[aws_vpc.main.id, var.hub]`, and
/// the argument now names that network twice, the program has inserted one of them.
class InsertedReferences {
 public:
  /// Returns whether the program has put a reference into the argument around `value`, and has not
  /// said what it means.
  /// @param address what the reference names now, after any scope has added its prefix
  bool has(const Document& document, const BlockTree::Entry& entry, ValueRef value,
           std::string_view address) {
    const BlockRef block = block_of(document, entry);
    for (const auto [kind, chosen] : block.notes())
      if (kind.text() == inner_note && chosen.text() == address) return false;
    const ArgumentRef argument = argument_around(block, value);
    if (!argument) return false;
    for (const MemberRef note : block.notes())
      if (note.key.text() == rendered_note && !argument.is_built()) return false;
    // `merge` and `set_in` keep a part of what the file had.
    const bool may_be_extended = argument.value() != value || value.text().starts_with("merge(");
    if (argument.is_built() && !may_be_extended) return true;
    const std::string_view source = spans_.find(document, entry, argument).text;
    if (source.empty()) return argument.is_built();
    std::size_t written = 0;
    for (const auto [used, other] : block.notes())
      if (used.text() == address && !other.empty()) written += count(source, other.text());
    return count(argument.value(), address) > written;
  }

 private:
  static ArgumentRef argument_around(BlockRef block, ValueRef value) {
    const ItemRef item = item_holding(block, value);
    return item.as_block() ? argument_around(item.as_block(), value) : item.as_argument();
  }

  static std::size_t count(std::string_view source, std::string_view address) {
    const std::size_t name = address.rfind('.') + 1;
    std::size_t found = 0;
    for (std::size_t at = 0; (at = source.find(address, at)) != std::string_view::npos; ++at)
      if (text::identifier_length(source.substr(at + name)) == address.size() - name) ++found;
    return found;
  }

  static std::size_t count(ValueRef value, std::string_view address) {
    if (value.is_text() || value.is_expression()) return count(value.text(), address);
    std::size_t found = 0;
    for (const ValueRef part : value.parts()) found += count(part, address);
    return found;
  }

  LoadedSpans spans_{};
};

}  // namespace tfpp::detail
