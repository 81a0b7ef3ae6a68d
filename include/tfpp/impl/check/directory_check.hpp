// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/configuration.hpp>
#include <tfpp/impl/check/load_errors.hpp>
#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/check/presentation.hpp>
#include <tfpp/impl/check/rule_selection.hpp>
#include <tfpp/load_directory.hpp>

#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Checks a loaded module. The result includes its load diagnostics.
inline Diagnostics check_directory(const LoadedDirectory& loaded, const CheckOptions& options) {
  check_names(options);
  const Schemas* schemas = options.schemas != nullptr ? options.schemas : supplied_schemas(*loaded);
  const LoadedDirectory directory =
      with_schemas(loaded, {.target = options.target, .schemas = schemas});
  Diagnostics out = enabled(directory.diagnostics(), options);
  const LoadErrors errors(out);
  if (errors.are_fatal()) return presented(out, *directory, options.target);
  std::vector<const Document*> documents;
  for (const LoadedFile& file : directory.files()) documents.push_back(&file.document);
  const CheckedModule module = checked_module(directory, options.target, !errors.may_lack_blocks());
  out = downgrade_unread(module, out);
  const CheckOptions adapted = errors.adapted(options);
  out.add(enabled(
      LoadErrors(out).elsewhere(ConfigurationCheck(adapted, module).run(std::move(documents))),
      options));
  return presented(out, *directory, options.target);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
