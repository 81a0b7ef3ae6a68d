// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/api/tools/plans/mocks.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/features/check/instances/addresses.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/language/syntax/address/address_pattern.hpp>
#include <tfpp/impl/language/syntax/address/provider_name.hpp>
#include <tfpp/impl/tools/plans/computed_mock.hpp>
#include <tfpp/impl/tools/plans/mock_values.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

inline Diagnostic mock_warning(std::string detail) {
  Diagnostic warning = to_diagnostic({rules::invalid_mock, std::move(detail)});
  warning.severity = Severity::warning;
  return warning;
}

/// Finds the mocks for an object or a call, and reports those that are invalid or match nothing.
class MockTable {
 public:
  /// A resource, a data source or a module call, or an instance of one.
  struct Subject {
    Mock::Kind kind = Mock::Kind::resource;
    std::string address{};
    /// Empty for a module.
    std::string_view type{};
    /// Its provider configuration in the root module.
    std::string provider{};
    bool is_for_opentofu = false;
    const CheckedModule* called = nullptr;
    /// Whether the root module itself requires, configures or uses its provider.
    bool has_root_provider = true;
    /// Whether the target lets the values in a test call functions.
    bool allows_calls = true;
    bool has_schema = false;
    /// False for a block that is only declared.
    bool is_instance = false;
    /// Null until the arguments of the instance have been evaluated.
    const MockInput* input = nullptr;
  };
  using Misfit = FunctionRef<MockMisfit(const Mock&, std::string_view, const EvaluatedValue&)>;

  /// Which mocked values are left unknown.
  enum class Hiding : std::uint8_t {
    none,
    early,     ///< Those of each mock that `is_early`.
    untyped,   ///< Collections, to which only a schema could give their types.
    computed,  ///< Those of states, and of each mock that `gives_computed` unless its module is
               ///< unread.
  };

  /// @param mocks must outlive this object
  explicit MockTable(const Mocks& mocks, Hiding hiding = Hiding::none)
      : test_(Access::settings(mocks)), hiding_(hiding) {
    std::unordered_map<std::string, std::size_t> counts;
    for (const Mock& mock : Access::all(mocks))
      for (const std::string& word : entries_.emplace_back(mock, entries_.size()).words())
        ++counts[word];
    for (Entry& entry : entries_) {
      kinds_.insert(entry.mock.kind);
      if (computes_values(entry.mock)) computed_kinds_.insert(entry.mock.kind);
      const bool has_key = entry.mock.pattern.contains('[');
      has_keys_ = has_keys_ || has_key;
      if (has_key && !entry.is_block())
        by_block_.emplace(block_address_of(entry.mock.pattern), &entry);
      const std::vector<std::string> words = entry.words();
      const auto rarest = std::ranges::min_element(
          words, {}, [&](const std::string& word) { return counts[word]; });
      by_word_[entry.mock.kind == Mock::Kind::function ? "::"
               : words.empty()                         ? ""
                                                       : *rarest]
          .push_back(&entry);
    }
    for (const TestSettings::Entry& passed : test_.providers)
      providers_[passed.name] = node_of(passed.value).text();
    for (const TestSettings::Entry& one : test_.configurations)
      is_mocked_[one.name] = ValueReader(node_of(one.value), {}).as_bool();
  }

  /// Returns whether Terraform's test command knows its values later than an offline plan does.
  static bool is_early(const Mock& mock) noexcept {
    return mock.origin != Mock::Origin::call && mock.kind == Mock::Kind::resource && !mock.is_timed;
  }

  /// Returns whether it is a call of `Mocks` whose values a real plan may lack.
  static bool gives_computed(const Mock& mock) {
    return mock.origin == Mock::Origin::call && mock.kind != Mock::Kind::data;
  }

  [[nodiscard]] bool empty() const noexcept { return entries_.empty(); }

