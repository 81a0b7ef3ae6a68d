// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/document.hpp>
#include <tfpp/format.hpp>

/// Renders a template: a Terraform file whose variables are the placeholders, and whose own
/// conditions and loops are the logic.
namespace tfpp {

/// Options for `render_template` and `fill_variables`.
///
///     render_template(model, values, {.ignore_unknown_keys = true})
struct TemplateOptions {
  /// Whether to skip a key that names no variable, or no attribute of its `object` type. By
  /// default, it is an error.
  bool ignore_unknown_keys = false;
};

/// Returns `model` with `values` in place of its variables. It evaluates the conditions and loops
/// that depend only on those values. It removes null arguments and blocks without instances, except
/// for module calls and blocks with settings for their destruction. The rest keeps its order and
/// comments, and no address changes. Reads no file. Takes time linear in the sizes of the model and
/// the result.
///
///     // name = var.fifo ? "${var.name}.fifo" : var.name
///     render_template(model, {{"name", "jobs"}, {"fifo", true}});  // name = "jobs.fifo"
///
/// @param values an object, map or struct, which behaves like the inputs of a module. A variable
///   without a value takes its default. A sensitive or ephemeral one stays a variable instead, and
///   so does one that is given itself, as in `{"region", var("region")}`. Likewise,
///   `{"local.names", local("names")}` keeps that local value and its uses. The key `"//"` is
///   skipped, and so is a YAML key such as `x-base` or `defaults` that holds an anchor.
/// @param options can allow unknown keys
/// @throws Error for a missing value, a reference to a name that `model` declares too, an
///   expression or condition that certainly fails, and wherever `fill_variables` throws. No message
///   shows a secret. Its `diagnostics` name the variables whose values are wrong, and every failed
///   validation. If there are none, they have the rule `invalid-template`.
[[nodiscard]] Document render_template(const Document& model, const ValueView& values,
                                       const TemplateOptions& options = {});

/// Replaces variables everywhere in `document`, and removes their declarations. Unlike
/// `render_template`, this decides no condition. Other variables, the order and the other blocks'
/// comments stay. Takes time linear in the size of the result.
///
///     fill_variables(doc, {{"env", "prod"}});  // "${var.env}-db" becomes "prod-db"
///
/// @param values an object, map or struct with a value or an expression for each variable to
///   replace. Each is converted to its variable's type. References in `values` are not replaced.
///   An empty optional is no value, so its variable stays. The key `"//"` is skipped, and so is a
///   YAML key such as `x-base` or `defaults` that holds an anchor.
/// @param options can allow unknown keys
/// @throws Error for an unknown name at any depth, a wrong type, a validation that fails or cannot
///   be decided, a literal for a sensitive or ephemeral variable, or a reference that a loop would
///   capture. Also if a variable is used where it cannot be replaced, as in
///   `ignore_changes = [var.p]`, or if a C++ string in `document` or `values` has a reference; see
///   `as_is`. The document is then unchanged, and the error has `diagnostics` as for
///   `render_template`.
void fill_variables(Document& document, const ValueView& values,
                    const TemplateOptions& options = {});

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/templates/fill.ipp>
#endif
