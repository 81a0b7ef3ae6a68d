// SPDX-License-Identifier: BSL-1.0
#pragma once

// The load layer turns Terraform's JSON syntax into documents.
//
// In: the tokens of a file, in order. Out: nodes appended to the document's tape, and findings
// located by token index. There is one pass and no intermediate JSON tree.
//
// The layer knows the grammar and any schemas, but not what references resolve to, or how a
// document is written back.
//
// Follows https://developer.hashicorp.com/terraform/language/syntax/json

#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/load/block_loader.hpp>
#include <tfpp/impl/load/json_value_loader.hpp>
#include <tfpp/impl/load/once_folding.hpp>
#include <tfpp/impl/load/property_loader.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Receives the tokens of a JSON text, and determines whether each bracket opens a value,
/// a body, a level of labels or a list of blocks.
class JsonLoader {
 public:
  /// The parser's depth limit. It leaves room for the blocks and labels around a value.
  static constexpr std::size_t max_open_brackets = max_depth + 64;
  static constexpr bool rejects_tokens = false;

  /// @param source The text being loaded.
  /// @param folding If null, the `dynamic` blocks that stand for plain blocks stay as they are.
  JsonLoader(Document& document, std::string_view source, const LoadContext& context,
             OnceFolding* folding)
      : state_(document, context),
        values_(state_, reporter_, source),
        properties_(state_, reporter_, source),
        folding_(folding) {
    state_.tape().reserve(expected_size(source));
  }

  /// Reads the text as one value instead of a file. Call this before the first token.
  void expect_value(grammar::Reading reading) noexcept { properties_.start_lone_value(reading); }

  /// Returns the most recently read token.
  [[nodiscard]] TokenIndex last_token() const noexcept { return state_.token(); }
  /// Returns whether `JsonReading` may have anything to change. Call `finish` first.
  [[nodiscard]] bool needs_reading() const {
    if (properties_.has_paths() || properties_.has_repeated_name() || values_.has_repeated_key())
      return true;
    if (!has_once_iterator_) return false;
    return folding_ == nullptr || OnceFolding::may_be_in_argument(state_.document());
  }
  [[nodiscard]] bool must_stop() const noexcept { return values_.is_too_deep(); }
  /// Returns whether something else was found in the place of a block.
  [[nodiscard]] bool has_dropped_text() const noexcept { return has_dropped_text_; }
  [[nodiscard]] bool may_have_unfinished() const noexcept { return blocks_.may_have_unfinished(); }

  void begin_object() { begin(Tag::object); }
  void begin_array() { begin(Tag::list); }
  void end_object() {
    state_.next_token();
    if (values_.in_value()) return end_value();
    close();
  }
  void end_array() { end_object(); }

  void name(std::string_view text) {
    state_.next_token();
    if (values_.in_value()) return values_.append_key(text);
    const Kind kind = top().kind;
    if (kind == Kind::body) {
      properties_.start_json_property(text);
    } else if (kind == Kind::labels) {
      start_label(text);
    }
  }

  void text(std::string_view text) {
    if (text == once_iterator) [[unlikely]]
      note_once_iterator();
    scalar(/*is_null=*/false, [&](LoadedForm form) { values_.append_text(text, form); });
  }
  void number(std::string_view digits) {
    scalar(/*is_null=*/false, [&](LoadedForm form) { values_.append_number(digits, form); });
  }
  void null() {
    scalar(/*is_null=*/true, [&](LoadedForm form) { values_.append_null(form); });
  }
  void boolean(bool value) {
    scalar(/*is_null=*/false, [&](LoadedForm form) { values_.append_boolean(value, form); });
  }

  /// Closes anything that a syntax error left open, and returns the findings.
  [[nodiscard]] LeanVector<LoadProblem> finish() {
    drop_name_without_value();
    while (values_.in_value()) end_value();
    while (!brackets_.empty()) close();
    return std::move(reporter_.findings());
  }

 private:
  enum class Kind : std::uint8_t {
    /// An object whose properties belong to the innermost body.
    body,
    /// An array of such objects, which together form one body.
    body_parts,
    /// An object whose names are labels.
    labels,
    /// An array of such objects.
    label_parts,
    /// An array of blocks with the same labels.
    blocks,
    /// An object or array that cannot be interpreted. Its contents are ignored.
    skipped,
  };