  [[nodiscard]] bool has(Mock::Kind kind) const { return kinds_.contains(kind); }

  /// Returns whether a test replaces the root module's provider configuration of this name.
  [[nodiscard]] bool replaces(const std::string& provider) const {
    return is_mocked_.contains(passed_for(provider));
  }

  /// Returns whether an import would have to ask a mock provider, which Terraform refuses.
  bool lacks_override(const Subject& subject, EvaluationBudget& budget) {
    return has_mock_provider(subject) && !subject.is_for_opentofu &&
           std::ranges::all_of(entries_for(subject, budget), [](const Entry* entry) {
             return entry->mock.origin == Mock::Origin::defaults;
           });
  }

  [[nodiscard]] bool computes(Mock::Kind kind) const { return computed_kinds_.contains(kind); }
  /// Returns whether a mock applies that needs the arguments.
  bool computes(const Subject& subject, EvaluationBudget& budget) {
    return std::ranges::any_of(entries_for(subject, budget),
                               [](const Entry* entry) { return computes_values(entry->mock); });
  }

  /// Returns whether a block of a test applies.
  bool is_overridden(const Subject& subject, EvaluationBudget& budget) {
    return std::ranges::any_of(entries_for(subject, budget), &Entry::is_block);
  }

  /// Returns whether a test makes up the other computed values of an object when it plans.
  bool is_made_up(const Subject& subject, EvaluationBudget& budget) {
    if (!test_.has_mock_file &&
        std::ranges::count(test_.unread_sources, passed_for(subject.provider)) != 0)
      return false;
    const bool is_data = subject.kind == Mock::Kind::data;
    if (const Entry* const block = strongest_block(entries_for(subject, budget)))
      return is_data || (block->mock.is_timed && block->mock.applies_to_plan);
    return is_data && has_mock_provider(subject);
  }

  [[nodiscard]] bool has_mock_provider(const Subject& subject) const {
    const auto provider = is_mocked_.find(passed_for(subject.provider));
    return provider != is_mocked_.end() && provider->second;
  }

  /// Returns an object with the mocked attributes that fit, or an unknown value if there is no
  /// mock.
  EvaluatedValue values(const Subject& subject, Misfit misfit_of, EvaluationBudget& budget) {
    std::vector<Entry*> found = entries_for(subject, budget);
    if (hiding_ == Hiding::computed &&
        (subject.kind != Mock::Kind::module || subject.called != nullptr))
      std::erase_if(found, [&](const Entry* entry) {
        return gives_computed(entry->mock) ||
               (!entry->is_block() && subject.type == remote_state_type);
      });
    if (found.empty()) return {};
    // Of the blocks of a test, only the strongest counts, and the outputs that it lacks are null.
    const Entry* const strongest = strongest_block(found);
    std::vector<EvaluatedValue::Member> members;
    std::unordered_map<std::string, Entry*> winners;
    if (strongest != nullptr && subject.called != nullptr) {
      for (const BlockView& output : subject.called->merged().outputs())
        members.push_back({std::string(output.label(0)), EvaluatedValue::null()});
    }
    for (Entry* entry : found) {
      entry->note_match(subject);
      const EvaluatedValue given = entry->values_for(subject);
      if (!entry->problem.empty() || !budget.spend(given.weight())) continue;
      for (std::size_t i = 0; i < given.size(); ++i) {
        const EvaluatedValue::Member member{given.key(i), given.elements()[i]};
        if (!entry->note(member.name, misfit_of(entry->mock, member.name, member.value)) ||
            (entry->is_block() && entry != strongest))
          continue;
        // A value for the apply still hides those of weaker mocks.
        const bool waits = !entry->mock.applies_to_plan || hides(*entry, subject, member.value);
        members.push_back({member.name, waits ? EvaluatedValue() : member.value});
        if (subject.is_instance && found.size() > 1) entry->take(winners[member.name]);
      }
    }
    for (const auto& winner : winners) winner.second->has_won = true;
    if (subject.is_instance && found.size() == 1) found.front()->has_won = true;
    return EvaluatedValue::object(std::move(members));
  }

