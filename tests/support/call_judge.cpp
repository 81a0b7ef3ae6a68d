// SPDX-License-Identifier: BSL-1.0
#include "call_judge.hpp"

#include "console_text.hpp"
#include "process.hpp"
#include "terraform.hpp"
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module/scope.hpp>
#include <tfpp/load_directory.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <iterator>
#include <optional>
#include <stdexcept>

namespace tfpp_test {
namespace call_judge_parts {

using Lines = std::vector<std::string>;

constexpr std::string_view declarations = R"(
terraform {
  required_providers {
    terraform = { source = "terraform.io/builtin/terraform" }
  }
}
variable "any" { type = any }
variable "text" { type = string }
variable "number" { type = number }
variable "flag" { type = bool }
variable "texts" { type = list(string) }
variable "names" { type = set(string) }
variable "tags" { type = map(string) }
variable "pair" { type = tuple([number, string]) }
variable "thing" { type = object({ a = number }) }
)";

/// Terraform's answer to one expression.
struct Answer {
  Lines errors{};
  std::string type{};
  std::string shown{};
  /// The value as JSON in Base64, whether it is sensitive, or that either is unknown.
  std::string json{};
  std::string is_sensitive{};
};

/// Returns a local value with one element on each line, from line 3.
std::string local_tuple(const std::string& name, const Lines& elements) {
  std::string text = "locals {\n" + name + " = [\n";
  for (const std::string& element : elements) text += "[" + element + "],\n";
  return text + "]\n}\n";
}

/// Returns what the console prints for each element of a tuple.
/// @param start the line that starts an element
Lines console(const ScratchDirectory& module, const std::string& question, const std::string& start,
              std::size_t count) {
  Lines environment = environment_without("TF_");
  environment.insert(environment.end(), {"CHECKPOINT_DISABLE=1", "TF_CLI_CONFIG_FILE=/dev/null"});
  const ProcessResult said =
      run_process({"sh", "-c", R"(echo "$2" | "$0" -chdir="$1" console)", TerraformJudge::program(),
                   module.path().string(), question},
                  environment);
  Lines elements;
  const std::string text = said.out.substr(0, said.out.rfind("\n]"));
  for (std::size_t at = text.find(start); at != std::string::npos;) {
    const std::size_t next = text.find(start, at + 1);
    elements.push_back(without_layout(text.substr(at, next - at)));
    at = next;
  }
  if (elements.size() != count) throw std::runtime_error("terraform console: " + said.err);
  return elements;
}

std::vector<Answer> ask_terraform(const Lines& expressions, Files files,
                                  const ScratchDirectory& module) {
  std::vector<Answer> answers(expressions.size());
  files["calls.tf"] = local_tuple("all", expressions);
  for (const Complaint& complaint : TerraformJudge::validate(files).diagnostics) {
    if (complaint.severity != "error") continue;
    if (complaint.filename != "calls.tf" || complaint.line < 3)
      throw std::runtime_error(complaint.summary + ": " + complaint.detail);
    answers.at(complaint.line - 3).errors.push_back(complaint.summary);
  }
  Lines valid;
  Lines facts;
  for (std::size_t i = 0; i < expressions.size(); ++i) {
    valid.push_back(answers[i].errors.empty() ? expressions[i] : "0");
    facts.push_back("nonsensitive(sensitive(base64encode(try(jsonencode(" + valid.back() +
                    "), \"\"))))");
    facts.push_back("issensitive(" + valid.back() + ")");
  }
  module.write({{"calls.tf", local_tuple("all", valid) + local_tuple("facts", facts)}});
  const std::size_t count = valid.size();
  const Lines types = console(module, "type(local.all)", "\n    tuple([\n", count);
  const Lines shown =
      console(module, "[for one in concat(local.all, local.facts) : one]", "\n  [\n", 3 * count);
  const auto inner = [](const std::string& text, std::size_t before, std::size_t after) {
    return text.substr(before, text.size() - before - after);
  };
  for (std::size_t i = 0; i < count; ++i) {
    answers[i].type = inner(types[i], std::string_view("tuple([").size(), 2);
    answers[i].shown = inner(shown[i], 1, 1);
    answers[i].json = inner(shown[count + 2 * i], 1, 1);
    answers[i].is_sensitive = inner(shown[count + 2 * i + 1], 1, 1);
  }
  return answers;
}

/// Decodes a quoted Base64 string. Returns nothing for other text.
std::optional<std::string> decoded(std::string_view text) {
  constexpr std::string_view digits =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  if (!text.starts_with('"') || text.size() == 2) return std::nullopt;
  std::string out;
  unsigned bits = 0;
  unsigned count = 0;
  for (const char c : text.substr(1, text.find_first_of("=\"", 1) - 1)) {
    bits = (bits << 6U) | static_cast<unsigned>(digits.find(c));
    count += 6;
    if (count >= 8) out += static_cast<char>(bits >> (count -= 8));
  }
  return out;
}

std::size_t unknown_parts(std::string_view shown) {
  std::size_t count = 0;
  for (std::size_t at = 0; (at = shown.find("(knownafterapply)", at)) != std::string_view::npos;
       ++at)
    ++count;
  return count;
}

Agreement compare_values(const tfpp::EvaluatedValue& ours, const Answer& theirs) {
  const bool is_same_type = without_layout(console_text(ours.type())) == theirs.type;
  const bool is_sensitive =
      has_mark(tfpp::detail::marks_of(ours), tfpp::detail::EvaluatedMarks::sensitive);
  const bool is_same_mark =
      unknown_parts(theirs.is_sensitive) != 0 || is_sensitive == (theirs.is_sensitive == "true");
  const std::optional<std::string> shown = console_text(ours);
  const bool looks_same = !shown || without_layout(*shown) == theirs.shown;
  const std::optional<std::string> json = decoded(theirs.json);
  if (ours.is_wholly_known()) {
    // Infinity has no JSON, and then the console must show the value.
    const bool is_same_value =
        json ? tfpp::EvaluatedValue::string(json_text(ours)).as_string() == *json
             : theirs.json == "\"\"";
    return is_same_type && is_same_mark && looks_same && is_same_value ? Agreement::same
                                                                       : Agreement::wrong;
  }
  if ((!is_same_type && !ours.type().has_dynamic()) || (is_sensitive && !is_same_mark))
    return Agreement::wrong;
  if (!looks_same && ours.is_known() &&
      unknown_parts(without_layout(*shown)) <= unknown_parts(theirs.shown) && !json)
    return Agreement::wrong;
  return is_same_type && is_same_mark && looks_same && !json ? Agreement::same
                                                             : Agreement::less_known;
}

Agreement compare(const tfpp::Evaluated& ours, const Answer& theirs) {
  if (!ours.ok()) {
    const bool is_same = std::ranges::all_of(ours.problems, [&](const auto& problem) {
      return std::ranges::count(theirs.errors, problem.summary) != 0;
    });
    return is_same ? Agreement::same : Agreement::wrong;
  }
  if (theirs.errors.empty()) return compare_values(ours.value, theirs);
  return ours.value.is_wholly_known() ? Agreement::wrong : Agreement::less_known;
}

std::string described(const tfpp::Evaluated& ours) {
  if (!ours.ok()) return ours.problems.front().summary + ": " + ours.problems.front().detail;
  const tfpp::EvaluatedValue& value = ours.value;
  return console_text(value.type()) + " " + console_text(value).value_or("") + " " +
         (value.is_wholly_known() ? json_text(value) : "") +
         (has_mark(tfpp::detail::marks_of(value), tfpp::detail::EvaluatedMarks::sensitive)
              ? " sensitive"
              : "");
}

std::string described(const Answer& theirs) {
  if (!theirs.errors.empty()) return theirs.errors.front();
  return theirs.type + " " + theirs.shown + " " + decoded(theirs.json).value_or("") +
         (theirs.is_sensitive == "true" ? " sensitive" : "");
}

}  // namespace call_judge_parts

