// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/language/credentials/credential_names.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Finds the values that a text gives to credentials, in linear time. Each result is a view of a
/// whole value, which may have several lines.
///
///     Server=db;Password=x    password: x    --token x    -u name:x    Bearer x
///     {"name": "DB_PASSWORD", "value": "x"}    a private key in PEM format
class PasswordSettings {
 public:
  using Values = std::vector<std::string_view>;

  /// Returns the values that are written out. A variable such as `$x` is not one.
  static Values in(std::string_view text) { return PasswordSettings(text, false).found(); }
  /// Returns whatever is assigned to a name that may be a credential's, such as any `_key`.
  static Values suspected_in(std::string_view text) { return PasswordSettings(text, true).found(); }

 private:
  static constexpr std::size_t npos = std::string_view::npos;

  /// A name, and the sign and quotes between it and the start of its value.
  struct Setting {
    std::size_t begin = 0;
    std::string_view name{};
    std::string_view sign{};

    [[nodiscard]] std::size_t start() const noexcept { return begin + name.size() + sign.size(); }
  };
  /// What an object, or an element of a list in YAML, has had so far.
  struct Entry {
    bool names_credential = false;
    Setting value{};
  };

  PasswordSettings(std::string_view text, bool is_suspicious)
      : text_(text), is_suspicious_(is_suspicious) {}

  Values found() {
    for (std::size_t at = 0; at < text_.size();) {
      const std::size_t end = text::identifier_end(text_, at);
      if (end == at) note_structure(at);
      at = end == at ? at + 1 : (std::max)(end, read_name(at, text_.substr(at, end - at)));
    }
    add_private_keys();
    return std::move(found_);
  }

  [[nodiscard]] std::size_t end_of(std::string_view characters, std::size_t at) const noexcept {
    return (std::min)(text_.find_first_not_of(characters, at), text_.size());
  }
  [[nodiscard]] std::string_view word_at(std::size_t at, std::size_t longest = npos) const {
    const std::string_view rest = text_.substr(at, longest);
    return rest.substr(0, rest.find_first_of("\\\"' ;&\r\n"));
  }
  [[nodiscard]] bool starts_element(std::size_t at) const {
    return text_.substr(at).starts_with('\n') &&
           text_.substr(end_of(" ", at + 1)).starts_with("- ");
  }

  void note_structure(std::size_t at) {
    if (at < quoted_until_) return;
    if (text_[at] == '{') entries_.push_back({});
    if (text_[at] == '}' && entries_.size() > 1) entries_.pop_back();
    if (starts_element(at)) entries_.back() = {};
  }

  /// Returns the end of the value that it has added, or 0.
  std::size_t read_name(std::size_t begin, std::string_view name) {
    const std::size_t end = begin + name.size();
    const Setting setting{begin, name, text_.substr(end, end_of("\\\"' =:", end) - end)};
    // The colons of an ARN assign nothing.
    const bool is_in_arn = setting.sign == ":" && !word_at(setting.start(), 1).empty();
    if (setting.sign.find_first_of("=:") == npos || is_in_arn) return read_word(setting);
    const bool is_member = is_pair_label(name) || is_pair_value(name);
    if (const std::size_t after = is_member ? read_member(setting) : 0) return after;
    if (names_credential(name)) return is_suspicious_ || has_value(setting) ? add(setting) : 0;
    const bool is_suspected =
        is_suspicious_ && !word_at(setting.start(), 1).empty() &&
        (names_credential(name, CredentialScope::provider) || names_secret_in_script(name));
    return is_suspected ? add(setting) : 0;
  }

