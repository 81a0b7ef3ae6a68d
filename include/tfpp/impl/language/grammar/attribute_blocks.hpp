// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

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
/// name.
inline bool has_attribute_table(std::string_view type) noexcept {
  const std::string_view provider = type.substr(0, type.find_first_of("_-"));
  return provider == "aws" || provider == "azurerm" || provider == "google";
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

  /// Returns the position of the argument or nested block `name`.
  [[nodiscard]] AttributeBlocks operator[](std::string_view name) const noexcept {
    AttributeBlocks inner = first_inside();
    while (!inner.empty() && inner.name_ != name) inner = after(inner);
    return inner;
  }

  /// These two list the positions directly inside this one. An empty position ends the list.
  [[nodiscard]] AttributeBlocks first_inside() const noexcept {
    return starting_at(is_attribute() ? first_ + 1 : first_);
  }
  [[nodiscard]] AttributeBlocks after(const AttributeBlocks& inner) const noexcept {
    return starting_at(inner.last_);
  }

  [[nodiscard]] bool empty() const noexcept { return first_ == last_; }
  [[nodiscard]] std::string_view name() const noexcept { return name_; }
  [[nodiscard]] bool is_attribute() const noexcept {
    return prefix_ != 0 && first_->path[prefix_ - 1] == '\0';
  }
  /// Returns the members of an attribute, in the form that attribute_blocks.def describes.
  [[nodiscard]] std::string_view members() const noexcept { return first_->members; }

 private:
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
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
