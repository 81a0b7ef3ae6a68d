// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/expr/comment_code.hpp>
#include <tfpp/impl/document/tape/piece_encoder.hpp>
#include <tfpp/impl/document/tape/yaml_doubts.hpp>

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string_view>

/// Encodes complete values as tape nodes, and replays stored values to a `ValueSink`.
namespace tfpp::detail {

inline ExprView expression_of(ValueRef value) noexcept {
  return {value.text(), value.precedence(), value.is_template(), value.suspects()};
}

inline void emit_key(ValueSink& sink, ValueRef key) {
  if (is_holder(key)) [[unlikely]] {
    if (sink.stored_node(key.first_byte())) return;
    if (Access::builds_expression(sink)) reject_doubtful_key(key);
  }
  if (key.is_expression()) {
    sink.key(expression_of(key));
  } else if (key.is_filled_content()) {
    sink.key(key.as_key());
  } else {
    const NoSuspects as_stored(sink, key.suspects() == 0);
    sink.key(key.text(), key.is_verbatim());
  }
}

/// Emits a stored value to `sink`.
inline void emit_node(ValueSink& sink, ValueRef value) {
  if (value.data_note() != DataNote::none) [[unlikely]] {
    if (sink.stored_node(value.first_byte())) return;
    if (!value.yaml_place().empty() && Access::builds_expression(sink)) fail({yaml_doubt(value)});
  }
  switch (value.tag()) {
    case Tag::boolean:
      return sink.boolean(value.is_true());
    case Tag::number:
      return sink.number(value.text());
    case Tag::text: {
      const NoSuspects as_stored(sink, value.suspects() == 0);
      return sink.text(value.text(), value.is_verbatim());
    }
    case Tag::expression:
      return sink.expression(expression_of(value));
    case Tag::list:
      sink.begin_list();
      for (const ValueRef element : value.elements()) emit_node(sink, element);
      return sink.end_list();
    case Tag::object:
      sink.begin_object();
      for (const auto [key, member] : value.members()) {
        emit_key(sink, key);
        emit_node(sink, member);
      }
      return sink.end_object();
    default:
      return sink.null();
  }
}

/// A value that is already stored on a tape.
struct Stored {
  ValueRef node;
  friend void emit_value(ValueSink& sink, const Stored& value) {
    if (!sink.stored_node(value.node.first_byte())) emit_node(sink, value.node);
  }
};

/// Emits the null that stands for an empty optional whose member has an initial value.
inline void emit_emptied(ValueSink& sink) {
  static constexpr std::uint32_t node[] = {
      head_of(Tag::null, 0, static_cast<unsigned>(DataNote::emptied)), 0};
  emit_node(sink, ValueRef(NodeBytes{reinterpret_cast<const char*>(node)}));
}

/// The node of a moved-from value. Its flag tells it from null, since each binary may have a copy.
inline constexpr std::uint32_t moved_from_node[] = {head_of(Tag::null, NullFlag::moved_from), 0};
inline void check_not_moved_from(const char* node) {
  if (read_node_head(node) == moved_from_node[0]) [[unlikely]]
    fail({"cannot use a moved-from value"});
}

/// Sets the size and depth of the list or object that extends from `header` to the end of the tape.
inline void finish_compound(Tape& tape, std::size_t header, std::uint16_t depth) {
  Node node = read_node(tape.bytes_at(header));
  node.size = node_size(tape.size() - header - sizeof node);
  node.aux = depth;
  write_node(tape.bytes_at(header), node);
}

/// Returns whether the value at `node` can be copied byte for byte. Raw values are valid in every
/// mode, and values without expressions are valid as literals. A key that is used as a value must
/// be encoded again, because only keys may be stored as pointers.
inline bool can_copy_node(EncodeMode mode, const char* node) noexcept {
  const unsigned flags = read_node(node).flags;
  return (flags & NameFlag::is_static) == 0 &&
         (mode == EncodeMode::any || (flags & ValueFlag::verbatim) != 0 ||
          (mode == EncodeMode::literal && !ValueRef(NodeBytes{node}).has_expression_or_verbatim()));
}

/// A sink that appends one value to a tape. It rejects invalid UTF-8, duplicate keys and excessive
/// nesting, so readers of the tape need not check for them.
class TapeEncoder final : public ValueSink {
 public:
  /// @param outer The number of lists and objects that enclose the value.
  /// @param comments Receives the comments of the value, unless it is null.
  explicit TapeEncoder(Tape& tape, EncodeMode mode = EncodeMode::any, std::size_t outer = 0,
                       Opaque* comments = nullptr) noexcept
      : tape_(tape), pieces_(tape, mode), outer_(outer), comments_(comments) {}
  TapeEncoder(const TapeEncoder&) = delete;
  TapeEncoder& operator=(const TapeEncoder&) = delete;
  ~TapeEncoder() {
    if (frames_ != inline_frames_) delete[] frames_;
  }

