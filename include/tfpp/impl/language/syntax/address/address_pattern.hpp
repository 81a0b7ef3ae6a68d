// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/syntax/address/instance_address.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A pattern for the addresses of blocks and instances, as selectors and mocks take it. `*` matches
/// any string and `?` one byte, unless a backslash precedes them. A type alone selects in every
/// module. An address may omit any instance key, and that of a module selects everything in it.
class AddressPattern {
 public:
  /// The text between two dots: a name, and any keys in brackets.
  using Part = InstanceAddress::Step;

  explicit AddressPattern(std::string_view pattern) : given_(pattern), parts_(split(pattern)) {
    const std::u16string written = symbols_of(pattern);
    has_wildcards_ = has_wildcards(pattern);
    literal_size_ = static_cast<std::size_t>(
        std::ranges::count_if(written, [](char16_t c) { return c != any_text; }));
    if (!has_wildcards_) exact_ = InstanceAddress::parse(unescaped(pattern));
    skip_modules();
    symbols_ = symbols_of(exact_ ? literally(exact_->text()) : completed());
  }

  /// Splits `pattern` at the dots that are not in a quoted key.
  static std::vector<Part> split(std::string_view pattern) {
    std::vector<Part> parts(1);
    bool is_quoted = false;
    for (std::size_t i = 0; i < pattern.size(); ++i) {
      const char c = pattern[i];
      if (c == '.' && !is_quoted) {
        parts.emplace_back();
        continue;
      }
      Part& part = parts.back();
      std::string& text = c == '[' || !part.key.empty() ? part.key : part.name;
      text += c;
      if (c == '\\' && i + 1 < pattern.size()) text += pattern[++i];
      if (c == '"') is_quoted = !is_quoted;
    }
    return parts;
  }

  /// Returns the pattern that selects only `address`.
  static std::string literally(std::string_view address) {
    std::string out;
    for (const char c : address) out.append(c == '*' || c == '?' ? "\\" : "") += c;
    return out;
  }

  static bool has_wildcards(std::string_view pattern) {
    const std::u16string symbols = symbols_of(pattern);
    return std::ranges::any_of(symbols, [](char16_t c) { return c >= any_text; });
  }

  [[nodiscard]] bool has_wildcards() const noexcept { return has_wildcards_; }
  [[nodiscard]] const std::vector<Part>& parts() const noexcept { return parts_; }
  /// Returns the parts after the module path: a type and a name, or fewer.
  [[nodiscard]] std::vector<Part> object() const {
    return {parts_.begin() + static_cast<std::ptrdiff_t>(object_at_), parts_.end()};
  }
  /// Returns the number of characters that are not stars.
  [[nodiscard]] std::size_t literal_size() const noexcept { return literal_size_; }

  /// Returns whether more than a type and a name certainly follow the module path.
  [[nodiscard]] bool has_longer_object() const {
    // A wildcard before the name can stand for more of the path, and one in a key for dots.
    return parts_.size() > object_at_ + 2 && !has_wildcards(text_of(0, object_at_ + 1)) &&
           !has_wildcards(parts_[object_at_ + 1].key);
  }

  /// Returns whether no address can match it, because of an empty part or a malformed key.
  [[nodiscard]] bool is_malformed() const {
    return std::ranges::any_of(parts_, [](const Part& part) {
      if (part.name.empty()) return true;
      if (part.key.empty() || has_wildcards(part.key)) return false;
      return part.key.find_first_of("\"0123456789") != part.key.find_first_not_of("[ ") ||
             !InstanceAddress::parse("a.b" + unescaped(part.key));
    });
  }

  /// Returns the last step if the pattern is the address of a module, or else of a resource.
  [[nodiscard]] std::optional<Part> last_step(bool is_module) const {
    if (!exact_ || exact_->is_module() != is_module) return std::nullopt;
    return exact_->steps.back();
  }

