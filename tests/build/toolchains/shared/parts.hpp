// SPDX-License-Identifier: BSL-1.0
// What a shared library of components offers.
#pragma once

#include <tfpp/tfpp.hpp>

#ifdef _WIN32
#define PARTS_API
#else
#define PARTS_API __attribute__((visibility("default")))
#endif

namespace parts {

PARTS_API tfpp::Document network();
PARTS_API tfpp::Resource server();
PARTS_API tfpp::Expr pairs_with(const tfpp::Expr& outer);
PARTS_API tfpp::Dynamic rules_with(const tfpp::Expr& outer);
PARTS_API void fill(tfpp::Dynamic& rules, const tfpp::Expr& outer);
/// Adds `rules_with(outer)` to `body` as part of a value, in one of three ways.
PARTS_API void add_as_value(tfpp::Body& body, const tfpp::Expr& outer, int way);
/// Returns a body of this binary with `rules_with(outer)` in the value of "match".
PARTS_API tfpp::Body body_with_value(const tfpp::Expr& outer, int way);
PARTS_API tfpp::Document with_stray_mark();
PARTS_API tfpp::Expr stray_variable();
PARTS_API void extend(tfpp::Document& document);
/// Returns whether `value` can be used.
PARTS_API bool accepts(const tfpp::ValueView& value);
PARTS_API void rename(tfpp::Document& document);
/// Adds a static and a `dynamic` block of one type, whose order matters.
PARTS_API tfpp::Resource around(tfpp::Resource resource);

}  // namespace parts
