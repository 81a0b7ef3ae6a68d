// SPDX-License-Identifier: BSL-1.0
#pragma once

// The load layer turns Terraform's JSON syntax into documents.
//
// In: the tokens of a file, in order. Out: nodes appended to the document's tape, and findings
// located by token index. There is one pass and no intermediate JSON tree.
//
// The layer knows the grammar and any schemas, but not what references resolve to, or how a
// document is written back. Its four levels (values, properties, blocks, document) derive from each
// other so that the hot path reaches all of its state through one pointer.
//
// Follows https://developer.hashicorp.com/terraform/language/syntax/json

#include <tfpp/impl/base/prefetch.hpp>
#include <tfpp/impl/files/load/block_loader.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The top level of the loader: receives tokens, and determines whether each bracket opens a value,
/// a body, a level of labels or a list of blocks.
class DocumentLoader : public BlockLoader {
 public:
  /// The parser's depth limit. It leaves room for the blocks and labels around a value.
  static constexpr std::size_t max_open_brackets = max_depth + 64;
  static constexpr bool rejects_tokens = false;

  /// @param source The text being loaded.
  DocumentLoader(Document& document, std::string_view source, const LoadContext& context)
      : BlockLoader(document, source, context) {
    tape().reserve(expected_size(source));
  }

  void begin_object() { begin(Tag::object); }
  void begin_array() { begin(Tag::list); }
  void end_object() {
    next_token();
    if (in_value()) return end_value();
    close();
  }
  void end_array() { end_object(); }

  void name(std::string_view text) {
    next_token();
    // There is about one name per cache line, so this loads memory as fast as it is used.
    prefetch(text.data(), prefetch_distance);
    prefetch(tape().at(tape().size()), prefetch_distance);
    const Kind kind = top().kind;
    if (kind == Kind::object) {
      append_key(text);
    } else if (kind == Kind::body) {
      start_property(text);
    } else if (kind == Kind::labels) {
      start_label(text);
    }
  }

  void text(std::string_view text) {
    if (!begin_scalar(/*is_null=*/false)) return;
    append_text(text, scalar_form());
    end_scalar();
  }
  void number(std::string_view digits) {
    if (!begin_scalar(/*is_null=*/false)) return;
    append_number(digits, scalar_form());
    end_scalar();
  }
  void null() {
    if (!begin_scalar(/*is_null=*/true)) return;
    append_null(scalar_form());
    end_scalar();
  }
  void boolean(bool value) {
    if (!begin_scalar(/*is_null=*/false)) return;
    append_boolean(value, scalar_form());
    end_scalar();
  }

  /// Closes anything that a syntax error left open, and returns the findings.
  [[nodiscard]] std::vector<LoadProblem> finish() {
    drop_name_without_value();
    while (!frames().empty()) {
      if (in_value()) {
        end_value();
      } else {
        close();
      }
    }
    return std::move(reporter().findings());
  }

 private:
  static constexpr std::ptrdiff_t prefetch_distance = 2048;

  /// Estimates the tape size from a sample, to avoid growing the tape. Whitespace disappears, and
  /// node headers replace the punctuation.
  static std::size_t expected_size(std::string_view source) noexcept {
    const std::string_view head = source.substr(0, 4096);
    std::size_t solid = 0;
    for (const char c : head) solid += c == ' ' || c == '\n' ? 0U : 1U;
    return source.size() / (head.size() + 1) * solid / 4 * 7;
  }

  void drop_name_without_value() {
    if (frames().empty()) return;
    if (in_value()) return drop_key_without_value();
    const bool lacks_value = top().kind == Kind::body &&
                             property().type == PropertyType::argument &&
                             property().value_token == no_token;
    if (lacks_value) tape().truncate(property().at);
  }

  void begin(Tag tag) {
    next_token();
    if (in_value()) return open_value(tag, next_form(), top().is_open);
    if (!expects_value()) return open(tag == Tag::object);
    begin_property_value();
    open_value(tag, property().form, property().is_open);
  }

  /// Returns false, after handling the scalar, if no value belongs here.
  bool begin_scalar(bool is_null) {
    next_token();
    if (in_value()) return true;
    if (!expects_value()) [[unlikely]] {
      misplaced_scalar(is_null);
      return false;
    }
    begin_property_value();
    return true;
  }
  LoadedForm scalar_form() noexcept { return in_value() ? next_form() : property().form; }
  void end_scalar() {
    if (!in_value()) finish_property();
  }

  [[nodiscard]] bool expects_value() noexcept {
    return !frames().empty() && top().kind == Kind::body &&
           (property().type == PropertyType::argument || property().type == PropertyType::comment);
  }

  /// Handles a scalar where the structure calls for an object or an array.
  [[gnu::noinline]] void misplaced_scalar(bool is_null) {
    if (frames().empty()) return report_root();
    switch (top().kind) {
      case Kind::body:
        if (property().type == PropertyType::block) scalar_block(is_null, *property().row, 0);
        return;
      case Kind::labels:
        return scalar_block(is_null, *top().row, std::size_t{top().labels} + 1);
      case Kind::blocks:
        // An unused connection is not read, but it counts as a block.
        if (is_null ? top().row->content != grammar::Content::free_form
                    : top().row == &grammar::connection_block) {
          begin_block(*top().row, top().labels, top().token);
          if (!is_null) report_type(expected_body);

          return end_block();
        }
        [[fallthrough]];
      case Kind::body_parts:
      case Kind::label_parts:
        return report_type(expected_body);
      default:
        return;
    }
  }

