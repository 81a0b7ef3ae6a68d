// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

/// What the functions that read files share.
namespace tfpp::detail::functions {

namespace reading {

/// Returns the program that a scope evaluates for. If the version is unknown, it is the newest.
inline std::optional<grammar::Target> program_of(EvaluationHooks& scope) {
  if (const std::optional<grammar::Target> target = scope.target()) return target;
  if (const std::optional<grammar::Product> product = scope.product())
    return grammar::Target{*product};
  return std::nullopt;
}

/// Returns whether the program has a feature. The default program is the newest Terraform.
inline bool has_feature(EvaluationHooks& scope, grammar::Since since) {
  return grammar::available(since, program_of(scope).value_or(grammar::Target()));
}

inline bool is_opentofu(EvaluationHooks& scope) {
  return program_of(scope).value_or(grammar::Target()).product == grammar::Product::opentofu;
}

/// Returns the result of a call that only Terraform rejects. It is unknown if the program is.
inline CallResult fail_in_terraform(const FunctionCall& call, std::string_view message) {
  return program_of(call.evaluator.scope()) ? fail(std::string(message)) : CallResult();
}

inline CallResult fail_forbidden() {
  return fail("the template of templatestring must not read files; pass the result as a variable");
}

/// Returns the result of a call with an unknown path. Without a value, it gets the marks of the
/// arguments.
inline CallResult for_unknown_path(const FunctionCall& call, const EvaluatedType& type) {
  return has_feature(call.evaluator.scope(), marked_unknown_files_since) ? CallResult()
                                                                         : unknown(type);
}

}  // namespace reading

/// Formats the path in the first argument for a message.
inline std::string shown_path(const FunctionCall& call) { return call.shown(call[0].as_string()); }

inline CallResult fail_missing(const FunctionCall& call, std::size_t argument) {
  const EvaluatedValue& path = call[0];
  if (call.file.kind == ReferencedFile::Kind::directory)
    return fail(shown_path(call) + " is a directory, not a file", argument);
  // Such contents are often a key.
  if (path.as_string().find_first_of("\n\"") != std::string::npos ||
      path.as_string().starts_with("-----"))
    return fail(
        "there is no such file; this looks like the contents of one, so use it without the call",
        argument);
  // `${path.module}` starts with a dot. Paths that start with / or ~ need no hint either.
  const bool is_plain = path.as_string().find_first_of("./~") != 0;
  CallResult missing =
      fail(joined({"there is no file ", shown_path(call),
                   is_plain ? "; paths are relative to Terraform's working directory, so the "
                              "path of a module's own file starts with ${path.module}/"
                            : ""}),
           argument);
  if (missing.problem) missing.problem->cause = Cause::missing_file;
  return missing;
}

/// Returns the result of a call that cannot read its file, or nothing if the contents are there.
/// @param argument where Terraform reports a missing file
inline std::optional<CallResult> unless_readable(const FunctionCall& call, std::size_t argument) {
  if (!call.evaluator.scope().may_read_files()) return reading::fail_forbidden();
  if (call.file.kind == ReferencedFile::Kind::unknown) return CallResult();
  if (call.file.kind != ReferencedFile::Kind::file) return fail_missing(call, argument);
  if (!call.file.content || !call.budget().spend(call.file.content->size() / 16))
    return CallResult();
  return std::nullopt;
}

/// Like `unless_readable`, for a function that needs UTF-8.
inline std::optional<CallResult> unless_text(const FunctionCall& call) {
  if (std::optional<CallResult> result = unless_readable(call, 0)) return result;
  if (text::find_invalid_utf8(*call.file.content) == std::string_view::npos) return std::nullopt;
  return fail(joined(
      {"the file ", shown_path(call), " is not valid UTF-8; read binary files with filebase64"}));
}

}  // namespace tfpp::detail::functions
