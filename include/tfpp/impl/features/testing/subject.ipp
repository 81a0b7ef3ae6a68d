// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/subject.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp::testing {

TFPP_INLINE Subject::Subject(const Document& document) : document_(&document) {
  if (document.empty() && detail::DocumentAccess::source(document).lacks_file)
    problem_ = "cannot tell, because the document was loaded from a path without Terraform files";
}
TFPP_INLINE Subject::Subject(const Loaded& loaded) { bind(loaded, "the text"); }
TFPP_INLINE Subject::~Subject() = default;

TFPP_INLINE void Subject::bind(const Loaded& loaded, std::string_view name) {
  text_ = &loaded;
  document_ = &loaded.partial();
  note(loaded.diagnostics(), name);
}

TFPP_INLINE void Subject::note(const Diagnostics& diagnostics, std::string_view name) {
  if (diagnostics.has_errors()) {
    problem_ = detail::joined({name, " does not load:\n", diagnostics.text()});
  } else {
    for (const Diagnostic& diagnostic : diagnostics) {
      if (!diagnostic.violates(rules::ignored_file)) continue;
      if (problem_.empty()) problem_ = "cannot tell, because a file was not read:\n";
      problem_ += diagnostic.text();
    }
  }
  if (!problem_.empty()) problem_.pop_back();
}

}  // namespace tfpp::testing
