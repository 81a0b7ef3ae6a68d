// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/evaluate/budget.hpp>
#include <tfpp/evaluate/scope.hpp>
#include <tfpp/expr/native.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/meaning/evaluate/functions.hpp>
#include <tfpp/impl/meaning/evaluate/quoted_text.hpp>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Evaluates a template that a function renders. Defined in evaluate.ipp.
Evaluated evaluate_rendered(const SyntaxTree& tree, std::string_view source, EvaluationScope& scope,
                            EvaluationBudget& budget);

/// The scope of a template that `templatefile` renders. It has the given variables and the module's
/// functions, but not the module's objects.
class TemplateScope final : public EvaluationScope {
 public:
  /// @param variables a map or object
  TemplateScope(EvaluationScope& module, const EvaluatedValue& variables)
      : module_(module), variables_(variables) {}

  ReferencedValue value_of(const SyntaxNode& reference) override {
    const std::size_t i = variables_.find(reference.text());
    if (i != variables_.size()) return {variables_.elements()[i], 0};
    if (!missing_) missing_ = reference.text();
    return {};
  }
  bool may_have_function(std::string_view name) override { return module_.may_have_function(name); }
  bool may_have_provider(std::string_view local_name) override {
    return module_.may_have_provider(local_name);
  }
  ReferencedFile file_at(std::string_view path) override { return module_.file_at(path); }
  bool may_short_circuit() override { return module_.may_short_circuit(); }
  bool may_render_templates() override { return false; }
  bool hides_values() override { return module_.hides_values(); }

  /// Returns the first referenced variable that was not provided.
  [[nodiscard]] const std::optional<std::string>& missing() const noexcept { return missing_; }

 private:
  EvaluationScope& module_;
  const EvaluatedValue& variables_;
  std::optional<std::string> missing_{};
};

/// Implements the functions that read files, using the files that the scope provides.
class FileFunctions {
 public:
  using Value = EvaluatedValue;
  using Arguments = std::vector<EvaluatedValue>;

  FileFunctions(EvaluationScope& scope, EvaluationBudget& budget) noexcept
      : scope_(scope), budget_(budget) {}

  /// @pre The number and types of the arguments match the function's signature.
  CallResult call(std::string_view name, const Arguments& arguments) {
    const bool is_template = name == "templatefile" || name == "templatestring";
    if (is_template && !scope_.may_render_templates())
      return fail(joined({"a template must not call ", name, " itself"}));
    if (!reads_file(name)) return {};
    const bool are_known = std::all_of(arguments.begin(), arguments.end(),
                                       [](const Value& one) { return one.is_known(); });
    if (!are_known) return {};
    const ReferencedFile file = scope_.file_at(arguments[0].as_string());
    if (file.kind == ReferencedFile::Kind::unknown) return {};
    if (name == "fileexists") return exists(file, arguments[0]);
    if (file.kind != ReferencedFile::Kind::file) return fail_missing(name, file, arguments[0]);
    if (!file.content || !budget_.spend(file.content->size() / 16)) return {};
    if (name != "file" && name != "templatefile") return {};
    if (text::find_invalid_utf8(*file.content) != std::string_view::npos) {
      return fail(joined({"the file ", shown(arguments[0]),
                          " is not valid UTF-8; read binary files with filebase64"}));
    }
    if (name == "templatefile") return render(*file.content, arguments);
    return {Value::string(*file.content).with_marks(arguments[0].marks()), {}};
  }

 private:
  static CallResult fail(std::string message, std::size_t argument = CallProblem::no_argument) {
    return {{}, CallProblem{argument, std::move(message)}};
  }

  static bool reads_file(std::string_view name) {
    constexpr std::string_view names[] = {
        "file",    "filebase64", "filebase64sha256", "filebase64sha512", "fileexists",
        "filemd5", "filesha1",   "filesha256",       "filesha512",       "templatefile"};
    return std::find(std::begin(names), std::end(names), name) != std::end(names);
  }

  /// Formats a path for a message. Hides a sensitive path.
  static std::string shown(const Value& path) {
    return path.marks() == EvaluatedMarks::none ? quoted_text(path.as_string())
                                                : std::string("at this path");
  }

  static CallResult exists(const ReferencedFile& file, const Value& path) {
    if (file.kind == ReferencedFile::Kind::directory) return fail(shown(path) + " is a directory");
    const bool is_there = file.kind == ReferencedFile::Kind::file;
    return {Value::boolean(is_there).with_marks(path.marks()), {}};
  }

  static CallResult fail_missing(std::string_view name, const ReferencedFile& file,
                                 const Value& path) {
    // Hash functions report the error at the call, not at an argument.
    const bool is_hash = name != "file" && name != "filebase64" && name != "templatefile";
    const std::size_t argument = is_hash ? CallProblem::no_argument : 0;
    if (file.kind == ReferencedFile::Kind::directory)
      return fail(shown(path) + " is a directory, not a file", argument);
    // `${path.module}` starts with a dot. Paths that start with / or ~ need no hint either.
    const bool is_plain = path.as_string().find_first_of("./~") != 0;
    return fail(
        joined({"there is no file ", shown(path),
                is_plain ? "; paths are relative to Terraform's working directory, so start "
                           "the path with ${path.module}/ for a file of this module"
                         : ""}),
        argument);
  }

  // ---- templates

  CallResult render(std::string_view source, const Arguments& arguments) {
    const Value& variables = arguments[1];
    const bool is_map =
        variables.kind() == EvaluatedKind::map || variables.kind() == EvaluatedKind::object;
    const ParsedSyntax parsed = parse_template(source);
    if (!parsed.ok()) {
      const SyntaxProblem& first = parsed.problems().front();
      return fail_template(arguments[0], first.line, first.summary, first.detail);
    }
    // FunctionRules reports the other types.
    if (!is_map) return {};
    for (std::size_t i = 0; i < variables.size(); ++i) {
      if (!text::is_identifier(variables.key(i)))
        return fail(quoted_text(variables.key(i)) + " is not a valid variable name", 1);
    }
    TemplateScope scope(scope_, variables);
    Evaluated result = evaluate_rendered(parsed.tree(), source, scope, budget_);
    if (scope.missing()) {
      return fail(joined({"the template ", shown(arguments[0]), " refers to ",
                          quoted_text(*scope.missing()), ", which is not among its variables"}),
                  1);
    }
    // Versions differ in how they propagate marks here.
    const bool is_marked = (arguments[0].marks() | variables.deep_marks()) != EvaluatedMarks::none;
    if (is_marked || budget_.is_exhausted()) return {};
    if (!result.ok()) {
      const EvaluationProblem& first = result.TFPP_RENAMED(problems, faults).front();
      const auto begin = source.begin();
      const auto line = std::count(begin, begin + static_cast<std::ptrdiff_t>(first.begin), '\n');
      return fail_template(arguments[0], static_cast<std::size_t>(line) + 1, first.summary,
                           first.detail);
    }
    if (result.value.is_null())
      return fail(joined(
          {"the template ", shown(arguments[0]), " evaluates to null; it must produce a value"}));
    return {std::move(result.value), {}};
  }

  static CallResult fail_template(const Value& path, std::size_t line, std::string_view summary,
                                  std::string_view detail) {
    std::string message =
        joined({"line ", std::to_string(line), " of the template ", shown(path), ": "});
    message.append(summary).append(": ").append(detail);
    if (message.ends_with('.')) message.pop_back();
    return fail(std::move(message));
  }

  EvaluationScope& scope_;
  EvaluationBudget& budget_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
