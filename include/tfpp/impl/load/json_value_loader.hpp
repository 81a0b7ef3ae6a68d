// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/load/node_encoder.hpp>
#include <tfpp/impl/load/reporter.hpp>
#include <tfpp/impl/load/state.hpp>
#include <tfpp/impl/load/string_encoder.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Appends the scalars, lists and objects of a JSON value to the tape, token by token. It reports
/// invalid templates and duplicate keys.
class JsonValueLoader {
 public:
  /// @param source The text being loaded.
  JsonValueLoader(LoadState& state, LoadReporter& reporter, std::string_view source) noexcept
      : state_(state), reporter_(reporter), tape_(state.tape()), strings_(tape_, source) {}

  /// Returns whether a value exceeded the nesting limit. If so, the caller must stop.
  [[nodiscard]] bool is_too_deep() const noexcept { return is_too_deep_; }
  /// Returns whether a list or object is open.
  [[nodiscard]] bool in_value() const noexcept { return !open_.empty(); }
  /// Returns whether an object that may be the body of a block has repeated a key.
  [[nodiscard]] bool has_repeated_key() const noexcept { return has_repeated_key_; }
  [[nodiscard]] const StringEncoder& strings() const noexcept { return strings_; }

  void append_text(std::string_view text, LoadedForm form) {
    if (form == LoadedForm::template_text && strings_.append_plain(text)) [[likely]]
      return;
    append_other_text(text, form);
  }
  void append_number(std::string_view digits, LoadedForm form) {
    NodeEncoder(tape_).number(digits, form);
  }
  void append_null(LoadedForm form) { NodeEncoder(tape_).null(form); }
  void append_boolean(bool value, LoadedForm form) { NodeEncoder(tape_).boolean(value, form); }

  /// Opens a list or object whose strings have this form.
  void open(Tag tag, LoadedForm form, bool may_be_blocks) {
    if (open_.size() == max_depth) {
      is_too_deep_ = true;
      return append_null(form);
    }
    if (invalid_key_ + 1 == state_.token()) [[unlikely]]
      reporter_.truncate(findings_before_key_);
    OpenValue& value = open_.push();
    value.form = next_form_ = form;
    value.may_be_blocks = may_be_blocks;
    value.depth = 0;
    if (tag == Tag::object) value.names.clear();
    value.at = NodeEncoder(tape_).open_value(tag, form);
  }
  /// Opens a list or object inside the innermost one.
  void open_nested(Tag tag) { open(tag, next_form(), open_.top().may_be_blocks); }

  /// Closes the innermost list or object. Returns whether it was the outermost.
  bool close() {
    const OpenValue& value = open_.top();
    const auto depth = static_cast<std::uint16_t>(value.depth + 1);
    if (!repeated_keys_.empty()) [[unlikely]]
      check_repeated_keys(value.at);
    NodeEncoder(tape_).close_value(value.at, depth);
    open_.pop();
    if (!in_value()) return true;
    OpenValue& outer = open_.top();
    if (outer.depth < depth) outer.depth = depth;
    next_form_ = outer.form;
    return false;
  }

  /// Appends a key to the innermost object.
  TFPP_ALWAYS_INLINE void append_key(std::string_view name) {
    OpenValue& object = open_.top();
    // If the object turns out to be a block, this member is a comment, so keep it verbatim.
    const bool is_comment = name == comment_property && object.may_be_blocks;
    next_form_ = is_comment ? LoadedForm::raw : object.form;
    const std::size_t at = tape_.size();
    key_ = at;
    const bool is_plain = object.form == LoadedForm::template_text && strings_.append_plain(name);
    if (!is_plain) [[unlikely]]
      append_other_key(name, object);
    const SeenNames::Seen* before =
        object.names.add(tape_, at, SeenNames::mark_of(name), state_.token());
    if (before != nullptr && next_form_ != LoadedForm::raw) [[unlikely]]
      note_repeated_key(name, *before, object.may_be_blocks);
  }

  /// Starts the next value in the innermost list or object, and returns its form.
  LoadedForm next_form() noexcept {
    key_ = no_key;
    return next_form_;
  }