  /// Returns the mocked result of a provider's function, if there is one.
  std::optional<EvaluatedValue> result(std::string_view name, const EvaluatedType& type,
                                       FunctionRef<std::vector<EvaluatedValue>()> arguments,
                                       EvaluationBudget& budget) {
    std::vector<Entry*> found = declare_function(name);
    if (found.empty() || !budget.spend(by_word_["::"].size())) return std::nullopt;
    std::ranges::stable_sort(found, is_weaker);
    const EvaluatedValue given = EvaluatedValue::tuple(arguments());
    for (Entry* entry : found) entry->note_call(given);
    if (hiding_ == Hiding::computed && !given.is_wholly_known()) return std::nullopt;
    for (std::size_t i = found.size(); i-- != 0;) {
      Entry& entry = *found[i];
      if (!budget.spend(entry.arguments.weight() + entry.values.weight())) break;
      if (!entry.arguments.is_null()) {
        // The mock may or may not be meant for unknown arguments.
        if (!given.is_wholly_known()) break;
        if (!are_equal(entry.arguments, given)) continue;
      }
      const Converted typed = fitted(entry.values, type, /*is_strict=*/true);
      if (!typed.ok()) entry.problem = typed.problem->about("The result");
      return with_marks(typed.value, deep_marks_of(given));
    }
    return std::nullopt;
  }

  /// Notes a block that the configuration has, even if it has no instances.
  void declare(const Subject& subject, Misfit misfit_of, EvaluationBudget& budget) {
    values(subject, misfit_of, budget);
    for (auto [at, end] = by_block_.equal_range(subject.address); at != end; ++at) {
      Entry& entry = *at->second;
      if (entry.mock.kind != subject.kind || !entry.problem.empty() ||
          !budget.spend(entry.values.weight()))
        continue;
      for (std::size_t i = 0; i < entry.values.size(); ++i)
        entry.note(entry.values.key(i),
                   misfit_of(entry.mock, entry.values.key(i), entry.values.elements()[i]));
    }
    names_.emplace(subject.kind, subject.address);
    if (!subject.type.empty()) names_.emplace(subject.kind, subject.type);
  }

  /// Notes a provider that the configuration names.
  void declare_provider(std::string_view name) { used_providers_.emplace(name); }
  /// Notes that a module which cannot be read may use any provider.
  void excuse_providers() noexcept { has_unread_module_ = true; }

  /// Notes the provider functions that the text of a file calls.
  void declare_functions(std::string_view text) {
    constexpr std::string_view start = "provider::";
    for (std::size_t at = 0; (at = text.find(start, at)) != std::string_view::npos; ++at) {
      constexpr std::size_t longest = 256;
      const std::string_view rest = text.substr(at, longest);
      const std::string_view name = rest.substr(0, rest.find_first_of("( \t\r\n\""));
      if (names_.emplace(Mock::Kind::function, name).second) declare_function(name);
    }
  }

  /// Accepts the mocks that may be meant for the block at `address`, which has no known instances.
  void excuse(const std::string& address) {
    const auto parsed = has_keys_ ? InstanceAddress::parse(address) : std::nullopt;
    if (!parsed) return;
    without_instances_.add(with_last_key(*parsed, any_key));
    excused_.push_back(address);
  }

  /// Notes that the block at `address` has instances.
  void note_instances(const std::string& address) {
    if (has_keys_) with_instances_.insert(block_address_of(address));
  }

  /// Notes that a mock replaces the module instance at `address`.
  void note_replaced(const std::string& address) { replaced_.insert(block_address_of(address)); }

