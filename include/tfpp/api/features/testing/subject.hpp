// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/features/testing/verdict.hpp>
#include <tfpp/api/load/loaded_directory.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/document/model/holder.hpp>
#include <tfpp/load.hpp>

#include <concepts>
#include <memory>
#include <string>
#include <string_view>

namespace tfpp {

namespace detail {
class HeldSubject;
class SearchedModules;
struct ModuleTrees;
}  // namespace detail

namespace testing {

/// The configuration under test. Use it only as a parameter type: it does not copy its argument.
///
///     has_resource(doc, ...)                                      a document
///     has_resource(load(text), ...)                               JSON text
///     has_resource(std::filesystem::path("main.tf.json"), ...)    a file
///     has_resource(std::filesystem::path("modules/net"), ...)     a directory, as a module
///     has_resource(project, ...)                                  a project, root or local module
///
/// The last three need <tfpp/testing.hpp>. Passing a string does not compile, because it could be
/// either a path or JSON. A subject that fails to load, or has a file that was not read, fails
/// every predicate except `has_diagnostic`, and the message shows why.
class Subject {
 public:
  // NOLINTBEGIN(google-explicit-constructor): implicit conversion is this type's purpose.
  Subject(const Document& document);
  Subject(const Loaded& loaded);
  template <std::derived_from<LoadedDirectory> Directory, class Header = detail::TestingHeader>
    requires detail::Included<Header>
  Subject(const Directory& directory) {
    bind(directory, "the directory");
  }
  template <class Path, class Header = detail::TestingHeader>
    requires requires(const Path& path) { path.generic_u8string(); } && detail::Included<Header>
  Subject(const Path& path) : Subject(OnDisk(), PathText(path)) {}
  template <detail::Holder H, class Header = detail::TestingHeader>
    requires detail::Included<Header>
  Subject(const H& holder)
      : Subject(
            Held(), [&](detail::Stamp& state) { return &detail::Access::stamp(holder, state); },
            [&](detail::HeldFiles& files) { detail::Access::present(holder, files); }) {}
  /// A string is ambiguous: pass `load(text)` or `std::filesystem::path(text)`.
  template <detail::TextLike Text>
  Subject(const Text& text) = delete;
  // NOLINTEND(google-explicit-constructor)

  Subject(const Subject&) = delete;
  Subject& operator=(const Subject&) = delete;
  ~Subject();

  /// Returns why the subject is not completely loaded, or an empty string.
  [[nodiscard]] const std::string& problem() const noexcept TFPP_LIFETIMEBOUND {
    return problem_.empty() ? detail::DocumentAccess::loss(*document_) : problem_;
  }
  /// Returns the document, which may be incomplete after a load error. For a project, it has the
  /// blocks of all folders under test.
  [[nodiscard]] const Document& document() const noexcept { return *document_; }

  /// Calls `visitor` with the underlying `Document`, `Loaded` or `LoadedDirectory`.
  template <class Visitor>
  auto visit(const Visitor& visitor) const {
    if (directory_ != nullptr) return visitor(*directory_);
    return text_ != nullptr ? visitor(*text_) : visitor(*document_);
  }

 private:
  friend struct detail::Access;
  friend class detail::SearchedModules;

  /// Returns the directory, or null if the subject is a document or a file.
  [[nodiscard]] const LoadedDirectory* directory() const noexcept { return directory_; }
  /// Returns the files of a project, root or local module, or null.
  [[nodiscard]] const detail::HeldSubject* held() const noexcept { return held_; }

  struct OnDisk {};
  Subject(OnDisk tag, const PathText& name);
  struct Held {};
  Subject(Held tag, detail::FunctionRef<const detail::Memo*(detail::Stamp&)> stamp,
          detail::FunctionRef<void(detail::HeldFiles&)> present);

  void bind(const Loaded& loaded, std::string_view name);
  void bind(const LoadedDirectory& directory, std::string_view name);
  void note(const Diagnostics& diagnostics, std::string_view name);

  /// Keeps alive what the subject loaded itself.
  std::shared_ptr<const void> storage_{};
  const Loaded* text_ = nullptr;
  const LoadedDirectory* directory_ = nullptr;
  const Document* document_ = nullptr;
  std::string problem_{};
  const detail::HeldSubject* held_ = nullptr;
  /// Reads the modules of a directory or project. Only their constructors name such a function, so
  /// that a header-only test of a document does not compile the loaders.
  std::shared_ptr<const detail::ModuleTrees> (*read_modules_)(const Subject&) = nullptr;
};

}  // namespace testing
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/subject.ipp>
#endif
