// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/evaluate/quoted_text.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>

#include <string>
#include <string_view>

namespace tfpp::detail {

/// Says why a backend may refuse a setting, or returns nothing.
/// @param type A backend, or one of its settings for the names inside: `s3.assume_role`.
/// @param shown How the message may quote `name`.
inline std::string doubt_about_setting(std::string_view type, std::string_view name,
                                       std::string_view shown) {
  std::string_view known = settings_of_backend(type);
  if (known.empty() || grammar::has_word(known, name)) return {};
  SimilarNames similar(name);
  while (!known.empty() && shown.starts_with('"')) similar.consider(grammar::take_word(known));
  return joined({"has no setting ", shown,
                 " in the versions that tfpp knows, so Terraform may refuse or ignore it.",
                 similar.best().empty() ? " Correct or remove it." : similar.suggestion()});
}

/// Calls `found(type, name, part)` for each setting of a `backend` block, and for those inside it.
template <class Found>
void for_each_setting(const BlockView& backend, const Found& found) {
  const std::string_view type = backend.label(0);
  Access::for_each_argument(backend, [&](std::string_view name, const ValueReader& value) {
    const DocumentPart part = name_part_of(backend, name);
    found(type, name, part);
    // JSON may spell a nested block as a list.
    for (const ObjectMember& inner : if_literal((value.is_list() ? value[0] : value)).members())
      if (!inner.key.is_expr() && inner.name != comment_property)
        found(joined({type, ".", name}), inner.name, part);
  });
  for (const BlockView& nested : backend.blocks()) {
    found(type, nested.type(), part_of(nested));
    for (const ArgumentView& inner : nested.arguments())
      found(joined({type, ".", nested.type()}), inner.name, part_of(nested));
  }
}

/// Warns about the settings of a backend that `terraform init` would refuse.
class BackendSettingCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  void on_block(const BlockView& block) override {
    if (block.row() != grammar::terraform_block) return;
    const BlockView backend = block.static_block(grammar::backend_block.name);
    if (!backend) return;
    for_each_setting(
        backend, [&](std::string_view type, std::string_view name, const DocumentPart& part) {
          warn(type, doubt_about_setting(type, name, quoted_text(name)), part);
          if (type == "s3" && grammar::has_word(flat_role_settings, name) && module_.target() &&
              module_.has(grammar::nested_role_since))
            warn(type,
                 joined({"has no setting \"", name,
                         "\" since Terraform 1.10. Move it into the object assume_role."}),
                 part);
        });
    const std::string_view type = backend.label(0);
    for (const BlockView& nested : backend.blocks()) {
      if (is_backend_argument(type, nested.type()))
        warn(type,
             joined({"takes ", nested.type(),
                     " as an argument, so native syntax refuses a block. Write ", nested.type(),
                     " = { ... }; in C++, call set."}),
             part_of(nested));
    }
  }

 private:
  void warn(std::string_view type, const std::string& problem, const DocumentPart& part) {
    if (!problem.empty())
      problems_.add({rules::backend_setting, joined({"The backend ", type, " ", problem})}, part,
                    Severity::warning);
  }
};

}  // namespace tfpp::detail
