// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/compare/body_comparison.hpp>
#include <tfpp/impl/document/write/data_blocks.hpp>

namespace tfpp::detail {

/// Compares the bodies of two blocks of one type. Documents, views and blocks all use it, so they
/// agree on what is equal.
struct BlockComparison {
  /// Reports the differences to the listener of `bodies`.
  template <class Listener>
  static bool compare(BodyComparison<Listener>& bodies, BlockRef a, BlockRef b) {
    return are_written_alike(a, b, bodies.with_comments()) || have_same_body(bodies, a, b);
  }

  /// Like `compare`, but takes both blocks as they are stored.
  template <class Listener>
  static bool have_same_body(BodyComparison<Listener>& bodies, BlockRef a, BlockRef b) {
    BodyParts x(bodies.with_comments());
    BodyParts y(bodies.with_comments());
    x.add_block(a);
    y.add_block(b);
    return bodies.bodies(x, y, a.row());
  }

 private:
  /// Data that is written as blocks equals those, although its comments are then on other items.
  static bool are_written_alike(BlockRef a, BlockRef b, bool with_comments) {
    const AttributeBlocks at = attributes_of(a);
    const DataBlocks data(Syntax::json);
    Tape copy_of_a;
    Tape copy_of_b;
    a = data.apply(a, at, copy_of_a);
    b = data.apply(b, at, copy_of_b);
    if (copy_of_a.empty() && copy_of_b.empty()) return false;
    NoListener silent;
    BodyComparison<NoListener> bodies(with_comments, silent);
    return have_same_body(bodies, a, b);
  }
};

}  // namespace tfpp::detail
