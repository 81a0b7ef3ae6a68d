// SPDX-License-Identifier: BSL-1.0
// Evaluates expressions.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/meaning/evaluate/argument_rules.ipp>
#include <tfpp/impl/meaning/evaluate/arithmetic.ipp>
#include <tfpp/impl/meaning/evaluate/budget.ipp>
#include <tfpp/impl/meaning/evaluate/conditional.ipp>
#include <tfpp/impl/meaning/evaluate/convert.ipp>
#include <tfpp/impl/meaning/evaluate/equality.ipp>
#include <tfpp/impl/meaning/evaluate/evaluate.ipp>
#include <tfpp/impl/meaning/evaluate/evaluator.ipp>
#include <tfpp/impl/meaning/evaluate/example_values.ipp>
#include <tfpp/impl/meaning/evaluate/loops.ipp>
#include <tfpp/impl/meaning/evaluate/mismatch.ipp>
#include <tfpp/impl/meaning/evaluate/number.ipp>
#include <tfpp/impl/meaning/evaluate/operators.ipp>
#include <tfpp/impl/meaning/evaluate/provider_functions.ipp>
#include <tfpp/impl/meaning/evaluate/refinements.ipp>
#include <tfpp/impl/meaning/evaluate/set_order.ipp>
#include <tfpp/impl/meaning/evaluate/steps.ipp>
#include <tfpp/impl/meaning/evaluate/syntax_place.ipp>
#include <tfpp/impl/meaning/evaluate/templates.ipp>
#include <tfpp/impl/meaning/evaluate/type.ipp>
#include <tfpp/impl/meaning/evaluate/type_constraint.ipp>
#include <tfpp/impl/meaning/evaluate/unify.ipp>
#include <tfpp/impl/meaning/evaluate/value.ipp>
#include <tfpp/impl/meaning/evaluate/value_evaluator.ipp>
#include <tfpp/impl/meaning/evaluate/without_calls.ipp>
