// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/features/check/instances/instance_scope.hpp>
#include <tfpp/impl/features/check/module/allowance.hpp>
#include <tfpp/impl/features/check/module/value_problem.hpp>
#include <tfpp/impl/features/functions/paths.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/tools/plans/latent_references.hpp>
#include <tfpp/impl/tools/plans/plan_context.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Evaluates the arguments of one instance of a block, reports their errors, and traces why their
/// values are unknown.
class PlanScope final : public InstanceScope {
 public:
  PlanScope(PlanContext& context, const Site& at) : InstanceScope(context, at), plan_(context) {}

  [[nodiscard]] PlanContext& plan() const noexcept { return plan_; }

  bool spend(std::size_t steps) { return plan_.spend(steps, site()); }

  /// Returns the value of an argument. It is unknown after an error.
  Traced evaluate(const ValueReader& value) {
    if (!value.exists() || !spend(1)) return Traced::failed();
    const bool is_repeated = site().owner != nullptr && site().owner->list.all.size() > 1;
    auto* const invariants = is_repeated ? &plan_.planned(*site().owner).invariants : nullptr;
    if (is_repeated) {
      const auto known = invariants->find(node_of(value));
      if (known != invariants->end()) return known->second;
    }
    reads_instance_ = is_partial_ = false;
    Traced result = evaluated(value, 0);
    if (!spend(0)) return Traced::failed();
    if (result.value.is_wholly_known()) {
      result.causes = {is_partial_ && result.value.size() != 0 ? Causes::partial : 0U};
    } else if (result.causes.notes.empty() && !result.causes.has(Causes::error)) {
      result.causes.add(
          plan_.inputs.notes.offline(site().address() +
                                     " has a value whose parts tfpp cannot give one type, or that "
                                     "is too large for tfpp, which allows 128 "
                                     "levels, 67,108,864 parts and numbers up to 2^4096"));
      warn_of(result.causes, value);
    }
    if (is_repeated && !reads_instance_) invariants->emplace(node_of(value), result);
    return result;
  }

  [[nodiscard]] bool keeps_text_parts() const override { return true; }
  [[nodiscard]] bool is_deployed() const override { return plan_.inputs.allows_deferral; }
  bool hides_values() override { return has_secret_ || plan_.inputs.reads_secrets; }

  /// Reports a problem with an argument.
  /// @param value its value, which decides whether the message may quote anything
  void report(Finding finding, const ValueReader& at, const EvaluatedValue& value = {}) {
    const bool is_secret = has_secret_ || deep_marks_of(value) != EvaluatedMarks::none;
    plan_.findings.add(std::move(finding), site(), part_of(at), is_secret);
  }

  /// Returns the value of a key in the current expression, if it needs no call and no loop
  /// variable.
  EvaluatedValue key_of(const SyntaxNode& key) override {
    const bool is_literal = key.kind() == SyntaxKind::text || key.kind() == SyntaxKind::number;
    if (current_ == nullptr || (current_->has_loop() && !is_literal)) return {};
    Evaluated result = TreeEvaluator(current_->source(), *this, budget()).evaluate(key);
    return result.ok() ? std::move(result.value) : EvaluatedValue();
  }

  /// Calls `f` while `name` refers to `value`, as the iterator of a `dynamic` block does.
  template <class F>
  void with_iterator(std::string_view name, Traced value, const F& f) {
    iterators_.emplace_back(name, std::move(value));
    f();
    iterators_.pop_back();
  }

  // What the evaluator asks.

  ReferencedValue value_of(const SyntaxNode& reference) override {
    Resolved resolved = looked_up(reference);
    if (resolved.found.causes.has(Causes::partial)) complete_mock(resolved.found);
    const EvaluatedValue& value = resolved.found.value;
    has_secret_ = has_secret_ || deep_marks_of(value) != EvaluatedMarks::none;
    if (Access::origin(value) == 0 || !is_instance_value(reference))
      plan_.inputs.notes.record(resolved.found);
    note_causes(resolved.found, reference, resolved.steps);
    return {std::move(resolved.found.value), resolved.steps};
  }

  [[nodiscard]] std::size_t open_splats() const noexcept override { return open_splats_; }

