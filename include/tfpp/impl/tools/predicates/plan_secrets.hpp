// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/predicates/plans.hpp>
#include <tfpp/impl/compare/secrets/secret_templates.hpp>
#include <tfpp/impl/features/testing/block_search.hpp>
#include <tfpp/impl/features/testing/subject_secrets.hpp>
#include <tfpp/impl/tools/plans/plan_origin.hpp>
#include <tfpp/impl/tools/predicates/changed_object.hpp>
#include <tfpp/variable_values.hpp>

#include <memory>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// The strings that the plans mark as sensitive, and those that a diff of their configurations
/// would hide. It collects them when a message first needs them.
class PlanSecrets {
 public:
  explicit PlanSecrets(const TestedPlans& plans) : plans_(plans) {}

  /// Keeps them out of the messages of `search`, which must not outlive this object.
  void hide_in(BlockSearch& search) {
    search.hide(
        [this]() -> const TestedSecrets& {
          for (const auto& [root, plan] : plans_.all()) add(*plan);
          return no_nodes_;
        },
        [this](std::string_view text) {
          return no_nodes_.any(&SecretFilter::has_quoted_copy, text) ||
                 is_encoded_secret(text, [this](std::string_view decoded) {
                   return no_nodes_.any(&SecretFilter::has_copy, decoded);
                 });
        });
  }

 private:
  /// The secrets in what one root was planned from.
  struct Written {
    explicit Written(const PlanOrigin& origin) {
      VariableValues values;
      for (const ObjectMember& one : origin.variables.members())
        values.set(one.name, one.value.to_value());
      SubjectSecrets::Files files{{&static_cast<const Document&>(values), ""}};
      for (const Document& file : origin.files)
        files.emplace_back(&file, DocumentAccess::source(file).name);
      SecretTemplates templates;
      const auto sources = [&](const std::string& path) {
        return SecretSources{templates.test_for(path)};
      };
      texts = SubjectSecrets(files, sources).texts;
    }

    SecretFilter texts{};
  };

  void add(const Plan& plan) {
    const auto keep = [&](const ValueReader& part) {
      if (part.exists()) add_strings(node_of(part), marked_);
    };
    for (const auto* changes : {&plan.changes, &plan.reads, &plan.providers}) {
      for (const ResourceChange& change : *changes) {
        for_each_marked(change.before, change.before_sensitive, keep);
        for_each_marked(change.after, change.after_sensitive, keep);
      }
    }
    for (const auto& [name, value] : plan.read_secrets) keep(value);
    for (const OutputChange& output : plan.outputs) {
      if (!output.sensitive) continue;
      keep(output.before);
      keep(output.after);
    }
    for (const std::shared_ptr<const PlanOrigin>& origin : plan.origins) {
      written_.push_back(recall<Written>(origin->memo, Stamp(), *origin));
      no_nodes_.filters.push_back(&written_.back()->texts);
    }
  }

  const TestedPlans& plans_;
  SecretFilter marked_{};
  TestedSecrets no_nodes_{{}, {}, {&marked_}};
  std::vector<std::shared_ptr<const Written>> written_{};
};

}  // namespace tfpp::detail
