// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/version_text.hpp>
#include <tfpp/impl/base/text/normalization.hpp>
#include <tfpp/impl/features/check/module/scope.hpp>
#include <tfpp/impl/features/check/module/value_problem.hpp>
#include <tfpp/impl/features/check/rules/body_report.hpp>
#include <tfpp/impl/features/functions/evaluator/argument_rules.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Checks the values of a block's arguments against the attributes of its schema.
class AttributeCheck {
 public:
  /// @param block the resource, data source, action or provider configuration
  AttributeCheck(const CheckedModule& module, const BlockView& block, ModuleScope& scope,
                 BodyReport& report)
      : module_(module),
        block_(block),
        scope_(scope),
        report_(report),
        is_built_in_(module.schemas().is_built_in(module.schemas().local_name(block))) {}

  /// @param outermost the location of the outermost nested block around the argument, if any
  void check(const ValueReader& source, SchemaItem attribute, const DocumentPart& outermost) {
    if (plainly_fits(source, attribute)) return;
    const EvaluatedArgument result = scope_.evaluate(source);
    for (const ValueProblem& problem : result.problems)
      report_.value_error(to_check_problem(problem));
    if (!result.ok()) return;
    const Converted converted =
        convert(result.value, scope_.types().constraint(attribute.type()), scope_.budget());
    if (!converted.ok()) return report_type(source, attribute, result.value, *converted.problem);
    if (stores_ephemeral(attribute, result.value)) report_ephemeral(source, attribute, outermost);
    if (auto problem =
            is_built_in_ ? check_remote_state(attribute.name(), result.value) : std::nullopt)
      report_.value_error(*std::move(problem), part_of(source));
    check_flags(source, attribute, result.value);
  }

 private:
  static bool lacks_attribute(const EvaluatedType& given, SchemaType wanted) {
    if (given.is_collection()) return lacks_attribute(given.element(), wanted.element());
    bool lacks = false;
    if (given.is(EvaluatedKind::tuple))
      for (const EvaluatedType& element : given.elements())
        lacks = lacks || lacks_attribute(element, wanted.element());
    if (!given.is(EvaluatedKind::object)) return lacks;
    for (const SchemaItem item : wanted.attributes()) {
      const std::size_t i = given.find(item.name());
      lacks = lacks || i == given.attributes().size() ||
              lacks_attribute(given.attributes()[i].type, item.type());
    }
    return lacks;
  }

  void report_type(const ValueReader& source, SchemaItem attribute, const EvaluatedValue& value,
                   const ConversionProblem& problem) {
    std::string detail = problem.about(joined({"The argument \"", attribute.name(), "\""}));
    if (attribute.is_attribute_as_blocks() &&
        (source.is_object() || lacks_attribute(value.type(), attribute.type()))) {
      detail +=
          " In JSON, this argument is an array of objects that list every attribute, with null for "
          "unused "
          "attributes. conform(document, schemas) writes it that way.";
    }
    report_.value_error({rules::argument_type, std::move(detail)}, part_of(source));
  }

  // The fast path. It accepts most values without building them, and reports nothing.

  bool plainly_fits(const ValueReader& source, SchemaItem attribute) {
    return !attribute.is_read_only() && !attribute.is_deprecated() && !attribute.is_sensitive() &&
           !attribute.is_write_only() && plainly_fits(source, attribute.type());
  }

  bool plainly_fits(const ValueReader& source, SchemaType type) {
    using Kind = SchemaType::Kind;
    if (type.kind() == Kind::any || is_raw_value(source)) return false;
    if (is_written_string(source)) return type.kind() == Kind::string;
    if (is_written_expression(source))
      return type.kind() == Kind::string && is_plain_string(scope_.evaluate(source));
    switch (source.kind()) {
      case ValueKind::boolean:
        return type.kind() == Kind::boolean;
      case ValueKind::number:
        return type.kind() == Kind::number;
      case ValueKind::list:
        for (const ValueReader element : if_literal(source))
          if (!plainly_fits(element, type.element())) return false;
        return type.kind() == Kind::list || type.kind() == Kind::set;
      case ValueKind::object:
        return (type.kind() == Kind::map || type.kind() == Kind::object) &&
               members_plainly_fit(source, type);
      default:
        return source.is_null();
    }
  }

  bool members_plainly_fit(const ValueReader& source, SchemaType type) {
    std::ptrdiff_t required = 0;
    for (const ObjectMember& member : if_literal(source).members()) {
      const SchemaItem attribute = type[member.name];
      // Keys that are computed or not in normal form may turn out to be duplicates.
      if (may_refer_to_anything(member.key) || !text::is_surely_normal(member.name)) return false;
      if (!(attribute ? plainly_fits(member.value, attribute)
                      : plainly_fits(member.value, type.element())))
        return false;
      if (attribute.is_required()) ++required;
    }
    const SchemaRange<SchemaItem> all = type.attributes();
    return required == std::count_if(all.begin(), all.end(),
                                     [](SchemaItem item) { return item.is_required(); });
  }

