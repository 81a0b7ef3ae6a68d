// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/compare/canonical_form.hpp>
#include <tfpp/impl/compare/report/json_source.hpp>
#include <tfpp/impl/compare/report/reported_value.hpp>
#include <tfpp/impl/compare/secret_reads.hpp>
#include <tfpp/impl/compare/secrets/secret_nodes.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/language/credentials/secret_lines.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Sets the key of a member to a string.
inline void set_key(ReportedValue& member, std::string_view name) {
  if (text::is_bare_key(name)) {
    member.key = name;
  } else {
    text::append_quoted(member.key, name);
  }
  append_step(member.step, name);
}

/// Converts a parsed expression to a `ReportedValue`.
class ReportedExpression {
 public:
  /// @param secret, node If `secret` is not null, its pieces of `node` are hidden.
  explicit ReportedExpression(const SyntaxTree& tree, const SecretNodes* secret = nullptr,
                              NodeRef node = {}) noexcept
      : tree_(tree), secret_(secret), node_(node) {}

  /// @param has_password Whether the expression is a text with a password.
  /// @param copies If not null, the secrets of which that text has a copy.
  [[nodiscard]] ReportedValue root(bool has_password = false,
                                   const SecretFilter* copies = nullptr) const {
    const SyntaxNode node = tree_.root();
    if (!has_password) return of(node);
    ReportedValue value = as_a_whole(node);
    value.copies = copies;
    if (!is_text(node) || has_secret(node)) {
      value.hide();
    } else if (!read_json_text(node, value, /*has_password=*/true)) {
      hide_secret_lines(value);
      if (secret_ != nullptr) value.own_secret_reads = secret_reads_in(node, *secret_);
    }
    return value;
  }

  /// Sets the key of a member to this expression.
  void set_as_key_of(ReportedValue& member) const { set_computed_key(member, tree_.root()); }

  /// Converts the compact JSON of a `Change`. Any other text is printed as it is.
  static ReportedValue of_json(std::string_view json);

 private:
  using Kind = ReportedValue::Kind;
  class JsonReader;

  static bool is_text(const SyntaxNode& node) noexcept {
    return node.kind() == SyntaxKind::text || node.kind() == SyntaxKind::template_text;
  }

  [[nodiscard]] bool is_secret(const SyntaxNode& node) const {
    return secret_ != nullptr && secret_->pieces.contains({node_, node.index()});
  }
  [[nodiscard]] bool has_secret(const SyntaxNode& node) const {
    bool found = false;
    if (secret_ != nullptr && secret_->has_pieces_in(node_))
      visit(node, [&](const SyntaxNode& part) { found |= is_secret(part); });
    return found;
  }

  [[nodiscard]] std::string printed(const SyntaxNode& node) const {
    std::string out;
    SyntaxPrinter(out, tree_).print(node);
    return out;
  }

  [[nodiscard]] ReportedValue of(const SyntaxNode& node) const {
    const SyntaxKind kind = node.kind();
    if (kind == SyntaxKind::object || kind == SyntaxKind::tuple || kind == SyntaxKind::call) {
      ReportedValue value = kind == SyntaxKind::object ? object(node) : sequence(node);
      hash_parts(value);
      if (is_secret(node)) value.hide();
      return value;
    }
    ReportedValue value = as_a_whole(node);
    if (has_secret(node)) {
      value.hide();
    } else if (is_text(node)) {
      read_json_text(node, value, /*has_password=*/false);
    } else if (kind == SyntaxKind::conditional || kind == SyntaxKind::postfix ||
               kind == SyntaxKind::for_tuple || kind == SyntaxKind::for_object) {
      add_operands(node, value);
    }
    if (value.parts.empty() && secret_ != nullptr)
      value.own_secret_reads = secret_reads_in(node, *secret_);
    return value;
  }

  [[nodiscard]] ReportedValue as_a_whole(const SyntaxNode& node) const {
    std::string form;
    CanonicalForm<>::append(form, node);
    ReportedValue value{.hash = fnv1a(form), .hcl = printed(node)};
    if (is_text(node)) {
      value.kind = Kind::text;
      SyntaxPrinter(value.text, tree_).print_template(node);
    }
    return value;
  }

  [[nodiscard]] ReportedValue sequence(const SyntaxNode& node) const {
    ReportedValue value{.kind = Kind::list};
    if (node.kind() == SyntaxKind::call)
      value = {.kind = Kind::call, .text = std::string(node.text()), .expands = node.expands()};
    for (const SyntaxNode part : node) value.parts.push_back(of(part));
    return value;
  }

