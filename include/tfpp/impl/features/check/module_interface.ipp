// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/check/module_interface.hpp>
#include <tfpp/impl/features/check/rules/typed_values.hpp>
#include <tfpp/impl/load/schema/image_builder.hpp>

#include <algorithm>
#include <string>
#include <vector>

namespace tfpp::detail {

/// Translates the variables and outputs of a module into schema records.
class InterfaceBuilder {
 public:
  ModuleInterface build(const Document& module, ModuleScope& scope) && {
    std::vector<SchemaWord> inputs;
    std::vector<SchemaWord> outputs;
    for (const BlockView& block : module.variables()) inputs.push_back(input(block));
    for (const BlockView& block : module.outputs()) outputs.push_back(output(block, scope));
    const SchemaWord all_inputs = image_.item(0, image_.object(inputs));
    const SchemaWord all_outputs = image_.item(0, image_.object(outputs));
    const auto words = std::make_shared<const std::vector<SchemaWord>>(image_.image());
    return {words, SchemaItem({words->data(), all_inputs}),
            SchemaItem({words->data(), all_outputs})};
  }

 private:
  using Record = SchemaRecord;
  using Kind = Record::Kind;

  SchemaWord input(const BlockView& variable) {
    const ValueReader fallback = variable.argument("default");
    std::string notes;
    if (fallback.exists() && !is_flag_set(variable, "sensitive"))
      notes = joined({"\n\nDefault: ", fallback.json()});
    for (const BlockView& rule : variable.static_blocks("validation"))
      notes += joined({"\n\nMust satisfy `", readable(rule.argument("condition")),
                       "`: ", readable(rule.argument("error_message"))});
    SchemaWord flags = fallback.exists() ? Record::optional : Record::required;
    if (variable.argument("nullable").try_as<bool>().value_or(true)) flags |= Record::nullable;
    return item(variable, constraint_of(variable.argument("type")).type(), flags, notes);
  }

  SchemaWord output(const BlockView& block, ModuleScope& scope) {
    scope.enter(block);
    const ValueReader declared = block.argument("type");
    return item(block,
                declared.exists() ? constraint_of(declared).type()
                                  : scope.evaluate(block.argument("value")).value.type(),
                Record::computed, {});
  }

  SchemaWord item(const BlockView& block, const EvaluatedType& of, SchemaWord flags,
                  const std::string& more) {
    ImageBuilder::Notes notes{};
    notes[Record::description] = image_.text(readable(block.argument("description")) + more);
    notes[Record::deprecation] = image_.text(readable(block.argument("deprecated")));
    if (block.argument("deprecated").exists()) flags |= Record::deprecated;
    if (is_flag_set(block, "sensitive")) flags |= Record::sensitive;
    return image_.item(image_.text(block.label(0)), type(of), flags | Record::nested, notes);
  }

  SchemaWord type(const EvaluatedType& of) {
    if (of.is(EvaluatedKind::tuple)) return tuple(of.elements());
    if (of.is(EvaluatedKind::object)) return object(of);
    const Kind kind = stored_kind(of.kind());
    return of.is_collection() ? collection(kind, of.element()) : image_.type(kind);
  }

  SchemaWord collection(Kind kind, const EvaluatedType& element) {
    const SchemaWord children[] = {type(element)};
    return image_.type(kind, children);
  }

  /// A tuple whose elements have one type, such as `aws_subnet.a[*].id`, is used like a list.
  SchemaWord tuple(const std::vector<EvaluatedType>& elements) {
    const auto is_like_first = [&](const EvaluatedType& each) { return each == elements.front(); };
    if (!elements.empty() && std::all_of(elements.begin(), elements.end(), is_like_first))
      return collection(Kind::list, elements.front());
    std::vector<SchemaWord> children;
    children.reserve(elements.size());
    for (const EvaluatedType& element : elements) children.push_back(type(element));
    return image_.type(Kind::tuple, children);
  }

  SchemaWord object(const EvaluatedType& of) {
    std::vector<SchemaWord> items;
    for (const EvaluatedType::Attribute& attribute : of.attributes()) {
      const SchemaWord presence = attribute.is_optional ? Record::optional : Record::required;
      items.push_back(image_.item(image_.text(attribute.name), type(attribute.type),
                                  presence | Record::nested | Record::nullable));
    }
    return image_.object(items);
  }

  static std::string readable(const ValueReader& value) {
    if (!value.exists()) return {};
    if (value.is_expr()) return to_native(value.as_expr());
    return value.is_string() ? value.as_string() : value.json();
  }

  ImageBuilder image_{};
};

TFPP_INLINE ModuleInterface interface_of(const LoadedDirectory& directory) {
  // The overrides have been applied, so the merged document can stand for all files.
  const CheckedModule module(directory.partial(), {{&directory.partial()}}, std::nullopt,
                             directory.path());
  ModuleFolders folders(module);
  CheckProblems ignored;
  TypedValues tree(module, folders, /*is_root=*/false, ignored);
  TypedValues::RuleScope planned(tree);
  return InterfaceBuilder().build(directory.partial(), planned);
}

}  // namespace tfpp::detail
