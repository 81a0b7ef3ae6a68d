// SPDX-License-Identifier: BSL-1.0
#include "implementations.hpp"

#ifdef TFPP_HAS_YYJSON
#include "workload_yyjson.hpp"
#endif

namespace bench {

Implementations yyjson_implementations() {
#ifdef TFPP_HAS_YYJSON
  return {{"yyjson", whole<workload_yyjson>}};
#else
  return {};
#endif
}

}  // namespace bench
