// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/text/key_text.hpp>
#include <tfpp/impl/load/schema/image.hpp>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Appends records to an image. Each function returns the index of the record, and reuses an equal
/// record if there is one.
class ImageBuilder {
 public:
  using Kind = SchemaRecord::Kind;
  using Notes = std::array<SchemaWord, SchemaRecord::notes_fields>;

  SchemaWord text(std::string_view text) {
    if (text.empty()) return 0;
    const std::size_t size = (text.size() + 3) / 4;
    SchemaWord* out = room(size);
    out[0] = SchemaRecord::header(Sort::text, text.size());
    out[size] = 0;
    std::memcpy(out + 1, text.data(), text.size());
    return intern(size);
  }

  SchemaWord type(Kind kind, std::span<const SchemaWord> children = {}) {
    return kind == Kind::any ? 0 : add(SchemaRecord::type_header(kind, children.size()), children);
  }

  /// Adds an object type. Sorts `items`, and keeps only the first item of each name.
  SchemaWord object(std::span<SchemaWord> items) {
    const auto is_before = [this](SchemaWord a, SchemaWord b) { return name_of(a) < name_of(b); };
    if (!std::is_sorted(items.begin(), items.end(), is_before))
      std::stable_sort(items.begin(), items.end(), is_before);
    const auto end = std::unique(items.begin(), items.end(), [this](SchemaWord a, SchemaWord b) {
      return record(a).word(SchemaRecord::name) == record(b).word(SchemaRecord::name);
    });
    return type(Kind::object, {items.begin(), end});
  }

  SchemaWord item(SchemaWord name, SchemaWord type, SchemaWord flags = 0, const Notes& notes = {}) {
    constexpr Notes none{};
    const SchemaWord fields[] = {
        name, type, notes == none ? 0 : add(SchemaRecord::header(Sort::notes, 0), notes)};
    return add(SchemaRecord::header(Sort::item, flags), fields);
  }

  /// Copies a record of another image, together with all records that it refers to.
  SchemaWord copy(SchemaRecord from) {
    if (from.at == 0) return 0;
    if (const auto known = copies_.find(from.identity()); known != copies_.end())
      return known->second;
    std::vector<SchemaWord> fields(from.size());
    for (std::size_t i = 0; i < fields.size(); ++i)
      fields[i] = i < from.children() ? copy(from.child(i)) : from.word(i);
    return copies_[from.identity()] = add(from.image[from.at], fields);
  }

  /// Returns a view that is valid until the next record is added.
  [[nodiscard]] SchemaRecord record(SchemaWord at) const noexcept { return {words_.data(), at}; }
  [[nodiscard]] std::string_view name_of(SchemaWord item) const noexcept {
    return record(item).child(SchemaRecord::name).text();
  }

  [[nodiscard]] std::vector<SchemaWord> image() const {
    return {words_.data(), words_.data() + size_};
  }

 private:
  using Sort = SchemaRecord::Sort;

  struct Slot {
    std::uint32_t hash = 0;
    SchemaWord at = 0;
  };

  /// Returns space for a header and `size` more words at the end of the image.
  SchemaWord* room(std::size_t size) {
    const std::size_t needed = size_ + 1 + size;
    if (needed > SchemaRecord::max_words)
      throw Error("schemas larger than 256 MiB are not supported");
    if (needed > words_.size()) words_.resize(2 * needed);
    return words_.data() + size_;
  }

  SchemaWord add(SchemaWord header, std::span<const SchemaWord> fields) {
    SchemaWord* out = room(fields.size());
    *out = header;
    for (const SchemaWord field : fields) *++out = field;
    return intern(fields.size());
  }

  /// Keeps the record that was written to `room`, unless an equal record exists.
  SchemaWord intern(std::size_t size) {
    const SchemaWord* added = words_.data() + size_;
    std::uint64_t state = seed_;
    for (std::size_t i = 0; i <= size; ++i) state = text::mix_hash(state, added[i]);
    const auto hash = static_cast<std::uint32_t>(state);
    const std::size_t mask = slots_.size() - 1;
    std::size_t i = hash & mask;
    for (; slots_[i].at != 0; i = (i + 1) & mask) {
      if (slots_[i].hash == hash && std::equal(added, added + 1 + size, &words_[slots_[i].at]))
        return slots_[i].at;
    }
    const auto at = static_cast<SchemaWord>(size_);
    slots_[i] = {hash, at};
    size_ += 1 + size;
    if (++records_ > slots_.size() / 2) grow_slots();
    return at;
  }

  void grow_slots() {
    const std::vector<Slot> old = std::exchange(slots_, std::vector<Slot>(4 * slots_.size()));
    const std::size_t mask = slots_.size() - 1;
    for (const Slot& slot : old) {
      if (slot.at == 0) continue;
      std::size_t i = slot.hash & mask;
      while (slots_[i].at != 0) i = (i + 1) & mask;
      slots_[i] = slot;
    }
  }

  std::size_t size_ = std::size(SchemaRecord::zeros);
  std::vector<SchemaWord> words_ = std::vector<SchemaWord>(size_);
  std::vector<Slot> slots_ = std::vector<Slot>(128);
  std::size_t records_ = 0;
  /// Differs between runs, so that no input can be prepared to collide. It never affects the image.
  std::uint64_t seed_ = reinterpret_cast<std::uintptr_t>(this);
  std::unordered_map<const void*, SchemaWord> copies_{};
};

}  // namespace tfpp::detail