  /// Accepts the unused defaults for the types that `is_type` knows, as Terraform does.
  void excuse_defaults(FunctionRef<bool(const Mock&)> is_type) {
    for (Entry& entry : entries_)
      entry.is_matched =
          entry.is_matched || (entry.mock.origin == Mock::Origin::defaults && is_type(entry.mock));
  }

  /// Returns a diagnostic for each problem of a mock.
  /// @param has_seen_all whether all of the configuration has been planned
  [[nodiscard]] Diagnostics problems(bool has_seen_all, const Schemas& schemas) const {
    Diagnostics out;
    for (const Entry& entry : entries_) {
      if (!entry.problem.empty()) out.add(error(entry.mock, "is invalid. " + entry.problem));
      if (!entry.failure.empty()) out.add(error(entry.mock, entry.failure));
      for (const std::string& warning : entry.warnings) out.add(error(entry.mock, warning, true));
      if (!has_seen_all || entry.mock.shipped != nullptr) continue;
      // Terraform goes on after these, and the user may not own the file.
      const bool is_loaded = entry.mock.is_from_loaded_block;
      // One test file serves runs with different instances.
      const bool is_tolerated = is_loaded || (entry.is_block() && is_declared(entry));
      if (!entry.is_matched && !entry.mock.is_optional && !is_excused(entry))
        out.add(error(entry.mock, unmatched_text(entry.mock, out.size()), is_tolerated));
      if (const std::string cause = why_without_effect(entry); !cause.empty())
        out.add(error(entry.mock, "has no effect, because " + cause, true));
      if (!entry.fits_call.value_or(true))
        out.add(error(entry.mock, "is invalid. No call has arguments of this number and kind."));
      if (entry.lacks_key)
        out.add(error(entry.mock,
                      "does not apply in Terraform, because it omits the key of a module.", true));
      if (entry.lacks_provider)
        out.add(error(entry.mock,
                      "does not apply in Terraform unless the root module requires its provider.",
                      true));
      for (const auto& [name, use] : entry.uses) {
        const bool is_ignored = entry.is_block() && !entry.is_strict && use.problem.is_ignored;
        if (!use.fits && !use.problem.text.empty() &&
            !(use.problem.is_ignored && entry.may_skip(name, schemas)))
          out.add(error(
              entry.mock,
              (is_ignored ? "has a value that is ignored. " : "is invalid. ") + use.problem.text,
              is_ignored));
      }
    }
    if (has_seen_all && !has_unread_module_) warn_of_unused_providers(out);
    return out;
  }

 private:
  struct Entry {
    /// With a pattern, it is enough that an attribute fits one of the objects.
    struct Use {
      bool fits = false;
      MockMisfit problem{};
    };

    Entry(const Mock& given, std::size_t order)
        : mock(given),
          pattern(given.pattern),
          rank(given.arguments.kind() == ValueKind::list ||
                   pattern.last_step(given.kind == Mock::Kind::module),
               pattern.literal_size(), order),
          values(evaluated(given.values)),
          arguments(evaluated(given.arguments)) {
      const bool is_object = values.has_content() && grammar::has_keys(values.kind());
      if (problem.empty() && given.kind != Mock::Kind::function && !is_object)
        problem = "Its values must be an object.";
      if (given.kind == Mock::Kind::function && text::is_identifier(given.pattern))
        warnings.insert(
            "has no effect, because only a provider's function can be mocked. For a file that a "
            "build writes, set OfflineOptions::allow_missing_files.");
      const std::vector<AddressPattern::Part> object = pattern.object();
      if (given.kind == Mock::Kind::resource && is_block() && object.size() > 2 &&
          object.front().name == grammar::data_block.name)
        problem = "Its target is a data source. Use override_data.";
    }

    static bool calls_function(const ValueReader& value) {
      bool is_found = false;
      for (const ValueReader element : if_literal(value))
        is_found = is_found || calls_function(element);
      for (const ObjectMember& one : if_literal(value).members())
        is_found = is_found || calls_function(one.value);
      if (!value.is_expr()) return is_found;
      with_syntax_of(value, false, [&](const SyntaxTree& tree) {
        visit(tree.root(), [&](const SyntaxNode& node) {
          is_found = is_found || node.kind() == SyntaxKind::call;
        });
      });
      return is_found;
    }

