// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/check/directory_check.hpp>
#include <tfpp/impl/features/check/document_check.hpp>
#include <tfpp/impl/features/check/loaded_check.hpp>
#include <tfpp/impl/features/check/module_files_check.hpp>
#include <tfpp/impl/features/check/rule_selection.hpp>
#include <tfpp/impl/features/directories/file_selection.hpp>

#include <optional>
#include <utility>
#include <vector>

namespace tfpp {
namespace detail {

TFPP_INLINE Diagnostics check_loaded(const LoadedDirectory& directory, const CheckOptions& options,
                                     LoadedFolders& called, bool wants_only_failure) {
  Diagnostics out = enabled(directory.diagnostics(), options);
  const LoadErrors errors(out);
  if (errors.are_fatal()) return presented(out, options.target);
  std::vector<const Document*> documents;
  for (const LoadedFile& file : directory.files()) documents.push_back(&file.document);
  const CheckedModule module = checked_module(directory, options.target, !errors.may_lack_blocks());
  out = downgrade_unread(module, out);
  const CheckOptions adapted = errors.adapted(options);
  ConfigurationCheck configuration(adapted, module, std::move(called));
  out.add(enabled(
      LoadErrors(out).elsewhere(configuration.run(std::move(documents), wants_only_failure)),
      options));
  called = std::move(configuration).take_folders();
  return presented(out, options.target);
}

}  // namespace detail

TFPP_INLINE Diagnostics check(const ModuleFiles& files, const CheckOptions& options) {
  return detail::ModuleFilesCheck(files, options).run();
}

TFPP_INLINE Diagnostics check(const Document& document, const CheckOptions& options) {
  detail::check_names(options);
  // A custom rule may change the original.
  if (!options.rules.empty()) return detail::DocumentCheck(Document(document), options).run();
  return detail::DocumentCheck(document, options).run();
}

TFPP_INLINE Diagnostics check(const Loaded& loaded, const CheckOptions& options) {
  detail::check_names(options);
  Diagnostics found = detail::enabled(loaded.diagnostics(), options);
  // Checking the document loads its text again, which reproduces the load errors.
  return detail::LoadErrors(found).are_fatal() ? found : check(loaded.partial(), options);
}

TFPP_INLINE Diagnostics check(const LoadedDirectory& directory, const CheckOptions& options) {
  CheckOptions own = options;
  if (!own.target) own.target = detail::loaded_target(directory);
  if (own.schemas == nullptr) own.schemas = detail::supplied_schemas(directory.partial());
  const std::optional<LoadedDirectory> reloaded = detail::reloaded_for(directory, own.target);
  detail::LoadedFolders called;
  return detail::check_directory(reloaded ? *reloaded : directory, own, called);
}

}  // namespace tfpp
