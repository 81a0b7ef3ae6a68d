// SPDX-License-Identifier: BSL-1.0
// Generates a valid root module and a local module from real schemas, in native syntax, and
// remembers how each value was written.
#pragma once

#include "schema_shape.hpp"
#include "support/hostile_text.hpp"
#include "support/scratch_directory.hpp"

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace laws_guards_tests {

using tfpp_test::Random;

inline bool one_in(Random& random, std::size_t n) { return random.between<std::size_t>(1, n) == 1; }

// The pools are small, so that guards often match other resources than the one they were drawn for.
inline constexpr const char* words[] = {"prod", "dev", "web-prod", "web-dev", "22", "443", "true"};
inline constexpr int numbers[] = {0, 2, 22, 23, 443};
inline constexpr const char* map_keys[] = {"Name", "Env", "cost-center"};
inline constexpr const char* actions[] = {"*", "s3:*", "s3:GetObject", "logs:PutLogEvents"};

inline json::value random_scalar(Random& random, const Shape& shape) {
  if (shape.kind == Shape::Kind::boolean) return random.flip();
  if (shape.kind == Shape::Kind::number) return random.pick(numbers);
  return random.pick(words);
}

/// Returns a value of another kind that Terraform converts to `value`, or else `value`.
inline json::value other_spelling(Random& random, const json::value& value) {
  if (value.is_bool() && random.flip()) return value.get_bool() ? "1" : "0";
  if (!value.is_string()) return json::string(json::serialize(value));
  if (value == "true") return true;
  if (value == "22") return 22;
  return value == "443" ? json::value(443) : value;
}

/// An argument, a group of nested blocks, or a part of one of these, as the configuration has it.
struct Written {
  std::string name{};
  std::string source{};
  std::vector<Written> parts{};
  json::value scalar{};  ///< after Terraform's conversion
  bool is_set = true;    ///< false for null and for no blocks
  bool is_expression = false;
  bool is_converted = false;
  bool is_encoded_literal = false;  ///< a `jsonencode` call without references

  bool has_expression() const {
    return is_expression || std::ranges::any_of(parts, &Written::has_expression);
  }
  const Written* member(std::string_view key) const {
    for (const Written& part : parts)
      if (part.name == key) return &part;
    return nullptr;
  }
};

struct WrittenResource {
  const Shape* type = nullptr;
  std::string name{};
  bool is_in_module = false;
  Written body{};
  std::string source{};  ///< with the variables and locals that it uses
};

struct Configuration {
  tfpp_test::Files files{};
  std::vector<WrittenResource> resources{};
};

class RandomConfiguration {
 public:
  /// Writes a few resources of each of `types`. Every fourth type is only in `module.inner`.
  static Configuration of(Random& random, const std::vector<const Shape*>& types) {
    RandomConfiguration writer(random);
    Configuration out;
    for (std::size_t i = 0; i < types.size(); ++i) {
      for (int left = random.between(2, 3); left > 0; --left) {
        writer.is_in_module_ = i % 4 == 3 || one_in(random, 8);
        out.resources.push_back(writer.resource(*types[i], out.resources.size()));
      }
    }
    const std::string shared = "variable \"on\" {\n  default = true\n}\n";
    const std::string call =
        "module \"inner\" {\n  source = \"./inner\"\n" + writer.passed_ + "}\n";
    out.files = {{"main.tf", shared + call + writer.root_},
                 {"inner/main.tf", shared + writer.inner_}};
    return out;
  }

 private:
  explicit RandomConfiguration(Random& random) : random_(random) {}

  bool chance(std::size_t n) { return one_in(random_, n); }
  std::string& file() { return is_in_module_ ? inner_ : root_; }

  WrittenResource resource(const Shape& type, std::size_t number) {
    WrittenResource out{&type, 'r' + std::to_string(number), is_in_module_};
    // Documents know nothing about expressions, so some resources have none.
    is_literal_ = chance(3);
    const std::size_t start = file().size();
    out.body = body(type, 0);
    file() += "resource \"" + type.name + "\" \"" + out.name + "\" {\n" +
              (chance(10) ? "  count = 2\n" : "") + out.body.source + "}\n";
    out.source = file().substr(start);
    return out;
  }

  // Blocks.

  bool is_wanted(const Shape& parent, const Shape& part, std::size_t depth) {
    if (part.is_required) return true;
    if (part.name == "count" || part.name == "provider") return false;
    if (part.holds_json()) return !chance(5);
    if (part.is_scalar()) return chance(2 + parent.parts.size() / 8);
    return depth < 3 && chance(2 + depth + parent.parts.size() / 12);
  }

  Written body(const Shape& shape, std::size_t depth) {
    Written out;
    for (const Shape& part : shape.parts) {
      if (!is_wanted(shape, part, depth)) continue;
      // Terraform also accepts blocks for an argument that is a list or set of objects.
      const bool as_blocks =
          part.is_block || (part.is_sequence() && part.element().needs_all_members && !chance(3));
      Written item = as_blocks ? blocks(part, depth + 1) : argument(part, depth + 1);
      item.name = part.name;
      out.source +=
          as_blocks ? item.source : indent(depth) + part.name + " = " + item.source + '\n';
      out.parts.push_back(std::move(item));
    }
    return out;
  }

  static std::string indent(std::size_t depth) { return std::string(2 * depth + 2, ' '); }

  Written blocks(const Shape& shape, std::size_t depth) {
    const Shape& each = shape.is_sequence() ? shape.element() : shape;
    const std::size_t most = shape.max_items == 0 ? 3 : std::min<std::size_t>(shape.max_items, 3);
    const std::size_t count = std::max(shape.min_items, random_.between<std::size_t>(1, most));
    const std::string margin = indent(depth - 1);
    Written out;
    const auto add_dynamic = [&](const char* for_each, const std::string& content) {
      out.source += margin + "dynamic \"" + shape.name + "\" {\n";
      out.source += margin + "for_each = " + for_each + '\n';
      out.source += margin + "content {\n" + content + margin + "}\n" + margin + "}\n";
      out.is_expression = true;
    };
    if (shape.is_block && !shape.is_required && !is_literal_ && chance(8)) {
      add_dynamic("var.on ? [] : [1]", body(each, depth).source);
      out.is_set = false;
      return out;
    }
    while (out.parts.size() < count) {
      out.parts.push_back(body(each, depth));
      const Written block = out.parts.back();
      if (is_literal_ || !chance(5)) {
        out.source += margin + shape.name + " {\n";
        out.source += block.source + margin + "}\n";
      } else if (out.parts.size() < count && random_.flip()) {
        add_dynamic("[1, 2]", block.source);
        out.parts.push_back(block);
      } else {
        add_dynamic("var.on ? [1] : []", block.source);
      }
    }
    if (!shape.is_sequence()) out.parts = std::vector(out.parts.front().parts);
    return out;
  }

  // Values.

  Written argument(const Shape& shape, std::size_t depth) {
    if (shape.is_required || !chance(7)) return value(shape, depth);
    Written null{.source = "null", .is_set = false};
    if (!is_literal_ && random_.flip()) hide(null);
    return null;
  }

  Written value(const Shape& shape, std::size_t depth) {
    const bool is_hidden = !is_literal_ && chance(shape.is_scalar() ? 4 : 7);
    // A variable's default cannot refer to anything.
    const bool was_literal = std::exchange(is_literal_, is_literal_ || is_hidden);
    Written out;
    if (shape.holds_json()) {
      out = policy(is_literal_);
    } else if (shape.is_scalar()) {
      out = scalar(shape);
    } else {
      out = shape.kind == Shape::Kind::object ? object(shape, depth) : collection(shape, depth);
    }
    is_literal_ = was_literal;
    if (is_hidden) hide(out);
    return out;
  }

  Written scalar(const Shape& shape) {
    Written out{.scalar = random_scalar(random_, shape)};
    const json::value spelled = chance(4) ? other_spelling(random_, out.scalar) : out.scalar;
    out.is_converted = spelled != out.scalar;
    out.source = json::serialize(spelled);
    return out;
  }

  Written object(const Shape& shape, std::size_t depth) {
    Written out{.source = "{ "};
    for (const Shape& part : shape.parts) {
      const bool is_set = is_wanted(shape, part, depth);
      if (!is_set && !shape.needs_all_members) continue;
      Written item =
          is_set ? argument(part, depth + 1) : Written{.source = "null", .is_set = false};
      item.name = part.name;
      out.source += part.name + " = " + item.source + ", ";
      out.parts.push_back(std::move(item));
    }
    out.source += '}';
    return out;
  }

  Written collection(const Shape& shape, std::size_t depth) {
    const bool is_map = shape.kind == Shape::Kind::map;
    const std::size_t count = chance(10) ? 0 : random_.between<std::size_t>(1, 3);
    const auto first_key = random_.between<std::size_t>(0, 2);
    Written out{.source = is_map ? "{" : "["};
    for (std::size_t i = 0; i < count; ++i) {
      Written item = value(shape.element(), depth);
      if (is_map) item.name = map_keys[(first_key + i) % 3];
      if (i > 0) out.source += ", ";
      out.source += is_map ? '"' + item.name + "\" = " + item.source : item.source;
      out.parts.push_back(std::move(item));
    }
    out.source += is_map ? '}' : ']';
    return out;
  }

  /// Returns one result of `make`, or a list of results. IAM accepts both.
  template <class Make>
  json::value one_or_list(const Make& make) {
    if (random_.flip()) return make();
    json::array out;
    for (int left = random_.between(1, 2); left > 0; --left) out.push_back(make());
    return out;
  }

  Written policy(bool as_string) {
    const auto statement = [&] {
      json::object out;
      out["Effect"] = chance(4) ? "Deny" : "Allow";
      out["Action"] = one_or_list([&] { return json::value(random_.pick(actions)); });
      if (random_.flip()) out["Resource"] = "*";
      return json::value(std::move(out));
    };
    json::object content;
    content["Version"] = "2012-10-17";
    content["Statement"] = one_or_list(statement);
    std::string text = json::serialize(content);
    if (as_string || chance(3)) return {.source = json::serialize(json::string(text))};
    const std::size_t star = text.find("\"*\"");
    const bool refers = star != std::string::npos && !is_literal_ && random_.flip();
    if (refers) text.replace(star, 3, variable("\"*\""));
    return {
        .source = "jsonencode(" + text + ')', .is_expression = true, .is_encoded_literal = !refers};
  }

  // Expressions.

  /// The name has one of the `words` in it, which must not count as a part of the value.
  std::string new_name() { return (random_.flip() ? "prod_" : "dev_") + std::to_string(++names_); }

  std::string variable(const std::string& source) {
    const std::string name = new_name();
    const bool is_passed = is_in_module_ && random_.flip();
    if (is_passed) passed_ += "  " + name + " = " + source + '\n';
    file() += "variable \"" + name + "\" { default = " + (is_passed ? "\"dev\"" : source) + " }";
    file() += is_passed ? " # the call passes " + source + '\n' : "\n";
    return "var." + name;
  }

  /// Replaces a literal with an expression that has the same value.
  void hide(Written& written) {
    written.is_expression = true;
    std::string& source = written.source;
    if (source.starts_with("\"web-") && random_.flip()) {
      source = "\"web-${" + variable('"' + source.substr(5)) + "}\"";
    } else if (chance(4)) {
      source = written.is_set ? "var.on ? " + source + " : null" : "var.on ? null : null";
    } else if (chance(3)) {
      const std::string name = new_name();
      file() += "locals { " + name + " = " + source + " }\n";
      source = "local." + name;
    } else {
      source = variable(source);
    }
  }

  Random& random_;
  std::string root_{};
  std::string inner_{};
  std::string passed_{};  ///< the arguments of the module call
  std::size_t names_ = 0;
  bool is_in_module_ = false;
  bool is_literal_ = false;
};

}  // namespace laws_guards_tests
