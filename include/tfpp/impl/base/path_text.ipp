// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/base/path_text.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/inline.hpp>

#include <utility>

namespace tfpp {

TFPP_INLINE PathText::PathText(std::string text) noexcept : std::string(std::move(text)) {}

TFPP_INLINE PathText::PathText(std::string_view text) : std::string(text) {}

TFPP_INLINE PathText::PathText(const char* text)
    : std::string(text != nullptr ? text : throw Error("a null `const char*` is not a path")) {}

}  // namespace tfpp
