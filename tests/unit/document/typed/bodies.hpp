// SPDX-License-Identifier: BSL-1.0
#pragma once

// The classes that the build generates from schema/shapes.json and the schemas in typed/.
#include "support/written.hpp"

#include <boost/test/unit_test.hpp>
#include <fixtures/needs.hpp>
#include <fixtures/odd.hpp>
#include <fixtures/shapes.hpp>

#include <string>

namespace tfpp_test::typed {

using namespace tfpp;
using tfpp_test::rejects;
using tfpp_test::written;
namespace odd = fixtures::odd;
namespace shapes = fixtures::shapes;
using shapes::Cluster;
using shapes::Gateway;
using shapes::Server;

inline Server server() { return Server("a", {.name = "n"}); }

/// Returns the members of a resource's body as compact JSON.
inline std::string body_of(const Resource& block) {
  const std::string text = written(block);
  const std::size_t begin = text.find(R"("a":{)") + 5;
  return text.substr(begin, text.rfind("}}}}") - begin);
}

}  // namespace tfpp_test::typed