  /// Appends `value`, which must emit exactly one value, and returns its nesting depth.
  template <class View>
  std::uint16_t encode(const View& value) {
    const std::size_t at = tape_.size();
    value.send(static_cast<ValueSink&>(*this));
    if (open_ != 0 || !has_value_) fail_emission();
    return tape_.cursor<ValueRef>(at).depth();
  }

  void null() override {
    begin_value();
    pieces_.null();
  }
  void boolean(bool value) override {
    begin_value();
    pieces_.boolean(value);
  }
  void number(std::string_view digits) override {
    begin_value();
    pieces_.number(digits);
  }
  void text(std::string_view value, bool is_verbatim) override {
    begin_value();
    pieces_.text(value, is_verbatim, finds_suspects());
  }
  void expression(ExprView value) override {
    begin_value();
    pieces_.expression(value);
  }

  void begin_list() override { open(Tag::list); }
  void end_list() override { close(Tag::list); }
  void begin_object() override { open(Tag::object); }
  using ValueSink::key;
  void key(std::string_view name, bool is_verbatim) override {
    begin_key();
    const std::size_t at = tape_.size();
    pieces_.text(name, is_verbatim, finds_suspects());
    top().keys.add(tape_, at, text::hash(name));
  }
  void key(const text::KeyText& name) override {
    begin_key();
    const std::size_t at = tape_.size();
    top().keys.add(tape_, at, pieces_.key(name));
  }
  void key(ExprView name) override {
    begin_key();
    const std::size_t at = tape_.size();
    top().keys.add(tape_, at, pieces_.key(name));
  }
  void end_object() override {
    if (open_ != 0) top().keys.finish(tape_);
    close(Tag::object);
  }

  bool stored_node(const char* node) override {
    const ValueRef value(NodeBytes{node});
    if (is_holder(value) && open_ != 0 && top().tag == Tag::object && !top().expects_value) {
      begin_key();
      tape_.append(value);
      top().keys.add(tape_, last_key_, text::hash(value.text()));
      return true;
    }
    if (!can_copy_node(pieces_.mode(), node) && value.yaml_place().empty()) return false;
    begin_value();
    if (variables_at_ != SIZE_MAX && TFPP_ATOMIC_LOAD(default_typer)) check_for_variable(value);
    note_depth(value.depth());
    tape_.append(node, static_cast<std::size_t>(after_value(node) - node));
    return true;
  }

 private:
  struct Frame {
    std::size_t header;
    KeyCheck keys;
    std::uint16_t depth;  // of the deepest element so far
    Tag tag;
    bool expects_value;  // a key was emitted, but not its value
  };

  void expect_variables(std::size_t depth) noexcept override { variables_at_ = open_ + depth; }

  /// Inside the value of a variable, null selects the default of an attribute.
  void check_for_variable(ValueRef value) {
    const bool is_inside = open_ > variables_at_;
    if (is_inside && top().tag == Tag::object && value.data_note() == DataNote::emptied)
      fail_emptied(tape_.cursor<ValueRef>(last_key_).text());
    reject_emptied_members(value, is_inside ? 0 : variables_at_ - open_);
  }

