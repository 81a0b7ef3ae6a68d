// SPDX-License-Identifier: BSL-1.0
// A member of an unsupported type needs `read_value`, and nothing else.
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>

#include <chrono>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

struct Service {
#ifdef CASE_variant
  // expect-first-error: define T read_value
  std::variant<int, std::string> timeout;
#elif defined(CASE_duration)
  // expect-first-error: define T read_value
  std::chrono::minutes timeout;
#else
  std::chrono::seconds timeout{30};
#endif
};
struct Settings {
  std::vector<Service> services;
};

namespace tfpp {
inline std::chrono::seconds read_value(const ValueReader& value,
                                       std::type_identity<std::chrono::seconds> /*type*/) {
  return std::chrono::seconds(value.as<int>());
}
}  // namespace tfpp

inline Settings settings() { return tfpp::load_value("a.json").as<Settings>(); }
