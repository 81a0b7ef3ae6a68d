// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <boost/json/value.hpp>

#include <map>
#include <string>
#include <vector>

namespace tfpp_test {

/// The judge's model of a body. It shares no code with the library.
struct PlainBody {
  std::map<std::string, std::string> arguments{};
  /// The nested blocks and the contents of the `dynamic` blocks, in order.
  std::vector<PlainBody> blocks{};
  std::string type{};
  bool is_generated = false;

  /// Adds the members of a body in Terraform's JSON syntax, where all arguments are strings.
  void read(const boost::json::value& json) {
    if (json.is_array()) {
      for (const auto& part : json.as_array()) read(part);
    } else {
      for (const auto& [name, value] : json.as_object()) {
        if (value.is_string()) {
          arguments[name] = value.as_string().c_str();
        } else if (name == "dynamic") {
          read_generators(value);
        } else {
          for (const auto& body : each_of(value)) add(name, {}, false).read(body);
        }
      }
    }
  }

  PlainBody& add(const std::string& of_type, PlainBody body, bool generated) {
    body.type = of_type;
    body.is_generated = generated;
    return blocks.emplace_back(std::move(body));
  }

  /// Returns a text that is the same for two bodies if they have the same items, and the same order
  /// among the blocks of each type.
  [[nodiscard]] std::string text() const {
    std::map<std::string, std::string> parts = arguments;
    for (const PlainBody& block : blocks)
      parts[block.type] += (block.is_generated ? "dynamic" : "") + block.text();
    std::string out = "{";
    for (const auto& [name, part] : parts) out.append(name).append("=").append(part).append(" ");
    return out + "}";
  }

 private:
  static boost::json::array each_of(const boost::json::value& json) {
    return json.is_array() ? json.as_array() : boost::json::array(1, json);
  }

  void read_generators(const boost::json::value& json) {
    for (const auto& labels : each_of(json))
      for (const auto& [label, generators] : labels.as_object())
        for (const auto& generator : each_of(generators))
          add(label, {}, true).read(generator.at("content"));
  }
};

}  // namespace tfpp_test