  /// An open object or array that does not belong to a value.
  struct Bracket {
    Kind kind = Kind::skipped;
    /// For `body` and `body_parts`: whether closing this bracket closes the body.
    bool owns_body = false;
    /// For `labels` and `label_parts`: whether any label has been read.
    bool has_labels = false;
    /// For `labels`, `label_parts` and `blocks`: the number of enclosing labels.
    std::uint8_t labels = 0;
    TokenIndex token = no_token;
    /// For `labels`, `label_parts` and `blocks`: the grammar row of the blocks.
    const grammar::BlockType* row = nullptr;
  };

  Bracket& top() noexcept { return brackets_.back(); }
  Bracket& push(Kind kind) {
    brackets_.push_back({.kind = kind, .token = state_.token()});
    return top();
  }

  /// Estimates the tape size from a sample, to avoid growing the tape. Whitespace disappears, and
  /// node headers replace the punctuation.
  static std::size_t expected_size(std::string_view source) noexcept {
    // For a small file, the sample would cost more than the memory is worth.
    if (source.size() < std::size_t{128} << 10U) return source.size() + source.size() / 2 + 128;
    const std::string_view head = source.substr(0, 4096);
    std::size_t solid = 0;
    for (const char c : head) solid += c == ' ' || c == '\n' ? 0U : 1U;
    return source.size() / (head.size() + 1) * solid / 4 * 7;
  }

  TFPP_NOINLINE void note_once_iterator() noexcept {
    has_once_iterator_ = true;
    blocks_.fold_with(folding_);
    // The name is a valid iterator, so it needs no check.
    OpenProperty& property = state_.property();
    if (!values_.in_value() && property.type == PropertyType::argument &&
        property.reading == grammar::Reading::literal_identifier &&
        state_.bodies().top().row == grammar::dynamic_block)
      property.is_usual = true;
  }

  void drop_name_without_value() {
    if (values_.in_value()) return values_.drop_key_without_value();
    const OpenProperty& property = state_.property();
    if (property.type == PropertyType::argument && property.value_token == no_token)
      state_.tape().truncate(property.at);
  }

  void begin(Tag tag) {
    state_.next_token();
    if (values_.in_value()) return values_.open_nested(tag);
    if (!expects_value()) return open(tag == Tag::object);
    properties_.begin_value();
    values_.open(tag, state_.property().form, state_.property().is_open);
  }

  /// Calls `append(LoadedForm)` if a value belongs here.
  template <class Append>
  TFPP_ALWAYS_INLINE void scalar(bool is_null, const Append& append) {
    state_.next_token();
    if (values_.in_value()) return append(values_.next_form());
    if (!expects_value()) [[unlikely]]
      return misplaced_scalar(is_null);
    properties_.begin_value();
    append(state_.property().form);
    properties_.finish();
  }

  [[nodiscard]] bool expects_value() const noexcept {
    const PropertyType type = state_.property().type;
    return type == PropertyType::argument || type == PropertyType::comment;
  }

