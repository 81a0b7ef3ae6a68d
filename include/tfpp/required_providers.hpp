// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/terraform.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/document/model/holder.hpp>
#include <tfpp/implied_providers.hpp>

#include <initializer_list>
#include <source_location>
#include <string>

/// Completes a document's `required_providers`. Not part of <tfpp/tfpp.hpp>.
namespace tfpp {

/// The source address and version constraint that belong to a provider's local name.
struct KnownProvider {
  std::string local_name{};
  std::string source{};
  std::string version{};
};

/// Refers to a `Document`, a `Root`, a `LocalModule` or a `Project` that a function changes. Use it
/// only as a parameter type: it does not copy its argument.
///
///     void declare(DocumentsRef all) { require_used_providers(all, {{"aws", "hashicorp/aws"}}); }
class DocumentsRef {
 public:
  // NOLINTBEGIN(google-explicit-constructor): implicit conversion is this type's purpose.
  /// Refers to `document`, or to a `holder` of documents: `DocumentsRef(project)`.
  DocumentsRef(Document& document) noexcept : target_(&document) {}
  template <detail::Holder H>
  DocumentsRef(H& holder) noexcept
      : target_(&holder), edit_([](void* target, detail::ModuleEdit edit) {
          detail::Access::edit_modules(*static_cast<H*>(target), edit);
        }) {}
  // NOLINTEND(google-explicit-constructor)

 private:
  friend struct detail::Access;

  /// Returns the document, or null if it refers to a holder.
  [[nodiscard]] Document* document() const noexcept {
    return edit_ == nullptr ? static_cast<Document*>(target_) : nullptr;
  }
  /// Calls `edit` with the modules of the holder.
  void edit(detail::ModuleEdit edit) const { edit_(target_, edit); }

  void* target_;
  void (*edit_)(void*, detail::ModuleEdit) = nullptr;
};

/// Adds a `required_providers` entry for each of the `known` providers that `document` uses but
/// does not declare. Each generated library wraps this function with its own providers.
///
///     require_used_providers(doc, {{"aws", "hashicorp/aws", "~> 6.0"}});
///     // "required_providers": {"aws": {"source": "hashicorp/aws", "version": "~> 6.0"}}
///
/// The built-in provider is always known, because its functions need an entry.
/// A module may have only one `required_providers` block, so an existing block is extended. See
/// `implied_providers` for what counts as use. Takes linear time.
///
/// @throws Error if an entry is invalid, or if this kind of file has no `terraform` block. The
///   document is then unchanged.
/// @see https://developer.hashicorp.com/terraform/language/providers/requirements
void require_used_providers(Document& document, std::initializer_list<KnownProvider> known,
                            std::source_location where = std::source_location::current());
/// Like the overload above, for the `documents` of a root, a local module, or each folder of a
/// project. A use or a declaration in any file of a folder counts, and the file that has the block
/// gets the entries. Also throws if a copied file does not load.
void require_used_providers(DocumentsRef documents, std::initializer_list<KnownProvider> known,
                            std::source_location where = std::source_location::current());

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/required_providers.ipp>
#endif
