// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

/// Forward declarations of tfpp's main types. This header includes no standard header.
namespace tfpp {

class Error;
class Expr;
struct ExprView;
struct Expansion;
class ValueSink;
template <bool Expressions>
class BasicView;
/// A non-owning parameter type for any value that an argument can have.
using ValueView = BasicView<true>;
/// Like `ValueView`, but does not accept expressions.
using LiteralView = BasicView<false>;
class Value;
class Object;
class Type;
class Name;
class Body;
class Block;
class Document;
class ValueReader;  // Include <tfpp/access.hpp> to use it.
class BlockView;    // Include <tfpp/access.hpp> to use it.
struct ArgumentView;
struct BlockReference;
struct RenameOptions;
class Schemas;

}  // namespace tfpp