    EvaluatedValue evaluated(const Value& value) {
      MockOutput result = evaluated_mock(value);
      if (!result.problem.empty()) problem = result.problem;
      return std::move(result.values);
    }

    EvaluatedValue values_for(const Subject& subject) {
      if (subject.input == nullptr) return values;
      // Fixed values do not apply to a read that waits.
      if (!computes_values(mock)) return subject.input->ignores_mocks() ? EvaluatedValue() : values;
      MockOutput result = run_mock(mock, *subject.input);
      // An instance with an unknown key may not exist.
      if (subject.address.contains(any_key)) return std::move(result.values);
      if (!result.problem.empty() && failure.empty())
        failure = joined({"failed for ", subject.address, ". ", result.problem});
      for (const std::string& warning : result.warnings)
        warnings.insert(joined({"warns about ", subject.address, ". ", warning}));
      return std::move(result.values);
    }

    /// Returns whether the pattern can select a type that computes `attribute`, so that the name is
    /// no slip even if the selected objects lack it.
    [[nodiscard]] bool may_skip(std::string_view attribute, const Schemas& schemas) const {
      if (is_block() || mock.kind == Mock::Kind::module || !pattern.has_wildcards()) return false;
      const std::vector<AddressPattern::Part> object = pattern.object();
      const std::size_t at =
          object.size() > 1 && object[0].name == grammar::data_block.name ? 1 : 0;
      const std::string type = at < object.size() ? object[at].name : "*";
      for (const ProviderSchema& provider : schemas.providers()) {
        for (const SchemaItem item : provider.all(
                 mock.kind == Mock::Kind::data ? SchemaKind::data_source : SchemaKind::resource))
          if (matches_glob(type, item.name()) && item[attribute].is_computed()) return true;
      }
      return false;
    }

    [[nodiscard]] bool is_block() const noexcept { return mock.origin != Mock::Origin::call; }

    /// The override of one instance wins over that of its block, wherever each stands.
    [[nodiscard]] std::pair<bool, Mock::Origin> strength() const noexcept {
      return {mock.pattern.ends_with(']'), mock.origin};
    }

    /// Returns names, with the keys that follow them, that each selected address has.
    [[nodiscard]] std::vector<std::string> words() const {
      std::vector<std::string> out;
      if (const auto exact =
              pattern.has_wildcards() ? std::nullopt : InstanceAddress::parse(mock.pattern))
        return words_of(*exact);
      for (const AddressPattern::Part& part : pattern.parts()) {
        if (!text::is_identifier(part.name)) continue;
        out.push_back(part.name +
                      (part.key.find_first_of("*?\\") == std::string::npos ? part.key : ""));
      }
      return out;
    }

    void note_match(const Subject& subject) {
      is_matched = true;
      is_applied = is_applied || subject.is_instance;
      if (is_block()) return note_product(subject);
      if (!subject.is_instance) blocks.push_back(subject.address);
    }

    /// Takes an attribute from the weaker mock that has given it so far.
    void take(Entry*& giver) {
      if (giver != nullptr && std::get<2>(giver->rank) > std::get<2>(rank)) giver->loses_to = this;
      giver = this;
    }

    /// Applies the rules in which the test commands of the two products differ.
    void note_product(const Subject& subject) {
      if (has_call && !subject.allows_calls)
        problem = "The target does not let its values call functions. Write the result instead.";
      if (!subject.is_for_opentofu) {
        lacks_provider = lacks_provider || (!mock.provider.empty() && !subject.has_root_provider);
        return;
      }
      is_strict = mock.kind != Mock::Kind::module;
      for (const InstanceAddress::Step& step : pattern.certain_steps())
        if (step.is_module() && !step.key.empty())
          problem = "OpenTofu does not allow the key of a module in a target.";
    }

