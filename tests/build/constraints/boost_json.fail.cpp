// SPDX-License-Identifier: BSL-1.0
// Boost.JSON's conversions give the right value, or an error that names the missing header.
#include <tfpp/access.hpp>

#include <boost/json/value_from.hpp>

using namespace tfpp;

#ifdef CASE_reader
// expect-first-error: include <tfpp/json.hpp> to
auto f(const Body& body) { return boost::json::value_from(body.get("ports")); }
#elif defined(CASE_argument)
// expect-first-error: include <tfpp/json.hpp> to pass
void f(Body& body, const boost::json::value& tags) { body.set("tags", tags); }
#elif defined(CASE_tree)
// expect-first-error: include <tfpp/load.hpp> to
#include <tfpp/json.hpp>
auto f(const boost::json::value& tree) { return boost::json::value_to<Document>(tree); }
#else
// A program's own function needs no other header.
namespace tfpp {
inline void tag_invoke(boost::json::value_from_tag /*tag*/, boost::json::value& out,
                       const ValueReader& value) {
  out = value.size();
}
}  // namespace tfpp
auto size_of(const Body& body) { return boost::json::value_from(body.get("ports")); }
#endif
