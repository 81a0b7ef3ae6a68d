// SPDX-License-Identifier: BSL-1.0
#pragma once

// The name that <tfpp/evaluate.hpp> had for a problem in release 0.1.

#include <tfpp/compat/macros.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/evaluate/scope.hpp>

namespace tfpp {
inline namespace v1 {

using EvaluationFault TFPP_DEPRECATED("EvaluationProblem") = EvaluationProblem;

}  // namespace v1
}  // namespace tfpp
