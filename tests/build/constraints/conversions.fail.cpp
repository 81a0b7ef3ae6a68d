// SPDX-License-Identifier: BSL-1.0
// A conversion that would change the meaning of a value does not compile.
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <optional>
#include <string>
#include <type_traits>

namespace app {
struct Db {
  std::string host, password;
};
struct Member {
  std::string password;
  void emit_value(tfpp::ValueSink& sink) const;
};
struct Changing {
  std::string password;
};
void emit_value(tfpp::ValueSink& sink, Changing& changing);
enum class Size { small };
}  // namespace app

// A function for a class that converts from a string does not concern other strings.
struct Token {
  Token(std::string text);  // NOLINT(google-explicit-constructor)
};
void emit_value(tfpp::ValueSink& sink, const Token& token);
inline tfpp::Value fine() { return tfpp::List{std::string("a")}; }

// clang-format off
#ifdef CASE_global_writer
// expect-first-error: cannot call the emit_value
void emit_value(tfpp::ValueSink& sink, const app::Db& db);
void f() { tfpp::Value(app::Db{}); }
#elif defined(CASE_global_writer_of_an_enum)
// expect-first-error: cannot call the emit_value
void emit_value(tfpp::ValueSink& sink, app::Size size);
void f() { tfpp::List{app::Size::small}; }
#elif defined(CASE_member_writer)
// expect-first-error: cannot call the emit_value
void f() { tfpp::Value(app::Member{}); }
#elif defined(CASE_changing_writer)
// expect-first-error: cannot call the emit_value
void f() { tfpp::Value(app::Changing{}); }
#elif defined(CASE_global_reader)
// expect-first-error: cannot call the read_value
app::Db read_value(const tfpp::ValueReader& value, std::type_identity<app::Db> type);
app::Db f() { return tfpp::load_value("a.json").as<app::Db>(); }
#elif defined(CASE_optional_as_value)
// expect-first-error: take a std::optional<Value>
tfpp::Value f() { return std::optional<int>(); }
#elif defined(CASE_text_as_bool)
// expect-first-error: write true or false
void f() { tfpp::Removed("a_b.c").destroy("false"); }
#elif defined(CASE_comment_after)
// expect-first-error: write comment_next_to.text, value.
void f() { tfpp::comment_after("ami-1", "Debian 12"); }
#endif