  /// Returns steps that each selected address has. A step without a key stands for any key.
  [[nodiscard]] std::vector<Part> certain_steps() const {
    if (exact_) return exact_->steps;
    std::vector<Part> steps;
    for (std::size_t i = 0; i + 1 < parts_.size(); i += 2) {
      std::string name = parts_[i].name + '.' + parts_[i + 1].name;
      if (has_wildcards(name) || (parts_[i].name != module_word && i + 2 != parts_.size())) break;
      const std::string& key = parts_[i + 1].key;
      steps.push_back(
          {std::move(name), has_wildcards(key) || key.find('\\') < key.size() ? "" : key});
      if (has_wildcards(key)) break;
    }
    return steps;
  }

  [[nodiscard]] bool selects(std::string_view address, std::string_view type) const {
    if (given_ == address || matches(type)) return true;
    if (parts_.size() == 1 && !has_wildcards_) return false;
    if (matches(address)) return true;
    const std::optional<InstanceAddress> parsed = InstanceAddress::parse(address);
    return parsed && is_at_end(after(*parsed));
  }

  /// Returns whether it could select an instance of the resource, or something in the module, at
  /// `address`. Any other text, such as a file name, stands for anything.
  [[nodiscard]] bool may_select_in(std::string_view address) const {
    const std::optional<InstanceAddress> parsed = InstanceAddress::parse(address);
    if (!parsed) return true;
    const Positions reached = after(*parsed);
    if (is_at_end(reached)) return true;
    const bool takes_key = !after(reached, "[").empty();
    if (parsed->is_module()) return takes_key || !after(reached, ".").empty() || parts_.size() == 1;
    const std::string_view name = parsed->steps.back().name;
    return matches(name.substr(0, name.rfind('.'))) ||
           (takes_key && (symbols_.back() == u']' || symbols_.back() >= any_text));
  }

  /// Returns whether its module path leads to the module instance at `address`.
  [[nodiscard]] bool names_module(std::string_view address) const {
    const std::optional<InstanceAddress> parsed = InstanceAddress::parse(address);
    for (std::size_t end = 2; parsed && end <= object_at_; ++end) {
      if (!is_module_word(parts_[end - 2])) continue;
      AddressPattern path(text_of(0, end));
      path.selects_contents_ = false;
      if (path.is_at_end(path.after(*parsed))) return true;
    }
    return false;
  }

  /// A pattern for what this one would select at another depth of modules, and how users write it.
  struct Wider {
    std::string pattern{};
    std::string advice{};
  };
  [[nodiscard]] std::vector<Wider> wider() const {
    std::vector<Wider> out;
    if (parts_.size() == 1) return out;
    if (!given_.starts_with('*')) out.push_back({"*." + completed(), "*" + completed()});
    if (given_.starts_with("*.") && object_at_ == 1)
      out.push_back({completed().substr(2), "*" + completed().substr(2)});
    if (object_at_ != 0 && object_at_ != parts_.size() &&
        !parts_[object_at_].name.starts_with('*')) {
      const std::string modules = text_of(0, object_at_);
      const std::string object = completed().substr(modules.size() + 1);
      out.push_back({modules + ".*." + object, modules + ".*" + object});
    }
    return out;
  }

 private:
  static constexpr char16_t any_text = 0x100;
  static constexpr char16_t any_byte = 0x101;
  static constexpr std::string_view module_word = "module";

  // Reading.

  static std::u16string symbols_of(std::string_view pattern) {
    std::u16string out;
    for (std::size_t i = 0; i < pattern.size(); ++i) {
      const char c = pattern[i];
      if (c == '\\' && i + 1 < pattern.size()) {
        // Any other escape is part of a quoted key.
        if (pattern[++i] != '*' && pattern[i] != '?') out += u'\\';
        out += static_cast<unsigned char>(pattern[i]);
      } else {
        out += c == '*' ? any_text : c == '?' ? any_byte : char16_t{static_cast<unsigned char>(c)};
      }
    }
    return out;
  }

