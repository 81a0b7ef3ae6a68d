// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/function_ref.hpp>

#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace tfpp {

/// Where an entry of the settings is written; see `LoadedValue::at`.
struct SettingPlace {
  /// A path such as `services.api.port`.
  std::string path{};
  /// The file and line of each layer that contributes to the entry, the latest first. Only an
  /// object can have several.
  std::vector<SourceRange> lines{};

  /// Returns an error about this entry, which prints like those of `check`.
  ///
  ///     found.add(files.at("services", name, "port").error("the port is reserved", "reserved-port"));
  ///
  /// @param summary says in one line what is wrong
  /// @param rule the id of the program's rule, if it has one
  [[nodiscard]] Diagnostic error(std::string_view summary, std::string_view rule = {}) const;
};

namespace detail {
void build_from_place(const SettingPlace& place, FunctionRef<void()> add);
}  // namespace detail

/// Calls `add`, and notes that the blocks which it adds to any document come from the entry at
/// `place`. Errors, diagnostics and failed tests about them then name that entry. The written files
/// do not change. If calls are nested, the innermost counts.
///
///     build_from(files.at("services", name), [&] { root.add(service(name, settings)); });
///
/// @throws Error that starts with the place, if `add` throws a `std::runtime_error` or a
///   `std::logic_error`. `std::rethrow_if_nested` gives the original. The paths of its
///   `diagnostics` start with that of the place. An exception without any gets one with the rule
///   `invalid-setting`.
template <class F>
void build_from(const SettingPlace& place, const F& add) {
  static_assert(std::is_void_v<decltype(add())>,
                "the function must add its blocks to a document or a root, and return nothing");
  detail::build_from_place(place, add);
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/data/setting_place.ipp>
#endif