    /// Notes whether the arguments of the mock have the shape of those of a call.
    void note_call(const EvaluatedValue& given) {
      const auto is_alike = [](const EvaluatedValue& a, const EvaluatedValue& b) {
        return a.type().is_dynamic() || b.type().is_dynamic() ||
               a.type().is_primitive() == b.type().is_primitive();
      };
      fits_call = fits_call.value_or(false) || arguments.is_null() ||
                  std::ranges::equal(arguments.elements(), given.elements(), is_alike);
      is_applied = is_applied || arguments.is_null() || !given.is_wholly_known() ||
                   are_equal(arguments, given);
    }

    /// Returns whether the attribute fits.
    bool note(const std::string& attribute, MockMisfit found) {
      Use& use = uses[attribute];
      const bool fits = found.text.empty();
      use.fits = use.fits || fits;
      if (use.problem.text.empty()) use.problem = std::move(found);
      return fits;
    }

    const Mock& mock;
    AddressPattern pattern;
    std::tuple<bool, std::size_t, std::size_t> rank;
    std::string problem{};
    bool has_call = calls_function(ValueReader(node_of(mock.values), {}));
    EvaluatedValue values;
    EvaluatedValue arguments;
    std::map<std::string, Use> uses{};
    /// What went wrong when it first failed to compute its values.
    std::string failure{};
    std::set<std::string> warnings{};
    bool is_matched = false;
    /// Whether it matches an instance, or may match a call of its function.
    bool is_applied = false;
    bool has_won = false;
    /// An earlier mock that wins over it.
    const Entry* loses_to = nullptr;
    /// The addresses of the blocks that a call of `Mocks` matches.
    std::vector<std::string> blocks{};
    /// Empty until a call of its function is seen.
    std::optional<bool> fits_call{};
    bool lacks_key = false;
    bool lacks_provider = false;
    /// Whether a value that cannot apply is an error even in a block of a test.
    bool is_strict = false;
  };

  /// A misspelled mock provider leaves the real one in use.
  void warn_of_unused_providers(Diagnostics& out) const {
    std::set<std::string_view> passed;
    for (const auto& entry : providers_) passed.insert(provider_name(entry.second).name);
    for (const TestSettings::Entry& one : test_.configurations) {
      const std::string_view name = provider_name(one.name).name;
      if (!is_mocked_.at(one.name) || used_providers_.contains(name) || !passed.insert(name).second)
        continue;
      SimilarNames similar(name);
      for (const std::string& used : used_providers_) similar.consider(used);
      out.add(
          mock_warning(joined({"The mock provider ", quoted_text(name),
                               " has no effect, because no module uses a provider of that name.",
                               similar.suggestion()})));
    }
  }

  static bool is_weaker(const Entry* a, const Entry* b) { return a->rank < b->rank; }

  [[nodiscard]] bool hides(const Entry& entry, const Subject& subject,
                           const EvaluatedValue& value) const {
    if (hiding_ == Hiding::early) return is_early(entry.mock);
    return hiding_ == Hiding::untyped && entry.is_block() && subject.kind != Mock::Kind::module &&
           !subject.has_schema && value.size() != 0;
  }

  static const Entry* strongest_block(const std::vector<Entry*>& entries) {
    const Entry* strongest = nullptr;
    for (const Entry* entry : entries)
      if (entry->is_block() && (strongest == nullptr || strongest->strength() <= entry->strength()))
        strongest = entry;
    return strongest;
  }

  static std::vector<std::string> words_of(const InstanceAddress& address) {
    std::vector<std::string> out;
    for (const InstanceAddress::Step& step : address.steps) {
      for (std::size_t at = 0; at < step.name.size(); at += out.back().size() + 1)
        out.push_back(step.name.substr(at, step.name.find('.', at) - at));
      if (!step.key.empty()) out.push_back(out.back() + step.key);
    }
    return out;
  }