  [[nodiscard]] ReportedValue object(const SyntaxNode& node) const {
    ReportedValue value{.kind = Kind::object};
    for (SyntaxNode::Iterator at = node.begin(); at != node.end(); ++at) {
      const SyntaxNode key = *at;
      value.parts.push_back(of(*++at));
      set_computed_key(value.parts.back(), key);
    }
    return value;
  }

  void set_computed_key(ReportedValue& member, const SyntaxNode& key) const {
    if (key.kind() == SyntaxKind::text) return set_key(member, key.text());
    const std::string source = printed(key);
    member.key = is_text(key) ? source : joined({"(", source, ")"});
    member.step = joined({"[", source, "]"});
  }

  /// Steps and the names of loop variables are no values, so they go into `text`.
  void add_operands(const SyntaxNode& node, ReportedValue& value) const {
    value.kind = node.kind() == SyntaxKind::conditional ? Kind::conditional : Kind::composite;
    value.text = {static_cast<char>(node.kind()), static_cast<char>(node.flags())};
    for (const SyntaxNode part : node) {
      const bool is_step = node.kind() == SyntaxKind::postfix && !value.parts.empty();
      if (is_step || part.kind() == SyntaxKind::name) {
        CanonicalForm<>::append(value.text, part);
      } else {
        value.parts.push_back(of(part));
      }
    }
    // Only printing the parts one by one would hide a secret in JSON that one of them holds.
    if (value.has_secret()) value.hide();
  }

  static void hide_secret_lines(ReportedValue& value) {
    auto lines = without_secret_lines({}, value.text, {false, true}, value.copies);
    if (!lines || !value.is_script()) return value.hide();
    value.unscreened_text = std::exchange(value.text, std::move(lines->second));
    value.hcl = hidden_text;
  }

  /// If the text is a JSON object or array, turns `value` into a call of `jsonencode`.
  bool read_json_text(const SyntaxNode& node, ReportedValue& value, bool has_password) const;

  const SyntaxTree& tree_;
  const SecretNodes* secret_;
  NodeRef node_;
};

/// Converts JSON to a `ReportedValue`. Its strings become expressions, so that they equal the same
/// strings in a call of `jsonencode`.
class ReportedExpression::JsonReader {
 public:
  /// @param has_password Whether to search the text for secrets.
  /// @param copies If not null, the strings that have a copy of these secrets are hidden too.
  /// @param secret If not null, it says which references yield a secret.
  JsonReader(JsonSource& source, bool has_password, const SecretFilter* copies = nullptr,
             const SecretNodes* secret = nullptr)
      : source_(source), copies_(copies), secret_(secret) {
    if (!has_password) return;
    is_secret_.resize(source.source().size());
    SecretLines lines(source.source());
    for (const std::string_view one : lines.with_suspects().values()) {
      const auto begin = static_cast<std::size_t>(one.data() - source.source().data());
      for (std::size_t at = begin; at < begin + one.size(); ++at) is_secret_[at] = true;
    }
  }

  /// Returns false if the source is not valid, or if its parts would take too much memory.
  bool read_all(ReportedValue& value) { return read(source_.next(), value, 0) && source_.at_end(); }

 private:
  using Token = JsonSource::Token;
  static constexpr std::size_t deepest = 64;
  /// In a text of this many bytes, the collections up to the second size are folded.
  static constexpr std::size_t large_text = std::size_t{1} << 16U;
  static constexpr std::size_t small_collection = 4096;
  /// A longer collection needs this many bytes for each part, or its text is not read as JSON.
  static constexpr std::size_t long_collection = 10'000;
  static constexpr std::size_t least_bytes_of_part = 32;

  [[nodiscard]] bool is_secret(const Token& token) const {
    if (is_secret_.empty()) return false;
    for (std::size_t at = token.begin; at < token.end; ++at)
      if (is_secret_[at]) return true;
    if (has_password(token.hcl)) return true;
    if (copies_ == nullptr) return false;
    const std::string source = source_.source().substr(token.begin, token.end - token.begin);
    return copies_->has_copy(source) ||
           (token.kind == '"' && copies_->has_copy(decode_json_string(source)));
  }

  bool read(const Token& token, ReportedValue& value, std::size_t depth) {
    bool has_secret_key = false;
    if (token.kind == '{' || token.kind == '[') {
      value.kind = token.kind == '{' ? Kind::object : Kind::list;
      if (depth == deepest || !read_parts(token, value, depth, has_secret_key)) return false;
      hash_parts(value);
      if (source_.source().size() >= large_text && !has_secret_key)
        fold(source_.read_since(token), value);
    } else if (!read_single(token, value)) {
      return false;
    }
    if (has_secret_key || is_secret(token)) value.hide();
    return true;
  }

