// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "hostile_text.hpp"
#include "random_parts.hpp"
#include <tfpp/tfpp.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace tfpp_test {

/// Generates random values for every reading in the grammar.
class RandomValues {
 public:
  /// @param target the product and version to write for. Without a target, strings whose meaning
  /// depends on it are not generated.
  RandomValues(Random& random, Parts& parts, std::optional<tfpp::Target> target)
      : random_(random), parts_(parts), target_(target) {}

  bool one_in(int n) { return random_.between(1, n) == 1; }
  Random& random() noexcept { return random_; }
  Parts& parts() noexcept { return parts_; }
  [[nodiscard]] std::optional<tfpp::Target> target() const noexcept { return target_; }
  [[nodiscard]] bool is_known(tfpp::grammar::Since since) const {
    return !target_ || tfpp::grammar::available(since, *target_);
  }

  /// Returns true if the meaning of a generated value depends on the target.
  [[nodiscard]] bool is_decided_by_target() const noexcept { return decided_by_target_; }

  // Strings and names.

  /// Any text: mostly plain, often hostile, rarely very long.
  std::string text();
  /// Text without template markers.
  std::string markerless_text();
  std::string identifier();
  std::string provider_name();
  std::string version_constraint();
  /// Returns a reference without `${ }`. `steps` allows indexes and attributes.
  std::string reference(bool steps);
  tfpp::Type type(int depth);
  tfpp::ProviderReference provider();

  // Values.

  /// Returns any expression or template that the API can build.
  tfpp::Expr expression(int depth);
  /// Returns any value that is allowed in an expression position.
  tfpp::Value value(int depth);
  /// Returns a value for `for_each`. Lists contain only names.
  tfpp::Value instances(int depth);
  /// Returns a value without expressions. `markers` allows strings that look like templates.
  tfpp::Value literal(int depth, bool markers = true);
  /// Calls `use` with a value in one of the forms that `ValueView` accepts.
  void give_value(int depth, const std::function<void(const tfpp::ValueView&)>& use);
  /// Returns a value that fits the reading.
  tfpp::Value value_for(tfpp::grammar::Reading reading, const tfpp::grammar::Argument* listed,
                        int depth);

 private:
  tfpp::Expr loop(int depth);
  tfpp::Expr syntax(int depth);
  tfpp::Expr templated(int depth);
  tfpp::Value scalar(bool markers);
  tfpp::Value number();
  tfpp::Value raw_value(int depth);
  std::string raw_text(int depth);
  tfpp::Value list(int depth, const std::function<tfpp::Value()>& element);
  tfpp::Value object(int depth);
  tfpp::Value deep();
  std::string word(const tfpp::grammar::Argument* listed);
  tfpp::Value provider_reference();
  tfpp::Value provider_references();
  tfpp::Value provider_requirement();
  tfpp::Value list_of(const std::function<tfpp::Value()>& element);

  Random& random_;
  Parts& parts_;
  std::optional<tfpp::Target> target_;
  bool decided_by_target_ = false;
};

}  // namespace tfpp_test