std::vector<JudgedCall> judge_calls(const std::vector<std::string>& expressions,
                                    const Files& files) {
  using namespace call_judge_parts;
  Files all = files;
  all["main.tf"] = declarations;
  const ScratchDirectory folder;
  folder.write(all);
  const tfpp::Target target = TerraformJudge::target();
  const tfpp::LoadedDirectory loaded = tfpp::load_directory(folder.path(), {.target = target});
  const tfpp::detail::CheckedModule module = tfpp::detail::checked_module(loaded, target);
  const tfpp::detail::Overrides overrides(module);
  tfpp::detail::ModuleScope scope(module, overrides,
                                  tfpp::detail::ModulePlace::of(module.folder(), module.folder()));
  const std::vector<Answer> answers = ask_terraform(expressions, all, folder);
  std::vector<JudgedCall> judged;
  for (std::size_t i = 0; i < expressions.size(); ++i) {
    const tfpp::ParsedSyntax parsed = tfpp::parse_expression(expressions[i]);
    const tfpp::Evaluated ours = tfpp::detail::evaluate(parsed.tree(), expressions[i], scope);
    judged.push_back({compare(ours, answers[i]), !answers[i].errors.empty(),
                      expressions[i] + "\n  tfpp:      " + described(ours) +
                          "\n  Terraform: " + described(answers[i])});
  }
  return judged;
}

