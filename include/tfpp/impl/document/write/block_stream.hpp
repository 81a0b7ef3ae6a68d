// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/write/json_writer.hpp>
#include <tfpp/impl/document/write/key_of_block.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A set of names that stores only a 64-bit hash of each. With ten million names, the chance of any
/// false duplicate is a few in a million.
class NameHashes {
 public:
  /// Inserts a name and returns whether it was new. Takes amortized constant time.
  bool insert(std::string_view name) {
    if (count_ >= slots_.size() / 4 * 3) grow();
    const std::uint64_t hash = hash_of(name);
    if (!put(hash)) return false;
    ++count_;
    return true;
  }
  void clear() {
    if (count_ != 0) *this = NameHashes();
  }

 private:
  /// Never returns 0, which marks an empty slot.
  static std::uint64_t hash_of(std::string_view name) noexcept {
    std::uint64_t hash = fnv1a(name);
    hash ^= hash >> 32U;
    hash *= 0x9E3779B97F4A7C15U;
    hash ^= hash >> 29U;
    return hash == 0 ? 1 : hash;
  }
  bool put(std::uint64_t hash) noexcept {
    std::size_t at = static_cast<std::size_t>(hash) & (slots_.size() - 1);
    for (; slots_[at] != 0; at = (at + 1) & (slots_.size() - 1)) {
      if (slots_[at] == hash) return false;
    }
    slots_[at] = hash;
    return true;
  }
  void grow() {
    PlainArray<std::uint64_t> old(slots_.empty() ? 16 : slots_.size() * 2, 0);
    swap_values(old, slots_);
    for (const std::uint64_t hash : old) {
      if (hash != 0) put(hash);
    }
  }

  PlainArray<std::uint64_t> slots_{};
  std::size_t count_ = 0;
};

/// Does the work of `StreamWriter`.
class BlockStream {
 public:
  BlockStream(ChunkWriter write, const WriteOptions& options)
      : out_(write), writer_(out_, options), schemas_(options.schemas) {
    if (options.form == Form::general)
      throw Error("a StreamWriter cannot write Form::general; use write_chunks");
    json_.open('{');
  }

  void add(const BodyStore& block) {
    if (block.is_block()) check_writable(block.node());
    start(block.describe());
    const grammar::BlockType& row = top_level_row(FileKind::configuration, block);
    current_.truncate(0);
    append_top_level(current_, block, row);
    if (schemas_.get() != nullptr) conform_current(block);
    const std::size_t labels = current_.cursor<BlockRef>().label_count();
    const bool by_label = row.ordered && labels != 0;
    const bool repeats = by_label || row.uniqueness != grammar::Uniqueness::labels;
    const bool follows = enter(block, by_label ? 1U : 1U + labels, repeats);
    if (by_label) {
      if (!follows) json_.open('[');
      json_.next(!follows);
      writer_.write_labeled(current_.cursor<BlockRef>());
    } else if (follows) {
      add_to_array();
    } else if (repeats) {
      // The next block determines whether this one is written alone or in an array.
      waiting_.swap(current_);
      is_waiting_ = true;
    } else {
      writer_.write_one(current_.cursor<BlockRef>());
    }
    failed_at_.clear();
  }

  void finish() {
    start("the end");
    leave(0);
    json_.close('}', any_);
    json_.finish();
    out_.flush();
    failed_at_.clear();
  }

 private:
  /// Marks the stream as failed at `step`. The caller clears the mark when the step succeeds.
  void start(std::string step) {
    if (!failed_at_.empty()) {
      fail({"the stream already failed at ", failed_at_, "; its output is incomplete"});
    }
    failed_at_ = std::move(step);
  }

  /// A type or label on the path to the current block.
  struct Level {
    std::string key;
    /// Whether this is the innermost level of a block type that may repeat.
    bool holds_blocks = false;
    bool any = false;
  };

  /// Conforms a block to its schema. Only the `terraform` blocks written so far select providers.
  void conform_current(const BodyStore& block) {
    if (block.row() == grammar::terraform_block) {
      settings_.add(block);
      return;
    }
    Access::with(schemas_, Document(settings_).add(block), [this](const Document& conformed) {
      const std::size_t at = tree_of(conformed).entries()[settings_.size()].block;
      current_.truncate(0);
      current_.append(tape_of(conformed).items(at));
    });
    // The schema may have revealed an attribute without blocks.
    if (!block.node().notes().empty()) check_writable(current_.cursor<BlockRef>());
  }

  /// Writes a block that has the same type and labels as the previous one.
  void add_to_array() {
    if (is_waiting_) {
      json_.open('[');
      json_.next(true);
      writer_.write_element(waiting_.cursor<BlockRef>());
      is_waiting_ = false;
    }
    json_.next(false);
    writer_.write_element(current_.cursor<BlockRef>());
  }

  /// Closes and opens levels to reach the position of `block`. Returns whether the previous block
  /// had the same type and labels.
  bool enter(const BodyStore& block, std::size_t length, bool repeats) {
    const auto current = current_.cursor<BlockRef>();
    std::size_t common = 0;
    while (common < length && common < levels_.size() &&
           levels_[common].key == key_of_block(current, common).text())
      ++common;
    const bool under_block = common != 0 && levels_[common - 1].holds_blocks;
    if ((common == length) != under_block && common != 0 && (under_block || repeats)) {
      fail({describe_with_place(block.node()),
            ": all blocks of one type in a file must have the same number of labels, "
            "because JSON nests them by label"});
    }
    if (common == length && repeats) return true;
    // Block names only have to be unique within one group.
    if (common + 1 != length || common != levels_.size()) names_.clear();
    leave(common);
    for (std::size_t i = common; i < length; ++i) {
      const ValueRef key = key_of_block(current, i);
      const bool last = i + 1 == length;
      if (last && !repeats && !names_.insert(key.text())) {
        fail({describe_with_place(block.node()),
              ": a block with this name was already written; it must be unique within a "
              "module"});
      }
      if (!last || repeats) {
        levels_.push_back({std::string(key.text()), last, false});
        remember_group(block);
      }
      bool& any = i == 0 ? any_ : levels_[i - 1].any;
      json_.next(!any);
      any = true;
      json_.key(key);
      if (!last) json_.open('{');
    }
    return false;
  }

  /// Records the current group, and throws if it was opened before. Memory stays small because
  /// there are only as many groups as block and resource types.
  void remember_group(const BodyStore& block) {
    std::string path;
    for (const Level& level : levels_) path.append(level.key).push_back('\0');
    for (const std::string& group : groups_) {
      if (group != path) continue;
      fail({describe_with_place(block.node()), ": the group \"", levels_.back().key,
            "\" is already closed; add all blocks of a group consecutively"});
    }
    groups_.push_back(std::move(path));
  }

  void leave(std::size_t depth) {
    for (; levels_.size() > depth; levels_.pop_back()) {
      if (!levels_.back().holds_blocks) {
        json_.close('}', true);
      } else if (is_waiting_) {
        writer_.write_one(waiting_.cursor<BlockRef>());
        is_waiting_ = false;
      } else {
        json_.close(']', true);
      }
    }
  }

  ChunkOutput out_;
  JsonWriter writer_;
  JsonValueWriter& json_ = writer_.values();
  SchemasOption schemas_;
  Document settings_{};
  Tape current_{};
  Tape waiting_{};
  std::vector<Level> levels_{};
  std::vector<std::string> groups_{};
  NameHashes names_{};
  std::string failed_at_{};
  bool is_waiting_ = false;
  bool any_ = false;
};

}  // namespace tfpp::detail
