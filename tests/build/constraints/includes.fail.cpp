// SPDX-License-Identifier: BSL-1.0
// Calling a member that another header defines is a compile error that names the header.
#include <tfpp/document.hpp>

using namespace tfpp;

#ifdef CASE_find
// expect-first-error: include <tfpp/access.hpp> to
bool f(const Document& doc) { return doc.find("var.x").exists(); }
#elif defined(CASE_comments)
// expect-first-error: include <tfpp/access.hpp> to
auto f(const Document& doc) { return doc.comments(); }
#elif defined(CASE_get)
// expect-first-error: include <tfpp/access.hpp> to
auto f(const Body& body) { return body.get("x"); }
#elif defined(CASE_erase)
// expect-first-error: include <tfpp/edit.hpp> to
void f(Document& doc) { doc.erase("var.x"); }
#elif defined(CASE_edit)
// expect-first-error: include <tfpp/edit.hpp> to
void f(Document& doc) {
  doc.edit<Block>("var.x", [](Block&) {});
}
#elif defined(CASE_set_in)
// expect-first-error: include <tfpp/edit.hpp> to
void f(Body& body) { body.set_in("tags.Name", "web"); }
#elif defined(CASE_as_loaded)
// expect-first-error: include <tfpp/rewrite.hpp> to
WriteOptions f() { return {.layout = Layout::as_loaded}; }
#elif defined(CASE_schemas)
// expect-first-error: include <tfpp/schema.hpp> to
WriteOptions f(const Schemas* schemas) { return {.schemas = schemas}; }
#elif defined(CASE_save)
// expect-first-error: include <tfpp/save.hpp> to
void f(const Document& doc) { doc.save("main.tf.json"); }
#elif defined(CASE_as)
// expect-first-error: include <tfpp/expr.hpp> to
auto f(const Expr& e) { return e.as<types::string>(); }
#endif
