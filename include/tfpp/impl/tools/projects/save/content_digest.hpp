// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/compare/canonical_form.hpp>
#include <tfpp/impl/compare/same_comments.hpp>
#include <tfpp/impl/language/hcl/comments.hpp>
#include <tfpp/load.hpp>

#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// A digest of a file's items and comments, which a change of layout leaves as it is.
class ContentDigest {
 public:
  /// Returns an empty string if the file could not be loaded in full.
  static std::string of(const Loaded& file) {
    if (!DocumentAccess::loss(file.partial()).empty()) return {};
    ContentDigest digest(file.partial(), static_cast<bool>(file));
    if (digest.may_have_number_key_ &&
        DocumentAccess::source(file.partial()).syntax == Syntax::native) {
      Source source = DocumentAccess::source(file.partial());
      source.keeps_number_keys = true;
      const Loaded again =
          load_source(std::move(source), file.partial().kind(), /*is_override=*/true);
      digest = ContentDigest(again.partial(), static_cast<bool>(file));
    }
    return fingerprint(digest.form_);
  }

 private:
  /// In the digests that manifests hold, the key `80` differs from the key `"80"`.
  using Form = CanonicalForm<SyntaxTree, /*ConvertsNumberKeys=*/false>;

  ContentDigest(const Document& file, bool is_valid) {
    add(is_valid ? "valid" : "invalid");
    BodyParts top(/*with_comments=*/true);
    top.add_items(header_of(file).items(), grammar::unplaced_body);
    top.add_items(tape_of(file).items(), grammar::unplaced_body);
    add_body(top);
  }

  void add(std::string_view text) { Form::append_sized(form_, text); }

  static bool comes_before(const BodyPart& a, const BodyPart& b) {
    if (a.name != b.name) return a.name < b.name;
    const auto has_address = [](const BodyPart& part) {
      return part.kind == BodyPart::Kind::block && !part.at.as_block().row().ordered &&
             part.at.as_block().row().uniqueness == grammar::Uniqueness::labels;
    };
    return has_address(a) && has_address(b) &&
           compare_labels(element_of(a.at.as_block()), element_of(b.at.as_block())) < 0;
  }

  void add_body(const BodyParts& body) {
    if (!body.comments().empty()) {
      for (const CommentLines::Line& line : lines_by_item(body)) {
        add(joined({"#", line.path, ":", without_outer_space(line.text)}));
        if (line.value) Form::append(form_, line.value, grammar::Reading::literal_data);
      }
    }
    PlainArray<BodyPart> parts = body.parts();
    sort(parts, comes_before);
    for (const BodyPart& part : parts) {
      add(part.name);
      form_ += static_cast<char>(part.kind);
      if (const BlockRef block = part.at.as_block()) {
        for (const ValueRef label : block.labels()) add(label.text());
        BodyParts inner(/*with_comments=*/true);
        inner.add_block(block);
        add_body(inner);
      } else {
        Form::append(form_, part.at.as_value(), part.reading, /*is_ordered=*/true);
        add_comments_in(part.at.as_value(), part.reading);
      }
    }
    add("}");
  }

  /// The comments inside an expression or a type are a part of its text.
  void add_comments_in(ValueRef value, grammar::Reading reading) {
    for (const MemberRef member : value.members())
      may_have_number_key_ |= member.key.text().find_first_of("0123456789") == 0;
    // An object whose keys turn out equal is loaded as one expression.
    may_have_number_key_ |= value.is_expression() && value.text().starts_with('{');
    if (value.is_compound())
      for (const ValueRef part : value.parts()) add_comments_in(part, reading);
    const bool is_source =
        value.is_expression() || (value.is_text() && reading == grammar::Reading::type_expression);
    if (!is_source || !has_layout(value.text())) return;
    const Lexer::Start start = value.is_expression() && value.is_template()
                                   ? Lexer::Start::template_text
                                   : Lexer::Start::expression;
    std::string lines;
    for (const TextSpan span : find_comments(value.text(), start)) {
      read_comment_text(lines, value.text(), span);
      add(without_outer_space(lines));
    }
  }

  std::string form_{};
  bool may_have_number_key_ = false;
};

}  // namespace tfpp::detail
