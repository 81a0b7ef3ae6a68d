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

inline ValueReader members_for(std::string_view function, const Value& values) {
  ValueReader members(node_of(values), {});
  if (!members.is_object()) {
    fail({function, " takes an object, such as {{\"env\", \"prod\"}}, but found ",
          name_of(members.kind())});
  }
  return members;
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

}  // namespace detail

TFPP_INLINE Document render_template(const Document& model, const ValueView& values) {
  const Value stored(values);
  detail::reject_references_in_text("render_template", detail::node_of(stored));
  detail::reject_suspects(model);
  detail::TemplateInputs inputs(model, detail::members_for("render_template", stored));
  const detail::HiddenLibraries hidden;
  Document rendered = detail::TemplateRenderer(model, inputs).render();
  detail::clear_suspects(rendered);
  return rendered;
}

TFPP_INLINE void fill_variables(Document& document, const ValueView& values) {
  detail::DocumentAccess::check_changeable(document);
  using Fate = detail::DocumentEditor::Fate;
  const Value stored(values);
  detail::reject_references_in_text("fill_variables", detail::node_of(stored));
  detail::reject_suspects(document);
  detail::FilledVariables variables(document);
  for (const ObjectMember& member : detail::members_for("fill_variables", stored).members())
    variables.add(member);
  variables.validate_all();
  for (detail::FilledVariable* const variable : variables.all())
    detail::ConversionTrial(variables, *variable).choose_spelling();
  detail::AddedLocals added(document, variables);
  const detail::RemovedVariables removed(variables);
  detail::DocumentEditor(document).rebuild(
      [&](detail::BlockRef block, std::uint32_t, detail::Tape& tape) {
        if (block.row() == grammar::variable_block && variables.find(block.label(0)) != nullptr)
          return Fate::dropped;
        detail::append_filled(tape, block, variables, removed, added);
        return Fate::rewritten;
      });
  added.add_to(document);
  detail::clear_suspects(document);
}

}  // namespace tfpp
