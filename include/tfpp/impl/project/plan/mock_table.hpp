// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/stable_sort.hpp>
#include <tfpp/impl/language/syntax/address/address_pattern.hpp>
#include <tfpp/impl/meaning/evaluate/value_evaluator.hpp>
#include <tfpp/impl/project/plan/mock_values.hpp>
#include <tfpp/plan/mocks.hpp>

#include <cstddef>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the mocks for an object or a call, and reports those that are invalid or match nothing.
class MockTable {
 public:
  /// A resource, a data source or a module call, or an instance of one.
  struct Subject {
    Mock::Kind kind = Mock::Kind::resource;
    std::string address{};
    /// Empty for a module.
    std::string_view type{};
    /// The end of the address without its key, such as `aws_vpc.main`, and the key.
    std::string name{};
    std::string_view key{};
    /// The alias of its provider configuration in the root module.
    std::string_view alias{};
  };
  /// Returns why an attribute cannot have a value, or an empty string.
  using Misfit = FunctionRef<std::string(std::string_view, const EvaluatedValue&)>;

  /// @param mocks must outlive this object
  explicit MockTable(const Mocks& mocks) {
    for (const Mock& mock : mocks.all()) {
      Entry& entry = entries_.emplace_back(mock, entries_.size());
      by_ending_[ending_of(mock)].push_back(&entry);
    }
  }

  [[nodiscard]] bool empty() const noexcept { return entries_.empty(); }

  /// Returns an object with the mocked attributes that fit, or an unknown value if there is no
  /// mock.
  EvaluatedValue values(const Subject& subject, Misfit misfit_of, EvaluationBudget& budget) {
    constexpr std::size_t steps_per_pattern = 16;
    std::vector<Entry*> found;
    for (const std::string& ending :
         {std::string(), subject.name, joined({subject.name, subject.key, " "})}) {
      const auto candidates = by_ending_.find(ending);
      if (candidates == by_ending_.end()) continue;
      for (Entry* entry : candidates->second) {
        if (entry->mock.kind == subject.kind && budget.spend(steps_per_pattern) &&
            entry->mock.alias.value_or(std::string(subject.alias)) == subject.alias &&
            entry->may_have_type(subject.type) &&
            entry->pattern.selects(subject.address, subject.type))
          found.push_back(entry);
      }
    }
    if (found.empty()) return {};
    sort_stably(found.begin(), found.end(), is_weaker);
    std::vector<EvaluatedValue::Member> members;
    for (Entry* entry : found) {
      entry->is_matched = true;
      if (!entry->problem.empty() || !budget.spend(entry->values.weight())) continue;
      for (std::size_t i = 0; i < entry->values.size(); ++i) {
        const EvaluatedValue::Member member{entry->values.key(i), entry->values.elements()[i]};
        if (!entry->note(i, misfit_of(member.name, member.value))) continue;
        // A value for the apply still hides those of weaker mocks.
        members.push_back(
            {member.name, entry->mock.applies_to_plan ? member.value : EvaluatedValue()});
      }
    }
    return EvaluatedValue::object(std::move(members));
  }

  /// Returns the mocked result of a provider's function, if there is one.
  std::optional<EvaluatedValue> result(std::string_view name, const EvaluatedType& type,
                                       FunctionRef<std::vector<EvaluatedValue>()> arguments,
                                       EvaluationBudget& budget) {
    std::vector<Entry*> found = declare_function(name);
    if (found.empty() || !budget.spend(entries_.size())) return std::nullopt;
    sort_stably(found.begin(), found.end(), is_weaker);
    const EvaluatedValue given = EvaluatedValue::tuple(arguments());
    for (std::size_t i = found.size(); i-- != 0;) {
      Entry& entry = *found[i];
      if (!budget.spend(entry.arguments.weight() + entry.values.weight())) break;
      if (!entry.arguments.is_null()) {
        // The mock may or may not be meant for unknown arguments.
        if (!given.is_wholly_known()) break;
        if (!are_equal(entry.arguments, given)) continue;
      }
      const Converted typed = fitted(entry.values, type);
      if (!typed.ok()) entry.problem = typed.problem->about("The result");
      return typed.value.with_marks(given.deep_marks());
    }
    return std::nullopt;
  }

  /// Notes a block that the configuration has, even if it has no instances.
  void declare(const Subject& subject, Misfit misfit_of, EvaluationBudget& budget) {
    values(subject, misfit_of, budget);
    remember(subject.kind, subject.address);
    if (!subject.type.empty()) remember(subject.kind, subject.type);
  }

  /// Notes the provider functions that the text of a file calls.
  void declare_functions(std::string_view text) {
    constexpr std::string_view start = "provider::";
    for (std::size_t at = 0; (at = text.find(start, at)) != std::string_view::npos; ++at) {
      constexpr std::size_t longest = 256;
      const std::string_view rest = text.substr(at, longest);
      const std::string_view name = rest.substr(0, rest.find_first_of("( \t\r\n\""));
      if (remember(Mock::Kind::function, name)) declare_function(name);
    }
  }

  /// Accepts the mocks that may be meant for the unknown instances of the block at `address`.
  void excuse(const std::string& address, EvaluationBudget& budget) {
    for (Entry& entry : entries_) {
      if (budget.spend() && !entry.is_matched && entry.mock.pattern.find('[') != std::string::npos)
        entry.is_matched = entry.pattern.may_select_in(address);
    }
  }

  /// Accepts the unused defaults for the types that `is_type` knows, as Terraform does.
  void excuse_defaults(FunctionRef<bool(const Mock&)> is_type) {
    for (Entry& entry : entries_)
      entry.is_matched = entry.is_matched || (entry.mock.is_default && is_type(entry.mock));
  }

