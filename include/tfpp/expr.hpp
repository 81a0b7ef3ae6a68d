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

#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/api/document/expr/directives.hpp>
#include <tfpp/api/document/expr/functions.hpp>
#include <tfpp/api/document/expr/iteration.hpp>
#include <tfpp/api/document/expr/literal.hpp>
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/document/expr/reference.hpp>
#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/api/document/expr/template.hpp>
#include <tfpp/api/document/expr/typed.hpp>
#include <tfpp/api/document/expr/visit.hpp>
