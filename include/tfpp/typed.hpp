// SPDX-License-Identifier: BSL-1.0
#pragma once

/// The typed layer: the parts from which `tfpp gen` assembles a class for each resource type.
///
///     const auto web = aws::Instance("web").ami("ami-1").subnet_id(net.id());
///
/// In: C++ values, together with the name and type that a schema gives their argument. Out: calls
/// of the untyped setters, and references that know their type.
///
/// Generated headers include this file. Your own code needs only `dynamic_blocks` from it. This
/// layer never reads a schema; all that it knows comes from template arguments.
///
/// @see docs/typed-classes.md

#include <tfpp/tfpp.hpp>
#include <tfpp/typed/argument.hpp>
#include <tfpp/typed/block.hpp>
#include <tfpp/typed/blocks_argument.hpp>
#include <tfpp/typed/designators.hpp>
#include <tfpp/typed/function.hpp>
#include <tfpp/typed/reference.hpp>
