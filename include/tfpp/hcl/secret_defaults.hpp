// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic/json_secrets.hpp>
#include <tfpp/hcl/body_parser.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

/// Decides which parts of a file an excerpt must not show.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Where a file in either syntax has the defaults of sensitive and ephemeral variables.
///
/// After a syntax error, it is uncertain where a value or a variable ends. If such a file may have
/// a secret variable, everything from the first default on counts as secret.
class SecretDefaults {
 public:
  /// Takes linear time, and parses only a text that may have secrets.
  SecretDefaults(std::string_view source, bool is_native) {
    if (source.find("sensitive") == none && source.find("ephemeral") == none &&
        (is_native || source.find("\\u00") == none))
      return;
    if (auto exact = is_native ? NativeSecrets::in(source) : JsonSecrets::in(source)) {
      spans_ = std::move(*exact);
    } else if (may_set(source, "sensitive") || may_set(source, "ephemeral")) {
      const std::size_t first = source.find("default", source.find("variable"));
      if (first != none) spans_.push_back({first, source.size()});
    }
  }

  /// Returns whether the bytes [`begin`, `end`) contain part of a secret. Logarithmic.
  [[nodiscard]] bool overlap(std::size_t begin, std::size_t end) const noexcept {
    const auto next = std::partition_point(
        spans_.begin(), spans_.end(), [&](const SecretSpan& span) { return span.end <= begin; });
    return next != spans_.end() && next->begin < end;
  }

 private:
  static constexpr std::size_t none = std::string_view::npos;

  class NativeSecrets {
   public:
    static std::optional<std::vector<SecretSpan>> in(std::string_view source) {
      NativeSecrets handler(source);
      BodyParser<NativeSecrets> parser(handler);
      parser.read_file(source);
      if (!parser.problems().empty()) return std::nullopt;
      return handler.found_.spans();
    }

    void open_block(const HclBlockHead& head) {
      if (depth_++ == 0) in_variable_ = head.type.in(text_) == "variable";
    }
    void close_block(std::size_t /*end*/) {
      if (--depth_ == 0) found_.end_variable();
    }
    void argument(const HclArgument& item) {
      if (depth_ != 1 || !in_variable_) return;
      const std::string_view name = item.name.in(text_);
      const TextSpan value = item.extent(item.tree.root()).outer;
      if (name == "default") found_.add_default({item.name.begin, value.end});
      if (name == "sensitive" || name == "ephemeral") found_.add_flag(value.in(text_));
    }

   private:
    explicit NativeSecrets(std::string_view source) : text_(source) {}

    std::string_view text_;
    std::size_t depth_ = 0;
    bool in_variable_ = false;
    SecretCollector found_{};
  };

  /// Returns whether `flag` occurs anywhere without the value `false`.
  static bool may_set(std::string_view source, std::string_view flag) noexcept {
    for (std::size_t at = 0; (at = source.find(flag, at)) != none;) {
      at = source.find_first_not_of("\" \t=:", at + flag.size());
      if (at == none || !source.substr(at).starts_with("false")) return true;
    }
    return false;
  }

  std::vector<SecretSpan> spans_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
