// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/plan/predicates.hpp>

#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace testing {

TFPP_INLINE ChangeSelector creates(std::string_view pattern) {
  return {ChangeAction::create, std::string(pattern)};
}

TFPP_INLINE ChangeSelector updates(std::string_view pattern) {
  return {ChangeAction::update, std::string(pattern)};
}

TFPP_INLINE ChangeSelector replaces(std::string_view pattern) {
  return {ChangeAction::replace, std::string(pattern)};
}

TFPP_INLINE ChangeSelector destroys(std::string_view pattern) {
  return {ChangeAction::destroy, std::string(pattern)};
}

}  // namespace testing
}  // namespace v1
}  // namespace tfpp
