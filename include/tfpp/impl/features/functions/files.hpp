// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/file_access.hpp>
#include <tfpp/impl/features/functions/file_set.hpp>
#include <tfpp/impl/features/functions/templates.hpp>

#include <optional>
#include <utility>

/// The functions that read files or render templates.
namespace tfpp::detail::functions {

inline CallResult fileexists(const FunctionCall& call) {
  if (!call.evaluator.scope().may_read_files()) return reading::fail_forbidden();
  if (!are_known(call)) return reading::for_unknown_path(call, EvaluatedType::boolean());
  const ReferencedFile::Kind kind = call.file.kind;
  if (kind == ReferencedFile::Kind::unknown) return {};
  if (kind == ReferencedFile::Kind::directory) return fail(shown_path(call) + " is a directory");
  return known(
      with_marks(EvaluatedValue::boolean(kind == ReferencedFile::Kind::file), marks_of(call[0])));
}

inline CallResult file(const FunctionCall& call) {
  if (!are_known(call) && call.evaluator.scope().may_read_files())
    return reading::for_unknown_path(call, EvaluatedType::string());
  if (std::optional<CallResult> result = unless_text(call)) return std::move(*result);
  return known(with_marks(EvaluatedValue::string(*call.file.content), marks_of(call[0])));
}

inline constexpr NamedBehavior files_family[] = {
    {"file", {.value = file}},
    {"fileexists", {.value = fileexists}},
    {"fileset", {.value = globbing::file_set}},
    {"templatefile", {.value = rendering::template_file}},
    {"templatestring", {.value = rendering::template_string}},
};

}  // namespace tfpp::detail::functions
