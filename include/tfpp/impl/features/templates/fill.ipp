// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/fill.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/expr/for_variables.hpp>
#include <tfpp/impl/document/tape/value_comments.hpp>
#include <tfpp/impl/document/view/document_editor.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/impl/features/templates/block_filler.hpp>
#include <tfpp/impl/features/templates/conversion_trial.hpp>
#include <tfpp/impl/features/templates/render/template_renderer.hpp>

#include <cstdint>
#include <string_view>

namespace tfpp {
namespace detail {

/// Adds the keys that `as<Object>()` has dropped from `given`, if they name variables of `model`.
inline void restore_dropped_keys(Value& stored, const StoredValue& given, const Document& model) {
  const Tape& dropped = comments_of(given).get<ValueComments>()->dropped_keys;
  if (dropped.empty()) return;
  for (const BlockView& variable : model.variables()) {
    const std::string_view name = variable.label(0);
    const ValueRef value =
        name.starts_with("x-") ? dropped.cursor<ValueRef>().member(name) : ValueRef();
    if (value && !node_of(stored).member(name)) stored = Object(stored).set(name, Stored{value});
  }
}

/// Returns a copy of the `values` for a call of `function`.
inline Value checked_values(std::string_view function, const ValueView& values,
                            const Document& model) {
  InputProblems problems;
  Value stored = nullptr;
  const auto store = [&] {
    stored = ForVariables<ValueView>{values, 1};
    if (stored.kind() != ValueKind::object)
      fail({function, " takes an object, such as {{\"env\", \"prod\"}}, but found ",
            name_of(stored.kind())});
  };
  if (!problems.attempt(store, rules::invalid_variable_value)) problems.reject();
  const auto* const commented = static_cast<const StoredValue*>(values.as_commented());
  if (commented != nullptr) restore_dropped_keys(stored, *commented, model);
  // A struct, a map or a Boost.JSON value is data, whose author cannot write `as_is`.
  if (values.as_members() == nullptr && values.as_stored() == nullptr && commented == nullptr)
    return stored;
  for (const MemberRef member : node_of(stored).members()) {
    problems.attempt([&] {
      try {
        reject_references_in_text(function, member.key, model);
        reject_references_in_text(function, member.value, model);
      } catch (const Error& error) {
        fail_with(error.what(),
                  about_value({rules::invalid_variable_value,
                               "the text holds a reference of Terraform, such as ${var.name}"},
                              member.key.text()));
      }
    });
  }
  problems.reject();
  return stored;
}

inline void fill_in(Document& document, const ValueReader& values, const TemplateOptions& options) {
  using Fate = DocumentEditor::Fate;
  reject_suspects(document);
  FilledVariables variables(document, options.ignore_unknown_keys);
  for (const ObjectMember& member : values.members()) variables.add(member);
  variables.validate_all([](const BlockView& /*validation*/) { return false; });
  for (FilledVariable* const variable : variables.all())
    ConversionTrial(variables, *variable).choose_spelling();
  AddedLocals added(document, variables);
  const RemovedVariables removed(variables);
  DocumentEditor(document).rebuild([&](BlockRef block, std::uint32_t, Tape& tape) {
    if (block.row() == grammar::variable_block && variables.find(block.label(0)) != nullptr)
      return Fate::dropped;
    append_filled(tape, block, variables, removed, added);
    return Fate::rewritten;
  });
  added.add_to(document);
  // Evaluation cannot tell loaded text, or that of `as_is`, from a C++ string.
  DocumentEditor(document).clear_suspects();
}

}  // namespace detail

TFPP_INLINE Document render_template(const Document& model, const ValueView& values,
                                     const TemplateOptions& options) {
  const Value stored = detail::checked_values("render_template", values, model);
  Document rendered;
  detail::InputProblems problems;
  problems.attempt([&] {
    detail::reject_suspects(model);
    detail::TemplateInputs inputs(model, {detail::node_of(stored), {}},
                                  options.ignore_unknown_keys);
    const detail::HiddenLibraries hidden;
    rendered = detail::TemplateRenderer(model, inputs).render();
  });
  problems.reject();
  detail::DocumentEditor(rendered).clear_suspects();
  return rendered;
}

TFPP_INLINE void fill_variables(Document& document, const ValueView& values,
                                const TemplateOptions& options) {
  detail::DocumentAccess::check_changeable(document);
  const Value stored = detail::checked_values("fill_variables", values, document);
  detail::InputProblems problems;
  problems.attempt([&] { detail::fill_in(document, {detail::node_of(stored), {}}, options); });
  problems.reject();
}

}  // namespace tfpp
