// SPDX-License-Identifier: BSL-1.0
// A type with its own conversion for Boost.JSON never converts by tfpp's rules.
#include <tfpp/json.hpp>
#include <tfpp/structs.hpp>

#include <boost/json/value_from.hpp>
#include <boost/json/value_to.hpp>

#include <map>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

using namespace tfpp;

namespace app {
struct Db {
  std::string host, password;
};
void tag_invoke(boost::json::value_from_tag tag, boost::json::value& json, const Db& db);
Db tag_invoke(boost::json::value_to_tag<Db> tag, const boost::json::value& json);
struct Stack {
  std::vector<Db> databases;
};
enum class Size { small };
void tag_invoke(const boost::json::value_from_tag& tag, boost::json::value& json, Size size);
struct Hosts : std::vector<std::string> {};
void tag_invoke(boost::json::value_from_tag tag, boost::json::value& json, const Hosts& hosts);
struct Port : std::optional<int> {};
void tag_invoke(boost::json::value_from_tag tag, boost::json::value& json, const Port& port);
struct Zone : std::variant<int, std::string> {};
void tag_invoke(const boost::json::value_from_tag& tag, boost::json::value& json, const Zone& zone);

struct Both {
  int a = 0;
};
void tag_invoke(boost::json::value_from_tag tag, boost::json::value& json, const Both& both);
Both tag_invoke(boost::json::value_to_tag<Both> tag, const boost::json::value& json);
void emit_value(ValueSink& sink, const Both& both);
Both read_value(const ValueReader& value, std::type_identity<Both> type);
struct Plain {
  std::optional<Both> both;
  std::vector<Expr> parts;
};
}  // namespace app

#ifdef CASE_struct
// expect-first-error: has its own tag_invoke.*value_from.*emit_value
Value f() { return app::Db(); }
#elif defined(CASE_member)
// expect-first-error: has its own tag_invoke.*value_from.*emit_value
Value f() { return app::Stack(); }
#elif defined(CASE_enum)
// expect-first-error: has its own tag_invoke.*value_from.*emit_value
Value f() { return app::Size::small; }
#elif defined(CASE_key)
// expect-first-error: has its own tag_invoke.*value_from.*emit_value
Value f() { return std::map<app::Size, int>(); }
#elif defined(CASE_range)
// expect-first-error: has its own tag_invoke.*value_from.*emit_value
Value f() { return app::Hosts(); }
#elif defined(CASE_optional)
// expect-first-error: has its own tag_invoke.*value_from.*emit_value
void f(Body& body) { body.set("port", app::Port()); }
#elif defined(CASE_variant)
// expect-first-error: has its own tag_invoke.*value_from.*emit_value
Value f() { return app::Zone(); }
#elif defined(CASE_block)
// expect-first-error: has its own tag_invoke.*value_from.*emit_value
void f(Body& body) { body.block("db", app::Db()); }
#elif defined(CASE_type)
// expect-first-error: has its own tag_invoke.*types::object
Type f() { return types::of<app::Db>(); }
#elif defined(CASE_reading)
// expect-first-error: has its own tag_invoke.*value_to.*read_value
auto f(const ValueReader& value) { return value.as<std::optional<app::Db>>(); }
#else
Value allowed(const ValueReader& value) {
  return List{boost::json::value_from(app::Db()), value.as<app::Plain>(), std::variant<int, bool>(),
              boost::json::value_from(value)};
}
#endif
