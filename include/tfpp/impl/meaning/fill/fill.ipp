// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/fill.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/impl/meaning/edit/document_editor.hpp>
#include <tfpp/impl/meaning/fill/block_filler.hpp>
#include <tfpp/impl/meaning/fill/conversion_trial.hpp>
#include <tfpp/impl/meaning/fill/render/template_renderer.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp {
namespace detail {

/// Returns a copy of the `values` for a call of `function`.
inline Value checked_values(std::string_view function, const ValueView& values) {
  InputProblems problems;
  Value stored = nullptr;
  const auto store = [&] {
    stored = values;
    if (stored.kind() != ValueKind::object)
      fail({function, " takes an object, such as {{\"env\", \"prod\"}}, but found ",
            name_of(stored.kind())});
  };
  if (!problems.attempt(store, rules::invalid_variable_value)) problems.reject();
  for (const MemberRef member : node_of(stored).members()) {
    problems.attempt([&] {
      try {
        reject_references_in_text(function, member.key);
        reject_references_in_text(function, member.value);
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

/// Clears the suspects in the result of filling. Its sources have been examined, and evaluation
/// cannot tell their loaded text, or that of `as_is`, from a C++ string.
inline void clear_suspects(Document& filled) {
  if (!tape_of(filled).items().may_hold_marks_or_suspects()) return;
  DocumentEditor(filled).rebuild([](BlockRef block, std::uint32_t, Tape& tape) {
    const std::size_t at = tape.size();
    tape.append(block);
    TapeBuilder(tape).clear_suspects(tape.cursor<BlockRef>(at).items());
    return DocumentEditor::Fate::rewritten;
  });
}

inline void fill_in(Document& document, const ValueReader& values) {
  using Fate = DocumentEditor::Fate;
  reject_suspects(document);
  FilledVariables variables(document);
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
  clear_suspects(document);
}

}  // namespace detail

TFPP_INLINE Document render_template(const Document& model, const ValueView& values) {
  const Value stored = detail::checked_values("render_template", values);
  Document rendered;
  detail::InputProblems problems;
  problems.attempt([&] {
    detail::reject_suspects(model);
    detail::TemplateInputs inputs(model, {detail::node_of(stored), {}});
    const detail::HiddenLibraries hidden;
    rendered = detail::TemplateRenderer(model, inputs).render();
  });
  problems.reject();
  detail::clear_suspects(rendered);
  return rendered;
}

TFPP_INLINE void fill_variables(Document& document, const ValueView& values) {
  detail::DocumentAccess::check_changeable(document);
  const Value stored = detail::checked_values("fill_variables", values);
  detail::InputProblems problems;
  problems.attempt([&] { detail::fill_in(document, {detail::node_of(stored), {}}); });
  problems.reject();
}

}  // namespace tfpp
