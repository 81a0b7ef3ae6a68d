// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/document/write/json_writer.hpp>
#include <tfpp/ostream.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Prints a body as a JSON object, and a block as its body wrapped in its labels.
class BodyPrinter : public JsonWriter {
 public:
  explicit BodyPrinter(Output& out) : JsonWriter(out, {}) {
    // This output is for humans, so version-dependent arguments do not need a target.
    read_undecided_as(TextForm::live);
  }
  void print(const BodyStore& body) {
    // Nest it in a temporary body, because a block's size is set only when it is added.
    BodyStore outer(grammar::provider_nested_block);
    if (!body.is_block()) {
      outer.add_block("body", {}, body, {});
      return write_block(outer.tape().data());
    }
    const char* type = type_of_block(body.tape().data());
    std::string_view labels[max_labels];
    const std::size_t count = read_node(body.tape().data()).aux;
    for (std::size_t i = 0; i < count; ++i) labels[i] = body.label(static_cast<int>(i));
    outer.add_block(Name(text_of(type)), {labels, count}, body, body.where());
    write_labeled(outer.tape().data());
  }
};

TFPP_INLINE std::string body_text(const BodyStore& body) {
  StringOutput out(256);
  BodyPrinter(out).print(body);
  return out.take();
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
