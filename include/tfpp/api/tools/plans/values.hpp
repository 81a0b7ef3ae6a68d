// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/json_value.hpp>
#include <tfpp/api/load/schema/schemas.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/memo.hpp>
#include <tfpp/impl/base/printable.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

/// The types that describe plans and states. All but `CheckResult` can be printed with `<<`. A
/// `json` member holds Terraform's original output, including the parts that have no member of
/// their own.
///
///     const Plan plan = load_plan("tfplan.json");
///     if (!plan) std::cerr << plan.diagnostics;
///     if (const ResourceChange* web = plan.find("aws_instance.web")) std::cout << *web;
///
/// @see https://developer.hashicorp.com/terraform/internals/json-format
namespace tfpp {

class EvaluatedValue;

/// The planned action for a resource, data source or output.
enum class ChangeAction : std::uint8_t {
  no_op,
  create,
  read,
  update,
  destroy,
  /// Destroy and then create, or the reverse with `create_before_destroy`; see also `forgets_old`.
  replace,
  forget,  ///< Remove from the state without destroying.
  other    ///< An action that this version of tfpp does not know; see the JSON.
};

namespace detail {

struct PlanOrigin;

constexpr std::string_view word_of(ChangeAction action) noexcept {
  constexpr std::string_view words[] = {"no-op",   "create",  "read",   "update",
                                        "destroy", "replace", "forget", "other"};
  return words[static_cast<std::size_t>(action)];
}

/// The member that marks a change as that of an offline plan.
inline constexpr std::string_view offline_member = "tfpp_offline";
/// The member of a change in an offline plan that says that its type has no schema. It is a mask of
/// the arguments that are certainly not blocks.
inline constexpr std::string_view without_schema_member = "tfpp_without_schema";
/// The member that lists the arguments and block types that are not set, at any depth, and for
/// which the provider may have defaults.
inline constexpr std::string_view defaults_member = "tfpp_may_have_defaults";
/// The member that says why attributes are unknown, by their names.
inline constexpr std::string_view causes_member = "tfpp_unknown_because";
/// The member that lists the attributes with an unknown part that Terraform may know in its plan.
/// The name `*` stands for all attributes of an object that may be imported.
inline constexpr std::string_view not_computed_member = "tfpp_not_computed";
/// The member with a mask of the arguments that are not set, but unknown because they are computed.
inline constexpr std::string_view unset_member = "tfpp_unset";
/// The member that lists the arguments, at any depth, that the configuration can make null.
inline constexpr std::string_view nullable_member = "tfpp_may_be_null";

/// Returns whether a mask such as `after_sensitive` marks any part.
bool marks_any(const ValueReader& mask);

/// Names an object in a message: `a.b`, or `a.b (deposed object 1f2e3d4c)`.
std::string object_name(std::string_view address, std::string_view deposed);

/// Returns ` in prod` for that root, or an empty string for none.
std::string in_root(std::string_view root);

/// Returns a summary line followed by the diagnostics.
std::string result_text(std::string_view line, const Diagnostics& diagnostics);

}  // namespace detail

/// Prints the name of the action: `create`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, ChangeAction action) {
  return detail::write_text(stream, detail::word_of(action));
}

/// The change of a resource or data source in a plan.
struct ResourceChange {
  /// `module.network.aws_subnet.a[0]`
  std::string address{};
  /// The old address, if the resource is being moved.
  std::string previous_address{};
  /// `module.network`, or empty in the root module.
  std::string module_address{};
  /// True for a data source, false for a managed resource.
  bool is_data = false;
  std::string type{};
  std::string name{};
  /// The instance key: a number, a string, or nothing.
  JsonValue index{};
  ChangeAction action = ChangeAction::no_op;
  /// Terraform's reason for the action, such as `replace_because_cannot_update`. Often empty.
  std::string reason{};
  /// The attributes before and after the change, or null if the resource does not exist. `after`
  /// omits values that are unknown until apply.
  JsonValue before{};
  JsonValue after{};
  /// These have the shape of the value, with `true` for each unknown or sensitive part.
  JsonValue after_unknown{};
  JsonValue before_sensitive{};
  JsonValue after_sensitive{};
  /// The attributes that force a replacement. Each is a list of steps: `[["tags", "Name"]]`.
  JsonValue replace_paths{};
  /// The ID of the object to import, if any.
  std::string import_id{};
  /// The corresponding element of `resource_changes`.
  JsonValue json{};
  /// The key of a deposed object: an old object at this address that a failed replacement left
  /// behind. Empty for the current object.
  std::string deposed{};
  /// Whether the object is imported, by ID or by identity, before `action` applies.
  bool is_import = false;
  /// Whether a replacement removes the old object from the state instead of destroying it.
  bool forgets_old = false;
  /// In the plan of a whole project, the path of the root. Otherwise empty.
  std::string root{};
  /// @private In an offline plan, the object if it has a string that is partly known.
  std::shared_ptr<const EvaluatedValue> evaluated{};
  /// The provider configuration that it uses: `aws`, `aws.eu`, or `module.old.aws` for one that a
  /// module has itself. Empty if the plan does not say, as for a block that has been deleted.
  std::string provider{};
};

namespace detail {

std::string line_of(const ResourceChange& change);

}  // namespace detail

/// Prints, for example, `aws_instance.web: create`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const ResourceChange& change) {
  return detail::write_text(stream, detail::line_of(change));
}

