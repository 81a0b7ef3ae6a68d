// SPDX-License-Identifier: BSL-1.0
#pragma once

/// The parts from which `tfpp gen` assembles a class for each resource type.
///
///     const auto web = aws::Instance("web").ami("ami-1").subnet_id(net.id());
///
/// A typed setter checks its value against the type that the schema gives the argument, and calls
/// the untyped setter. A typed reference knows its type too.
///
/// Generated headers include this file. Your own code needs only `dynamic_blocks` from it.
///
/// @see docs/typed-classes.md

#include <tfpp/api/document/typed/argument.hpp>
#include <tfpp/api/document/typed/block.hpp>
#include <tfpp/api/document/typed/blocks_argument.hpp>
#include <tfpp/api/document/typed/designators.hpp>
#include <tfpp/api/document/typed/function.hpp>
#include <tfpp/api/document/typed/reference.hpp>
#include <tfpp/tfpp.hpp>