  static bool is_plain_string(const EvaluatedArgument& result) {
    const EvaluatedType& type = result.value.type();
    return result.ok() && marks_of(result.value) == EvaluatedMarks::none &&
           (type.is_dynamic() || type.is_primitive());
  }

  // Flags.

  void check_flags(const ValueReader& source, SchemaItem attribute, const EvaluatedValue& value) {
    if (value.is_null()) return;
    const std::string_view name = attribute.name();
    const DocumentPart part = part_of(source);
    if (attribute.is_read_only()) {
      return report_.value_error({rules::read_only_attribute,
                                  is_built_in_ ? joined({"\"", name, "\" attribute is read-only"})
                                               : "Value for unconfigurable attribute",
                                  joined({"The provider decides the value of \"", name,
                                          "\", so it cannot be set. Remove it."})},
                                 part);
    }
    if (attribute.is_deprecated())
      report_.warning(
          {rules::deprecated, "Argument is deprecated", deprecation_text("argument", attribute)},
          part);
    if (attribute.is_write_only() && value.is_known() && !module_.has(grammar::write_only_since)) {
      report_.value_error(
          {rules::newer_feature, "Write-only Attribute Not Allowed",
           grammar::unavailable_text(joined({"The write-only argument \"", name, "\""}),
                                     grammar::write_only_since, *module_.target())},
          part);
    }
    if (attribute.is_sensitive() && source.is_string() && !source.as_string().empty()) {
      report_.warning(
          {rules::sensitive_argument, joined({"The argument \"", name,
                                              "\" is sensitive, but its value is written in the "
                                              "configuration. Pass it in a sensitive variable."})},
          part);
    }
    check_parts(source, attribute.type(), value);
  }

  /// Checks the attributes of the objects that are written out in JSON.
  void check_parts(const ValueReader& source, SchemaType type, const EvaluatedValue& value) {
    const bool is_object = type.kind() == SchemaType::Kind::object;
    if (!value.has_content() || (!is_object && type.element().kind() < SchemaType::Kind::list))
      return;
    std::size_t index = 0;
    for (const ValueReader element : if_literal(source))
      check_parts(element, type.element(), value.elements()[index++]);
    for (const ObjectMember& member : if_literal(source).members()) {
      index = value.find(member.name);
      if (index == value.size()) continue;
      if (!is_object) {
        check_parts(member.value, type.element(), value.elements()[index]);
      } else if (const SchemaItem attribute = type[member.name]) {
        check_flags(member.value, attribute, value.elements()[index]);
      } else if (member.name != comment_property) {
        report_.warning(
            about_name(member.name, {rules::ignored_attribute,
                                     joined({"This object has no attribute \"", member.name,
                                             "\", so Terraform silently discards the value.",
                                             suggest_item(member.name, type.attributes())})}),
            part_of(member.key));
      }
    }
  }

  // Ephemeral values.

  [[nodiscard]] bool stores_ephemeral(SchemaItem attribute, const EvaluatedValue& value) const {
    if (attribute.is_write_only() || !is_ephemeral_outside_write_only(attribute.type(), value))
      return false;
    const std::optional<SchemaKind> kind = schema_kind_of(block_.row());
    return kind == SchemaKind::resource || kind == SchemaKind::data_source ||
           kind == SchemaKind::action;
  }

  static bool is_ephemeral_outside_write_only(SchemaType type, const EvaluatedValue& value) {
    if (!has_mark(deep_marks_of(value), EvaluatedMarks::ephemeral)) return false;
    if (has_mark(marks_of(value), EvaluatedMarks::ephemeral)) return true;
    const bool is_object = type.kind() == SchemaType::Kind::object && !value.type().is_sequence();
    for (std::size_t i = 0; i < value.size(); ++i) {
      const SchemaItem attribute = is_object ? type[value.key(i)] : SchemaItem();
      if (is_object && (!attribute || attribute.is_write_only())) continue;
      if (is_ephemeral_outside_write_only(is_object ? attribute.type() : type.element(),
                                          value.elements()[i]))
        return true;
    }
    return false;
  }

  /// Terraform reports this at the property of the resource itself.
  void report_ephemeral(const ValueReader& source, SchemaItem attribute,
                        const DocumentPart& outermost) {
    CheckProblem problem{
        {rules::stored_ephemeral_value,
         joined(
             {"The argument \"", attribute.name(),
              "\" is stored in the state, so its value cannot be ephemeral. Use ephemeral values "
              "in write-only arguments, provider configurations, provisioners or connections."})},
        part_of(source)};
    if (outermost.node) {
      problem.related = std::exchange(problem.part, outermost);
      problem.related_note = "the value is here";
    }
    report_.value_error(std::move(problem));
  }

  const CheckedModule& module_;
  BlockView block_;
  ModuleScope& scope_;
  BodyReport& report_;
  bool is_built_in_;
};

}  // namespace tfpp::detail
