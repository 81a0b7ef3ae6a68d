// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/terraform.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp {

TFPP_INLINE void Terraform::set_requirement(std::string_view local_name,
                                            const RequiredProvider& requirement,
                                            const std::source_location& where) {
  if (!requirement.source.empty() && !detail::text::may_be_provider_source(requirement.source)) {
    detail::fail({"required provider \"", local_name, "\" (", detail::to_text(where), "): \"",
                  requirement.source,
                  "\" is not a valid source; expected [HOST/][NAMESPACE/]TYPE, where the "
                  "type has only letters, digits and dashes, and the namespace also underscores"});
  }
  Object entry;
  if (!requirement.source.empty()) entry.set("source", requirement.source);
  if (!requirement.version.empty()) entry.set("version", requirement.version);
  if (!requirement.configuration_aliases.empty())
    entry.set("configuration_aliases", requirement.configuration_aliases);
  const detail::BlockRef before = items().block("required_providers");
  if (before && detail::loses_elements(before.items().value(local_name), detail::node_of(entry))) {
    detail::fail_dropped_elements(
        detail::place_of_call(*this, where), local_name,
        detail::joined({"set_in(\"required_providers.", local_name, "\", std::nullopt)"}));
  }
  edit_block("required_providers", where, [&](BodyStore& body) { body.set(local_name, entry); });
}

TFPP_INLINE void Terraform::set_aliases(std::string_view local_name, const ValueView& aliases,
                                        const std::source_location& where) {
  edit_block("required_providers", where, [&](BodyStore& body) {
    detail::set_entry(body, local_name, "configuration_aliases", aliases);
  });
}

}  // namespace tfpp
