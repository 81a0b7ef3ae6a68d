// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/compare/report/reported_value.hpp>

#include <set>
#include <string>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Hides the strings of each value that are hidden in the other one, or elsewhere in itself. A
/// password may have moved to a member with a harmless name, for example.
class SecretCopies {
 public:
  static void hide(ReportedValue& before, ReportedValue& after) {
    SecretCopies copies;
    copies.collect(before);
    copies.collect(after);
    if (copies.hashes_.empty()) return;
    copies.hide_in(before);
    copies.hide_in(after);
  }

 private:
  void collect(const ReportedValue& value) {
    if (value.kind == ReportedValue::Kind::hidden) hashes_.insert(std::to_string(value.hash));
    for (const ReportedValue& part : value.parts) collect(part);
  }

  void hide_in(ReportedValue& value) const {
    using Kind = ReportedValue::Kind;
    for (ReportedValue& part : value.parts) hide_in(part);
    const bool is_printed_whole = value.kind == Kind::conditional || value.kind == Kind::composite;
    if (is_printed_whole
            ? value.has_secret()
            : value.kind != Kind::single && hashes_.contains(std::to_string(value.hash)))
      value.hide();
  }

  std::set<std::string> hashes_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
