// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/schema/item.hpp>
#include <tfpp/load_directory.hpp>

#include <memory>

namespace tfpp::detail {

/// What the caller of a module sees, in the form of a schema. The code generator uses it.
struct ModuleInterface {
  /// Owns the two items.
  std::shared_ptr<const void> storage{};
  /// One attribute per variable. Its description includes the default and the validations.
  SchemaItem inputs{};
  /// One attribute per output. Its type is `any` unless it is declared or can be inferred.
  SchemaItem outputs{};
};

/// Returns the interface of a module that has no load errors. Outputs that refer to resources get
/// their types from the schemas with which the module was loaded.
[[nodiscard]] ModuleInterface interface_of(const LoadedDirectory& directory);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/module_interface.ipp>
#endif
