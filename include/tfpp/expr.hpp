// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Expressions: building, parsing and inspecting them.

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
