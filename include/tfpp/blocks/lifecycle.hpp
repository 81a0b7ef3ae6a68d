// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/body.hpp>
#include <tfpp/impl/document/blocks/replacement.hpp>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <source_location>
#include <string_view>

/// The `lifecycle` block and the conditions and action triggers that it contains.
namespace tfpp {

/// A mixin that adds `precondition` to the block class `Derived`.
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/custom-conditions
template <class Derived>
class WithPreconditions {
 public:
  /// Adds a `condition` that is checked before the object is evaluated. If it is false, Terraform
  /// fails with `error_message`.
  ///
  ///     .precondition(var("n") > 0, "n must be positive.")
  ///     // "precondition": {"condition": "${var.n > 0}", "error_message": "n must be positive."}
  Derived& precondition(const ValueView& condition, const ValueView& error_message,
                        const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return static_cast<Derived&>(*this).block(
        "precondition", {{"condition", condition}, {"error_message", error_message}}, where);
  }
};

/// A lifecycle event that can trigger actions.
enum class ActionEvent : std::uint8_t {
  before_create,
  after_create,
  before_update,
  after_update,
  before_destroy,  ///< Terraform 1.16
  after_destroy,   ///< Terraform 1.16
};

/// How Terraform responds to a failed action (Terraform 1.16).
enum class ActionFailure : std::uint8_t { halt, taint, continue_ };

/// An `action_trigger` block, which invokes an `Action` on lifecycle events (Terraform 1.14).
///
///     ActionTrigger().events(ActionEvent::after_create).actions(notify)
///     // "action_trigger": {"events": ["after_create"],
///     //                    "actions": ["action.aws_lambda_invoke.notify"]}
///
/// @see https://developer.hashicorp.com/terraform/language/invoke-actions
class ActionTrigger : public FluentBody<ActionTrigger> {
 public:
  explicit ActionTrigger(const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::action_trigger_block, "action_trigger", {}, where) {}

  /// Appends to the events that trigger the actions.
  ///
  ///     .events(ActionEvent::before_update)  // "events": ["before_update"]
  template <std::same_as<ActionEvent>... Events>
  requires(sizeof...(Events) > 0) ActionTrigger& events(Events... events) TFPP_LIFETIMEBOUND {
    constexpr std::string_view names[] = {"before_create", "after_create",   "before_update",
                                          "after_update",  "before_destroy", "after_destroy"};
    add_to_list("events", {ValueView(names[static_cast<std::size_t>(events)])...});
    return *this;
  }

  /// Appends to the actions, which are invoked in order.
  ///
  ///     .actions(notify)  // "actions": ["action.aws_lambda_invoke.notify"]
  template <class... Actions>
  requires(sizeof...(Actions) >
           0) ActionTrigger& actions(const Actions&... actions) TFPP_LIFETIMEBOUND {
    add_to_list("actions", {ValueView(actions)...});
    return *this;
  }

  /// Invokes the actions only if `condition` is true.
  ///
  ///     .condition(var("notify"))  // "condition": "${var.notify}"
  ActionTrigger& condition(const ValueView& condition,
                           std::source_location where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return set("condition", condition, where);
  }

  /// Sets the response to a failed action. The default is `halt` (Terraform 1.16).
  ///
  ///     .on_failure(ActionFailure::continue_)  // "on_failure": "continue"
  ActionTrigger& on_failure(ActionFailure reaction) TFPP_LIFETIMEBOUND;
};

/// A `lifecycle` block, which controls how Terraform replaces, protects and validates an object.
///
///     Lifecycle().create_before_destroy(true).ignore_changes({"ami", "tags"})
///     // "lifecycle": {"create_before_destroy": true, "ignore_changes": ["ami", "tags"]}
///
/// Most settings apply only to managed resources. Adding them to a data source or an ephemeral
/// resource throws `Error`; conditions are allowed there too.
///
/// @see https://developer.hashicorp.com/terraform/language/meta-arguments/lifecycle
class Lifecycle : public FluentBody<Lifecycle>, public WithPreconditions<Lifecycle> {
 public:
  explicit Lifecycle(const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::resource_lifecycle_block, "lifecycle", {}, where) {}