  EvaluatedValue provider_result(std::string_view name, const EvaluatedValue& computed,
                                 FunctionRef<std::vector<EvaluatedValue>()> arguments) override {
    std::optional<EvaluatedValue> mocked =
        plan_.inputs.mocks.result(name, computed.type(), arguments, budget());
    const EvaluatedValue& result = mocked ? *mocked : computed;
    const std::string_view rest = name.substr(name.find("::") + 2);
    const std::string_view provider = rest.substr(0, rest.find("::"));
    // tfpp computes the functions of the built-in provider itself.
    if (module().facts.module.schemas().is_built_in(provider)) return result;
    if (functions_of(provider) == nullptr && plan_.findings.is_new(name)) {
      plan_.findings.warn("Unknown provider function",
                          joined({"There is no schema for ", name,
                                  ", so its arguments and its mocks are not checked."}),
                          site(), part_of(argument_));
    }
    if (result.is_wholly_known()) return result;
    if (causes_.flags != 0 && !causes_.has(Causes::offline) &&
        !EvaluatedValue::tuple(arguments()).is_wholly_known()) {
      causes_.flags |= Causes::other;
    } else {
      causes_.add(plan_.inputs.notes.offline(joined(
          {"the result of ", name, " is not mocked for its arguments (use Mocks::function)"})));
    }
    return result;
  }

  void lacks_library(std::string_view operation) override {
    causes_.add(plan_.inputs.notes.offline(
        joined({operation, " is not computed because the program does not link tfpp::functions"}),
        /*is_about_library=*/true));
    if (std::ranges::find(lacking_, operation) == lacking_.end()) lacking_.emplace_back(operation);
  }

  bool terraform_knows(const EvaluatedValue& unknown) override {
    return plan_.inputs.notes.narrowed(causes_, unknown).are_only_unmocked_data();
  }

  void leaves_unknown(std::string_view function) override {
    CauseNotes& notes = plan_.inputs.notes;
    lacks_file_ = lacks_file_ || std::exchange(has_unread_file_, false);
    if (function == "fileset" && !plan_.root_module.folder().empty()) {
      lacks_file_ = true;
      const std::string entry = std::exchange(odd_entry_, {});
      return causes_.add(notes.offline(entry.empty() || hides_values()
                                           ? "fileset meets Terraform's own files, a broken link, "
                                             "or a directory that tfpp cannot list"
                                           : joined({"fileset meets ", quoted_text(entry),
                                                     ", a broken link or a special file"})));
    }
    causes_.add(is_impure_function(function)
                    ? notes.cause(Causes::late, joined({function, " is called during apply"}))
                    : notes.offline(joined({"tfpp cannot compute this call of ", function})));
  }

  /// Terraform is taken to start in the root module's directory.
  std::string known_working_directory() override {
    const std::optional<SavedRoot>& saved = plan_.folders().saved_root();
    const bool is_saved = saved && saved->is_whole;
    const std::string& folder = is_saved ? saved->directory : plan_.root_module.folder();
    std::error_code error;
    const auto path = std::filesystem::absolute(filesystem_path(folder), error).lexically_normal();
    if (error || (plan_.inputs.is_staged && !is_saved) || folder.empty()) return {};
    return PathText(path.has_filename() ? path : path.parent_path());
  }

  std::optional<std::vector<DirectoryEntry>> files_in(std::string_view path) override {
    auto entries = InstanceScope::files_in(path);
    for (std::size_t i = 0; entries && i < entries->size(); ++i) {
      const DirectoryEntry& entry = (*entries)[i];
      if (entry.kind == ReferencedFile::Kind::unknown && !is_working_data(entry.name))
        odd_entry_ = functions::pathnames::cleaned(joined({path, "/", entry.name}));
    }
    return entries;
  }

