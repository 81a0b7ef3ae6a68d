// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/text/key_text.hpp>
#include <tfpp/impl/document/tape/tape.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>
#include <tfpp/impl/load/loaded_form.hpp>
#include <tfpp/impl/load/template_scan.hpp>

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Appends names and JSON strings to a tape. Text that needed no decoding is copied straight from
/// the source.
class StringEncoder {
 public:
  /// @param source The text being loaded. Most strings point into it.
  StringEncoder(Tape& tape, std::string_view source) noexcept
      : tape_(tape),
        begin_(address(source.data())),
        padded_(source.size() < text::wide_padding ? 0 : source.size() - text::wide_padding) {}

  /// Returns whether `text` points into the source and is followed by readable padding. Such a
  /// string had no escapes. Unsigned wraparound lets one comparison check both bounds.
  [[nodiscard]] bool is_in_source(std::string_view text) const noexcept {
    return address(text.data()) + text.size() - begin_ <= padded_;
  }

  /// Starts an argument. Append its value next.
  /// @param hash The `text::hash` of the name.
  void append_argument(std::string_view name, std::uint32_t hash, grammar::Reading reading,
                       std::uint8_t flags) {
    const auto aux =
        static_cast<std::uint16_t>(static_cast<unsigned>(reading) | (hash & 0xFFU) << 8);
    append_node(Node{Tag::argument, flags, aux, node_size(name.size())}, name);
  }

  /// The fast path: appends a string that has no escapes or markers. Returns false, and appends
  /// nothing, for any other string.
  bool append_plain(std::string_view text) {
    if (!is_in_source(text)) [[unlikely]]
      return false;
    // The copy may alias anything, so members would be loaded again after it.
    Tape& tape = tape_;
    char* const out = tape.reserve(sizeof(Node) + text.size() + text::wide_padding);
    const std::size_t end = tape.size() + sizeof(Node) + text.size();
    if (!text::copy_unescaped_padded<true>(out + sizeof(Node), text.data(), text.size()))
      return false;
    write_node(out, text_node(text));
    tape.truncate(end);
    return true;
  }

  /// Appends a UTF-8 string. For an invalid template, appends it verbatim and returns false.
  bool append(std::string_view text, LoadedForm form) {
    constexpr std::uint8_t all = text::json_escape | text::template_escape;
    switch (form) {
      case LoadedForm::native:
        append_expression(text, 0);
        return true;
      case LoadedForm::raw:
        append_raw(text);
        return true;
      case LoadedForm::template_text:
        return append_template(text);
      default:
        break;
    }
    const std::size_t at = tape_.size();
    const std::uint8_t needs = append_node<all>(text_node(text), text);
    if (form == LoadedForm::literal || (needs & text::template_escape) == 0) return true;
    tape_.truncate(at);
    append_raw(text);
    return true;
  }

  /// Returns the syntax errors of the most recent invalid template.
  [[nodiscard]] const std::vector<SyntaxProblem>& problems() const noexcept { return problems_; }

 private:
  static std::uintptr_t address(const char* at) noexcept {
    return reinterpret_cast<std::uintptr_t>(at);
  }
  /// The size fits because `JsonHandler` limits the length of strings.
  static Node text_node(std::string_view text) noexcept {
    return {Tag::text, 0, 0, static_cast<std::uint32_t>(text.size())};
  }

  /// Appends a node with unmodified text. Returns which of the escapes in `Sought` it needs.
  /// @throws Error if the text is not UTF-8.
  template <std::uint8_t Sought = text::json_escape>
  std::uint8_t append_node(Node node, std::string_view text) {
    if (is_in_source(text)) [[likely]]
      return tape_.append_json_text<Sought>(node, text);
    const std::size_t at = tape_.size();
    tape_.append_scanned<Sought>(node, text);
    return read_node(tape_.bytes_at(at)).flags & Sought;
  }

  void append_raw(std::string_view text) {
    append_node({Tag::text, ValueFlag::verbatim, 0, node_size(text.size())}, text);
  }

  void append_expression(std::string_view text, std::uint8_t flags) {
    append_node({Tag::expression, flags, static_cast<std::uint16_t>(Precedence::primary),
                 node_size(text.size())},
                text);
  }

  /// Appends a template whose markers are all escaped as plain text, so `$${` becomes `${`.
  TFPP_NOINLINE void append_unescaped(std::string_view text) {
    char* const begin = tape_.reserve(sizeof(Node) + text.size()) + sizeof(Node);
    char* out = begin;
    std::size_t done = 0;
    const auto copy = [&](std::size_t end) {
      text::copy_text(out, text.data() + done, end - done);
      out += end - done;
    };
    for (std::size_t at = 0; (at = text.find('{', at)) != std::string_view::npos; ++at) {
      const bool is_escape = at >= done + 2 && text[at - 1] == text[at - 2] &&
                             (text[at - 1] == '$' || text[at - 1] == '%');
      if (!is_escape) continue;
      copy(at - 1);
      done = at;
    }
    copy(text.size());
    const std::string_view plain(begin, static_cast<std::size_t>(out - begin));
    Node node = text_node(plain);
    node.flags = text::scan_padded(plain);
    write_node(begin - sizeof node, node);
    tape_.advance(sizeof node + plain.size());
  }

  bool append_template(std::string_view text) {
    const bool is_unescaped = is_in_source(text);
    if (is_unescaped && TemplateScan::is_short_reference(text)) {
      append_expression(text.substr(2, text.size() - 3), 0);
      return true;
    }
    switch (TemplateScan::classify(text, is_unescaped)) {
      case TemplateScan::Kind::plain_text:
        append_node<text::json_escape>(text_node(text), text);
        return true;
      case TemplateScan::Kind::escaped_text:
        append_unescaped(text);
        return true;
      case TemplateScan::Kind::reference:
        append_expression(text.substr(2, text.size() - 3), 0);
        return true;
      case TemplateScan::Kind::references:
        append_expression(text, ExpressionFlag::is_template);
        return true;
      case TemplateScan::Kind::complex:
        break;
    }
    return append_parsed_template(text);
  }

  TFPP_NOINLINE bool append_parsed_template(std::string_view text) {
    check_syntax_size(text);
    if (parser_ == nullptr) parser_ = std::make_unique<ReusedParser>();
    if (parser_->accepts(text)) {
      append_expression(text, ExpressionFlag::is_template);
      return true;
    }
    append_raw(text);
    problems_.assign(parser_->parser.problems().begin(), parser_->parser.problems().end());
    return false;
  }

  /// Keeps its buffers from one template to the next.
  struct ReusedParser {
    SyntaxTree tree{};
    Parser parser{tree};
    /// Recent valid templates, by hash. Generated blocks repeat the same expressions.
    std::array<std::string, 64> valid{};

    /// Returns whether `text`, which is not empty, is valid. If not, `parser` has its problems.
    bool accepts(std::string_view text) {
      constexpr std::size_t longest_kept = 1024;
      std::string& known = valid[text::hash(text) % valid.size()];
      if (known == text) return true;
      parser.read_template(text);
      if (parser.problems().empty() && text.size() <= longest_kept) known = text;
      return parser.problems().empty();
    }
  };

  Tape& tape_;
  std::unique_ptr<ReusedParser> parser_{};
  std::uintptr_t begin_;
  /// Strings that end at or before this source offset are followed by readable padding.
  std::size_t padded_;
  std::vector<SyntaxProblem> problems_{};
};

}  // namespace tfpp::detail
