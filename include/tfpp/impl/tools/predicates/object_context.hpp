// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/features/check/module/views.hpp>
#include <tfpp/impl/features/testing/narrowing.hpp>
#include <tfpp/impl/load/places/document_places.hpp>
#include <tfpp/impl/tools/predicates/tested_plans.hpp>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Says what surrounds an object of an offline plan: its block, its provider, and what was left
/// out.
namespace tfpp::detail {

/// Returns `from_settings` for the call in the root module that leads to an object.
inline std::string settings_of_call(const PlanOrigin& origin, std::string_view module_address) {
  constexpr std::string_view start = "module.";
  const auto root = origin.modules.find("");
  if (!module_address.starts_with(start) || root == origin.modules.end()) return {};
  const std::string_view call =
      module_address.substr(0, module_address.find_first_of(".[", start.size()));
  for (std::size_t i = root->second.first; i < root->second.second; ++i) {
    const std::optional<Document>& file = origin.sources[i].built;
    if (const BlockView block = file ? file->find(call) : BlockView())
      return from_settings(node_of(block));
  }
  return {};
}

/// Returns where the block of an object is, as in `" (main.tf:12)"`, or an empty string.
inline std::string place_of_block(const Plan& plan, const ResourceChange& object) {
  for (const std::shared_ptr<const PlanOrigin>& origin : plan.origins) {
    const auto module = origin->modules.find(object.module_address);
    if (module == origin->modules.end() || (!object.root.empty() && object.root != origin->root))
      continue;
    const auto block_in = [&](const Document& file) {
      return find_by_labels(file, object.is_data ? "data" : "resource", object.type, object.name);
    };
    const std::string end = settings_of_call(*origin, object.module_address) + ")";
    for (std::size_t i = module->second.first; i < module->second.second; ++i) {
      const PlanOrigin::Source& source = origin->sources[i];
      const BlockView built = source.built ? block_in(*source.built) : BlockView();
      if (built && node_of(built).is_built())
        return joined({" (", block_place(node_of(built)), end});
      const BlockView block = block_in(origin->files[i]);
      if (!block || source.path.empty()) continue;
      // The program's version has other lines, once it is written again.
      if (source.built && origin->root.empty()) return joined({" (", source.path, end});
      const DocumentPlaces places(origin->files[i]);
      const std::size_t offset = places.find(part_of(block)).value_or(TextSpan()).begin;
      const std::string_view text = DocumentAccess::source(origin->files[i]).text;
      return joined({" (", source.path, ":",
                     std::to_string(std::ranges::count(text.substr(0, offset), '\n') + 1), end});
    }
  }
  return {};
}

inline SchemaItem schema_of_provider(const Plan& plan, std::string_view name) {
  SchemaItem schema;
  for (const ProviderSchema& provider : plan.schemas.providers())
    if (provider.name() == name) schema = provider.configuration();
  return schema;
}

/// Returns nothing if the provider configuration of `object` does not meet `conditions`. Otherwise
/// returns why that is in doubt, or an empty string.
inline std::optional<std::string> doubt_about_provider(
    const Plan& plan, const ResourceChange& object,
    const std::vector<testing::Expectation>& conditions) {
  const PlanSources sources{Plan()};
  std::size_t instances = 0;
  std::vector<std::string> doubts;
  for (const ResourceChange& one : plan.providers) {
    if (one.provider != object.provider || (!object.root.empty() && one.root != object.root))
      continue;
    if (one.action == ChangeAction::other)
      return "the instances of its provider are unknown: " + one.reason;
    const ChangedObject settings(one, schema_of_provider(plan, one.type), sources,
                                 /*is_gone=*/false);
    const std::vector<Candidate> all{{.place = settings.place(), .type = one.type}};
    Narrowing narrowing(conditions);
    if (std::string problem = narrowing.problem({.type = "", .body = {.is_in_plan = true}}, all);
        !problem.empty())
      return problem;
    ++instances;
    for (const Candidate& kept : narrowing.kept(all)) doubts.push_back(kept.doubt);
  }
  if (instances == 0) return "the plan lacks the arguments of its provider configuration";
  if (doubts.empty()) return std::nullopt;
  if (doubts.size() != instances) return "it may use any instance of its provider configuration";
  return *std::ranges::max_element(doubts);
}

/// What a guard asks of each object that it selects.
struct GuardTerms {
  std::string_view attribute{};
  const std::vector<testing::Expectation>& conditions;
  const std::vector<testing::Expectation>& expected;
  /// Whether an object is harmless if it matches, and not if it differs.
  bool wants_match = false;

  /// Returns whether the verdict may depend on an object that may exist.
  [[nodiscard]] bool concern(const Plan& plan, const ResourceChange& possible) const {
    const SchemaItem schema = schema_in(
        plan, possible.is_data ? SchemaKind::data_source : SchemaKind::resource, possible.type);
    if (!attribute.empty() && schema && !schema[attribute]) return false;
    if (possible.action == ChangeAction::other) return true;
    const PlanSources sources{Plan()};
    const ChangedObject object(possible, schema, sources, /*is_gone=*/false);
    Rereading reading;
    for (const bool corrects_slips : {false, true}) {
      reading.start(corrects_slips);
      MatchRecord selected(reading);
      MatchRecord tested(reading);
      for (const testing::Expectation& one : conditions)
        Access::match(one, object.place(), selected);
      for (const testing::Expectation& one : expected) Access::match(one, object.place(), tested);
      if (!selected.differs() && !(wants_match ? tested.matches() : tested.differs())) return true;
    }
    return false;
  }
};

}  // namespace tfpp::detail
