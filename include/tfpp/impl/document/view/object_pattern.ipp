// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/document/view/object_pattern.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/address_pattern.hpp>

#include <algorithm>
#include <cstddef>

namespace tfpp::detail {

/// Returns the number of names after the prefix of an address, without a provider's alias.
inline std::size_t label_count_of(std::string_view type) noexcept {
  const grammar::BlockType* const row = find_top_level(type);
  return row == nullptr ? 1 : row->labels.size();
}

TFPP_INLINE ObjectPattern::ObjectPattern(std::string_view type, std::string_view text)
    : type_(type) {
  for (const AddressPattern::Part& part : AddressPattern::split(text))
    parts_.push_back(part.name + part.key);
  const std::string_view prefix =
      type == grammar::variable_block.name ? root_word(AddressKind::variable) : type;
  if (parts_.size() > 1 && (parts_.front() == prefix || parts_.front() == type)) {
    text.remove_prefix(parts_.front().size() + 1);
    parts_.erase(parts_.begin());
    is_default_provider_ =
        type == grammar::provider_block.name && parts_.size() == 1 && !has_glob_wildcards(text);
  }
  text_ = type == grammar::resource_block.name ? std::string(text) : joined({prefix, ".", text});
}

TFPP_INLINE ObjectPattern ObjectPattern::of_any_type(std::string_view text) {
  const std::string_view word = text.substr(0, text.find_first_of(".["));
  std::string_view type = grammar::resource_block.name;
  if (root_kind(word) == AddressKind::variable) {
    type = grammar::variable_block.name;
  } else if (root_kind(word) == AddressKind::local || find_top_level(word) != nullptr) {
    type = word;
  }
  const bool has_labels = text.substr(word.size()).starts_with('.');
  const bool lacks_labels = type != grammar::resource_block.name && !has_labels;
  ObjectPattern out(type, lacks_labels ? "*" : text);
  // Such an address is `terraform`, or `output["a b"]`.
  if (lacks_labels) out.text_ = text;
  if (has_glob_wildcards(word)) out.type_.clear();
  out.spans_dots_ = true;
  return out;
}

TFPP_INLINE bool ObjectPattern::is_address() const {
  if (has_glob_wildcards(text_) || parts_.front() == "*") return false;
  if (type_ == grammar::provider_block.name) return is_default_provider_ || parts_.size() == 2;
  return parts_.size() == label_count_of(type_);
}

TFPP_INLINE ObjectPattern ObjectPattern::without_attributes() const {
  const std::size_t count = type_.empty() ? 2 : label_count_of(type_);
  if (count == 0 || parts_.size() < count || type_ == grammar::provider_block.name ||
      parts_ == std::vector<std::string>{"*"})
    return *this;
  std::string text = type_;
  for (std::size_t i = 0; i < count; ++i)
    text.append(text.empty() ? "" : ".").append(parts_[i], 0, parts_[i].find('['));
  return of_any_type(text);
}

TFPP_INLINE bool ObjectPattern::matches(const std::vector<std::string_view>& names) const {
  if (parts_.size() == 1 && parts_.front() == "*") return true;
  if (is_default_provider_ && names.size() > 1 && !names[1].empty()) return false;
  return std::ranges::mismatch(parts_, names, matches_glob).in1 == parts_.end();
}

TFPP_INLINE bool ObjectPattern::matches(BlockRef block) const {
  if (spans_dots_) return matches_address(BlockAddress::of(block).text());
  return (parts_.size() == 1 && parts_.front() == "*") || matches(names_of(block));
}

TFPP_INLINE bool ObjectPattern::matches_address(std::string_view address) const {
  // A resource whose type is a reserved word keeps its prefix.
  if (type_ == grammar::resource_block.name && address.starts_with("resource."))
    address.remove_prefix(type_.size() + 1);
  return matches_glob(text_, address) ||
         (!is_default_provider_ && matches_glob(text_ + ".*", address));
}

TFPP_INLINE std::string ObjectPattern::problem(std::string_view noun) const {
  if (find_top_level(type_) == nullptr && type_ != local_value_type) return {};
  const std::size_t labels = label_count_of(type_);
  const bool is_provider = type_ == grammar::provider_block.name;
  const AddressRoot* const root =
      labels == 2 && parts_.size() > 1 ? find_address_root(parts_.front()) : nullptr;
  if (root != nullptr && root->kind == AddressKind::module)
    return "has a module path; omit it, or test a plan";
  if (is_provider && text_.contains('/')) return "is a source address; write the local name";
  if (parts_.back().ends_with(']')) return "has an instance key; omit it, or test a plan";
  const bool is_too_long =
      parts_.size() > labels + (is_provider ? 1 : 0) && parts_ != std::vector<std::string>{"*"};
  if (parts_.back().empty() || is_too_long || (root != nullptr && root->names == 2))
    return joined({"cannot be that of any ", noun});
  return {};
}

TFPP_INLINE void ObjectPattern::require_valid(std::string_view given) const {
  if (const std::string why = problem(joined({type_, " block"})); !why.empty())
    fail({"the pattern \"", given, "\" ", why});
}

}  // namespace tfpp::detail