  ReferencedFile file_at(std::string_view path) override {
    ReferencedFile file =
        InstanceScope::file_at(functions::pathnames::from_working_directory(*this, path));
    if (file.kind == ReferencedFile::Kind::missing && plan_.data_arguments.contains(path)) {
      causes_.add(plan_.inputs.notes.offline("a data source names a file that it may write"));
      return {};
    }
    const bool is_found = file.kind == ReferencedFile::Kind::file;
    has_unread_file_ = is_found ? !file.content
                                : file.kind == ReferencedFile::Kind::unknown &&
                                      !plan_.root_module.folder().empty();
    if (file.kind == ReferencedFile::Kind::unknown || (is_found && !file.content)) {
      causes_.add(plan_.inputs.notes.offline(
          joined({"tfpp cannot read the file ",
                  hides_values() || current_ == nullptr || mentions_secret(current_->source())
                      ? std::string(hidden_text)
                      : quoted_text(path),
                  is_found ? ", because its limit is 1 MiB, and 16 MiB for a module's files"
                  : plan_.root_module.folder().empty()
                      ? ", because a document has no directory (set OfflineOptions::directory)"
                      : ", because it depends on the machine"})));
    }
    return file;
  }

 private:
  [[nodiscard]] EvaluationBudget& budget() const noexcept { return plan_.findings.budget(); }

  // Values.

  Traced evaluated(const ValueReader& value, std::size_t depth, bool is_key = false) {
    if (depth == EvaluatedValue::max_depth || !plan_.findings.has_stack(depth, site()) ||
        !budget().spend())
      return {};
    if (node_of(value).is_object()) return object(value, depth);
    if (node_of(value).is_list()) {
      Traced all;
      std::vector<EvaluatedValue> elements;
      for (const ValueReader element : value) elements.push_back(part(element, depth, all));
      all.value = EvaluatedValue::tuple(std::move(elements));
      return all;
    }
    const TextRole role = text_role_of(value, is_key);
    if (role == TextRole::native || role == TextRole::template_text)
      return expression(value, plan_.expression(value, role));
    if (!holds_text(value)) return {evaluate_value(value, *this, budget()).value, {}};
    budget().spend(text_in(value).size() / 16);
    return {EvaluatedValue::string(text_in(value)), {}};
  }

  EvaluatedValue part(const ValueReader& value, std::size_t depth, Traced& whole,
                      bool is_key = false) {
    Traced one = evaluated(value, depth + 1, is_key);
    if (!one.value.is_wholly_known()) whole.causes.add(one.causes);
    return std::move(one.value);
  }

  Traced object(const ValueReader& value, std::size_t depth) {
    Traced keys;
    Causes causes;
    std::vector<EvaluatedValue::Member> members;
    EvaluatedMarks marks = EvaluatedMarks::none;
    bool is_known = true;
    bool is_valid = true;
    for (const ObjectMember& member : if_literal(value).members()) {
      const Converted key = convert(part(member.key, depth, keys, true), EvaluatedType::string());
      Traced content = evaluated(member.value, depth + 1);
      if (content.value.is_wholly_known()) content.causes = {};
      is_valid = is_valid && key.ok() && !key.value.is_null();
      is_known = is_known && key.value.has_content();
      marks = marks | marks_of(key.value);
      if (content.causes.has(Causes::error)) keys.causes.flags |= Causes::error;
      causes.add(content.causes);
      if (is_known) members.push_back({key.value.as_string(), std::move(content.value)});
    }
    const std::size_t count = members.size();
    Traced all = std::move(keys);
    if (is_known) all = {with_marks(EvaluatedValue::object(std::move(members)), marks), causes};
    // The evaluator of documents has the rules for invalid and repeated keys.
    if (!is_valid || (all.value.is_known() && all.value.size() != count)) {
      for (const ValueProblem& problem : evaluate_value(value, *this, budget()).problems)
        report_problem(problem);
      all.causes.flags |= Causes::error;
    }
    return all;
  }