  /// Handles a scalar in place of blocks, after `labels` labels. Null means no blocks.
  void scalar_block(bool is_null, const grammar::BlockType& row, std::size_t labels) {
    if (is_unknown_type(row)) {
      if (std::exchange(property().is_reserved_block, false) && !is_null)
        reporter().reserved_scalar(token());
      return;  // Any other unknown name has already been reported.
    }
    if (is_null) {
      if (labels < row.labels.size()) reporter().missing_label(row, labels, token());
      return;
    }
    report_type(joined(
        {"Expected an object, or an array of objects, containing the ", block_type(row),
         labels < row.labels.size() ? " blocks by label." : " blocks.",
         row.name.empty() ? " To create blocks from an expression, use a dynamic block." : ""}));
  }

  /// Opens a bracket that does not belong to a value.
  [[gnu::noinline]] void open(bool is_object) {
    if (frames().empty()) return open_file(is_object);
    switch (top().kind) {
      case Kind::body:
        return open_property(is_object);
      case Kind::body_parts:
        if (!is_object) return skip_misplaced();
        push(Kind::body).owns_body = false;
        return;
      case Kind::labels:
        return open_blocks(is_object, *top().row, std::size_t{top().labels} + 1);
      case Kind::label_parts: {
        if (!is_object) return skip_misplaced();
        const grammar::BlockType& row = *top().row;
        const std::uint8_t labels = top().labels;
        open_labels(Kind::labels, row, labels);
        return;
      }
      case Kind::blocks: {
        const grammar::BlockType& row = *top().row;
        const std::uint8_t labels = top().labels;
        if (!is_object && row.content == grammar::Content::free_form) return skip_misplaced();
        begin_block(row, labels, top().token);
        push(is_object ? Kind::body : Kind::body_parts).owns_body = true;
        return;
      }
      default:
        push(Kind::skipped);
    }
  }

  void open_file(bool is_object) {
    if (!is_object && holds_values(*context().file)) {
      report_type(context().file == &grammar::tfvars_file
                      ? "Variable values must be in a single JSON object."
                      : "Backend settings must be in a single JSON object.");
      push(Kind::skipped);
      return;
    }
    begin_file();
    push(is_object ? Kind::body : Kind::body_parts).owns_body = true;
  }

  void open_property(bool is_object) {
    if (property().type == PropertyType::block) return open_blocks(is_object, *property().row, 0);
    push(Kind::skipped);
  }

  /// Opens the bracket that follows a block type and its first `labels` labels.
  void open_blocks(bool is_object, const grammar::BlockType& row, std::size_t labels) {
    const auto count = static_cast<std::uint8_t>(labels);
    if (labels < row.labels.size()) {
      return open_labels(is_object ? Kind::labels : Kind::label_parts, row, count);
    }
    if (is_object) {
      begin_block(row, labels, token());
      push(Kind::body).owns_body = true;
      return;
    }
    open_labels(Kind::blocks, row, count);
  }

  void open_labels(Kind kind, const grammar::BlockType& row, std::uint8_t labels) {
    LoadFrame& frame = push(kind);
    frame.row = &row;
    frame.labels = labels;
  }

  void skip_misplaced() {
    report_type(expected_body);
    push(Kind::skipped);
  }

  void close() {
    const LoadFrame& frame = top();
    switch (frame.kind) {
      case Kind::body:
      case Kind::body_parts:
        if (frame.owns_body) {
          if (bodies().size() == 1) {
            end_file();
          } else {
            end_block();
          }
        }
        break;
      case Kind::labels:
      case Kind::label_parts:
        return close_labels();
      case Kind::blocks:
        property().is_reserved_block = false;
        break;
      default:
        break;
    }
    frames().pop();
  }

  /// Closes a level of labels. In an array, it is enough for one of the objects to have a label.
  void close_labels() {
    const grammar::BlockType& row = *top().row;
    const bool has_labels = top().has_labels;
    const std::uint8_t labels = top().labels;
    const TokenIndex token = top().token;
    const bool is_object = top().kind == Kind::labels;
    frames().pop();
    if (is_object && top().kind == Kind::label_parts) {
      top().has_labels = top().has_labels || has_labels;
    } else if (!has_labels) {
      reporter().missing_label(row, labels, token);
    }
  }

  void end_value() {
    if (close_value()) finish_property();
  }

  [[gnu::cold]] void report_root() {
    reporter().add(
        {rules::root_not_object, "A configuration must be a JSON object, or an array of objects."},
        token());
  }
  [[gnu::cold]] void report_type(std::string_view detail) {
    reporter().add({rules::wrong_json_type, std::string(detail)}, token());
  }

  static constexpr std::string_view expected_body =
      "Expected a JSON object containing arguments and blocks.";
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
