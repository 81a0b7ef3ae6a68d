// SPDX-License-Identifier: BSL-1.0
// Evaluates expressions.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/evaluate/arithmetic.ipp>
#include <tfpp/impl/evaluate/budget.ipp>
#include <tfpp/impl/evaluate/conditional.ipp>
#include <tfpp/impl/evaluate/convert.ipp>
#include <tfpp/impl/evaluate/equality.ipp>
#include <tfpp/impl/evaluate/evaluator.ipp>
#include <tfpp/impl/evaluate/loops.ipp>
#include <tfpp/impl/evaluate/mismatch.ipp>
#include <tfpp/impl/evaluate/number.ipp>
#include <tfpp/impl/evaluate/operators.ipp>
#include <tfpp/impl/evaluate/refinements.ipp>
#include <tfpp/impl/evaluate/set_order.ipp>
#include <tfpp/impl/evaluate/steps.ipp>
#include <tfpp/impl/evaluate/syntax_place.ipp>
#include <tfpp/impl/evaluate/templates.ipp>
#include <tfpp/impl/evaluate/type.ipp>
#include <tfpp/impl/evaluate/unify.ipp>
#include <tfpp/impl/evaluate/value.ipp>
#include <tfpp/impl/evaluate/without_calls.ipp>
#include <tfpp/impl/features/functions/evaluator/argument_rules.ipp>
#include <tfpp/impl/features/functions/evaluator/evaluate.ipp>
#include <tfpp/impl/features/functions/evaluator/provider_functions.ipp>
#include <tfpp/impl/features/functions/evaluator/type_constraint.ipp>
#include <tfpp/impl/features/functions/evaluator/value_evaluator.ipp>
#include <tfpp/impl/features/templates/example_values.ipp>