  /// Returns an error for each problem of a mock.
  /// @param has_seen_all whether all of the configuration has been planned
  [[nodiscard]] Diagnostics problems(bool has_seen_all) const {
    Diagnostics out;
    for (const Entry& entry : entries_) {
      if (!entry.problem.empty()) out.add(error(entry.mock, "is invalid. " + entry.problem));
      if (!has_seen_all) continue;
      if (!entry.is_matched) out.add(error(entry.mock, unmatched_text(entry.mock)));
      for (const Entry::Use& use : entry.uses)
        if (!use.fits && !use.problem.empty())
          out.add(error(entry.mock, "is invalid. " + use.problem));
    }
    return out;
  }

 private:
  struct Entry {
    /// With a pattern, it is enough that an attribute fits one of the objects.
    struct Use {
      bool fits = false;
      std::string problem{};
    };

    Entry(const Mock& given, std::size_t order)
        : mock(given),
          pattern(given.pattern),
          rank(given.arguments.kind() == ValueKind::list || !ending_of(given).empty(),
               pattern.literal_size(), order),
          values(evaluated(given.values)),
          arguments(evaluated(given.arguments)),
          uses(values.size()) {
      const bool is_object = values.has_content() && grammar::has_keys(values.kind());
      if (problem.empty() && given.kind != Mock::Kind::function && !is_object)
        problem = "Its values must be an object.";
    }

    EvaluatedValue evaluated(const Value& value) {
      struct Constants final : EvaluationScope {
        ReferencedValue value_of(const SyntaxNode& /*reference*/) override {
          has_reference = true;
          return {};
        }
        bool has_reference = false;
      } scope;
      EvaluatedArgument result = evaluate_value(ValueReader(value.node(), {}), scope);
      if (!result.ok()) problem = result.problems.front().detail;
      if (scope.has_reference) problem = "Its values must not contain references.";
      return std::move(result.value);
    }

    /// Spares most patterns the parsing of an address.
    [[nodiscard]] bool may_have_type(std::string_view type) const {
      return mock.pattern.find_first_of(".*?") != std::string::npos || mock.pattern == type;
    }

    /// Returns whether the attribute fits.
    bool note(std::size_t attribute, std::string misfit_text) {
      Use& use = uses[attribute];
      const bool fits = misfit_text.empty();
      use.fits = use.fits || fits;
      if (use.problem.empty()) use.problem = std::move(misfit_text);
      return fits;
    }

    const Mock& mock;
    AddressPattern pattern;
    std::tuple<bool, std::size_t, std::size_t> rank;
    std::string problem{};
    EvaluatedValue values;
    EvaluatedValue arguments;
    std::vector<Use> uses;
    bool is_matched = false;
  };

  static bool is_weaker(const Entry* a, const Entry* b) { return a->rank < b->rank; }

  /// Returns the key in `by_ending_`: the last step of an address, with a space after its key.
  static std::string ending_of(const Mock& mock) {
    const std::optional<InstanceAddress::Step> step =
        AddressPattern(mock.pattern).last_step(mock.kind == Mock::Kind::module);
    return step ? joined({step->name, step->key, step->key.empty() ? "" : " "}) : "";
  }

  /// The arguments of a call have been converted to the types of the parameters.
  static bool are_equal(const EvaluatedValue& mocked, const EvaluatedValue& given) {
    const Converted same = convert(mocked, given.type());
    return same.ok() && equal(same.value, given) == true;
  }

  std::vector<Entry*> declare_function(std::string_view name) {
    std::vector<Entry*> found;
    for (Entry& entry : entries_) {
      if (entry.mock.kind != Mock::Kind::function || !matches_glob(entry.mock.pattern, name))
        continue;
      entry.is_matched = true;
      found.push_back(&entry);
    }
    return found;
  }

  bool remember(Mock::Kind kind, std::string_view name) {
    return names_.emplace(kind, name).second;
  }

  [[nodiscard]] std::string unmatched_text(const Mock& mock) const {
    constexpr std::string_view nouns[] = {"resource", "data source", "module call",
                                          "call of a provider's function"};
    SimilarNames similar(mock.pattern);
    // The pattern may lack its module, or have a key that no instance has.
    const std::optional<InstanceAddress> address = InstanceAddress::parse(mock.pattern);
    const std::string block = address ? address->without_keys().text() : mock.pattern;
    std::string hint;
    for (const auto& [kind, name] : names_) {
      if (kind != mock.kind) continue;
      similar.consider(name);
      if (name == mock.pattern) return "belongs to a provider configuration that it does not use.";
      if (hint.empty() && (name == block || name.ends_with("." + block)))
        hint = joined({" Did you mean \"", name, "\"?"});
    }
    return joined({"matches no ", nouns[static_cast<std::size_t>(mock.kind)], ".",
                   hint.empty() ? similar.suggestion() : hint});
  }

  static Diagnostic error(const Mock& mock, std::string_view rest) {
    Diagnostic diagnostic = to_diagnostic(
        {rules::invalid_mock, text::printable(joined({"The mock of ", mock.pattern, " ", rest}))});
    if (mock.where.line() != 0) {
      const SourcePosition position{0, mock.where.line(), 1};
      diagnostic.range = {mock.where.file_name(), position, position};
    }
    return diagnostic;
  }

  std::deque<Entry> entries_{};
  std::unordered_map<std::string, std::vector<Entry*>> by_ending_{};
  /// What could be mocked, for suggestions.
  std::set<std::pair<Mock::Kind, std::string>> names_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
