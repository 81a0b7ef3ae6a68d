// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/values.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/output.hpp>

namespace tfpp {
namespace detail {

TFPP_INLINE bool marks_any(const ValueReader& mask) {
  bool any = mask.kind() == ValueKind::boolean && mask.as_bool();
  for (const ValueReader element : if_literal(mask)) any = any || marks_any(element);
  for (const ObjectMember& member : if_literal(mask).members())
    any = any || marks_any(member.value);
  return any;
}

TFPP_INLINE std::string object_name(std::string_view address, std::string_view deposed) {
  return text::printable(deposed.empty() ? std::string(address)
                                         : joined({address, " (deposed object ", deposed, ")"}));
}

TFPP_INLINE std::string in_root(std::string_view root) {
  return root.empty() || root == "." ? std::string() : joined({" in ", root});
}

TFPP_INLINE std::string result_text(std::string_view line, const Diagnostics& diagnostics) {
  return joined({line, diagnostics.empty() ? "" : "\n", diagnostics.text()});
}

TFPP_INLINE std::string line_of(const ResourceChange& change) {
  std::string out = object_name(change.address, change.deposed) + in_root(change.root);
  if (!change.previous_address.empty())
    out += joined({" (was ", text::printable(change.previous_address), ")"});
  const bool has_action =
      change.action != ChangeAction::no_op && change.action != ChangeAction::other;
  if (change.is_import && !has_action) return out += ": import";
  return out += joined({change.is_import ? ": import and " : ": ", word_of(change.action),
                        change.forgets_old ? ", and forget the old object" : ""});
}

}  // namespace detail

TFPP_INLINE const StateResource* State::find(std::string_view address) const noexcept {
  for (const StateResource& resource : resources) {
    if (resource.address == address && resource.deposed.empty()) return &resource;
  }
  return nullptr;
}

TFPP_INLINE const ResourceChange* Plan::find(std::string_view address) const {
  const ResourceChange* found = nullptr;
  for (const ResourceChange& change : changes) {
    if (change.address != address || !change.deposed.empty()) continue;
    if (change.root.empty()) return &change;
    if (found != nullptr) {
      detail::fail({"the roots ", found->root, " and ", change.root, " both have ", address,
                    "; choose one with plan_offline(project).at(root)"});
    }
    found = &change;
  }
  return found;
}

namespace detail {

TFPP_INLINE std::vector<std::string> lines_of(const Plan& plan, bool has_moves) {
  std::vector<std::string> lines;
  const auto add = [&](const ResourceChange& change, std::string_view note) {
    if (change.action != ChangeAction::no_op || change.is_import ||
        (has_moves && !change.previous_address.empty()))
      lines.push_back(line_of(change).append(note));
  };
  for (const ResourceChange& change : plan.changes) add(change, "");
  // A refresh-only plan has no changes of its own, and applying it records the drift.
  if (plan.has_changes && plan.changes.empty()) {
    for (const ResourceChange& change : plan.drift) add(change, " (outside Terraform)");
  }
  for (const std::string& action : plan.invocations)
    lines.push_back(text::printable(action) + ": invoke");
  for (const OutputChange& change : plan.outputs) {
    if (change.action != ChangeAction::no_op)
      lines.push_back(joined({"output.", text::printable(change.name), in_root(change.root), ": ",
                              word_of(change.action)}));
  }
  return lines;
}

TFPP_INLINE std::string output_text(const OutputValue& output) {
  return output.sensitive ? "(sensitive)" : text::printable(to_native(Value(output.value)));
}

TFPP_INLINE std::string state_text(const State& state) {
  std::string out;
  for (const StateResource& resource : state.resources)
    (out += object_name(resource.address, resource.deposed)) += '\n';
  for (const auto& [name, output] : state.outputs)
    out += joined({"output.", text::printable(name), ": ", output_text(output), "\n"});
  return out + state.diagnostics.text();
}

TFPP_INLINE std::string plan_text(const Plan& plan) {
  if (!plan.ok) return result_text("plan failed", plan.diagnostics);
  std::string out;
  for (const std::string& line : lines_of(plan, true)) (out += line) += '\n';
  if (out.empty()) out = plan.has_changes ? "changes of an unknown kind\n" : "no changes\n";
  if (!plan.is_complete && plan.diagnostics.empty()) out += "the plan is incomplete\n";
  return out + plan.diagnostics.text();
}

}  // namespace detail
}  // namespace tfpp