/// The change of an output value in a plan.
struct OutputChange {
  std::string name{};
  ChangeAction action = ChangeAction::no_op;
  bool sensitive = false;
  JsonValue before{};
  JsonValue after{};
  /// Has the shape of the value, with `true` for each part that is unknown until apply.
  JsonValue after_unknown{};
  /// In the plan of a whole project, the path of the root. Otherwise empty.
  std::string root{};
  /// @private Like that of a `ResourceChange`.
  std::shared_ptr<const EvaluatedValue> evaluated{};
  /// The corresponding member of `output_changes`.
  JsonValue json{};
};

/// Prints, for example, `output.ip: update`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const OutputChange& change) {
  return detail::write_text(stream, detail::joined({"output.", detail::text::printable(change.name),
                                                    detail::in_root(change.root), ": "}))
         << change.action;
}

/// The result of the conditions of one resource, output, variable or `check` block.
struct CheckResult {
  /// `aws_instance.web[0]`, `check.health`
  std::string address{};
  /// `pass`, `fail`, `error` or `unknown`
  std::string status{};
  /// The error messages of the conditions that failed.
  std::vector<std::string> problems{};
};

/// An output value in the state.
struct OutputValue {
  JsonValue value{};
  /// The type in Terraform's JSON notation: `"string"`, `["list", "string"]`.
  JsonValue type{};
  bool sensitive = false;
};

namespace detail {

std::string output_text(const OutputValue& output);

}  // namespace detail

/// Prints the value in native syntax, or `(sensitive)`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const OutputValue& output) {
  return detail::write_text(stream, detail::output_text(output));
}

/// Output values by name.
using OutputValues = std::map<std::string, OutputValue, std::less<>>;

/// A resource or data source in the state.
struct StateResource {
  std::string address{};
  /// `module.network`, or empty in the root module.
  std::string module_address{};
  /// True for a data source, false for a managed resource.
  bool is_data = false;
  std::string type{};
  std::string name{};
  /// The resource's attributes.
  JsonValue values{};
  /// Has the shape of `values`, with `true` for each sensitive part.
  JsonValue sensitive_values{};
  /// The key of a deposed object, or empty for the current object; see `ResourceChange::deposed`.
  std::string deposed{};
};

/// Prints the address.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const StateResource& resource) {
  return detail::write_text(stream, detail::object_name(resource.address, resource.deposed));
}

/// A state, as `terraform show -json` prints it.
struct State {
  /// All resources, including those in child modules.
  std::vector<StateResource> resources{};
  OutputValues outputs{};
  std::vector<CheckResult> checks{};
  /// Why the state could not be loaded.
  Diagnostics diagnostics{};
  JsonValue json{};

  /// Returns true if the state was loaded.
  explicit operator bool() const noexcept { return !diagnostics.has_errors(); }

  /// Returns the current object at `address`, or null: `state.find("aws_instance.web")`. Linear.
  [[nodiscard]] const StateResource* find(std::string_view address) const noexcept
      TFPP_LIFETIMEBOUND;
};

namespace detail {

std::string state_text(const State& state);

}  // namespace detail

/// Prints the resource addresses and then the outputs, one per line.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const State& state) {
  return detail::write_text(stream, detail::state_text(state));
}

/// A plan, as `terraform show -json PLAN` prints it.
struct Plan {  // Write ::Plan for a type of your own.
  /// Whether planning, or loading the plan, succeeded.
  bool ok = false;
  /// Whether there is anything to apply.
  bool has_changes = false;
  /// False if the plan leaves out some resources, for example because of `-target`.
  bool is_complete = true;
  /// All resources and data sources in the plan, including unchanged ones.
  std::vector<ResourceChange> changes{};
  /// The changes that were made outside Terraform.
  std::vector<ResourceChange> drift{};
  std::vector<OutputChange> outputs{};
  std::vector<CheckResult> checks{};
  State prior_state{};
  Diagnostics diagnostics{};
  /// Does not exist if planning failed.
  JsonValue json{};
  /// The addresses of the actions that the plan invokes: `action.local_command.x`.
  std::vector<std::string> invocations{};
  /// If the plan is not complete, the resources and modules that it leaves out. Empty if they are
  /// not known, so that anything may be missing.
  std::vector<std::string> left_out{};
  /// The module instances that mocks replaced. Nothing in them is planned.
  std::vector<std::string> mocked_modules{};
  /// The providers' schemas, with which predicates check their patterns, paths and matchers. An
  /// offline plan has those that it was made with; give any other plan its schemas here.
  Schemas schemas{};
  /// @private The predicates' index of `changes`.
  detail::Memo memo{};
  /// @private The sensitive outputs of other roots that can reach this one, for messages to hide.
  std::map<std::string, JsonValue> read_secrets{};
  /// The data sources of an offline plan, which are not among its `changes`.
  std::vector<ResourceChange> reads{};
  /// The provider configurations of an offline plan. The `name` of each is its alias.
  std::vector<ResourceChange> providers{};
  /// @private What an offline plan was made from, for each root. Empty for any other plan.
  std::vector<std::shared_ptr<const detail::PlanOrigin>> origins{};

  /// Returns `ok`.
  explicit operator bool() const noexcept { return ok; }

  /// Returns the change of the current object at `address`, or null: `plan.find("a.b")`. Linear.
  /// @throws Error if several roots of a project have that address.
  [[nodiscard]] const ResourceChange* find(std::string_view address) const TFPP_LIFETIMEBOUND;
};

namespace detail {

/// Describes everything that applying the plan does, one line each.
/// @param has_moves whether to include objects that only move
std::vector<std::string> lines_of(const Plan& plan, bool has_moves);

std::string plan_text(const Plan& plan);

}  // namespace detail

/// Prints one line per change, or `no changes`, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const Plan& plan) {
  return detail::write_text(stream, detail::plan_text(plan));
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/plans/values.ipp>
#endif
