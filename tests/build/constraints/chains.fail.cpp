// SPDX-License-Identifier: BSL-1.0
// The error for a wrong call of a setter is short, and names the cause.
#include <tfpp/tfpp.hpp>

#include <cstddef>
#include <string>

using namespace tfpp;

void f() {
#if defined(CASE_wrong_type)
  // expect-short-error: int.* to .*string_view
  auto v = Variable("a").description(5);
#elif defined(CASE_too_many_arguments)
  // expect-short-error: expected set.name, value.
  auto r = Resource("a_b", "c").set("a", std::string(), 2);
#elif defined(CASE_const_block)
  // expect-short-error: this object is const
  const Resource r("a_b", "c");
  r.set("a", 1);
#elif defined(CASE_wrong_body)
  // expect-short-error: expected the body of a nested block
  auto r = Resource("a_b", "c").block("d", 3);
#elif defined(CASE_wrong_part)
  // expect-short-error: expected a block
  auto d = Document().add(3);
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
