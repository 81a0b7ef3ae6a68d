// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diff.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/meaning/compare/difference_recorder.hpp>
#include <tfpp/impl/meaning/compare/document_comparison.hpp>
#include <tfpp/impl/meaning/compare/inner_changes.hpp>
#include <tfpp/impl/meaning/compare/secret_changes.hpp>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Defines the function declared in <tfpp/diff.hpp>.
namespace tfpp {
inline namespace v1 {

TFPP_INLINE void Difference::append_line(std::string& out, std::string_view indentation,
                                         const Change& change, std::string_view subject) {
  using namespace detail;
  const std::vector<std::string> inner = InnerChanges::of(change);
  out += joined(
      {indentation,
       inner.empty() ? change_line(change, subject) : joined({"~ ", text::printable(subject), ":"}),
       "\n"});
  for (const std::string& line : inner) out += joined({indentation, "    ", line, "\n"});
}

TFPP_INLINE std::string Difference::text() const {
  if (empty()) return "no changes\n";
  std::string out;
  std::string_view address;
  bool any = false;
  for (const Change& change : changes_) {
    if (change.path.empty()) {
      append_line(out, "", change, change.address);
      continue;
    }
    if (!any || address != change.address) {
      out += change.address.empty() ? "~ file" : "~ " + detail::text::printable(change.address);
      out += '\n';
      address = change.address;
      any = true;
    }
    append_line(out, "    ", change, change.path);
  }
  return out;
}

namespace detail {

TFPP_INLINE Difference difference_between(const Document& before, const Document& after,
                                          bool with_comments) {
  // Most comparisons find no change, and need no search for secrets.
  if (changes_between(before, after, with_comments).empty()) return Difference({});
  const SensitiveArguments* schemas = SensitiveArguments::of(DocumentAccess::source(after));
  if (schemas == nullptr) schemas = SensitiveArguments::of(DocumentAccess::source(before));
  Secrets secrets;
  return Difference(screened_changes(before, after, with_comments, secrets,
                                     {secrets.add(before, schemas), secrets.add(after, schemas)}));
}

}  // namespace detail

TFPP_INLINE Difference::Difference(std::vector<Change> changes) : changes_(std::move(changes)) {}

}  // namespace v1
}  // namespace tfpp
