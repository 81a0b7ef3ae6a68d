// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/language/credentials/credential_names.hpp>
#include <tfpp/impl/load/data/data_text.hpp>
#include <tfpp/impl/load/data/typed_data.hpp>
#include <tfpp/impl/load/node_encoder.hpp>
#include <tfpp/impl/load/reused_stack.hpp>
#include <tfpp/impl/load/seen_names.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Explains a result of `doubtful_yaml_in`.
inline std::string explain_yaml_doubt(ValueRef part) {
  if (part.is_text()) return holder_in_map(part.text());
  const std::string_view digits = part.text();
  const std::string_view place = part.yaml_place();
  const std::size_t end = place.find('\n');
  if (end == std::string_view::npos)
    return joined({place,
                   ": YAML reads this as a number, which Terraform would spell differently; put a "
                   "string in quotes, and write a number in its shortest form"});
  const std::string_view shortest = place.substr(end + 1);
  return joined({place.substr(0, end), ": YAML reads ", digits,
                 " as a number, which Terraform would spell ", shortest, "; write \"", digits,
                 "\" in quotes for a string, or ", shortest, " for the number"});
}

/// Appends the values of a settings file to its tape, in any format. It records the place of every
/// node, and rejects every repeated key.
class DataBuilder {
 public:
  explicit DataBuilder(DataText& file) noexcept : file_(file), nodes_(file.tape()) {
    if (!file.has_typed_scalars()) enable_typed_defaults();
  }

  /// Returns how large the value of a text may become by repeating its parts.
  static constexpr std::uint64_t most_bytes(std::size_t text_size) noexcept {
    return (std::uint64_t{1} << 26U) + 64 * std::uint64_t{text_size};
  }

  [[nodiscard]] std::size_t depth() const noexcept { return open_.size(); }

  /// Returns the encoder for a scalar that starts at `offset` in the text.
  NodeEncoder& at(std::size_t offset) {
    file_.place_next(offset);
    return nodes_;
  }

  void append_number(std::string_view digits, std::size_t offset) {
    if (!file_.is_yaml()) return at(offset).number(digits, LoadedForm::literal);
    const std::string shortest = number_as_string(digits);
    if (shortest == digits) return at(offset).yaml_number(digits);
    TFPP_ATOMIC_STORE(yaml_explainer, &explain_yaml_doubt);
    at(offset).yaml_number(digits, place_of_doubt(digits, shortest, offset));
  }

  void append_cell(std::string_view cell, bool has_semicolons, std::size_t offset) {
    const std::size_t node = file_.tape().size();
    at(offset).string(cell);
    nodes_.note(node, has_semicolons ? DataNote::semicolon_cell : DataNote::cell);
  }

  /// Appends a null that nobody wrote, as in `tags:`.
  void append_blank(std::size_t offset) {
    const std::size_t node = file_.tape().size();
    at(offset).null(LoadedForm::literal);
    nodes_.note(node, DataNote::blank);
  }

  /// @param word `true` or `false`, which may also be capitalized or in upper case
  void append_boolean(std::string_view word, std::size_t offset) {
    const std::size_t node = file_.tape().size();
    at(offset).boolean(word.size() == 4, LoadedForm::literal);
    if (word.ends_with('E')) {
      nodes_.note(node, DataNote::upper_case);
    } else if (word.starts_with('T') || word.starts_with('F')) {
      nodes_.note(node, DataNote::capitalized);
    }
  }

  /// Appends an unquoted YAML word as a string, and notes whether it could also be a bool or a
  /// number.
  void append_word(std::string_view word, std::size_t offset) {
    const std::size_t node = file_.tape().size();
    at(offset).string(word);
    if (grammar::has_word("y Y yes Yes YES on On ON", word))
      nodes_.note(node, DataNote::may_be_true);
    if (grammar::has_word("n N no No NO off Off OFF", word))
      nodes_.note(node, DataNote::may_be_false);
    const std::size_t digit = word.find_first_of("0123456789");
    if (digit != std::string_view::npos && digit == word.find_first_not_of("+-."))
      nodes_.note(node, DataNote::may_be_number);
  }

  /// @param is_used whether an alias outside the key's value refers to an anchor in it
  void append_holder(std::string_view name, std::size_t offset, DataNote note, bool is_used) {
    const std::size_t node = file_.tape().size();
    append_key(name, offset);
    nodes_.note(node, note);
    if (is_used) file_.note_used_holder(node);
    TFPP_ATOMIC_STORE(yaml_explainer, &explain_yaml_doubt);
  }

  void open(Tag tag, std::size_t offset) {
    file_.place_next(offset);
    const bool is_secret = file_.is_yaml() && is_under_credential();
    Open& value = open_.push();
    value.is_secret = is_secret;
    last_key_.clear();
    value.depth = 0;
    if (tag == Tag::object) value.names.clear();
    value.at = nodes_.open_value(tag, LoadedForm::literal);
  }
  void close() {
    const auto depth = static_cast<std::uint16_t>(open_.top().depth + 1);
    nodes_.close_value(open_.top().at, depth);
    open_.pop();
    last_key_.clear();
    if (!open_.empty()) note_depth(depth);
  }
  void note_depth(std::uint16_t depth) { open_.top().depth = (std::max)(open_.top().depth, depth); }

  void append_key(std::string_view name, std::size_t offset) {
    const std::size_t at = file_.tape().size();
    file_.place_next(offset);
    nodes_.string(name);
    if (file_.is_yaml()) last_key_ = name;
    const SeenNames::Seen* first = open_.top().names.add(file_.tape(), at, SeenNames::mark_of(name),
                                                         static_cast<TokenIndex>(offset));
    if (first == nullptr || file_.is_full()) return;
    file_.reject_last(joined(
        {"duplicate key; the first is on line ", file_.line_of(first->token), "; keep only one",
         file_.is_yaml() ? ", or add the dash if a new item starts here" : ""}));
  }

  void append_invalid(std::size_t offset, std::string_view problem) {
    file_.place_next(offset);
    file_.reject_last(problem);
    nodes_.null(LoadedForm::literal);
  }

 private:
  [[nodiscard]] bool is_under_credential() const {
    return !open_.empty() && (open_.top().is_secret || names_credential(last_key_));
  }

  /// Returns the `ValueRef::yaml_place` for `digits`, which Terraform would turn into `shortest`.
  [[nodiscard]] std::string place_of_doubt(std::string_view digits, std::string_view shortest,
                                           std::size_t offset) const {
    constexpr std::size_t longest_quote = 80;
    constexpr std::size_t longest_name = 300;
    const std::string_view name = file_.name();
    const bool is_cut = name.size() > longest_name;
    std::string place = printable_line(
        joined({is_cut ? "..." : "", name.substr(is_cut ? name.size() - longest_name : 0), ":",
                file_.line_of(offset)}));
    if (!is_under_credential() && !shortest.empty() &&
        digits.size() + shortest.size() <= longest_quote)
      place.append("\n").append(shortest);
    return place;
  }

  struct Open {
    std::size_t at = 0;
    /// The depth of the deepest part so far.
    std::uint16_t depth = 0;
    SeenNames names{};
    /// Whether a key around the value is named like a credential.
    bool is_secret = false;
  };

  DataText& file_;
  NodeEncoder nodes_;
  ReusedStack<Open> open_{};
  std::string last_key_{};
};

}  // namespace tfpp::detail
