// SPDX-License-Identifier: BSL-1.0
// A setter has several overloads, but the error for a wrong call does not list them.
#include <tfpp/tfpp.hpp>

#include <cstddef>
#include <string>

using namespace tfpp;

void f() {
#if defined(CASE_wrong_type)
  // expect-short-error: expected description.string_view text.
  auto v = Variable("a").description(5);
#elif defined(CASE_too_many_arguments)
  // expect-short-error: expected set.Name name, ValueView value.
  auto r = Resource("a_b", "c").set("a", std::string(), 2);
#elif defined(CASE_const_block)
  // expect-short-error: not const
  const Resource r("a_b", "c");
  r.set("a", 1);
#elif defined(CASE_wrong_block)
  // expect-short-error: expected lifecycle.Lifecycle
  Body body;
  auto r = Resource("a_b", "c").lifecycle(body);
#elif defined(CASE_reference_that_is_not_const)
  // expect-short-error: rvalue|temporary
  Resource& r = Resource("a_b", "c").set("a", 1);
#elif defined(CASE_temporary_writer)
  // expect-short-error: discards qualifiers|rvalue|lvalue
  auto& out = StreamWriter([](const char*, std::size_t) {}).add(Variable("a"));
#endif
}
