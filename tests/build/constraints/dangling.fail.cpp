// SPDX-License-Identifier: BSL-1.0
// Clang warns when a reference is kept to a temporary block that setters were called on. It is
// compiled with -Werror=dangling; other compilers have no such warning for member functions.
#include <tfpp/tfpp.hpp>

#include <string>

using namespace tfpp;

const Resource kept = Resource("t_x", "y").set("a", 1).block("b", {{"c", 2}});
const Document document = Document().add(kept);

#ifdef CASE_resource
// expect-first-error: temporary .* will be destroyed
void f() {
  const auto& r = Resource("t_x", "y").set("a", 1);
  static_cast<void>(r);
}
#elif defined(CASE_chain)
// expect-first-error: temporary .* will be destroyed
void f() {
  auto& r = Resource("t_x", "y").set("a", 1).count(2).depends_on(kept).block("b", {{"c", 2}});
  static_cast<void>(r);
}
#elif defined(CASE_filled_block)
// expect-first-error: temporary .* will be destroyed
void f() {
  const auto& r = Resource("t_x", "y").block("b", [](Body& b) { b.set("c", 2); });
  static_cast<void>(r);
}
#elif defined(CASE_block_of_its_own_setters)
// expect-first-error: temporary .* will be destroyed
void f() {
  const Variable& v = Variable("x").type(types::string).description("d");
  static_cast<void>(v);
}
#elif defined(CASE_lifecycle)
// expect-first-error: temporary .* will be destroyed
void f() {
  const Lifecycle& l = Lifecycle().prevent_destroy(true);
  static_cast<void>(l);
}
#elif defined(CASE_nested_type)
// expect-first-error: temporary .* will be destroyed
void f() {
  const auto& d = Dynamic("x").for_each(var("y")).content({{"a", 1}});
  static_cast<void>(d);
}
#elif defined(CASE_body)
// expect-first-error: temporary .* will be destroyed
void f() {
  const Body& b = Body().set("a", 1);
  static_cast<void>(b);
}
#elif defined(CASE_document)
// expect-first-error: temporary .* will be destroyed
void f() {
  const Document& d = Document().add(kept);
  static_cast<void>(d);
}
#elif defined(CASE_value_view)
// expect-first-error: temporary .* will be destroyed
void f() {
  const ValueView view = std::string("text");
  static_cast<void>(view);
}
#endif
