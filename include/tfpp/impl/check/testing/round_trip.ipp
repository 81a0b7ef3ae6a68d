// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/testing/round_trip.hpp>
#include <tfpp/verify.hpp>

#include <string>
#include <utility>

namespace tfpp {
inline namespace v1 {

namespace testing {

TFPP_INLINE Verdict round_trips(const Subject& subject, const WriteOptions& options) {
  if (!subject.problem().empty()) return Verdict::cannot_tell(subject.problem());
  try {
    const Verification verified = verify(subject.document(), options);
    if (verified) return {true, "the document round-trips"};
    std::string message = detail::joined({"the document does not round-trip:\n", verified.text()});
    message.pop_back();
    return {false, std::move(message)};
  } catch (const Error& error) {
    return {false, detail::joined({"the document cannot be written: ", error.what()})};
  }
}

}  // namespace testing
}  // namespace v1
}  // namespace tfpp
