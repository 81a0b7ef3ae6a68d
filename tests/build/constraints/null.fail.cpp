// SPDX-License-Identifier: BSL-1.0
// `NULL` is the number 0, so g++ warns about it, except in the arguments of a function template.
#include <tfpp/value.hpp>

const tfpp::Object zeros{{"a", 0}, {"b", 0L}, {"c", nullptr}};

#ifdef CASE_null_macro
// expect-first-error: NULL
void f() { tfpp::Object{{"a", NULL}}; }
#endif