  Traced expression(const ValueReader& value, const PlanExpression& source) {
    if (!source.parsed().ok()) return Traced::failed();
    current_ = &source;
    causes_ = {};
    lacks_file_ = false;
    odd_entry_.clear();
    argument_ = value;
    BudgetShare share(budget(), PlanReport::most_expression_steps);
    const bool is_whole_share = Access::left(share.budget()) == PlanReport::most_expression_steps;
    Evaluated found =
        detail::evaluate(source.parsed().tree(), source.source(), *this, share.budget());
    if (Access::has_stopped_for_stack(share.budget()))
      plan_.findings.refuse(PlanReport::too_deep, site());
    current_ = nullptr;
    if (is_whole_share && share.budget().is_exhausted()) {
      constexpr std::string_view reason = "An expression takes more than 8,000,000 steps";
      // After the first, the rest is still planned, so that its errors are found.
      if (!plan_.findings.is_new(reason)) plan_.findings.refuse(reason, site());
      report(PlanReport::too_large(reason), value);
      lacking_.clear();
      return Traced::failed();
    }
    Traced result{std::move(found.value), std::move(causes_)};
    has_secret_ = has_secret_ || deep_marks_of(result.value) != EvaluatedMarks::none;
    for (const EvaluationProblem& problem : found.problems) {
      if (problem.cause == Cause::missing_file && plan_.inputs.allows_missing_files) {
        result.causes.add(plan_.inputs.notes.offline(
            site().address() + " reads a file that does not exist (build it first)"));
        Finding warning = problem.finding();
        warning.severity = Severity::warning;
        warning.detail += " The result is unknown.";
        report(std::move(warning), value);
        continue;
      }
      report_problem({problem, value});
      if (problem.severity == Severity::error) result = Traced::failed();
    }
    const std::vector<std::string> lacking = std::exchange(lacking_, {});
    if (result.value.is_wholly_known()) return result;
    result.causes = plan_.inputs.notes.narrowed(result.causes, result.value);
    const bool has_object = result.causes.has(Causes::whole);
    if (has_object && source.mentions(plan_.computed_names)) result.causes.flags |= Causes::other;
    if (has_object && source.mentions({"id"})) result.causes.flags |= Causes::new_id;
    if (result.causes.has(Causes::unset) && source.mentions(plan_.unset_names))
      result.causes.flags |= Causes::offline;
    plan_.inputs.notes.record(result);
    if (lacks_file_ && result.causes.has(Causes::offline)) warn_of(result.causes, value);
    for (const std::string& operation : lacking) {
      if (!plan_.findings.is_new("library " + operation)) continue;
      plan_.findings.warn("Value is not computed",
                          operation +
                              " needs a library, so its result is unknown. Link the target "
                              "tfpp::functions.",
                          site(), part_of(value));
    }
    return result;
  }

  void warn_of(const Causes& causes, const ValueReader& value) {
    if (!plan_.findings.is_new(causes.text())) return;
    plan_.findings.warn(
        "Value is not computed",
        text::printable("It is unknown, and Terraform may refuse it: " + causes.text() + '.'),
        site(), part_of(value));
  }

  void report_problem(const ValueProblem& error) {
    const CheckProblem problem = to_check_problem(error);
    plan_.findings.add(problem.finding(), site(), problem.part, has_secret_);
  }

  // References.

  /// Such a value comes with the causes of its whole collection.
  static bool is_instance_value(const SyntaxNode& reference) {
    return is_repetition(root_kind(reference.text()));
  }

  Resolved looked_up(const SyntaxNode& reference) {
    for (std::size_t i = iterators_.size(); i-- != 0;) {
      if (iterators_[i].first != reference.text()) continue;
      reads_instance_ = true;
      return {iterators_[i].second, 0};
    }
    const AddressKind kind = root_kind(reference.text());
    if (auto problem = iterators_.empty() ? std::nullopt : latent_problem(site(), reference)) {
      report(*std::move(problem), argument_);
      return {Traced::failed(), 0};
    }
    if (kind == AddressKind::terraform && ReferenceSteps(reference)[1] == applying_attribute)
      causes_.add(plan_.inputs.notes.offline("terraform.applying differs between plan and apply"));
    if (is_workspace(reference)) {
      plan_.inputs.has_read_workspace = true;
      if (!plan_.inputs.has_unknown_workspace)
        return {{EvaluatedValue::string(plan_.inputs.workspace)}, 1};
      return {{EvaluatedValue::unknown(EvaluatedType::string()).never_null(),
               plan_.inputs.notes.offline("terraform.workspace is not given (pass the workspace)")},
              1};
    }
    if (kind == AddressKind::path && ReferenceSteps(reference)[1] == "cwd") {
      if (const std::string path = known_working_directory(); !path.empty())
        return {{EvaluatedValue::string(path)}, 1};
      return {{EvaluatedValue::unknown(EvaluatedType::string()),
               plan_.inputs.notes.offline("path.cwd is known only in the plan of a directory")},
              1};
    }
    if (is_repetition(kind) || kind == AddressKind::self_) {
      reads_instance_ = true;
    } else if (const std::size_t steps = steps_of_constant_splat(reference)) {
      return splat(reference, steps);
    }
    return resolve(reference);
  }