  /// Sets whether a replacement is created before the old object is destroyed.
  ///
  ///     .create_before_destroy(true)  // "create_before_destroy": true
  Lifecycle& create_before_destroy(bool on = true) TFPP_LIFETIMEBOUND {
    return set("create_before_destroy", on, detail::no_location);
  }

  /// Sets whether plans that would destroy the object are rejected. Terraform requires a literal;
  /// OpenTofu 1.12 also accepts an expression.
  ///
  ///     .prevent_destroy(true)  // "prevent_destroy": true
  Lifecycle& prevent_destroy(const ValueView& on = true,
                             std::source_location where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return set("prevent_destroy", on, where);
  }

  /// Sets whether removing the resource from the configuration destroys the object. Terraform 1.16
  /// requires a literal; OpenTofu 1.12 also accepts an expression.
  ///
  ///     .destroy(false)  // "destroy": false
  Lifecycle& destroy(const ValueView& on, std::source_location where =
                                              std::source_location::current()) TFPP_LIFETIMEBOUND {
    return set("destroy", on, where);
  }

  /// Sets whether the object exists. This is an alternative to `count` (OpenTofu 1.11).
  ///
  ///     .enabled(var("create"))  // "enabled": "${var.create}"
  Lifecycle& enabled(const ValueView& on, std::source_location where =
                                              std::source_location::current()) TFPP_LIFETIMEBOUND {
    return set("enabled", on, where);
  }

  /// Sets the attributes whose changes Terraform ignores, as traversals relative to the resource.
  /// A second call throws `Error` if it would drop some of them; call `erase` first to replace
  /// them.
  ///
  ///     .ignore_changes({"ami", R"(tags["Name"])"})  // ignore_changes = [ami, tags["Name"]]
  ///
  /// Write the key of a map in brackets. Terraform would skip `tags.Name`, so writing the document
  /// throws for that entry.
  ///
  /// @throws Error if an element is not a traversal.
  Lifecycle& ignore_changes(std::initializer_list<ValueView> attributes,
                            std::source_location where = std::source_location::current())
      TFPP_LIFETIMEBOUND;
  /// Like the overload above, but takes a C++ range.
  Lifecycle& ignore_changes(const ValueView& attributes,
                            std::source_location where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    detail::with_collection(*this, "ignore_changes", attributes, where);
    suspect_dotted_elements("ignore_changes");
    return *this;
  }

  /// @cond
  TFPP_MISTAKE("put the attributes in braces", void ignore_changes(const char*, const char*, ...));
  /// @endcond

  /// Ignores changes to all attributes.
  ///
  ///     .ignore_all_changes()  // "ignore_changes": "all"
  Lifecycle& ignore_all_changes() TFPP_LIFETIMEBOUND {
    return set("ignore_changes", "all", detail::no_location);
  }

  /// Appends to the resources and attributes whose changes cause this object to be replaced.
  ///
  ///     .replace_triggered_by(db.attr("id"))  // "replace_triggered_by": ["aws_db_instance.db.id"]
  ///
  /// @throws Error if an argument is not a block, an `Expr` or a string in native syntax.
  template <class... References>
  Lifecycle& replace_triggered_by(const References&... references) TFPP_LIFETIMEBOUND {
    add_to_list("replace_triggered_by", {ValueView(references)...});
    return *this;
  }

  /// Adds an action trigger (Terraform 1.14).
  ///
  ///     .action_trigger(ActionTrigger().events(ActionEvent::after_create).actions(notify))
  ///     // "action_trigger": {"events": ["after_create"], "actions": [...]}
  Lifecycle& action_trigger(const ActionTrigger& trigger) TFPP_LIFETIMEBOUND {
    return block(trigger);
  }

  /// Adds a `condition` that is checked after the object is evaluated. It can refer to the object
  /// as `self`. If it is false, Terraform fails with `error_message`.
  ///
  ///     .postcondition(self.attr("encrypted"), "Not encrypted.")
  ///     // "postcondition": {"condition": "${self.encrypted}", "error_message": "Not encrypted."}
  Lifecycle& postcondition(const ValueView& condition, const ValueView& error_message,
                           const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND;
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/blocks/lifecycle.ipp>
#endif
