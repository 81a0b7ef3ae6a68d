// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/generated_order.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/language/grammar/attribute_blocks.hpp>

#include <string>
#include <string_view>

namespace tfpp::detail {

/// Finds the blocks of a document in the table of attributes that look like blocks.

/// Returns the position of a block with two labels, of which `label` is the first.
inline AttributeBlocks attributes_of(const grammar::BlockType& row, std::string_view type,
                                     std::string_view label) {
  if (row == grammar::resource_block) return AttributeBlocks(label);
  return AttributeBlocks(joined({type, ".", label}));
}

/// Returns the position of a resource or data source. It is empty for any other block, or none.
inline AttributeBlocks attributes_of(BlockRef block) {
  if (!block || block.label_count() != 2) return {};
  return attributes_of(block.row(), block.type(), block.label(0));
}

/// Returns the type of a block, or that of the blocks which it generates.
inline std::string_view provided_type(BlockRef block) noexcept {
  return is_dynamic_block(block) ? block.label(0) : block.type();
}

/// Returns the position of `nested`, which is in a block at the position `outer`.
inline AttributeBlocks attributes_of(BlockRef nested, const AttributeBlocks& outer) {
  if (nested.label_count() == 2) return attributes_of(nested);
  if (nested.row() == grammar::dynamic_content_block) return outer;
  return outer.block(provided_type(nested));
}

/// Returns the position of `argument` in `block`, which is at the position `at`. It is empty for
/// Terraform's own arguments, such as the `for_each` of a `dynamic` block.
inline AttributeBlocks attributes_of(BlockRef block, ArgumentRef argument,
                                     const AttributeBlocks& at) noexcept {
  return allows_unlisted_blocks(block.row()) ? at[argument.name()] : AttributeBlocks();
}

/// Does what `attributes_of` does for a writer, which mostly meets one type several times in a row.
class AttributeLookup {
 public:
  /// A position directly in the resource.
  struct Inner {
    AttributeBlocks at;
    /// The least number of members that a version has.
    std::size_t fewest_members;
  };

  const AttributeBlocks& operator()(BlockRef block) {
    const std::string_view type = block.row() == grammar::resource_block ? block.label(0) : "";
    if (type.empty() || !text::same_name(type, resource_type_)) look_up(block, type);
    return attributes_;
  }

  /// Returns the position of `name` in the last resource, or null if that is empty.
  [[nodiscard]] const Inner* find(std::string_view name) const noexcept {
    for (const Inner& inner : inner_)
      if (text::same_name(inner.at.name(), name)) return &inner;
    return nullptr;
  }

 private:
  TFPP_NOINLINE void look_up(BlockRef block, std::string_view type) {
    resource_type_.clear();
    resource_type_ += type;
    attributes_ = attributes_of(block);
    inner_.clear();
    for (AttributeBlocks at = attributes_.first_inside(); !at.empty(); at = attributes_.after(at))
      inner_.push_back({at, at.fewest_members()});
  }

  std::string resource_type_{};
  AttributeBlocks attributes_{};
  PlainArray<Inner> inner_{};
};

/// Unlike `ValueRef::member`, this does not call `memcmp`.
inline bool has_key_named(ValueRef object, std::string_view name) noexcept {
  for (const MemberRef member : object.members())
    if (text::same_name(member.key.text(), name)) return true;
  return false;
}

inline bool has_null_part(ValueRef value) noexcept {
  for (const ValueRef part : value.parts())
    if (part.is_null()) return true;
  return false;
}

/// Returns whether `object` has all members of the attribute at `at`, so that a list accepts it.
/// Where versions differ, it may have those of an older one by chance. Only a null shows that the
/// program has completed it on purpose.
inline bool has_all_members(ValueRef object, const AttributeBlocks& at) noexcept {
  if (at.is_implied()) return has_null_part(object);
  for (std::string_view versions = at.members(); !versions.empty();) {
    std::string_view members = take_version(versions);
    if (members == "*") continue;
    while (has_key_named(object, grammar::take_word(members)))
      if (members.empty()) return true;
    if (!has_null_part(object)) break;
  }
  return false;
}

}  // namespace tfpp::detail
