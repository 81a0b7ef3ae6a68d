// SPDX-License-Identifier: BSL-1.0
#include "implementations.hpp"
#include "workload_tfpp.hpp"

namespace bench {

Implementations tfpp_implementations() {
  return {{"tfpp", whole<workload_tfpp>},
          {"tfpp-write-only", print_only<build_tfpp, print_tfpp>},
          {"tfpp-hold", build_only<build_tfpp>, false}};
}

}  // namespace bench