  /// Replaces the parts of a collection with its `json`, if reading that alone gives them again.
  void fold(std::string_view json, ReportedValue& collection) const {
    const auto is_special = [](const ReportedValue& part) { return part.key == R"("//")"; };
    if (json.size() > small_collection || json.contains("${") || source_.has_templates() ||
        collection.has_secret() || !collection.has_literal() || collection.needs_several_lines() ||
        collection.has(is_special))
      return;
    collection.parts = {};
    collection.text = json;
    collection.read_folded = [](const ReportedValue& folded) {
      JsonSource source(folded.text, /*has_templates=*/false);
      ReportedValue whole{.key = folded.key, .step = folded.step};
      JsonReader(source, /*has_password=*/false).read_all(whole);
      return whole;
    };
  }

  bool read_single(const Token& token, ReportedValue& value) {
    const ParsedSyntax parsed = parse_expression(token.hcl);
    if (token.hcl.empty() || !parsed.ok()) return false;
    value = ReportedExpression(parsed.tree(), secret_).root();
    if (token.kind == '"' && value.kind != Kind::text && !value.is_json_text &&
        !source_.has_templates()) {
      // Such a string is no number or bool, whatever the interpolation yields.
      value.is_in_json_string = true;
      value.hash = ~value.hash;
    }
    if (token.kind != '$') return true;
    // Without quotes, an interpolation yields JSON, and not a string.
    if (value.kind == Kind::call && value.text == "jsonencode" && value.parts.size() == 1) {
      ReportedValue encoded = std::move(value.parts[0]);
      value = std::move(encoded);
    } else {
      value = reported_word(joined({"${", value.one_line(), "}"}));
    }
    return true;
  }

  bool read_parts(const Token& opening, ReportedValue& value, std::size_t depth,
                  bool& has_secret_key) {
    const char closing = value.kind == Kind::object ? '}' : ']';
    Token token = source_.next();
    if (token.kind == closing) return true;
    while (true) {
      ReportedValue part;
      if (value.kind == Kind::object) {
        has_secret_key = has_secret_key || is_secret(token);
        if (!read_member(token, part, depth)) return false;
      } else if (!read(token, part, depth + 1)) {
        return false;
      }
      value.parts.push_back(std::move(part));
      if (value.parts.size() > long_collection &&
          source_.read_since(opening).size() < least_bytes_of_part * value.parts.size())
        return false;
      token = source_.next();
      if (token.kind != ',') return token.kind == closing;
      token = source_.next();
    }
  }

  bool read_member(const Token& key, ReportedValue& member, std::size_t depth) {
    if (key.kind != '"' || source_.next().kind != ':') return false;
    const ParsedSyntax parsed = parse_expression(key.hcl);
    if (!parsed.ok() || !read(source_.next(), member, depth + 1)) return false;
    ReportedExpression(parsed.tree()).set_as_key_of(member);
    if (member.is_collection() && names_credential(parsed.tree().root().text()) &&
        member.has(is_literal))
      member.hide();
    return true;
  }

  static bool is_literal(const ReportedValue& value) {
    return value.is_folded() ? value.unfolded().has(is_literal) : value.kind == Kind::text;
  }

  JsonSource& source_;
  const SecretFilter* copies_;
  const SecretNodes* secret_;
  /// For each byte of the source. It is empty if the text has no password.
  std::vector<bool> is_secret_{};
};

inline bool ReportedExpression::read_json_text(const SyntaxNode& node, ReportedValue& value,
                                               bool has_password) const {
  const std::size_t first = value.text.find_first_not_of(" \t\r\n");
  if (first == std::string::npos || (value.text[first] != '{' && value.text[first] != '['))
    return false;
  JsonSource source(tree_, node);
  ReportedValue decoded;
  if (!JsonReader(source, has_password, value.copies, secret_).read_all(decoded)) return false;
  // A short array such as "[1]" may not be meant as JSON, and is clear as it is.
  if (!has_password && value.text.find_first_of("\"\n") == std::string::npos) return false;
  if (has_password && !decoded.has_secret()) return false;
  value = {.kind = Kind::call, .hash = value.hash, .text = "jsonencode", .is_json_text = true};
  value.parts.push_back(std::move(decoded));
  return true;
}

inline ReportedValue ReportedExpression::of_json(std::string_view json) {
  JsonSource source(json, /*has_templates=*/true);
  ReportedValue value;
  if (JsonReader(source, /*has_password=*/false).read_all(value)) return value;
  return reported_word(json);
}

}  // namespace tfpp::detail
