// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/language/hcl/body_parser.hpp>
#include <tfpp/impl/load/data/data_builder.hpp>
#include <tfpp/impl/load/hcl_constants.hpp>
#include <tfpp/impl/load/json/messages.hpp>
#include <tfpp/impl/load/json/relaxed.hpp>
#include <tfpp/impl/load/json/scanner.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Parses a settings file in JSON or native syntax into one literal value. Unlike the loaders of
/// documents, it quotes no value in its messages.
class DataParser {
 public:
  explicit DataParser(DataText& file) noexcept : file_(file), out_(file) {}

  void parse_json() {
    const std::string_view why_json =
        ends_in_any_case(file_.name(), ".json") && file_.starts_like_json()
            ? ""
            : "unless its name ends in .yaml, .csv or .tfvars, the file must be JSON: ";
    if (const std::size_t at = blank_comments_and_trailing_commas(file_.contents()); at != none)
      return file_.report_syntax(at,
                                 joined({why_json, "this comment is not closed; end it with */"}));
    if (!file_.check_encoding()) return;
    const JsonScan scan = scan_json(file_.contents(), JsonRoot::any_value);
    // Later errors in JSON mostly follow from the first.
    if (!scan.problems.empty())
      return file_.report_syntax(scan.problems[0].mistake,
                                 joined({why_json, explain(scan.problems[0])}));
    for (const JsonToken& token : scan.tokens) {
      const bool opens =
          token.type == JsonTokenType::object_begin || token.type == JsonTokenType::array_begin;
      if (opens && out_.depth() == max_depth) {
        return file_.report_syntax(token.begin,
                                   joined({"lists and objects are nested more than ",
                                           std::to_string(max_depth), " deep; flatten the data"}));
      }
      append(token);
    }
  }

  void parse_native() {
    if (!file_.check_encoding()) return;
    file_.contents() += '\n';  // A heredoc ends only with its line.
    out_.open(Tag::object, 0);
    BodyParser parser(*this);
    parser.read_file(file_.contents());
    out_.close();
    for (const SyntaxProblem& problem : parser.problems()) {
      const Finding finding = native_syntax_finding(problem);
      file_.report_syntax(problem.offset, joined({finding.summary, ". ", finding.detail}));
    }
  }

  // The events of `BodyParser`.

  void argument(const HclArgument& item) {
    if (blocks_ != 0) return;
    out_.append_key(item.name.in(file_.contents()), item.name.begin);
    append(item, item.tree.root());
  }
  void open_block(const HclBlockHead& head) {
    if (blocks_++ != 0) return;
    out_.append_key(head.type.in(file_.contents()), head.type.begin);
    out_.append_invalid(head.type.begin, "a settings file has no blocks; write name = { ... }");
  }
  void close_block(std::size_t /*end*/) noexcept { --blocks_; }

 private:
  static constexpr std::size_t none = std::string_view::npos;

  void check_surrogates(std::string_view quoted, std::size_t offset) {
    for (std::size_t at = 0; (at = quoted.find('\\', at)) != none;) {
      const JsonCharacter character = read_json_character(quoted.substr(at));
      if (character.is_replaced) {
        return file_.report_syntax(offset + at,
                                   "a \\u escape is half of a surrogate pair; add the other half, "
                                   "or write the character itself");
      }
      at += character.size;
    }
  }

  /// Replaces the scanner's details that quote a word of the text.
  [[nodiscard]] std::string explain(const JsonProblem& problem) const {
    const std::string_view remedy = discreet_remedy(problem.cause);
    if (remedy.empty()) return joined({problem.summary, ". ", problem.detail});
    if (problem.cause != Cause::missing_colon && problem.cause != Cause::missing_comma)
      return std::string(remedy);
    const std::string stray = problem.mistake < file_.contents().size()
                                  ? remedy_for_stray(file_.contents(), problem.mistake)
                                  : std::string();
    return joined({remedy, stray.empty() ? "" : ". ", stray});
  }

  void append(const JsonToken& token) {
    using enum JsonTokenType;
    if (token.type == object_end || token.type == array_end) return out_.close();
    if (token.type == object_begin) return out_.open(Tag::object, token.begin);
    if (token.type == array_begin) return out_.open(Tag::list, token.begin);
    const std::string_view word = TextSpan{token.begin, token.end}.in(file_.contents());
    if (token.type == name || token.type == string) check_surrogates(word, token.begin);
    if (token.type == name) return out_.append_key(decode_json_string(word), token.begin);
    if (token.type == number) return out_.append_number(word, token.begin);
    NodeEncoder& nodes = out_.at(token.begin);
    if (token.type == string) {
      nodes.string(decode_json_string(word));
    } else if (word == "null") {
      nodes.null(LoadedForm::literal);
    } else {
      nodes.boolean(word == "true", LoadedForm::literal);
    }
  }

  void append(const HclArgument& item, const SyntaxNode& node) {
    const TextSpan span = item.extent(node).inner;
    const bool has_keys = node.kind() == SyntaxKind::object;
    if (!has_keys && node.kind() != SyntaxKind::tuple) return append_constant(node, span);
    out_.open(has_keys ? Tag::object : Tag::list, span.begin);
    for (SyntaxNode::Iterator child = node.begin(); child != node.end(); ++child) {
      if (has_keys) {
        const SyntaxNode key = *child;
        ++child;
        if (!append_native_key(key, item.extent(key).inner)) continue;
      }
      append(item, *child);
    }
    out_.close();
  }

  bool append_native_key(const SyntaxNode& key, TextSpan span) {
    if (key.kind() == SyntaxKind::text) {
      out_.append_key(key.text(), span.begin);
      return true;
    }
    // The template converts the key to a string.
    const std::optional<Value> name =
        compute(joined({"\" ${~", span.in(file_.contents()), "\n}\""}));
    if (name) {
      out_.append_key(node_of(*name).text(), span.begin);
    } else {
      file_.report_syntax(span.begin,
                          "a key must be a name or a constant; put it in double quotes");
    }
    return name.has_value();
  }

  void append_constant(const SyntaxNode& node, TextSpan span) {
    const SyntaxKind kind =
        node.op() == SyntaxOperator::negate && (*node.begin()).kind() == SyntaxKind::number
            ? SyntaxKind::number
            : node.kind();
    const bool is_literal = kind == SyntaxKind::null || kind == SyntaxKind::boolean ||
                            kind == SyntaxKind::number || kind == SyntaxKind::text;
    const std::optional<Value> value = is_literal
                                           ? std::optional<Value>(Value(LiteralSyntax{node}))
                                           : compute(joined({span.in(file_.contents()), "\n"}));
    if (!value) {
      return out_.append_invalid(
          span.begin,
          "expected an exact constant, without references and function calls; "
          "put a string in double quotes, and write a literal ${ as $${");
    }
    file_.place_next(span.begin);
    file_.tape().append(node_of(*value));
    out_.note_depth(node_of(*value).depth());
  }

  std::optional<Value> compute(std::string_view source) {
    std::vector<EvaluationProblem> problems;
    return compute_constant(source, budget_, problems);
  }

  DataText& file_;
  DataBuilder out_;
  /// The number of open blocks.
  std::size_t blocks_ = 0;
  EvaluationBudget budget_{};
};

}  // namespace tfpp::detail