  void take_comment(const ItemComment& comment) override {
    if (comments_ == nullptr) return;
    const bool is_inside = comment.place >= CommentPlace::opening;
    comment.code->record(*comments_, comment, is_inside ? top().header : tape_.size(),
                         tape_.size());
  }

  [[noreturn]] static void fail_emission() {
    throw Error(
        "emit_value must emit exactly one value; close every list and object, and emit a value "
        "after each key");
  }

  void begin_value() {
    if (open_ == 0) {
      if (has_value_) [[unlikely]]
        fail_emission();
      has_value_ = true;
    } else if (Frame& frame = top(); frame.tag == Tag::object) {
      if (!frame.expects_value) [[unlikely]]
        fail_emission();
      frame.expects_value = false;
    }
  }

  void begin_key() {
    if (open_ == 0 || top().tag != Tag::object || top().expects_value) [[unlikely]]
      fail_emission();
    top().expects_value = true;
    last_key_ = tape_.size();
  }

  /// Values nested deeper than this allocate their frames on the heap.
  static constexpr std::size_t inline_depth = 8;

  void move_frames_to_heap() {
    auto* const frames = new Frame[max_depth];
    for (std::size_t i = 0; i < inline_depth; ++i) frames[i] = inline_frames_[i];
    frames_ = frames;
  }

  Frame& top() noexcept { return frames_[open_ - 1]; }

  void open(Tag tag) {
    begin_value();
    if (outer_ + open_ == max_depth) fail_depth();
    if (open_ == inline_depth && frames_ == inline_frames_) move_frames_to_heap();
    const std::size_t header = tape_.size();
    frames_[open_++] = Frame{header, KeyCheck(header + sizeof(Node)), 0, tag, false};
    tape_.append(Node{tag, pieces_.raw_flag(), 0, 0});
  }

  void close(Tag tag) {
    if (open_ == 0 || top().tag != tag || top().expects_value) [[unlikely]]
      fail_emission();
    const auto depth = static_cast<std::uint16_t>(top().depth + 1);
    finish_compound(tape_, top().header, depth);
    --open_;
    note_depth(depth);
  }

  void note_depth(std::uint16_t depth) {
    if (outer_ + open_ + depth > max_depth) fail_depth();
    if (open_ > 0 && top().depth < depth) top().depth = depth;
  }