void test_random_calls(const std::vector<CallMaker>& makers, const Files& files) {
  const std::size_t count = 20 * test_rounds();
  std::vector<std::string> calls;
  for (const CallMaker& maker : makers) {
    // Each function has a sequence of its own, so that adding one does not change the others.
    std::uint32_t stream = 0;
    for (const char c : maker.function) stream = stream * 31 + static_cast<unsigned char>(c);
    Random random(stream);
    for (std::size_t i = 0; i < count; ++i)
      calls.push_back(maker.function + "(" + maker.arguments(random) + ")");
  }
  // Terraform's time for reporting errors grows with the square of a file's size.
  constexpr std::ptrdiff_t batch = 600;
  std::vector<JudgedCall> judged;
  for (auto first = calls.begin(); first != calls.end();) {
    const auto end = first + std::min(batch, calls.end() - first);
    std::ranges::move(judge_calls({first, end}, files), std::back_inserter(judged));
    first = end;
  }
  auto call = judged.begin();
  for (const CallMaker& maker : makers) {
    std::size_t errors = 0;
    std::size_t less_known = 0;
    std::string reports;
    for (std::size_t i = 0; i < count; ++i, ++call) {
      BOOST_TEST((call->agreement != Agreement::wrong), call->report);
      errors += call->is_error ? 1 : 0;
      if (call->agreement == Agreement::less_known && ++less_known <= 5)
        reports += "\n" + call->report;
    }
    BOOST_TEST_MESSAGE(maker.function << ": " << count << " calls, " << errors << " errors, "
                                      << less_known << " less known");
    BOOST_TEST(errors < count, "no call of " << maker.function << " is valid");
    // A small sample may exceed the share by chance.
    const std::size_t allowed =
        maker.less_known_percent == 0 ? 0 : 3 + count * maker.less_known_percent / 100;
    BOOST_TEST(less_known <= allowed,
               less_known << " results of " << maker.function << " are less known:" << reports);
  }
}

std::string native_string(std::string_view text) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string out = "\"";
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    // Escaping the brace keeps any run of $ or % before it literal.
    const bool opens = byte == '{' && i != 0 && (text[i - 1] == '$' || text[i - 1] == '%');
    if (byte < ' ' || byte == 0x7F || opens) {
      out += {'\\', 'u', '0', '0', digits[byte / 16U], digits[byte % 16U]};
    } else {
      if (byte == '"' || byte == '\\') out += '\\';
      out += text[i];
    }
  }
  return out + '"';
}

std::string disturbed(Random& random, std::vector<std::string> arguments) {
  static constexpr std::string_view strangers[] = {"null",
                                                   "tostring(null)",
                                                   "var.any",
                                                   "var.text",
                                                   "var.number",
                                                   "var.flag",
                                                   "var.texts",
                                                   "var.names",
                                                   "var.tags",
                                                   "var.pair",
                                                   "var.thing",
                                                   "[var.text]",
                                                   "sensitive(var.text)",
                                                   "true",
                                                   "12",
                                                   "\"12\"",
                                                   "\"\"",
                                                   "[]",
                                                   "{}",
                                                   "[\"a\", 1]",
                                                   "{ a = 1 }"};
  const int choice = random.between(0, 39);
  if (choice == 0) arguments.emplace_back(random.pick(strangers));
  if (choice == 1 && !arguments.empty()) arguments.pop_back();
  if (choice >= 2 && choice < 12 && !arguments.empty()) {
    std::string& one = arguments[random.between<std::size_t>(0, arguments.size() - 1)];
    one = choice < 5 ? "sensitive(" + one + ")" : std::string(random.pick(strangers));
  }
  std::string text;
  for (const std::string& argument : arguments) text += (text.empty() ? "" : ", ") + argument;
  return text;
}

}  // namespace tfpp_test
