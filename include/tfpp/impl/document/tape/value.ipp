// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/tape/offset_index.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>
#include <tfpp/impl/document/tape/value_comments.hpp>
#include <tfpp/value.hpp>

namespace tfpp {
namespace detail {

TFPP_INLINE std::string_view name_of(ValueKind kind) noexcept {
  constexpr std::string_view names[] = {"null",          "a bool", "a number", "a string",
                                        "an expression", "a list", "an object"};
  return names[static_cast<std::size_t>(kind)];
}

TFPP_INLINE bool holds_expression(ValueRef value) noexcept {
  if (!value.has_expression_or_verbatim()) return false;
  for (const ValueRef part : value.parts())
    if (holds_expression(part)) return true;
  return value.is_expression();
}

/// Returns whether `value` is an expression, or a raw string that Terraform reads as a template.
inline bool is_left_to_terraform(ValueRef value) noexcept {
  return value.is_expression() ||
         (value.is_text() && value.is_verbatim() && text::has_template_markers(value.text()));
}

TFPP_INLINE std::string_view StoredValue::text() const {
  if (is_left_to_terraform(node()))
    throw Error(
        "the value is an expression, so only Terraform knows its text; build a string from it with "
        "tmpl(\"{}-logs\", value), or log its source with to_native(value)");
  if (kind() != ValueKind::text && kind() != ValueKind::number)
    fail({"expected a string or a number, but found ", name_of(kind()),
          "; test kind() first, or log the value with to_native(value)"});
  return node().text();
}

TFPP_INLINE std::size_t StoredValue::size() const {
  if (is_left_to_terraform(node()))
    throw Error(
        "the value is an expression, so only Terraform knows its size; write fn::length(value), or "
        "test kind() first");
  if (!node().is_compound() && !node().is_null())
    fail({"expected a list or an object, but found ", name_of(kind()), "; test kind() first"});
  return node().is_object() ? node().members().size() : node().elements().size();
}

TFPP_INLINE void StoredValue::emit_stored(ValueSink& sink, const void* id) {
  const auto* const node = static_cast<const char*>(id);
  check_not_moved_from(node);
  emit_value(sink, Stored{ValueRef(NodeBytes{node})});
}

TFPP_INLINE void emit_commented(ValueSink& sink, const void* value) {
  const StoredValue& stored = *static_cast<const StoredValue*>(value);
  const ValueRef node = node_of(stored);
  if (const CommentCode* const code = code_of(comments_of(stored))) return code->send(sink, stored);
  Access::emitter<StoredValue>()(sink, node.id());
}

TFPP_INLINE void emit_key(ValueSink& sink, const ValueView& key) {
  const Value name(key);
  if (name.kind() != ValueKind::text && name.kind() != ValueKind::number)
    fail({"the key of a map must be a string or a number, but found ", name_of(name.kind())});
  sink.key(node_of(name).text(), false);
}

TFPP_INLINE ValueRef StoredValue::node() const {
  alive_.check();
  return ValueRef(NodeBytes{tape_.empty() ? reinterpret_cast<const char*>(moved_from_node)
                                          : tape_.bytes_at(0)});
}

TFPP_INLINE void StoredValue::store(const ValueView& value, ValueKind expected) {
  append_value(tape_, EncodeMode::any, value, 0, &comments_);
  if (kind() != expected) fail({"expected ", name_of(expected), ", but found ", name_of(kind())});
}

}  // namespace detail

TFPP_INLINE Value::Value(const ValueView& value, Raw /*mode*/) {
  detail::append_value(tape_, detail::EncodeMode::raw, value, 0, &comments_);
}

TFPP_INLINE void Value::encode(const ValueView& value) {
  detail::append_value(tape_, detail::EncodeMode::any, value, 0, &comments_);
}

TFPP_INLINE void Literal::encode(const LiteralView& value) {
  detail::append_value(tape_, detail::EncodeMode::literal, value, 0, &comments_);
}

TFPP_INLINE Object::Object() : Object(std::initializer_list<MemberView>{}) {}

TFPP_INLINE Object::Object(std::initializer_list<MemberView> members) {
  tape_.start_value();
  detail::append_object(tape_, detail::EncodeMode::any, members, 0, &comments_);
}

TFPP_INLINE bool Object::may_have(std::string_view key) {
  using namespace detail;
  constexpr std::size_t least_bytes = 2048;
  if (hashes_.content.empty() && tape_.size() < least_bytes) return true;
  const auto add = [](OffsetIndex& to, std::string_view name) {
    return to.find_or_insert(text::hash(name), 0, [](std::uint32_t) { return true; });
  };
  // An object that is copied for a single change is faster to search than to index.
  if (hashes_.content.empty()) {
    hashes_.content = Opaque::of(OffsetIndex());
    return true;
  }
  auto& all = hashes_.content.ensure<OffsetIndex>();
  if (all.empty())
    for (const MemberRef member : node().members()) add(all, member.key.text());
  return add(all, key) != OffsetIndex::none;
}

TFPP_INLINE void Object::set_member(const BasicKey<true>& key, const ValueView& value) {
  using namespace detail;
  alive_.check();
  if (tape_.empty()) *this = Object();  // it was moved from
  Tape single;
  PieceEncoder pieces(single, EncodeMode::any);
  detail::Access::send(key, pieces);
  const std::size_t key_size = single.size();
  Opaque added;
  const std::uint16_t depth = append_value(single, EncodeMode::any, value, 1, &added);
  const CommentCode* const code = code_of(added.empty() ? comments_ : added);
  std::size_t at = tape_.size();
  std::size_t removed = 0;
  const std::string_view name = single.cursor<ValueRef>().text();
  for (const MemberRef member :
       may_have(name) ? node().members_from(name) : NodeRange<MemberRef>()) {
    if (!same_text(member.key, single.cursor<ValueRef>())) continue;
    if (member.key.is_filled_content() && !key.text().is_marked()) {
      Tape marked;
      marked.append(member.key);
      single.replace(0, single.cursor<ValueRef>().byte_size(), marked.bytes_at(0), marked.size());
    }
    at = tape_.offset_of(member.key);
    removed = member.key.byte_size() + member.value.byte_size();
    break;
  }
  const Tape earlier = code != nullptr && removed != 0 ? tape_ : Tape();
  tape_.replace(at, removed, single.bytes_at(0), value.is_absent() ? 0 : single.size());
  const std::uint16_t before = node().depth();
  finish_compound(tape_, 0, before > depth ? before : static_cast<std::uint16_t>(depth + 1));
  if (code != nullptr && (removed != 0 || !value.is_absent()))
    code->take_part(comments_, earlier.empty() ? ValueRef() : earlier.cursor<ValueRef>(), node(),
                    added, at, at + key_size);
}

namespace detail {

TFPP_INLINE void StoredList::add_element(const ValueView& element) {
  alive_.check();
  if (tape_.empty()) begin();  // it was moved from
  // The element may refer to this list, which must not move while it is read.
  Tape single;
  single.start_value();
  Opaque added;
  const std::uint16_t depth = append_value(single, EncodeMode::any, element, 1, &added);
  const std::size_t before = tape_.size();
  try {
    tape_.append(single.cursor());
    const std::uint16_t before_depth = node().depth();
    const auto after_depth = static_cast<std::uint16_t>(depth + 1);
    finish_compound(tape_, 0, before_depth < after_depth ? after_depth : before_depth);
  } catch (...) {
    tape_.truncate(before);
    throw;
  }
  if (const CommentCode* const code = code_of(added.empty() ? comments_ : added)) [[unlikely]]
    code->take_part(comments_, {}, node(), added, before, before);
}

TFPP_INLINE void StoredList::begin() { tape_.append(Node{Tag::list, 0, 1, 0}); }

TFPP_INLINE StoredList::StoredList(std::initializer_list<ValueView> elements) {
  tape_.start_value();
  append_list(tape_, EncodeMode::any, elements, 0, &comments_);
}

}  // namespace detail

TFPP_INLINE Value as_is(const ValueView& value) {
  Value out(value);
  if (!out.tape_.empty()) detail::TapeBuilder(out.tape_).clear_suspects(out.node());
  return out;
}

}  // namespace tfpp