  Tape& tape_;
  PieceEncoder pieces_;
  std::size_t outer_;
  Opaque* comments_;
  std::size_t open_ = 0;
  bool has_value_ = false;
  std::size_t variables_at_ = SIZE_MAX;
  std::size_t last_key_ = 0;
  Frame inline_frames_[inline_depth];
  Frame* frames_ = inline_frames_;
};

/// A list given as a braced initializer.
struct Elements {
  std::initializer_list<ValueView> elements;
  friend void emit_value(ValueSink& sink, const Elements& list) {
    sink.begin_list();
    for (const ValueView& element : list.elements) element.send(sink);
    sink.end_list();
  }
};

template <bool Expressions>
std::uint16_t append_value(Tape& tape, EncodeMode mode, const BasicView<Expressions>& value,
                           std::size_t outer = 0, Opaque* comments = nullptr);

/// Returns whether an earlier member, from `first` on, has the same key hash as `member`. `seen` is
/// a filter of their hashes, which usually makes the search unnecessary.
template <bool Expressions>
inline bool may_repeat_key(const BasicMember<Expressions>* first,
                           const BasicMember<Expressions>& member, std::uint64_t& seen) noexcept {
  const std::uint32_t hash = member.key.text().hash();
  if ((seen >> (hash & 63U) & 1U) != 0) [[unlikely]] {
    for (; first != &member; ++first)
      if (first->key.text().hash() == hash) return true;
  }
  seen |= std::uint64_t{1} << (hash & 63U);
  return false;
}

/// The fast path for a list of simple values. Writes it and returns its end, or returns null.
/// @param limit The last position at which there is room for a simple value.
template <bool Expressions>
inline char* put_simple_list(char* const header, const char* limit,
                             std::initializer_list<BasicView<Expressions>> elements) noexcept {
  char* out = header + sizeof(Node);
  for (const BasicView<Expressions>& element : elements) {
    if (out > limit) return nullptr;
    out = put_simple_value(out, element);
    if (out == nullptr) return nullptr;
  }
  const auto size = static_cast<std::uint32_t>(out - header);
  write_node(header, Node{Tag::list, 0, 1, size - std::uint32_t{sizeof(Node)}});
  return out;
}

/// Like `put_simple_value`, for null, and for a stored list or object that is small and not nested.
inline char* put_simple_stored(char* out, const ValueView& value) noexcept {
  if (value.is_nullptr()) {
    write_node(out, Node{Tag::null});
    return out + sizeof(Node);
  }
  const char* const from = value.as_stored();
  if (from == nullptr || ValueRef(NodeBytes{from}).depth() != 1) return nullptr;
  const std::size_t size = sizeof(Node) + read_node(from).size;
  if (size > longest_simple_value) return nullptr;
  text::copy_text(out, from, size);
  return out + size;
}

/// Like `put_simple_list`, for an object whose keys are distinct string literals.
template <bool Expressions>
inline char* put_simple_object(char* const header, const char* limit,
                               std::initializer_list<BasicMember<Expressions>> members,
                               std::uint16_t& depth) noexcept {
  char* out = header + sizeof(Node);
  std::uint64_t seen = 0;
  for (const BasicMember<Expressions>& member : members) {
    const text::KeyText& key = member.key.text();
    if (out > limit || !key.is_identifier() || may_repeat_key(members.begin(), member, seen))
      return nullptr;
    const auto size = static_cast<std::uint32_t>(key.view().size());
    write_static_node(out, Node{Tag::text, NameFlag::is_static | NameFlag::is_ascii, 0, size},
                      key.view().data());
    char* const value = out + static_node_size;
    out = put_simple_value(value, member.value);
    if constexpr (Expressions) {
      if (out != nullptr) continue;
      out = put_simple_stored(value, member.value);
      if (member.value.as_stored() != nullptr) depth = 2;
    }
    if (out == nullptr) return nullptr;
  }
  const auto size = static_cast<std::uint32_t>(out - header);
  write_node(header, Node{Tag::object, 0, depth, size - std::uint32_t{sizeof(Node)}});
  return out;
}

template <bool Expressions>
TFPP_NOINLINE std::uint16_t append_any_list(Tape& tape, EncodeMode mode,
                                            std::initializer_list<BasicView<Expressions>> elements,
                                            std::size_t outer, Opaque* comments) {
  if (outer == max_depth) fail_depth();
  const std::size_t header = tape.size();
  tape.append(Node{Tag::list, PieceEncoder(tape, mode).raw_flag(), 0, 0});
  std::uint16_t depth = 0;
  for (const BasicView<Expressions>& element : elements) {
    const std::uint16_t own = append_value(tape, mode, element, outer + 1, comments);
    if (depth < own) depth = own;
  }
  finish_compound(tape, header, ++depth);
  return depth;
}

template <bool Expressions>
TFPP_NOINLINE std::uint16_t append_any_object(
    Tape& tape, EncodeMode mode, std::initializer_list<BasicMember<Expressions>> members,
    std::size_t outer, Opaque* comments) {
  if (outer == max_depth) fail_depth();
  const std::size_t header = tape.size();
  PieceEncoder pieces(tape, mode);
  tape.append(Node{Tag::object, pieces.raw_flag(), 0, 0});
  KeyCheck keys(tape.size());
  std::uint16_t depth = 0;
  for (const BasicMember<Expressions>& member : members) {
    if (member.value.is_absent()) continue;
    const std::size_t key = tape.size();
    keys.add(tape, key, Access::send(member.key, pieces));
    const std::uint16_t own = append_value(tape, mode, member.value, outer + 1, comments);
    if (depth < own) depth = own;
  }
  keys.finish(tape);
  finish_compound(tape, header, ++depth);
  return depth;
}

/// Calls `put(out, limit)` for the free space of `tape`, and commits its output unless it returns
/// null. Returns whether it did.
template <class Put>
inline bool append_simple(Tape& tape, const Put& put) noexcept {
  if (!tape.has_room(simple_value_room)) return false;
  const char* const end =
      put(tape.bytes_at(tape.size()), tape.last_position_for(simple_value_room));
  if (end != nullptr) tape.advance_to(end);
  return end != nullptr;
}

/// Appends a braced list and returns its nesting depth.
template <bool Expressions>
TFPP_NOINLINE std::uint16_t append_list(Tape& tape, EncodeMode mode,
                                        std::initializer_list<BasicView<Expressions>> elements,
                                        std::size_t outer = 0, Opaque* comments = nullptr) {
  const auto put = [&](char* out, const char* limit) {
    return put_simple_list(out, limit, elements);
  };
  if (mode == EncodeMode::any && outer != max_depth && append_simple(tape, put)) return 1;
  return append_any_list(tape, mode, elements, outer, comments);
}

/// Appends a braced object, skipping absent members, and returns its nesting depth.
template <bool Expressions>
TFPP_NOINLINE std::uint16_t append_object(Tape& tape, EncodeMode mode,
                                          std::initializer_list<BasicMember<Expressions>> members,
                                          std::size_t outer = 0, Opaque* comments = nullptr) {
  std::uint16_t depth = 1;
  const auto put = [&](char* out, const char* limit) {
    return put_simple_object(out, limit, members, depth);
  };
  if (mode == EncodeMode::any && outer + 1 < max_depth && append_simple(tape, put)) return depth;
  return append_any_object(tape, mode, members, outer, comments);
}

/// Appends a copy of the value at `node` and returns its nesting depth.
TFPP_NOINLINE inline std::uint16_t append_stored(Tape& tape, const char* node, std::size_t outer) {
  check_not_moved_from(node);
  const std::uint16_t depth = ValueRef(NodeBytes{node}).depth();
  if (outer + depth > max_depth) fail_depth();
  tape.append(node, static_cast<std::size_t>(after_value(node) - node));
  return depth;
}

template <bool Expressions>
TFPP_NOINLINE std::uint16_t append_emitted(Tape& tape, EncodeMode mode,
                                           const BasicView<Expressions>& value, std::size_t outer,
                                           Opaque* comments) {
  return TapeEncoder(tape, mode, outer, comments).encode(value);
}

template <bool Expressions>
TFPP_NOINLINE std::uint16_t append_single(Tape& tape, EncodeMode mode,
                                          const BasicView<Expressions>& value, std::size_t outer,
                                          Opaque* comments) {
  if (PieceEncoder pieces(tape, mode); value.emit_single(pieces)) return 0;
  return append_emitted(tape, mode, value, outer, comments);
}

/// Appends a value that is enclosed by `outer` lists and objects. Returns the nesting depth of the
/// value itself. Its comments go to `comments`, unless that is null.
template <bool Expressions>
std::uint16_t append_value(Tape& tape, EncodeMode mode, const BasicView<Expressions>& value,
                           std::size_t outer, Opaque* comments) {
  if (const auto* members = value.as_members())
    return append_object(tape, mode, *members, outer, comments);
  if (const char* node = value.as_stored(); node != nullptr && can_copy_node(mode, node))
    return append_stored(tape, node, outer);
  if constexpr (Expressions) {
    if (const auto* list = value.template as_emitter<Elements>())
      return append_list(tape, mode, list->elements, outer, comments);
  }
  return append_single(tape, mode, value, outer, comments);
}

}  // namespace tfpp::detail
