// SPDX-License-Identifier: BSL-1.0
#pragma once

// Groups the steps of a reference into addresses, by the table in grammar/address_words.hpp.

#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// The steps that name one object: `data.aws_ami.x` in `data.aws_ami.x[0].id`.
struct ObjectSteps {
  AddressKind kind = AddressKind::resource;
  /// Empty for a kind that has no types.
  std::string_view type{};
  std::string_view name{};
  /// The step after the address, which is where an instance key belongs.
  std::size_t end = 0;
  /// Whether all steps of the address exist and are names.
  bool is_complete = true;

  /// Reads the address at the start of a reference.
  static ObjectSteps read(const ReferenceSteps& steps) noexcept {
    return read(steps, 0, find_address_root(steps[0]));
  }

  /// Reads the address that starts at step `first`.
  /// @param root what that step means; null for the type of a managed resource
  static ObjectSteps read(const ReferenceSteps& steps, std::size_t first,
                          const AddressRoot* root) noexcept {
    ObjectSteps object{.end = first + address_size(root)};
    for (std::size_t i = first; i < object.end; ++i)
      if (!steps.is_name(i)) object.is_complete = false;
    if (root != nullptr) object.kind = root->kind;
    if (root == nullptr || root->names == 2) object.type = steps[object.end - 2];
    if (root == nullptr || root->names != 0) object.name = steps[object.end - 1];
    return object;
  }
};

}  // namespace tfpp::detail
