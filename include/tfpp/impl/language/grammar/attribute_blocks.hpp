// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>

#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <string_view>

namespace tfpp::detail {

/// An attribute that looks like a nested block, such as `ingress` of `aws_security_group`. Native
/// syntax accepts blocks for it. JSON accepts `dynamic` blocks, or a list of complete objects.
///
/// @see https://developer.hashicorp.com/terraform/language/attr-as-blocks
struct AttributeBlockRow {
  const char* type;
  const char* path;
  const char* members;
};

inline constexpr AttributeBlockRow attribute_block_rows[] = {
#include <tfpp/impl/language/grammar/attribute_blocks.def>
};

/// Returns whether the table covers the provider of a resource `type`, or the provider of that
/// name. Takes time linear in the size of the table.
inline bool has_attribute_table(std::string_view type) noexcept {
  const std::string_view provider = type.substr(0, type.find_first_of("_-"));
  for (const AttributeBlockRow& row : attribute_block_rows) {
    const std::string_view own = row.type;
    if (own.substr(0, own.find('_')) == provider) return true;
  }
  return false;
}

/// Removes the members of the first version from `versions`, and returns them.
inline std::string_view take_version(std::string_view& versions) noexcept {
  const std::string_view first = versions.substr(0, versions.find('|'));
  versions.remove_prefix(first.size() == versions.size() ? first.size() : first.size() + 1);
  return first;
}

/// A position in a resource, with the rows of the attributes at and below it.
///
///     AttributeBlocks("azurerm_virtual_network")["subnet"]["delegation"].is_attribute()  // true
class AttributeBlocks {
 public:
  AttributeBlocks() = default;

  /// @param type a resource type; that of a data source starts with `data.`
  explicit AttributeBlocks(std::string_view type) noexcept {
    constexpr std::size_t count = sizeof attribute_block_rows / sizeof(AttributeBlockRow);
    const AttributeBlockRow* const rows = attribute_block_rows;
    first_ = last_ = static_cast<const AttributeBlockRow*>(
        std::bsearch(&type, rows, count, sizeof *rows, compare_type));
    if (first_ == nullptr) return;
    while (first_ != rows && compare_type(&type, first_ - 1) == 0) --first_;
    while (last_ != rows + count && compare_type(&type, last_) == 0) ++last_;
  }

  /// Returns the position of the nested blocks of `type`. An object has no blocks, so inside an
  /// attribute they stand for another one, even if it has no row.
  [[nodiscard]] AttributeBlocks block(std::string_view type) const noexcept {
    AttributeBlocks inner = first_inside();
    while (!inner.empty() && inner.name_ != type) inner = after(inner);
    if (inner.empty() && is_attribute_today()) {
      inner.name_ = type;
      inner.is_implied_ = true;
    }
    return inner;
  }

  /// Returns the position of the argument `name`. A member that has no row is an ordinary one.
  [[nodiscard]] AttributeBlocks operator[](std::string_view name) const noexcept {
    const AttributeBlocks inner = block(name);
    return inner.is_implied_ && has_member(name) ? AttributeBlocks() : inner;
  }

  /// These two list the rows directly inside this position. An empty position ends the list.
  [[nodiscard]] AttributeBlocks first_inside() const noexcept {
    return starting_at(has_row() ? first_ + 1 : first_);
  }
  [[nodiscard]] AttributeBlocks after(const AttributeBlocks& inner) const noexcept {
    return starting_at(inner.last_);
  }

  [[nodiscard]] bool empty() const noexcept { return first_ == last_ && !is_implied_; }
  [[nodiscard]] std::string_view name() const noexcept { return name_; }
  /// Returns whether any version of the provider has an attribute here. Any other position that is
  /// not empty is a real block.
  [[nodiscard]] bool is_attribute() const noexcept { return is_implied_ || has_row(); }
  /// Returns whether the newest version has an attribute here.
  [[nodiscard]] bool is_attribute_today() const noexcept {
    return is_implied_ || (has_row() && first_->members[0] != '*');
  }
  /// Returns whether it is an attribute without a row, whose members are therefore unknown.
  [[nodiscard]] bool is_implied() const noexcept { return is_implied_; }
  /// Returns the members of an attribute, in the form that attribute_blocks.def describes.
  [[nodiscard]] std::string_view members() const noexcept {
    return has_row() ? first_->members : "";
  }
  /// Returns the least number of members that a version has. It is 1 if one has a real block.
  [[nodiscard]] std::size_t fewest_members() const noexcept {
    std::size_t fewest = 0;
    for (std::string_view versions = members(); !versions.empty();) {
      std::size_t count = 1;
      for (const char c : take_version(versions)) count += c == ' ' ? 1 : 0;
      if (fewest == 0 || count < fewest) fewest = count;
    }
    return fewest;
  }

 private:
  [[nodiscard]] bool has_row() const noexcept {
    return prefix_ != 0 && first_->path[prefix_ - 1] == '\0';
  }

  [[nodiscard]] bool has_member(std::string_view name) const noexcept {
    for (std::string_view versions = members(); !versions.empty();)
      if (grammar::has_word(take_version(versions), name)) return true;
    return false;
  }

  static int compare_type(const void* type, const void* row) noexcept {
    return static_cast<const std::string_view*>(type)->compare(
        std::string_view(static_cast<const AttributeBlockRow*>(row)->type));
  }

  [[nodiscard]] AttributeBlocks starting_at(const AttributeBlockRow* row) const noexcept {
    AttributeBlocks inner;
    if (row == last_) return inner;
    const char* const name = row->path + prefix_;
    std::size_t size = 0;
    while (name[size] != '.' && name[size] != '\0') ++size;
    inner.name_ = {name, size};
    inner.prefix_ = prefix_ + size + 1;
    inner.first_ = row++;
    while (row != last_ && std::strncmp(row->path + prefix_, name, size) == 0 &&
           row->path[prefix_ + size] == '.')
      ++row;
    inner.last_ = row;
    return inner;
  }

  const AttributeBlockRow* first_ = nullptr;
  const AttributeBlockRow* last_ = nullptr;
  std::string_view name_{};
  /// The length of this position's path, with the dot that follows it.
  std::size_t prefix_ = 0;
  bool is_implied_ = false;
};

}  // namespace tfpp::detail