  /// Removes a key whose value is missing because of a syntax error.
  void drop_key_without_value() noexcept {
    if (key_ != no_key) tape_.truncate(key_);
    key_ = no_key;
  }

 private:
  /// An open list or object.
  struct OpenValue {
    LoadedForm form = LoadedForm::raw;
    /// Whether a provider might treat the value as nested blocks.
    bool may_be_blocks = false;
    /// The depth of the deepest element so far.
    std::uint16_t depth = 0;
    /// The tape offset of the value.
    std::size_t at = 0;
    SeenNames names{};
  };

  TFPP_NOINLINE void append_other_text(std::string_view text, LoadedForm form) {
    if (!strings_.append(text, form)) [[unlikely]]
      report_template();
  }

  void report_template() {
    if (const SyntaxProblem& first = strings_.problems().front(); first.is_too_deep) {
      // The template may be valid, and its text is kept, so the file still loads.
      reporter_.add(native_syntax_finding(first), state_.token()).severity = Severity::warning;
      return;
    }
    for (const SyntaxProblem& problem : strings_.problems())
      reporter_.syntax_error(rules::template_syntax, problem, state_.token());
  }

  /// Appends a key, and reports it if it is not a valid template. If its value is an object or
  /// array, the key may be the label of a provider's block, and `open` withdraws the
  /// findings.
  TFPP_NOINLINE void append_other_key(std::string_view name, const OpenValue& object) {
    if (strings_.append(name, object.form)) return;
    if (object.may_be_blocks) {
      invalid_key_ = state_.token();
      findings_before_key_ = reporter_.findings().size();
    }
    report_template();
  }

  /// A repeated key in an object that may be the body of a block.
  struct RepeatedKey {
    std::size_t at = 0;
    TokenIndex token = no_token;
    std::size_t before_at = 0;
    TokenIndex before = no_token;
  };

  /// Reports the current key, or defers that if the object may be the body of a block.
  void note_repeated_key(std::string_view name, const SeenNames::Seen& before, bool may_be_body) {
    if (!may_be_body) return report_duplicate_key(name, before.token, state_.token());
    has_repeated_key_ = true;
    repeated_keys_.push_back({key_, state_.token(), before.at, before.token});
  }

  /// Reports the repeated keys of a completed object. Only nested blocks may share a name.
  void check_repeated_keys(std::size_t object) {
    std::size_t first = repeated_keys_.size();
    while (first != 0 && repeated_keys_[first - 1].at > object) --first;
    for (std::size_t i = first; i < repeated_keys_.size(); ++i) {
      const RepeatedKey& key = repeated_keys_[i];
      if (may_hold_blocks(key.at) && may_hold_blocks(key.before_at)) continue;
      report_duplicate_key(tape_.cursor<ValueRef>(key.at).text(), key.before, key.token);
    }
    repeated_keys_.truncate(first);
  }
  /// A syntax error can leave a key without a value.
  [[nodiscard]] bool may_hold_blocks(std::size_t key) const noexcept {
    const std::size_t value = key + tape_.cursor(key).byte_size();
    return value >= tape_.size() || may_spell_blocks(tape_.cursor<ValueRef>(value));
  }

  void report_duplicate_key(std::string_view name, TokenIndex before, TokenIndex token) {
    Finding finding(
        rules::duplicate_object_attribute,
        joined({"The object already has an attribute named \"", name, "\"; keep only one."}));
    reporter_.add(std::move(finding), token).earlier = before;
  }

  static constexpr std::size_t no_key = static_cast<std::size_t>(-1);

  const LoadState& state_;
  LoadReporter& reporter_;
  Tape& tape_;
  StringEncoder strings_;
  ReusedStack<OpenValue> open_{};
  bool is_too_deep_ = false;
  bool has_repeated_key_ = false;
  /// The form of the next value in the innermost list or object.
  LoadedForm next_form_ = LoadedForm::raw;
  /// The repeated keys of all open objects.
  PlainArray<RepeatedKey> repeated_keys_{};
  /// The most recent key that was not a valid template, and the number of findings before it.
  TokenIndex invalid_key_ = no_token;
  std::size_t findings_before_key_ = 0;
  /// The tape offset of a key that is still waiting for its value.
  std::size_t key_ = no_key;
};

}  // namespace tfpp::detail
