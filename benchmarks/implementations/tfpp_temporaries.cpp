// SPDX-License-Identifier: BSL-1.0
#include "implementations.hpp"
#include "workload_tfpp.hpp"

namespace bench {

Implementations tfpp_temporary_implementations() {
  return {{"tfpp-temporaries", whole<workload_tfpp_temporaries>}};
}

}  // namespace bench
