// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/linked/linked.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// One step through a YAML document.
struct YamlEvent {
  enum class Kind : std::uint8_t { scalar, alias, sequence, mapping, end };
  enum class Style : std::uint8_t { plain, quoted, block };

  Kind kind = Kind::end;
  Style style = Style::plain;
  std::string text{};
  /// In full, such as `tag:yaml.org,2002:str`.
  std::string tag{};
  /// The name of a node's anchor or an alias's target, as a number from 1. 0 means none.
  std::size_t anchor = 0;
  std::size_t line = 0;
};

/// The syntax of YAML, from libyaml. Terraform uses a port of an older libyaml; the implementation
/// accounts for the differences.
class YamlLibrary {
 public:
  struct Parsed {
    enum class Status : std::uint8_t { done, invalid, unsure };
    Status status = Status::unsure;
    /// If the text is valid, they form exactly one node.
    std::vector<YamlEvent> events{};
    /// Why the text is invalid, and where. It quotes no part of the text.
    std::string problem{};
    std::size_t line = 0;
  };

  /// Parses a text that must hold one document. Past a limit, the result is `unsure`.
  [[nodiscard]] virtual Parsed parse(std::string_view text, std::size_t max_depth,
                                     std::size_t max_events) const = 0;

  /// Like `parse`, but by libyaml's own rules. Only a text that is too deep is `unsure`.
  [[nodiscard]] virtual Parsed parse_settings(std::string_view text,
                                              std::size_t max_depth) const = 0;

  /// Writes one node that has no tags or anchors. Returns nothing if the text might differ from
  /// Terraform's. A result longer than `max_size` may be incomplete.
  [[nodiscard]] virtual std::optional<std::string> send(const std::vector<YamlEvent>& events,
                                                        std::size_t max_size) const = 0;

 protected:
  ~YamlLibrary() = default;
};

}  // namespace tfpp::detail
