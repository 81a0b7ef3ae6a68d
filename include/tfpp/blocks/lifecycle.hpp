// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/body.hpp>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <source_location>
#include <string_view>

namespace tfpp {
inline namespace v1 {

/// Conditions that Terraform checks around a step. `Derived` is the block class that holds them.
template <class Derived>
class Preconditions {
 public:
  /// What must hold before; else `error_message` is reported and the run stops. May be called
  /// several times.
  ///
  ///     .precondition(var("n") > 0, "n is positive")
  ///
  ///     "precondition": { "condition": "${var.n > 0}", "error_message": "n is positive" }
  Derived& precondition(const ValueView& condition, const ValueView& error_message,
                        const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return static_cast<Derived&>(*this).block(
        "precondition", {{"condition", condition}, {"error_message", error_message}}, where);
  }
};

/// When a resource triggers actions.
enum class ActionEvent : std::uint8_t {
  before_create,
  after_create,
  before_update,
  after_update,
  before_destroy,  ///< Terraform 1.16
  after_destroy,   ///< Terraform 1.16
};

/// What happens when an action fails (Terraform 1.16).
enum class ActionFailure : std::uint8_t { halt, taint, continue_ };

/// Actions that a resource triggers (Terraform 1.14). See `Action`.
///
///     ActionTrigger().events(ActionEvent::after_create).actions(notify)
///
///     "action_trigger": { "events": ["after_create"], "actions":
///     ["action.aws_lambda_invoke.notify"] }
class ActionTrigger : public FluentBody<ActionTrigger> {
 public:
  explicit ActionTrigger(const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::action_trigger_block, "action_trigger", {}, where) {}

  /// When. Adds to earlier calls.
  template <std::same_as<ActionEvent>... Events>
  requires(sizeof...(Events) > 0) ActionTrigger& events(Events... events) TFPP_LIFETIMEBOUND {
    constexpr std::string_view names[] = {"before_create", "after_create",   "before_update",
                                          "after_update",  "before_destroy", "after_destroy"};
    add_to_list("events", {ValueView(names[static_cast<std::size_t>(events)])...});
    return *this;
  }
  /// What, in this order. Adds to earlier calls.
  template <class... Actions>
  requires(sizeof...(Actions) >
           0) ActionTrigger& actions(const Actions&... actions) TFPP_LIFETIMEBOUND {
    add_to_list("actions", {ValueView(actions)...});
    return *this;
  }
  /// Only if this holds.
  ActionTrigger& condition(const ValueView& condition) TFPP_LIFETIMEBOUND {
    return set("condition", condition);
  }
  /// What happens when an action fails; `halt` without (Terraform 1.16).
  ActionTrigger& on_failure(ActionFailure reaction) TFPP_LIFETIMEBOUND {
    constexpr std::string_view names[] = {"halt", "taint", "continue"};
    return set("on_failure", names[static_cast<std::size_t>(reaction)]);
  }
};

/// How Terraform replaces, protects and checks an object.
///
///     .lifecycle(Lifecycle().create_before_destroy(true).ignore_changes({"ami", "tags"}))
///
///     "lifecycle": { "create_before_destroy": true, "ignore_changes": ["ami", "tags"] }
///
/// Data sources and ephemeral resources take conditions only; anything else is refused when it is
/// added there.
class Lifecycle : public FluentBody<Lifecycle>, public Preconditions<Lifecycle> {
 public:
  explicit Lifecycle(const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::resource_lifecycle_block, "lifecycle", {}, where) {}

  /// Creates the replacement before the old object is destroyed.
  Lifecycle& create_before_destroy(bool on) TFPP_LIFETIMEBOUND {
    return set("create_before_destroy", on);
  }
  /// Refuses any plan that would destroy the object. A literal for Terraform; an expression from
  /// OpenTofu 1.12.
  Lifecycle& prevent_destroy(const ValueView& on) TFPP_LIFETIMEBOUND {
    return set("prevent_destroy", on);
  }
  /// Whether removal from the configuration destroys the object: a literal for Terraform 1.16, an
  /// expression for OpenTofu 1.12.
  Lifecycle& destroy(const ValueView& on) TFPP_LIFETIMEBOUND { return set("destroy", on); }
  /// Whether the object exists at all, in place of `count` (OpenTofu 1.11).
  Lifecycle& enabled(const ValueView& on) TFPP_LIFETIMEBOUND { return set("enabled", on); }
  /// Attributes whose changes are not acted on, relative to the resource: `{"ami",
  /// "tags[\"Name\"]"}`.
  Lifecycle& ignore_changes(std::initializer_list<ValueView> attributes) TFPP_LIFETIMEBOUND {
    return set("ignore_changes", detail::Elements{attributes});
  }
  /// The same from a C++ range.
  Lifecycle& ignore_changes(const ValueView& attributes) TFPP_LIFETIMEBOUND {
    return set("ignore_changes", attributes);
  }
  /// Ignores changes of every attribute: `"ignore_changes": "all"`.
  Lifecycle& ignore_all_changes() TFPP_LIFETIMEBOUND { return set("ignore_changes", "all"); }

  /// Replaces the object when one of these resources, or an attribute of one, changes. Adds to
  /// earlier calls.
  template <class... References>
  Lifecycle& replace_triggered_by(const References&... references) TFPP_LIFETIMEBOUND {
    add_to_list("replace_triggered_by", {ValueView(references)...});
    return *this;
  }

  /// Actions that the object triggers; may be called several times (Terraform 1.14).
  Lifecycle& action_trigger(const ActionTrigger& trigger) TFPP_LIFETIMEBOUND {
    return block(trigger);
  }

  /// What must hold afterwards; `self` is the object.
  Lifecycle& postcondition(const ValueView& condition, const ValueView& error_message,
                           const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("postcondition", {{"condition", condition}, {"error_message", error_message}},
                 where);
  }
};

}  // namespace v1
}  // namespace tfpp
