// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/misspelling.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/features/edit/block_pattern.hpp>

#include <algorithm>
#include <string>

namespace tfpp::detail {

/// Returns whether the source of `call` names the same module as `source`. It may be reached from
/// another folder, or be another revision.
inline bool calls_module(BlockRef call, std::string_view source) {
  const auto module_of = [](std::string_view text) {
    text = text.substr(0, text.find('?'));
    if (text.ends_with('/')) text.remove_suffix(1);
    return text.starts_with('.') ? text.substr(text.rfind('/') + 1) : text;
  };
  return module_of(argument_text_of(call, "source")) == module_of(source);
}

/// Throws `Error` if the type in a pattern that has matched nothing is not declared, but is a
/// block's name or a misspelling. Any other pattern may be written for many configurations.
inline void reject_mistaken_type(const VisitedBlocks& visited, const ObjectPattern& pattern,
                                 const std::vector<const Document*>& documents) {
  const std::string& type = pattern.parts().front();
  const bool may_be_name = pattern.parts().size() == 1 && visited.type.empty();
  // A block is sometimes named after another type of its provider, such as `aws_iam_role`.
  const std::string provider = type.substr(0, type.find('_')) + '_';
  std::string advice;
  std::string_view previous;
  for (const Document* document : documents) {
    for (const NamedObject& one : BlockFinder(*document).find_all(ObjectPattern(pattern.type()))) {
      const std::vector<std::string_view> names = names_of(one.block);
      if (names.size() != 2 || matches_glob(type, names[0])) return;
      if (!advice.empty()) continue;
      if (may_be_name && names[1] == type &&
          !(type.contains('_') && names[0].starts_with(provider))) {
        advice = joined({"is a name, not a type; write \"", names[0], ".", type,
                         "\", or, if you do mean a type, \"", type, ".*\""});
      } else if (exchange_value(previous, names[0]) != names[0] && misspells(type, names[0])) {
        advice = joined(
            {"looks misspelled; write ", names[0], ", or, if the spelling is right, *", type});
      }
    }
  }
  if (!advice.empty())
    fail({"the pattern \"", visited.pattern, "\" matches nothing, and ", type, " ", advice});
}

TFPP_INLINE std::vector<Serials> VisitedBlocks::in(
    const std::vector<const Document*>& documents) const {
  const ObjectPattern given(row->name, pattern);
  given.require_valid(pattern);
  // A generated class supplies the type, so its pattern may be only a name.
  const std::string& first = given.parts().front();
  const bool is_name = !type.empty() && given.parts().size() == 1 && !matches_glob(first, type);
  const ObjectPattern whole =
      is_name ? ObjectPattern(row->name, joined({type, ".", first})) : given;
  const auto is_of_class = [&](BlockRef block) {
    return block.row() == *row && (type.empty() || block.label(0) == type) &&
           (source.empty() || given.is_address() || calls_module(block, source));
  };
  std::vector<Serials> out;
  for (const Document* document : documents) {
    out.emplace_back();
    for (const NamedObject& one : BlockFinder(*document).find_all(whole))
      if (is_of_class(one.block)) out.back().push_back(tree_of(*document).entry(one.entry).serial);
  }
  if (std::ranges::all_of(out, &Serials::empty)) reject_mistaken_type(*this, given, documents);
  return out;
}

}  // namespace tfpp::detail