  /// Reads the word after a flag such as `--token`, or after `Bearer`.
  std::size_t read_word(Setting setting) {
    const std::size_t end = setting.begin + setting.name.size();
    if (setting.name == "Bearer" && setting.sign == " " && has_value(setting)) {
      // In a sentence, more words follow.
      const std::size_t after = setting.start() + word_at(setting.start()).size();
      return text_.substr(after).starts_with(' ') ? 0 : add(setting);
    }
    if (setting.begin == 0 || text_[setting.begin - 1] != '-') return 0;
    if ((setting.name == "u" || setting.name == "user") && setting.sign.starts_with(' ')) {
      // A login has a colon before its password. The numbers of a user and a group are none.
      const std::string_view login = word_at(setting.start(), 256);
      const std::string_view password = login.substr((std::min)(login.find(':'), login.size()));
      const bool is_written =
          password.find_first_not_of(":0123456789") != npos && password.find_first_of("$/") != 1;
      return is_written ? add(setting) : 0;
    }
    if (!names_credential(setting.name)) return 0;
    // The word may be on a continued line, or be the next element of a list.
    std::size_t start = end_of("\\\"' ,", end);
    if (starts_element(start)) {
      start = end_of("\"' ", end_of(" ", start + 1) + 1);
    } else if (text_.substr(start).starts_with('\n') &&
               (text_[start - 1] == '\\' || text_[start - 1] == ',')) {
      start = end_of("\"' \t\n", start);
    }
    setting.sign = text_.substr(end, start - end);
    const bool is_quoted = setting.sign == " '" || setting.sign == " \"";
    const bool is_word =
        start != end && (is_quoted || text_.substr(start).substr(0, 1).find_first_of("-|<>]") != 0);
    return is_word && has_value(setting) ? add(setting) : 0;
  }

  /// Reads a member of a pair such as `{"name": "DB_PASSWORD", "value": "x"}`.
  std::size_t read_member(const Setting& setting) {
    Entry& entry = entries_.back();
    if (is_pair_label(setting.name)) {
      constexpr std::size_t longest = 256;
      const std::string_view word = word_at(setting.start(), longest);
      entry.names_credential = entry.names_credential ||
                               names_credential(word.substr(0, word.find_last_not_of(",}]") + 1));
    } else {
      entry.value = setting;
      quoted_until_ = closing_quote(setting);
    }
    if (!entry.names_credential || entry.value.name.empty()) return 0;
    const Setting value = std::exchange(entry, {}).value;
    return is_suspicious_ || has_value(value) ? add(value) : 0;
  }

  /// Returns whether a value is in quotes, within which its first character has no meaning.
  [[nodiscard]] bool is_quoted_text(const Setting& setting) const {
    constexpr std::size_t longest = 256;
    const std::string_view sign = setting.sign;
    if (!sign.ends_with('"') && !sign.ends_with('\'')) return false;
    std::string_view rest = text_.substr(setting.start(), longest);
    rest = rest.substr(0, rest.find('\n'));
    // The quote may instead close a string that ends with the name, or an empty value.
    const std::size_t assignment = sign.find_first_of("=:");
    if (assignment != npos && sign.find(sign.back(), assignment) != sign.size() - 1) return false;
    if (!rest.contains(sign.back())) return false;
    for (const std::string_view placeholder : {"${", "$${", "{{", "$("}) {
      if (rest.starts_with(placeholder) && rest.contains(placeholder == "$(" ? ')' : '}'))
        return false;
    }
    // The path to a value in JSON, or a pattern that searches for the value.
    if (rest.starts_with("$.") || rest.starts_with("[^") || rest.starts_with("([^")) return false;
    // A shell expands variables and commands in double quotes. A hash starts like `$6$`.
    const bool may_be_shell = sign.back() == '"' && !sign.contains(':') && !sign.starts_with(" =");
    const bool is_hash =
        rest.size() > 2 && rest[1] >= '0' && rest[1] <= '9' && rest.find('$', 2) < 4;
    return !may_be_shell || rest.find_first_of("$`") != 0 || is_hash;
  }

  [[nodiscard]] bool has_value(const Setting& setting) const {
    const std::string_view start = word_at(setting.start(), 2);
    if (text_.substr(setting.start(), 1).find_first_of("$&(;[{`") == 0 && is_quoted_text(setting))
      return true;
    if (start.empty() || text_.substr(setting.start()).starts_with("Bearer $")) return false;
    if (start.find_first_of("$({[`") != 0) return !is_keyword(setting);
    return start.find_first_of("${") == 0 && start.find_first_of("({", 1) == npos &&
           is_in_connection_string(setting);
  }

  /// A bool or null is no secret, as in `mountToken: false`.
  [[nodiscard]] bool is_keyword(const Setting& setting) const {
    constexpr std::size_t longest = 6;
    std::string_view word = word_at(setting.start(), longest);
    word = word.substr(0, word.find_first_of(",}]"));
    return setting.sign.find_last_of("\"'") != setting.sign.size() - 1 &&
           (word == "true" || word == "false" || word == "null");
  }