  [[nodiscard]] std::string passed_for(const std::string& provider) const {
    const auto passed = providers_.find(provider);
    return passed == providers_.end() ? provider : passed->second;
  }

  /// Returns the mocks that apply, the weakest first.
  std::vector<Entry*> entries_for(const Subject& subject, EvaluationBudget& budget) {
    constexpr std::size_t steps_per_pattern = 16;
    const InstanceAddress address =
        InstanceAddress::parse(subject.address).value_or(InstanceAddress());
    const std::string provider = passed_for(subject.provider);
    std::set<std::string> words{"", std::string(subject.type)};
    for (std::string& word : words_of(address)) words.insert(std::move(word));
    std::vector<Entry*> found;
    for (const std::string& word : words) {
      const auto candidates = by_word_.find(word);
      if (candidates == by_word_.end()) continue;
      for (Entry* entry : candidates->second) {
        if (entry->mock.kind == subject.kind && budget.spend(steps_per_pattern) &&
            (entry->mock.provider.empty() || entry->mock.provider == provider) &&
            entry->pattern.selects(subject.address, subject.type) &&
            (subject.is_for_opentofu || names_module_instances(*entry, address)))
          found.push_back(entry);
      }
    }
    std::ranges::stable_sort(found, is_weaker);
    return found;
  }

  /// In Terraform, the target of an override may omit only its last key.
  static bool names_module_instances(Entry& entry, const InstanceAddress& address) {
    if (!entry.is_block()) return true;
    const std::vector<InstanceAddress::Step> steps = entry.pattern.certain_steps();
    for (std::size_t i = 0; i + 1 < (std::min)(steps.size(), address.steps.size()); ++i)
      if (steps[i].key.empty() && !address.steps[i].key.empty()) entry.lacks_key = true;
    return !entry.lacks_key;
  }

  /// Returns why a call of `Mocks` that is no error changes nothing, if that may be a mistake.
  [[nodiscard]] std::string why_without_effect(const Entry& entry) const {
    if (entry.is_block() || !entry.problem.empty()) return {};
    if (const std::string_view module = replaced_around(entry); !module.empty())
      return joined({module, " is mocked as a whole. Remove one of the two mocks."});
    if (entry.loses_to != nullptr && !entry.has_won)
      return joined({"the earlier mock of ", entry.loses_to->mock.pattern,
                     " wins. Name the instances by their address."});
    if (entry.fits_call.value_or(false) && !entry.is_applied)
      return "no call has its arguments. Write them as the call does, in the same order.";
    if (entry.is_matched || !is_excused(entry)) return {};
    const bool has_others = entry.pattern.has_wildcards()
                                ? std::ranges::any_of(with_instances_,
                                                      [&](const std::string& one) {
                                                        return entry.pattern.may_select_in(one);
                                                      })
                                : with_instances_.contains(block_address_of(entry.mock.pattern));
    return has_others ? "no instance has these keys." : "";
  }

  /// Returns the mocked module that keeps a mock from applying, if there is one.
  [[nodiscard]] std::string_view replaced_around(const Entry& entry) const {
    if (entry.is_applied || replaced_.empty()) return {};
    for (const std::string_view block : entry.blocks) {
      for (std::size_t end = 0; (end = block.find('.', end + 1)) != std::string_view::npos;)
        if (replaced_.contains(block.substr(0, end))) return block.substr(0, end);
    }
    return {};
  }

  [[nodiscard]] bool is_declared(const Entry& entry) const {
    return names_.contains({entry.mock.kind, block_address_of(entry.mock.pattern)});
  }

