// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Marks a parameter, or the object of a member function, that what is returned refers to: clang
/// warns when the result outlives it.
#if defined(__clang__)
#define TFPP_LIFETIMEBOUND [[clang::lifetimebound]]
#else
#define TFPP_LIFETIMEBOUND
#endif

/// Names of tfpp's types without their definitions. Costs nothing to include.
namespace tfpp {
inline namespace v1 {

class Error;
class Expr;
struct ExprView;
struct Expansion;
class ValueSink;
template <bool Expressions>
class BasicView;
/// Anything that an argument may be set to, for the time of one call.
using ValueView = BasicView<true>;
/// As `ValueView`, without expressions.
using LiteralView = BasicView<false>;
class Value;
class Object;
class Type;
class Name;
class Body;
class Block;
class Document;
class ValueReader;
class BlockView;
struct ArgumentView;
struct BlockReference;
struct RenameOptions;

}  // namespace v1
}  // namespace tfpp
