// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/base/text/tables/printable_ranges.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/coding.hpp>
#include <tfpp/impl/features/functions/tfvars_reader.hpp>
#include <tfpp/impl/language/hcl/spacing.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// The functions of the built-in provider.
namespace tfpp::detail::functions {

/// Writes values in native syntax, as the built-in provider does.
class TfvarsWriter {
 public:
  explicit TfvarsWriter(const FunctionCall& call) : call_(call) {}

  void write_value(const EvaluatedValue& value) {
    if (value.is_null()) {
      out_ += "null";
    } else if (value.kind() == EvaluatedKind::boolean) {
      out_ += value.as_bool() ? "true" : "false";
    } else if (value.kind() == EvaluatedKind::number) {
      out_ += value.as_number().text();
      // This is no number in native syntax, and `Spacing` would split it.
      is_unsure_ = is_unsure_ || out_.ends_with("+Inf");
    } else if (value.kind() == EvaluatedKind::string) {
      write_string(value.as_string());
    } else if (value.type().is_sequence()) {
      out_ += '[';
      for (std::size_t i = 0; i < value.size(); ++i) {
        if (i != 0) out_ += ',';
        write_value(value.elements()[i]);
      }
      out_ += ']';
    } else {
      out_ += value.size() == 0 ? "{" : "{\n";
      write_members(value);
      out_ += '}';
    }
  }

  void write_members(const EvaluatedValue& value) {
    std::size_t widest = 0;
    for (std::size_t i = 0; i < value.size(); ++i) {
      const std::size_t start = out_.size();
      if (text::is_identifier(value.key(i))) {
        out_ += value.key(i);
      } else {
        write_string(value.key(i));
      }
      if (out_.size() - start > widest) widest = out_.size() - start;
      out_ += '=';
      write_value(value.elements()[i]);
      out_ += '\n';
    }
    // The layout indents each line, and pads each key to the widest.
    call_.budget().spend(value.size() * ((widest + 2 * call_[0].depth()) / 16));
  }

  [[nodiscard]] CallResult result() const {
    if (is_unsure_ || !call_.budget().spend(out_.size() / 4)) return {};
    std::string formatted;
    Spacing().format(out_, formatted);
    return known_string(formatted);
  }

 private:
  void write_string(std::string_view value) {
    out_ += '"';
    std::size_t start = 0;
    for (std::size_t at = 0; at < value.size();) {
      const text::CodePoint point = text::decode_utf8(value, at);
      const std::size_t end = at + (point.length == 0 ? 1 : point.length);
      if (point.value >= 0x80 && !text::contains(text::printable_ranges, point.value)) {
        text::append_backslash_escaped(out_, value.substr(start, at - start),
                                       text::Markers::escaped);
        write_code(point.value);
        start = end;
      }
      at = end;
    }
    text::append_backslash_escaped(out_, value.substr(start), text::Markers::escaped);
    out_ += '"';
  }

  void write_code(std::uint32_t code) {
    // A newer version of Unicode may have assigned the code point.
    is_unsure_ = is_unsure_ || coding::is_target_uncompared(call_);
    const char bytes[] = {0, static_cast<char>(code >> 16U), static_cast<char>(code >> 8U),
                          static_cast<char>(code)};
    out_ += code > 0xFFFF ? "\\U" : "\\u";
    out_ += text::to_hex(std::string_view(bytes, 4).substr(code > 0xFFFF ? 0 : 2));
  }

  const FunctionCall& call_;
  std::string out_{};
  bool is_unsure_ = false;
};

inline CallResult decode_tfvars(const FunctionCall& call) {
  return call.budget().spend(call[0].as_string().size()) ? TfvarsReader(call).read() : CallResult();
}

inline CallResult encode_expr(const FunctionCall& call) {
  if (!coding::may_encode(call)) return {};
  TfvarsWriter writer(call);
  writer.write_value(call[0]);
  return writer.result();
}

inline CallResult encode_tfvars(const FunctionCall& call) {
  const EvaluatedValue& given = call[0];
  const bool is_opentofu = call.evaluator.scope().product() == grammar::Product::opentofu;
  bool is_valid = is_object(given) || (is_map(given) && !is_opentofu);
  for (std::size_t i = 0; is_valid && i < given.size(); ++i)
    is_valid = text::is_identifier(given.key(i));
  if (!is_valid) return fail("expected an object whose attributes are named like variables");
  if (!coding::may_encode(call)) return {};
  TfvarsWriter writer(call);
  writer.write_members(given);
  return writer.result();
}

/// OpenTofu does not call the provider for an argument of unknown type.
inline CallResult encoded_tfvars_type(const FunctionCall& call) {
  if (call.evaluator.scope().product() != grammar::Product::opentofu)
    return known(EvaluatedValue::unknown(EvaluatedType::string()).never_null());
  return call[0].type().is_dynamic() ? unknown() : unknown(EvaluatedType::string());
}

inline constexpr NamedBehavior tfvars_family[] = {
    {"decode_tfvars", {.compute = decode_tfvars}},
    {"encode_expr", {.compute = encode_expr, .rule = encoded_tfvars_type}},
    {"encode_tfvars", {.compute = encode_tfvars, .rule = encoded_tfvars_type}},
};

}  // namespace tfpp::detail::functions
