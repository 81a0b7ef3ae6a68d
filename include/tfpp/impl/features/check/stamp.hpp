// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/memo.hpp>
#include <tfpp/impl/base/memo_mutex.hpp>

#include <cstddef>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Lets many predicates about one subject share what the first has worked out.
namespace tfpp::detail {

/// Identifies the state of some documents. It shares their buffers, so that any change either
/// appends to a buffer or goes to another one.
class Stamp {
 public:
  void add(const Document& document) {
    for (const Tape* tape : {&tape_of(document), &header_of(document)}) {
      add(tape->cursor().id(), tape->size());
      shares_.push_back(tape->share());
    }
    add(nullptr, tree_of(document).entries().size());
    add(DocumentAccess::loss(document));
    add(DocumentAccess::checkpoints(document));
  }
  /// An edit in progress may still be undone.
  void add(const Watched& edits) noexcept { is_final_ = is_final_ && edits.innermost() == nullptr; }
  /// Marks a state that also depends on the disk, which may change at any time.
  void add_unknown() noexcept { is_final_ = false; }
  void add(const void* place, std::size_t size) { spans_.emplace_back(place, size); }
  void add(std::string_view text) {
    add(nullptr, text.size());
    text_ += text;
  }

  [[nodiscard]] bool is_like(const Stamp& other) const {
    return is_final_ && other.is_final_ && spans_ == other.spans_ && text_ == other.text_;
  }

 private:
  std::vector<TapeShare> shares_{};
  std::vector<std::pair<const void*, std::size_t>> spans_{};
  std::string text_{};
  bool is_final_ = true;
};

/// Returns the `T` in `memo` if it was made for `stamp`. Otherwise makes it from `arguments`.
template <class T, class... Arguments>
std::shared_ptr<const T> recall(const Memo& memo, Stamp stamp, const Arguments&... arguments) {
  using Entry = std::pair<Stamp, std::shared_ptr<const T>>;
  std::unique_lock lock(memo_mutex());
  if (const auto* known = memo.content.get<Entry>();
      known != nullptr && known->first.is_like(stamp))
    return known->second;
  lock.unlock();
  const Entry made(std::move(stamp), std::make_shared<const T>(arguments...));
  lock.lock();
  memo.content = Opaque::of(made);
  return made.second;
}

inline void forget(const Memo& memo) {
  const std::scoped_lock lock(memo_mutex());
  memo.content = Opaque();
}

}  // namespace tfpp::detail