  /// Handles a scalar where the structure calls for an object or an array.
  void misplaced_scalar(bool is_null) {
    if (brackets_.empty()) return report_root();
    switch (top().kind) {
      case Kind::body:
        if (state_.property().type == PropertyType::block)
          scalar_block(is_null, *state_.property().row, 0);
        return;
      case Kind::labels:
        return scalar_block(is_null, *top().row, std::size_t{top().labels} + 1);
      case Kind::blocks:
        // An unused connection is not read, but it counts as a block.
        if (is_null ? top().row->content != grammar::Content::free_form
                    : top().row == grammar::connection_block) {
          begin_block(*top().row, top().labels, top().token);
          if (!is_null) report_type(expected_body);
          return blocks_.end_block();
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
    if (state_.is_unknown_type(row)) {
      if (std::exchange(state_.property().is_reserved_block, false) && !is_null)
        reporter_.reserved_scalar(state_.token());
      return;  // Any other unknown name has already been reported.
    }
    if (is_null) {
      if (labels < row.labels.size()) reporter_.missing_label(row, labels, state_.token());
      return;
    }
    report_type(joined(
        {"Expected an object, or an array of objects, containing the ", state_.block_type(row),
         labels < row.labels.size() ? " blocks by label." : " blocks.",
         row.name.empty() ? " To create blocks from an expression, use a dynamic block." : ""}));
  }

  /// Opens a bracket that does not belong to a value.
  TFPP_NOINLINE void open(bool is_object) {
    if (brackets_.empty()) return open_file(is_object);
    switch (top().kind) {
      case Kind::body:
        return open_property(is_object);
      case Kind::body_parts:
        if (!is_object) return skip_misplaced();
        push(Kind::body);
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
    if (!is_object && holds_values(*state_.context().file)) {
      report_type(state_.context().file == grammar::tfvars_file
                      ? "Variable values must be in a single JSON object."
                      : "Backend settings must be in a single JSON object.");
      push(Kind::skipped);
      return;
    }
    blocks_.begin_file();
    push(is_object ? Kind::body : Kind::body_parts).owns_body = true;
  }

  void open_property(bool is_object) {
    if (state_.property().type == PropertyType::block)
      return open_blocks(is_object, *state_.property().row, 0);
    push(Kind::skipped);
  }

  /// Opens the bracket that follows a block type and its first `labels` labels.
  void open_blocks(bool is_object, const grammar::BlockType& row, std::size_t labels) {
    const auto count = static_cast<std::uint8_t>(labels);
    if (labels < row.labels.size()) {
      return open_labels(is_object ? Kind::labels : Kind::label_parts, row, count);
    }
    if (is_object) {
      begin_block(row, labels, state_.token());
      push(Kind::body).owns_body = true;
      return;
    }
    open_labels(Kind::blocks, row, count);
    state_.bodies().top().array_row = &row;
  }

  /// Stores a label for the blocks that follow.
  TFPP_NOINLINE void start_label(std::string_view text) {
    top().has_labels = true;
    blocks_.label(top().labels).assign(text, values_.strings().is_in_source(text), state_.token());
  }

  /// Opens a block whose type is the current property. Terraform reports it at `token`.
  void begin_block(const grammar::BlockType& row, std::size_t labels, TokenIndex token) {
    const bool is_unknown = state_.is_unknown_type(row);
    const std::string_view type = is_unknown ? properties_.unknown_type() : state_.block_type(row);
    if (is_unknown && std::exchange(state_.property().is_reserved_block, false)) {
      reporter_.unknown_property(*state_.context().file, type, state_.property().token);
      reporter_.set_muted(true);
    }
    blocks_.begin_block(row, type, labels, token);
  }

  void open_labels(Kind kind, const grammar::BlockType& row, std::uint8_t labels) {
    Bracket& bracket = push(kind);
    bracket.row = &row;
    bracket.labels = labels;
  }

  void skip_misplaced() {
    report_type(expected_body);
    push(Kind::skipped);
  }

  void close() {
    switch (top().kind) {
      case Kind::body:
      case Kind::body_parts:
        if (top().owns_body) close_body();
        break;
      case Kind::labels:
      case Kind::label_parts:
        return close_labels();
      case Kind::blocks:
        state_.property().is_reserved_block = false;
        state_.bodies().top().array_row = nullptr;
        break;
      default:
        break;
    }
    brackets_.pop_back();
  }

  void close_body() {
    if (state_.bodies().size() != 1) return blocks_.end_block();
    properties_.end_file();
    blocks_.end_file();
  }

  /// Closes a level of labels. In an array, it is enough for one of the objects to have a label.
  void close_labels() {
    const grammar::BlockType& row = *top().row;
    const bool has_labels = top().has_labels;
    const std::uint8_t labels = top().labels;
    const TokenIndex token = top().token;
    const bool is_object = top().kind == Kind::labels;
    brackets_.pop_back();
    if (is_object && top().kind == Kind::label_parts) {
      top().has_labels = top().has_labels || has_labels;
    } else if (!has_labels) {
      reporter_.missing_label(row, labels, token);
    }
  }

  void end_value() {
    if (values_.close()) properties_.finish();
  }

  TFPP_COLD void report_root() {
    has_dropped_text_ = true;
    reporter_.add(
        {rules::root_not_object, "A configuration must be a JSON object, or an array of objects."},
        state_.token());
  }
  TFPP_COLD void report_type(std::string_view detail) {
    has_dropped_text_ = true;
    reporter_.add({rules::wrong_json_type, std::string(detail)}, state_.token());
  }

  static constexpr std::string_view expected_body =
      "Expected a JSON object containing arguments and blocks.";

  LoadState state_;
  LoadReporter reporter_{state_};
  JsonValueLoader values_;
  PropertyLoader properties_;
  BlockLoader blocks_{state_, reporter_};
  PlainArray<Bracket> brackets_{};
  OnceFolding* folding_;
  bool has_once_iterator_ = false;
  bool has_dropped_text_ = false;
};

}  // namespace tfpp::detail