  /// A connection string has no variables, so `Pwd={x};` and `Password=$x;` are passwords.
  [[nodiscard]] bool is_in_connection_string(const Setting& setting) const {
    const std::string name = letters_of(setting.name);
    if (setting.sign != "=" || (name != "password" && name != "pwd")) return false;
    constexpr std::size_t longest = 256;
    const std::string_view before = text_.substr(0, setting.begin);
    return before.ends_with(';') || before.ends_with("; ") ||
           text_.substr(setting.start() + word_at(setting.start(), longest).size())
               .starts_with(';');
  }

  /// Returns where the quote ends that the sign opens, or 0 if it opens none.
  [[nodiscard]] std::size_t closing_quote(const Setting& setting) const {
    const std::string_view sign = setting.sign;
    if (!sign.ends_with('"') && !sign.ends_with('\'')) return 0;
    const bool is_triple = sign.ends_with(R"(""")") || sign.ends_with("'''");
    if (!is_triple && (sign.ends_with(R"("")") || sign.ends_with("''"))) return 0;
    const std::size_t size = is_triple ? 3 : sign.ends_with(R"(\")") ? 2 : 1;
    const std::string_view quote = sign.substr(sign.size() - size);
    std::size_t at = text_.find(quote, setting.start());
    while (at != npos && quote == "\"" && text_[at - 1] == '\\') at = text_.find(quote, at + 1);
    return (std::min)(at, text_.size());
  }

  /// Returns the end of the heredoc that the value is or reads, or 0.
  [[nodiscard]] std::size_t end_of_heredoc(std::size_t start) const {
    constexpr std::size_t reach = 16;
    const std::string_view head = text_.substr(start, reach);
    const std::size_t at = head.substr(0, head.find('\n')).find("<<");
    if (at == npos) return 0;
    const std::string_view word = word_at(end_of("<-~ \"'", start + at));
    std::size_t end = text_.find('\n', start);
    while (end != npos && word_at(end_of(" \t", end + 1), word.size() + 1) != word)
      end = text_.find('\n', end + 1);
    return (std::min)(end, text_.size());
  }

  /// Returns the end of the lines that are indented below a name that starts its line, or 0.
  [[nodiscard]] std::size_t end_of_block(const Setting& setting, std::size_t from) const {
    const std::string_view before = text_.substr(0, setting.begin);
    const std::size_t line = before.find_last_not_of("\"' -\t") + 1;
    if (line != 0 && before[line - 1] != '\n') return 0;
    const std::size_t column = before.substr(line).find_last_of(" \t") + 1;
    std::size_t last = 0;
    for (std::size_t end = text_.find('\n', from); end != npos;) {
      const std::size_t first = end_of(" \t\r", end + 1);
      const bool is_blank = first == text_.size() || text_[first] == '\n';
      const bool is_inside = !is_blank && first - end - 1 > column;
      // A line of the block may have been commented out.
      if (!is_blank && !is_inside && text_[first] != '#') break;
      end = text_.find('\n', first);
      if (is_inside) last = (std::min)(end, text_.size());
    }
    return last;
  }

  std::size_t add(const Setting& setting) {
    const std::size_t start = setting.start();
    std::size_t end =
        (std::max)({start + word_at(start).size(), closing_quote(setting), end_of_heredoc(start)});
    if (setting.sign.find_first_of("=:") != npos) end = (std::max)(end, end_of_block(setting, end));
    if (end != start) found_.push_back(text_.substr(start, end - start));
    return end;
  }

  void add_private_keys() {
    constexpr std::size_t longest_header = 48;
    for (std::size_t at = 0; (at = text_.find("-----BEGIN ", at)) != npos; ++at) {
      if (!text_.substr(at, longest_header).contains("PRIVATE KEY")) continue;
      const std::size_t end = (std::min)(text_.find("-----END ", at), text_.size() - 1);
      found_.push_back(text_.substr(at, end + 1 - at));
      at = end;
    }
  }

  std::string_view text_;
  bool is_suspicious_;
  Values found_{};
  /// One for the whole text, and one for each open brace.
  LeanVector<Entry> entries_{Entry()};
  /// Braces before this place are part of a value.
  std::size_t quoted_until_ = 0;
};

}  // namespace tfpp::detail