  /// A mocked module that cannot be read may have any other output that the expression looks for.
  void complete_mock(Traced& module_value) {
    is_partial_ = true;
    if (current_ == nullptr || !current_->may_miss_in(module_value.value)) return;
    module_value = {{},
                    plan_.inputs.notes.offline("a module that cannot be read may have outputs that "
                                               "are not mocked (use Mocks::module)")};
  }

  /// Returns the number of steps if one is a splat and none is computed, and otherwise 0.
  [[nodiscard]] std::size_t steps_of_constant_splat(const SyntaxNode& reference) const {
    std::size_t steps = 0;
    bool has_splat = false;
    for (const SyntaxNode step : reference) {
      if (step.kind() == SyntaxKind::index && (*step.begin()).kind() != SyntaxKind::number &&
          (*step.begin()).kind() != SyntaxKind::text)
        return 0;
      has_splat = has_splat || step.kind() == SyntaxKind::splat;
      ++steps;
    }
    return has_splat && current_ != nullptr && !is_in_splat_ ? steps : 0;
  }

  /// Applies a splat once, so that `element(a.b[*].id, count.index)` takes linear time in all.
  Resolved splat(const SyntaxNode& reference, std::size_t steps) {
    const std::pair place(&module(), current_->source().data() + reference.begin_offset());
    if (const auto known = plan_.splats.find(place); known != plan_.splats.end()) {
      if (known->second.is_open) ++open_splats_;
      return {known->second.result, steps};
    }
    Causes outer = std::exchange(causes_, {});
    is_in_splat_ = true;
    TreeEvaluator evaluator(current_->source(), *this, budget());
    Evaluated result = evaluator.evaluate(reference);
    is_in_splat_ = false;
    const Traced found{std::move(result.value), std::exchange(causes_, std::move(outer))};
    // The evaluator must find an error itself, because `try` may expect it.
    if (!result.ok()) return resolve(reference);
    plan_.splats.emplace(place,
                         PlanContext::Splat{found, evaluator.open_results() != open_splats_});
    return splat(reference, steps);
  }

  /// Notes the causes of the part of `found` to which the steps after the first `taken` lead.
  void note_causes(const Traced& found, const SyntaxNode& reference, std::size_t taken) {
    const EvaluatedValue* at = &found.value;
    std::size_t count = 0;
    for (const SyntaxNode step : reference) {
      if (count++ < taken) continue;
      const SyntaxNode key = step.kind() == SyntaxKind::index ? *step.begin() : step;
      const bool is_name = key.kind() == SyntaxKind::attribute || key.kind() == SyntaxKind::text;
      const EvaluatedValue* const next = is_name ? evaluated_member(*at, key.text()) : nullptr;
      if (next == nullptr) break;
      at = next;
    }
    if (!at->is_wholly_known()) causes_.add(plan_.inputs.notes.narrowed(found.causes, *at));
  }

  PlanContext& plan_;
  std::vector<std::pair<std::string_view, Traced>> iterators_{};

  /// The expression that is being evaluated, and what it has met so far.
  const PlanExpression* current_ = nullptr;
  ValueReader argument_{};
  Causes causes_{};
  /// An entry of a directory that is neither a file nor a directory.
  std::string odd_entry_{};
  std::vector<std::string> lacking_{};
  bool is_in_splat_ = false;
  std::size_t open_splats_ = 0;
  bool is_partial_ = false;
  bool lacks_file_ = false;
  bool has_unread_file_ = false;
  /// Whether the current argument depends on the instance or on an iterator.
  bool reads_instance_ = false;
  /// Whether any value so far has been sensitive or ephemeral.
  bool has_secret_ = false;
};

}  // namespace tfpp::detail
