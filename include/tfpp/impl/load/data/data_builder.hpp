// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/language/credentials/credential_names.hpp>
#include <tfpp/impl/load/data/data_text.hpp>
#include <tfpp/impl/load/data/yaml_places.hpp>
#include <tfpp/impl/load/node_encoder.hpp>
#include <tfpp/impl/load/reused_stack.hpp>
#include <tfpp/impl/load/seen_names.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Appends the values of a settings file to its tape, in any format. It records the place of every
/// node, and rejects every repeated key.
class DataBuilder {
 public:
  explicit DataBuilder(DataText& file) noexcept : file_(file), nodes_(file.tape()) {}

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
    const std::size_t node = file_.tape().size();
    at(offset).number(digits, LoadedForm::literal);
    if (!file_.is_yaml()) return;
    const std::string number = number_as_string(digits);
    nodes_.note(node, YamlNote::may_be_string,
                number == digits ? 0 : YamlPlaces::add(doubt_about(digits, number, offset)));
  }

  /// Appends a null that nobody wrote, as in `tags:`.
  void append_blank(std::size_t offset) {
    const std::size_t node = file_.tape().size();
    at(offset).null(LoadedForm::literal);
    nodes_.note(node, YamlNote::blank);
  }

  /// @param word `true` or `false`, which may also be capitalized or in upper case
  void append_boolean(std::string_view word, std::size_t offset) {
    const std::size_t node = file_.tape().size();
    at(offset).boolean(word.size() == 4, LoadedForm::literal);
    if (word.ends_with('E')) {
      nodes_.note(node, YamlNote::upper_case);
    } else if (word.starts_with('T') || word.starts_with('F')) {
      nodes_.note(node, YamlNote::capitalized);
    }
  }

  /// Appends an unquoted YAML word as a string, and notes whether it could also be a bool.
  void append_word(std::string_view word, std::size_t offset) {
    const std::size_t node = file_.tape().size();
    at(offset).string(word);
    if (grammar::has_word("y Y yes Yes YES on On ON", word))
      nodes_.note(node, YamlNote::may_be_true);
    if (grammar::has_word("n N no No NO off Off OFF", word))
      nodes_.note(node, YamlNote::may_be_false);
  }

  /// Appends a key whose value exists for its anchors.
  void append_anchor_key(std::string_view name, std::size_t offset) {
    const std::size_t node = file_.tape().size();
    append_key(name, offset);
    nodes_.note(node, YamlNote::holds_anchors);
    YamlPlaces::enable();
  }

  void open(Tag tag, std::size_t offset) {
    file_.place_next(offset);
    Open& value = open_.push();
    value.depth = 0;
    if (tag == Tag::object) value.names.clear();
    value.at = nodes_.open_value(tag, LoadedForm::literal);
  }
  void close() {
    const auto depth = static_cast<std::uint16_t>(open_.top().depth + 1);
    nodes_.close_value(open_.top().at, depth);
    open_.pop();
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
  /// Explains that Terraform would turn `digits` into `number`, without quoting a secret.
  [[nodiscard]] std::string doubt_about(std::string_view digits, std::string_view number,
                                        std::size_t offset) const {
    constexpr std::size_t longest = 80;
    const std::string place =
        printable_line(joined({file_.name(), ":", file_.line_of(offset), ": "}));
    if (names_credential(last_key_) || number.empty() || digits.size() + number.size() > longest)
      return joined({place, advice_on_number});
    return joined({place, "YAML reads ", digits, " as a number, which Terraform would spell ",
                   number, "; write \"", digits, "\" in quotes for a string, or ", number,
                   " for the number"});
  }

  struct Open {
    std::size_t at = 0;
    /// The depth of the deepest part so far.
    std::uint16_t depth = 0;
    SeenNames names{};
  };

  DataText& file_;
  NodeEncoder nodes_;
  ReusedStack<Open> open_{};
  std::string last_key_{};
};

}  // namespace tfpp::detail
