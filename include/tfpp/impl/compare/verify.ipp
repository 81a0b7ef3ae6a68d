// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/load/loss.hpp>
#include <tfpp/verify.hpp>

#include <vector>

namespace tfpp {

TFPP_INLINE std::string Verification::text() const {
  return diagnostics_.text() + (differences_.empty() ? std::string() : differences_.text());
}

TFPP_INLINE Verification verify(const Document& document, const WriteOptions& options) {
  if (const std::string& loss = detail::DocumentAccess::loss(document); !loss.empty())
    return {detail::loss_diagnostics(loss), Difference(std::vector<Change>())};
  LoadOptions load_options;
  load_options.kind = document.kind();
  load_options.target = options.target;
  load_options.schemas = options.schemas;
  // Let the loader report missing items instead of having the writer throw.
  WriteOptions write_options = options;
  write_options.override_file = true;
  Loaded loaded = detail::load_json(to_json(document, write_options), load_options);
  Difference differences = diff(document, loaded.partial(), {.schemas = options.schemas});
  return {std::move(loaded).diagnostics(), std::move(differences)};
}

}  // namespace tfpp
