// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "offline_plans.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/schema.hpp>

#include <string>

namespace tfpp_test {

/// Returns `passes`, `fails` or `cannot tell`.
inline std::string result_of(const tfpp::testing::Verdict& verdict) {
  if (verdict.undecided()) return "cannot tell";
  return verdict ? "passes" : "fails";
}

/// Matches the text of a policy that has such a statement.
inline tfpp::testing::Matcher with_statement(const tfpp::testing::Matcher& statement) {
  using namespace tfpp::testing;
  return json_text(superset({{"Statement", is_or_contains(statement)}}));
}

/// Returns the recorded schemas of a few AWS types.
inline const tfpp::Schemas* aws_schemas() {
  static const tfpp::Schemas schemas =
      *tfpp::load_schemas(TFPP_TESTS "/../examples/guards/aws.json");
  return &schemas;
}

}  // namespace tfpp_test
