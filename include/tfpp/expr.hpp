// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Building, parsing and inspecting Terraform expressions.
///
///     fn::length(var("zones")) * 2   // length(var.zones) * 2
///     tmpl("web-{}", var("env"))     // "web-${var.env}"
///     expr("var.a+1")                // var.a + 1
///
/// Start with `Expr` in expr/expr.hpp. Examples show the resulting expression in native syntax.
/// @see https://developer.hashicorp.com/terraform/language/expressions

#include <tfpp/expr/compare.hpp>
#include <tfpp/expr/directives.hpp>
#include <tfpp/expr/functions.hpp>
#include <tfpp/expr/iteration.hpp>
#include <tfpp/expr/literal.hpp>
#include <tfpp/expr/native.hpp>
#include <tfpp/expr/reference.hpp>
#include <tfpp/expr/references.hpp>
#include <tfpp/expr/template.hpp>
#include <tfpp/expr/typed.hpp>
#include <tfpp/expr/visit.hpp>