  /// One test file serves runs with different providers.
  [[nodiscard]] bool is_excused(const Entry& entry) const {
    std::optional<InstanceAddress> address = InstanceAddress::parse(entry.mock.pattern);
    if (!entry.mock.pattern.contains('[')) return entry.is_block() && is_declared(entry);
    if (!address || entry.pattern.has_wildcards())
      return std::ranges::any_of(
          excused_, [&](const std::string& one) { return entry.pattern.may_select_in(one); });
    for (InstanceAddress::Step& step : address->steps)
      if (step.key.empty()) step.key = any_key;
    return is_declared(entry) && without_instances_.has_around(*address);
  }

  /// The arguments of a call have been converted to the types of the parameters.
  static bool are_equal(const EvaluatedValue& mocked, const EvaluatedValue& given) {
    const Converted same = convert(mocked, given.type());
    return same.ok() && equal(same.value, given) == true;
  }

  std::vector<Entry*> declare_function(std::string_view name) {
    std::vector<Entry*> found;
    for (Entry* entry : by_word_["::"]) {
      if (!matches_glob(entry->mock.pattern, name)) continue;
      entry->is_matched = true;
      found.push_back(entry);
    }
    return found;
  }

  /// @param earlier the number of diagnostics before it; only the first few get a suggestion
  [[nodiscard]] std::string unmatched_text(const Mock& mock, std::size_t earlier) const {
    constexpr std::size_t most_suggestions = 20;
    constexpr std::string_view nouns[] = {"resource", "data source", "module call",
                                          "call of a provider's function"};
    SimilarNames similar(mock.pattern);
    // The pattern may lack its module, or have a key that no instance has.
    const std::string block = block_address_of(mock.pattern);
    std::string hint;
    for (const auto& [kind, name] : names_) {
      if (earlier >= most_suggestions) break;
      if (kind != mock.kind) continue;
      similar.consider(name);
      if (name == block && block != mock.pattern)
        hint = " The block exists, but no instance has these keys.";
      if (hint.empty() && name.ends_with("." + block))
        hint = joined({" Did you mean \"", name, "\"?"});
    }
    return joined({"matches no ", nouns[static_cast<std::size_t>(mock.kind)], ".",
                   hint.empty() ? similar.suggestion() : hint});
  }

  static Diagnostic error(const Mock& mock, std::string_view rest, bool is_warning = false) {
    Diagnostic diagnostic = to_diagnostic(
        {rules::invalid_mock, text::printable(joined({"The mock of ", mock.pattern, " ", rest}))});
    if (is_warning) diagnostic.severity = Severity::warning;
    if (is_known(mock.where)) {
      const SourcePosition position{0, mock.where.line(), 1};
      diagnostic.range = {mock.where.file_name(), position, position};
    }
    return diagnostic;
  }

  const TestSettings& test_;
  Hiding hiding_;
  std::deque<Entry> entries_{};
  std::set<Mock::Kind> kinds_{};
  std::set<Mock::Kind> computed_kinds_{};
  bool has_keys_ = false;
  /// Each mock is filed under the rarest of its words, and those of functions under `::`.
  std::unordered_map<std::string, std::vector<Entry*>> by_word_{};
  /// The calls of `Mocks` whose patterns have keys, by the addresses of their blocks.
  std::unordered_multimap<std::string, Entry*> by_block_{};
  /// The configurations that a run passes, by their names in the root module.
  std::unordered_map<std::string, std::string> providers_{};
  /// By the name of each configuration in the test.
  std::unordered_map<std::string, bool> is_mocked_{};
  std::set<std::string, std::less<>> used_providers_{};
  bool has_unread_module_ = false;
  /// The module calls that have a mocked instance.
  std::set<std::string, std::less<>> replaced_{};
  AddressTree without_instances_{};
  std::vector<std::string> excused_{};
  std::set<std::string> with_instances_{};
  /// What could be mocked, for suggestions.
  std::set<std::pair<Mock::Kind, std::string>> names_{};
};

}  // namespace tfpp::detail