  static std::string unescaped(std::string_view pattern) {
    std::string out;
    for (const char16_t c : symbols_of(pattern)) out += static_cast<char>(c);
    return out;
  }

  static bool is_module_word(const Part& part) noexcept {
    return part.name == module_word || part.name.ends_with("*module");
  }

  void skip_modules() {
    for (std::size_t left = parts_.size(); left > 1; left = parts_.size() - object_at_) {
      const Part& part = parts_[object_at_];
      if (is_module_word(part)) {
        object_at_ += 2;
      } else if (part.name == "*" && left > 2) {
        ++object_at_;
      } else {
        if (part.name == "resource" && left == 3 &&
            (has_wildcards_ || !exact_ || !exact_->steps.back().name.starts_with("resource.")))
          parts_.erase(parts_.begin() + static_cast<std::ptrdiff_t>(object_at_));
        break;
      }
    }
    selects_contents_ = object_at_ == parts_.size();
  }

  /// `[*]` says the same as no key.
  [[nodiscard]] std::string text_of(std::size_t begin, std::size_t end) const {
    std::string out;
    for (std::size_t i = begin; i < end; ++i) {
      out.append(i == begin ? "" : ".").append(parts_[i].name);
      if (parts_[i].key != "[*]") out += parts_[i].key;
    }
    return out;
  }

  /// A type after a module path stands for all its names.
  [[nodiscard]] std::string completed() const {
    const bool lacks_name = object_at_ != 0 && object_at_ + 1 == parts_.size() &&
                            !has_wildcards(parts_.back().name) && parts_.back().key.empty();
    return text_of(0, parts_.size()) + (lacks_name ? ".*" : "");
  }

  // Matching.

  /// The offsets in the pattern that the text so far can lead to, in ascending order.
  using Positions = std::vector<std::size_t>;

  [[nodiscard]] bool is_at_end(const Positions& positions) const noexcept {
    return !positions.empty() && positions.back() == symbols_.size();
  }

  [[nodiscard]] bool matches(std::string_view text) const {
    Positions start;
    reach(start, 0);
    return is_at_end(after(std::move(start), text));
  }

  /// Adds `at`, and the offsets after the stars that start there.
  void reach(Positions& positions, std::size_t at) const {
    for (;; ++at) {
      if (positions.empty() || positions.back() < at) positions.push_back(at);
      if (at == symbols_.size() || symbols_[at] != any_text) return;
    }
  }

  [[nodiscard]] Positions after(Positions positions, std::string_view text) const {
    Positions next;
    for (std::size_t i = 0; i < text.size() && !positions.empty(); ++i) {
      next.clear();
      for (const std::size_t at : positions) {
        if (at == symbols_.size()) continue;
        if (symbols_[at] == any_text) {
          reach(next, at);
        } else if (symbols_[at] == any_byte ||
                   symbols_[at] == static_cast<unsigned char>(text[i])) {
          reach(next, at + 1);
        }
      }
      positions.swap(next);
    }
    return positions;
  }

  [[nodiscard]] Positions after(const InstanceAddress& address) const {
    Positions positions;
    reach(positions, 0);
    for (const InstanceAddress::Step& step : address.steps) {
      if (&step != &address.steps.front()) positions = after(std::move(positions), ".");
      positions = after(std::move(positions), step.name);
      const Positions keyed = after(positions, step.key);
      positions.insert(positions.end(), keyed.begin(), keyed.end());
      std::ranges::sort(positions);
      positions.erase(std::ranges::unique(positions).begin(), positions.end());
      if (selects_contents_ && is_at_end(positions)) break;
    }
    return positions;
  }

  std::string given_;
  std::vector<Part> parts_;
  /// The number of parts in the module path.
  std::size_t object_at_ = 0;
  /// The bytes to match, and the wildcards.
  std::u16string symbols_{};
  std::optional<InstanceAddress> exact_{};
  std::size_t literal_size_ = 0;
  bool has_wildcards_ = false;
  bool selects_contents_ = false;
};

}  // namespace tfpp::detail
