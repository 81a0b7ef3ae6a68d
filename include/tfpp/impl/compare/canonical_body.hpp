// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/compare/body_parts.hpp>
#include <tfpp/impl/compare/canonical_form.hpp>

#include <string>

namespace tfpp::detail {

/// Encodes a block as canonical bytes. Blocks with the same bytes are equal. The converse does not
/// hold, because a provider's nested block and the equivalent value have different encodings.
template <class Tree = SyntaxTree>
class CanonicalBody {
 public:
  /// Appends the encoding. Takes O(n log n) time and recurses once per level of nesting.
  static void append(std::string& out, BlockRef block, bool with_comments) {
    BodyParts parts(with_comments);
    parts.add_block(block);
    parts.sort();
    out += '<';
    CanonicalForm<Tree>::append_sized(out, describe_block(block));
    for (const CommentLines::Line& line : parts.comments().lines()) {
      out += '#';
      if (line.value) {
        CanonicalForm<Tree>::append(out, line.value, grammar::Reading::literal_data);
      } else {
        CanonicalForm<Tree>::append_sized(out, line.with_path());
      }
    }
    for (const BodyPart& part : parts.parts()) {
      out += part.generates() ? '*' : '=';
      CanonicalForm<Tree>::append_sized(out, part.name);
      if (const BlockRef nested = part.at.as_block()) {
        append(out, nested, with_comments);
      } else {
        CanonicalForm<Tree>::append(out, part.at.as_value(), part.reading,
                                    part.is_ordered_in(block.row()));
      }
    }
    out += '>';
  }
};

}  // namespace tfpp::detail
