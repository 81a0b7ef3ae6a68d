// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>

#include <concepts>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {

/// An in-memory file of a module.
struct ModuleFile {
  /// The file name used in diagnostics. A name such as `x_override.tf.json` makes this an override
  /// file. Defaults to the name the document was loaded from, or else to a number.
  std::string name{};
  const Document* document = nullptr;
};

namespace detail {

template <class T>
concept DocumentByName = requires(const T& pair) {
  { pair_key(pair) } -> std::convertible_to<std::string_view>;
  { pair_value(pair) } -> std::convertible_to<const Document&>;
};

}  // namespace detail

/// The in-memory files of a module. Pass this to `check` or `checks_clean` when documents refer to
/// each other. It does not own the documents, unless a view has produced them.
///
///     check({&network, &services})
///     check({{"network.tf.json", &network}, {"services.tf.json", &services}})
///     std::map<std::string, Document> files = ...;        check(files)
class ModuleFiles {
 public:
  // NOLINTBEGIN(google-explicit-constructor): this parameter type converts implicitly by design.
  ModuleFiles(std::initializer_list<const Document*> documents);
  ModuleFiles(std::initializer_list<ModuleFile> files);
  /// Accepts a range of (name, document) pairs, such as a map.
  template <detail::Range Files>
    requires detail::DocumentByName<detail::ElementOf<Files>>
  ModuleFiles(const Files& files) {
    for (const auto& entry : detail::to_iterate(files)) {
      const Document* document = &static_cast<const Document&>(detail::pair_value(entry));
      // The elements of a view may be computed, and gone after this step.
      if constexpr (!detail::Container<Files> && !std::is_array_v<Files>)
        document = copies_.emplace_back(std::make_shared<const Document>(*document)).get();
      files_.push_back({std::string(detail::pair_key(entry)), document});
    }
  }
  // NOLINTEND(google-explicit-constructor)

  /// Returns the files in the order in which they were given.
  [[nodiscard]] const std::vector<ModuleFile>& files() const noexcept TFPP_LIFETIMEBOUND {
    return files_;
  }

 private:
  std::vector<ModuleFile> files_;
  std::vector<std::shared_ptr<const Document>> copies_{};
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/module_files.ipp>
#endif
