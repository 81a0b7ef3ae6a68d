// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "hostile_text.hpp"
#include "json_tree.hpp"
#include "scratch_directory.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace tfpp_test {

/// A recorded case from tests/terraform/cases that has a `main.tf.json`.
struct RecordedCase {
  std::string name{};
  JsonTree root{};
  /// The other files in its directory.
  Files more{};
  bool is_valid = false;
};

/// Returns the cases whose root is a JSON object.
[[nodiscard]] std::vector<RecordedCase> recorded_cases();

/// Randomly mutates the members, names, value types, references and expressions of cases, and
/// grafts in parts of other cases.
class CaseMutator {
 public:
  CaseMutator(Random& random, const std::vector<RecordedCase>& cases);

  /// Returns a case with one to three mutations.
  [[nodiscard]] RecordedCase next();

 private:
  void mutate(JsonTree& root);
  bool mutate_member(JsonTree& object);
  bool mutate_value(JsonTree& value);
  bool mutate_text(JsonTree& value);
  void move_member(JsonTree& root);
  void graft(JsonTree& root);
  [[nodiscard]] std::string any_key();
  [[nodiscard]] JsonTree any_value();

  Random& random_;
  const std::vector<RecordedCase>& cases_;
  std::vector<std::size_t> valid_{};
  /// The keys of all cases, including repeats.
  std::vector<std::string> keys_{};
};

}  // namespace tfpp_test
