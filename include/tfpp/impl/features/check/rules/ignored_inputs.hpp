// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/misspelling.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/features/functions/evaluator/discarded_attributes.hpp>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Finds the attributes that the type of a variable discards, in module calls and variable files.
class IgnoredInputCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  void on_finish() override {
    children_.for_each_readable_call([&](const BlockView& call, const CheckedModule& child) {
      for (const ArgumentView& argument : call.arguments())
        if (grammar::find_argument(call.row(), argument.name) == nullptr)
          check(child, argument.name, overrides_.get(call, argument));
    });
    if (!is_root_) return;
    for (const CheckedFile& file : module_.files(FileKind::variables)) {
      for (const ArgumentView& value : DocumentAccess::header(*file.document).view().arguments())
        check(module_, value.name, value.value);
    }
  }

 private:
  void check(const CheckedModule& owner, std::string_view name, const ValueReader& source) {
    const BlockView declared = owner.find(grammar::variable_block.name, {name});
    if (!declared) return;
    variable_ = owner.merged_block(declared);
    const EvaluatedType& type = owner.constraint(variable_.argument("type")).type();
    if (type.is_dynamic() || type.is_primitive()) return;
    reported_.clear();
    if (const EvaluatedArgument result = scope_.evaluate(source); result.ok())
      check_parts(result.value, type, source);
  }

  /// @param source The value as it is written, or else the expression that it is part of.
  void check_parts(const EvaluatedValue& value, const EvaluatedType& type,
                   const ValueReader& source) {
    if (!has_parts_of(value, type) || marks_of(value) != EvaluatedMarks::none ||
        problems_.is_full())
      return;
    if (type.is_sequence()) return check_elements(value, type, source);
    std::map<std::string_view, ObjectMember> written;
    for (const ObjectMember& member : if_literal(source).members())
      written.emplace(member.name, member);
    for (std::size_t i = 0; i < value.size(); ++i) {
      const std::string& key = value.key(i);
      const auto member = written.find(key);
      const bool is_written = member != written.end();
      if (const EvaluatedType* const part = type_of_part(value, type, i)) {
        check_parts(value.elements()[i], *part, is_written ? member->second.value : source);
      } else {
        report(key, value, type, is_written ? member->second.key : source, is_written);
      }
    }
  }

  void check_elements(const EvaluatedValue& value, const EvaluatedType& type,
                      const ValueReader& source) {
    std::vector<ValueReader> written;
    for (const ValueReader element : if_literal(source)) written.push_back(element);
    for (std::size_t i = 0; i < value.size(); ++i)
      check_parts(value.elements()[i], *type_of_part(value, type, i),
                  written.size() == value.size() ? written[i] : source);
  }

  /// It is usual to pass a larger object from elsewhere, so only a slip is reported there.
  void report(const std::string& key, const EvaluatedValue& object, const EvaluatedType& type,
              const ValueReader& place, bool is_written) {
    const std::string meant = similar_unset_attribute(key, object, type);
    const bool is_slip = !meant.empty() && misspells_key(key, meant);
    if (key == comment_property || (!is_written && (!is_slip || !reported_.insert(key).second)))
      return;
    Finding finding(rules::ignored_attribute,
                    joined({"The type of ", variable_.address(), " has no attribute \"", key,
                            "\" here, so Terraform silently discards the value.",
                            meant.empty() ? "" : joined({" Did you mean \"", meant, "\"?"})}));
    finding.subject = key;
    finding.severity = Severity::warning;
    problems_.add_at_value(std::move(finding), part_of(place), is_secret_variable(variable_));
  }

  /// The variable that is being checked, and the slips in the expressions for it.
  BlockView variable_{};
  std::set<std::string> reported_{};
};

}  // namespace tfpp::detail
