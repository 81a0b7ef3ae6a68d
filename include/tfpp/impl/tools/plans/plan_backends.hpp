// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/rules/backend_settings.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/plans/plan_context.hpp>
#include <tfpp/impl/tools/plans/planned_body.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// Warns of the settings that a backend may refuse. They differ between versions, so this is never
/// certain.
class PlanBackends {
 public:
  explicit PlanBackends(PlanContext& plan) : plan_(plan) {}

  /// Checks the backend of the root module. It may get more settings from `-backend-config`.
  void check_root() {
    for (const BlockView& block :
         plan_.root_module.merged().blocks(grammar::terraform_block.name)) {
      const BlockView backend = block.static_block(grammar::backend_block.name);
      if (!backend) continue;
      const Site site = plan_.root().site(block);
      for_each_setting(backend,
                       [&](std::string_view type, std::string_view name, const DocumentPart& part) {
                         check_name(type, name, EvaluatedMarks::none, site, part);
                       });
    }
  }

  /// Checks an instance of a data source, if that reads another state.
  void check_reader(const Site& site, const PlannedObject& object) {
    if (site.block.label(0) != remote_state_type) return;
    const PlannedAttribute* const backend =
        find_attribute(object.attributes, grammar::backend_block.name);
    if (backend == nullptr || !backend->shown.has_content() ||
        backend->shown.kind() != EvaluatedKind::string)
      return;
    const BackendRow* const row = find_backend(backend->shown.as_string());
    const PlannedAttribute* const given = find_attribute(object.attributes, remote_state_settings);
    const EvaluatedValue config = given == nullptr ? EvaluatedValue::null() : given->shown;
    if (row == nullptr ||
        (!config.is_null() && !(config.has_content() && grammar::has_keys(config.kind()))))
      return;
    for (std::size_t i = 0; i < config.size(); ++i) {
      check_name(row->type, config.key(i), marks_of(config), site, part_of(site.block));
      const EvaluatedValue& inner = config.elements()[i];
      for (std::size_t j = 0;
           inner.has_content() && grammar::has_keys(inner.kind()) && j < inner.size(); ++j)
        check_name(joined({row->type, ".", config.key(i)}), inner.key(j),
                   marks_of(config) | marks_of(inner), site, part_of(site.block));
    }
    for (std::string_view required = row->required; !required.empty();) {
      const std::string_view name = grammar::take_word(required);
      const EvaluatedValue* const value = evaluated_member(config, name);
      if (value == nullptr || value->is_null())
        warn(row->type, joined({"needs the setting ", name, ". Add it to config."}), site,
             part_of(site.block));
    }
  }

 private:
  void check_name(std::string_view type, std::string_view name, EvaluatedMarks marks,
                  const Site& site, const DocumentPart& part) {
    const std::string doubt = doubt_about_setting(type, name, shown_text(name, marks));
    if (!doubt.empty()) warn(type, doubt, site, part);
  }

  void warn(std::string_view type, std::string_view problem, const Site& site,
            const DocumentPart& part) {
    if (plan_.findings.is_new(joined({block_address_of(site.address()), type, problem})))
      plan_.findings.warn("Doubtful backend settings", joined({"The backend ", type, " ", problem}),
                          site, part);
  }

  PlanContext& plan_;
};

}  // namespace tfpp::detail
