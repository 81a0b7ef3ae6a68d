// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/tape_encoder.hpp>
#include <tfpp/impl/files/load/reporter.hpp>
#include <tfpp/impl/files/load/state.hpp>
#include <tfpp/impl/files/load/string_encoder.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The first level of the loader: appends scalars, lists and objects to the tape.
class ValueLoader : public LoadState {
 public:
  /// @param source The text being loaded.
  ValueLoader(Document& document, std::string_view source, const LoadContext& context)
      : LoadState(document, context), strings_(tape(), source), reporter_(*this) {}

  /// Returns whether a value exceeded the nesting limit. If so, the caller must stop.
  [[nodiscard]] bool must_stop() const noexcept { return is_too_deep_; }

 protected:
  StringEncoder& strings() noexcept { return strings_; }
  LoadReporter& reporter() noexcept { return reporter_; }

  void append_text(std::string_view text, LoadedForm form) {
    if (form == LoadedForm::template_text && strings_.append_plain(text)) [[likely]]
      return;
    append_other_text(text, form);
  }
  void append_number(std::string_view digits, LoadedForm form) {
    tape().append(Node{Tag::number, raw_flag(form), 0, node_size(digits.size())}, digits);
  }
  void append_null(LoadedForm form) { tape().append(Node{Tag::null, raw_flag(form), 0, 0}); }
  void append_boolean(bool value, LoadedForm form) {
    const auto flags = static_cast<std::uint8_t>(raw_flag(form) | (value ? is_true : 0));
    tape().append(Node{Tag::boolean, flags, 0, 0});
  }

  /// Opens a list or object whose strings have this form.
  void open_value(Tag tag, LoadedForm form, bool is_open) {
    if (values_ == max_depth) {
      is_too_deep_ = true;
      return append_null(form);
    }
    if (invalid_key_ + 1 == token()) [[unlikely]]
      reporter_.truncate(findings_before_key_);
    ++values_;
    LoadFrame& frame = push(tag == Tag::list ? Kind::list : Kind::object);
    frame.form = next_form_ = form;
    frame.is_open = is_open;
    frame.depth = 0;
    frame.at = tape().size();
    if (tag == Tag::object) frame.names.clear();
    tape().append(Node{tag, raw_flag(form), 0, 0});
  }

  /// Closes the innermost list or object. Returns whether that completes the property's value.
  bool close_value() {
    const LoadFrame& frame = top();
    const auto depth = static_cast<std::uint16_t>(frame.depth + 1);
    if (!repeated_keys_.empty()) [[unlikely]]
      check_repeated_keys(frame.at);
    finish_compound(tape(), frame.at, depth);
    frames().pop();
    --values_;
    if (!in_value()) return true;
    if (top().depth < depth) top().depth = depth;
    next_form_ = top().form;
    return false;
  }

  /// Appends a key to the innermost object.
  void append_key(std::string_view name) {
    LoadFrame& frame = top();
    // If the object turns out to be a block, this member is a comment, so keep it verbatim.
    const bool is_comment = name == comment_property && frame.is_open;
    next_form_ = is_comment ? LoadedForm::raw : frame.form;
    const std::size_t at = tape().size();
    key_ = at;
    const bool is_plain = frame.form == LoadedForm::template_text && strings_.append_plain(name);
    if (!is_plain) [[unlikely]]
      append_other_key(name, frame);
    const SeenNames::Seen* before = frame.names.add(tape(), at, SeenNames::mark_of(name), token());
    if (before != nullptr && next_form_ != LoadedForm::raw) [[unlikely]]
      note_repeated_key(name, *before, frame.is_open);
  }

  /// Starts the next value in the innermost list or object, and returns its form.
  LoadedForm next_form() noexcept {
    key_ = no_key;
    return next_form_;
  }

  /// Removes a key whose value is missing because of a syntax error.
  void drop_key_without_value() noexcept {
    if (key_ != no_key) tape().truncate(key_);
    key_ = no_key;
  }

  [[nodiscard]] bool in_value() const noexcept { return values_ != 0; }

 private:
  static std::uint8_t raw_flag(LoadedForm form) noexcept {
    return form == LoadedForm::raw ? std::uint8_t{verbatim} : std::uint8_t{0};
  }

  [[gnu::noinline]] void append_other_text(std::string_view text, LoadedForm form) {
    if (!strings_.append(text, form)) [[unlikely]]
      report_template();
  }

  [[gnu::noinline]] void report_template() {
    if (const SyntaxProblem& first = strings_.problems().front(); first.is_too_deep) {
      // The template may be valid, and its text is kept, so the file still loads.
      reporter_.add(native_syntax_finding(first), token()).severity = Severity::warning;
      return;
    }
    for (const SyntaxProblem& problem : strings_.problems())
      reporter_.syntax_error(rules::template_syntax, problem, token());
  }

  /// Appends a key, and reports it if it is not a valid template. If its value is an object or
  /// array, the key may be the label of a provider's block, and `open_value` withdraws the
  /// findings.
  [[gnu::noinline]] void append_other_key(std::string_view name, const LoadFrame& object) {
    if (strings_.append(name, object.form)) return;
    if (object.is_open) {
      invalid_key_ = token();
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
  [[gnu::noinline]] void note_repeated_key(std::string_view name, const SeenNames::Seen& before,
                                           bool may_be_body) {
    if (may_be_body) return repeated_keys_.push_back({key_, token(), before.at, before.token});
    report_duplicate_key(name, before.token, token());
  }

  /// Reports the repeated keys of a completed object. Only nested blocks may share a name.
  [[gnu::noinline]] void check_repeated_keys(std::size_t object) {
    std::size_t first = repeated_keys_.size();
    while (first != 0 && repeated_keys_[first - 1].at > object) --first;
    for (std::size_t i = first; i < repeated_keys_.size(); ++i) {
      const RepeatedKey& key = repeated_keys_[i];
      if (may_be_blocks(key.at) && may_be_blocks(key.before_at)) continue;
      report_duplicate_key(text_of(tape().at(key.at)), key.before, key.token);
    }
    repeated_keys_.resize(first);
  }
  [[nodiscard]] bool may_be_blocks(std::size_t key) const noexcept {
    const char* const value = after_value(tape().at(key));
    return value == tape().at(tape().size()) || may_spell_blocks(value);
  }

  [[gnu::noinline]] void report_duplicate_key(std::string_view name, TokenIndex before,
                                              TokenIndex token) {
    Finding finding(
        rules::duplicate_object_attribute,
        joined({"The object already has an attribute named \"", name, "\"; keep only one."}));
    reporter_.add(std::move(finding), token).earlier = before;
  }

  static constexpr std::size_t no_key = static_cast<std::size_t>(-1);

  StringEncoder strings_;
  LoadReporter reporter_;
  /// The number of open lists and objects.
  std::size_t values_ = 0;
  bool is_too_deep_ = false;
  /// The form of the next value in the innermost list or object.
  LoadedForm next_form_ = LoadedForm::raw;
  /// The repeated keys of all open objects.
  std::vector<RepeatedKey> repeated_keys_{};
  /// The most recent key that was not a valid template, and the number of findings before it.
  TokenIndex invalid_key_ = no_token;
  std::size_t findings_before_key_ = 0;
  /// The tape offset of a key that is still waiting for its value.
  std::size_t key_ = no_key;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
