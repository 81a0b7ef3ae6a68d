// SPDX-License-Identifier: BSL-1.0
#include "implementations.hpp"
#include "workload_boost_json.hpp"
#include "workload_handwritten.hpp"

#include <boost/json/monotonic_resource.hpp>
#include <boost/json/parse.hpp>

namespace bench {
namespace {

Job parse_only(std::size_t n, Style style) {
  return [text = workload_handwritten(n, style)](const std::string&) -> std::size_t {
    boost::json::monotonic_resource memory;
    const boost::json::value root = boost::json::parse(text, &memory);
    return text.size();
  };
}

}  // namespace

Implementations boost_json_implementations() {
  return {{"boost-tuned", whole<workload_boost_tuned>},
          {"boost-tuned-plain", whole<workload_boost_tuned_plain>},
          {"boost-naive", whole<workload_boost_naive>},
          {"boost-write-only", print_only<build_boost_tuned, print_boost_tuned>},
          {"boost-hold", build_only<build_boost_tuned>, false},
          {"boost-parse", parse_only, false}};
}

}  // namespace bench
