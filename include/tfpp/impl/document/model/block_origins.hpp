// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/tape/shared_text.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// The place in a loaded text where a top-level block starts.
struct BlockOrigin {
  std::string_view file{};
  std::string_view text{};
  Syntax syntax = Syntax::json;
  /// See `BlockTree::Entry::origin`.
  std::uint32_t token = 0;
};

/// Keeps the texts of the loaded blocks that a document took from others, so that messages can have
/// lines. Blocks are identified by their serial numbers, which edits and renames keep.
class BlockOrigins {
 public:
  /// Returns the origins of a block: the override files, latest first, and then its own file.
  static PlainArray<BlockOrigin> of(const Document& document, const BlockTree::Entry& entry) {
    PlainArray<BlockOrigin> out;
    const Source& source = DocumentAccess::source(document);
    if (const auto* known = source.origins.get<BlockOrigins>()) {
      for (std::uint32_t id = known->latest(entry.serial); id != none;
           id = known->links_[id].earlier) {
        const File& file = known->files_[known->links_[id].file];
        out.push_back({file.name, file.text.view(), file.syntax, known->links_[id].token});
      }
    }
    if (entry.origin != none && !source.text.empty())
      out.push_back({source.name, source.text, source.syntax, entry.origin});
    return out;
  }

 private:
  friend class OriginCopier;
  static constexpr std::uint32_t none = BlockTree::none;

  struct File {
    std::string name;
    SharedText text;
    Syntax syntax;
    std::uint32_t hash;
  };
  struct Link {
    std::uint32_t file = 0;
    std::uint32_t token = 0;
    /// The previous link of the same block.
    std::uint32_t earlier = none;
  };

  [[nodiscard]] std::uint32_t latest(std::size_t serial) const noexcept {
    return serial < latest_.size() ? latest_[serial] : none;
  }

  /// Returns the number of `file`. A file that is added repeatedly is stored once.
  std::uint32_t add_file(const File& file) {
    const std::uint32_t known = index_.find(file.hash, [&](std::uint32_t id) {
      const File& other = files_[id];
      return other.name == file.name && other.text.view() == file.text.view();
    });
    if (known != OffsetIndex::none) return known;
    const std::uint32_t id = node_size(files_.size());
    files_.push_back(file);
    index_.insert(file.hash, id);
    return id;
  }

  void add_link(std::size_t serial, std::uint32_t file, std::uint32_t token) {
    while (latest_.size() <= serial) latest_.push_back(none);
    links_.push_back({file, token, latest_[serial]});
    latest_[serial] = node_size(links_.size() - 1);
  }

  std::vector<File> files_{};
  OffsetIndex index_{};
  PlainArray<Link> links_{};
  /// The latest link for each serial number.
  PlainArray<std::uint32_t> latest_{};
};

/// Passes on the origins of blocks that go from one document into another.
class OriginCopier {
 public:
  OriginCopier(Document& into, const Document& from) : into_(into), from_(from) {
    if (inherited_ == nullptr) return;
    for (const BlockOrigins::File& file : inherited_->files_)
      files_.push_back(target().add_file(file));
  }

  /// Records that the entry `to` has the content of the entry `from`.
  void copy(std::uint32_t from, std::size_t to) {
    const BlockTree::Entry& entry = tree_of(from_).entry(from);
    const std::size_t serial = tree_of(into_).entries()[to].serial;
    if (entry.origin != none && !source_.text.empty())
      target().add_link(serial, own_file(), entry.origin);
    if (inherited_ != nullptr) copy_links(inherited_->latest(entry.serial), serial);
  }

 private:
  static constexpr std::uint32_t none = BlockTree::none;

  BlockOrigins& target() { return DocumentAccess::source(into_).origins.ensure<BlockOrigins>(); }

  std::uint32_t own_file() {
    if (own_file_ != none) return own_file_;
    // Hashing all of a large text would slow down `load_directory`.
    const std::string_view start = std::string_view(source_.text).substr(0, 4096);
    const std::uint32_t hash = text::hash(source_.name) ^ text::hash(start) ^
                               static_cast<std::uint32_t>(source_.text.size());
    own_file_ = target().add_file({source_.name, SharedText(source_.text), source_.syntax, hash});
    return own_file_;
  }

  void copy_links(std::uint32_t id, std::size_t serial) {
    if (id == none) return;
    const BlockOrigins::Link& link = inherited_->links_[id];
    copy_links(link.earlier, serial);
    target().add_link(serial, files_[link.file], link.token);
  }

  Document& into_;
  const Document& from_;
  const Source& source_ = DocumentAccess::source(from_);
  const BlockOrigins* inherited_ = source_.origins.get<BlockOrigins>();
  /// The numbers that the inherited files and the text of `from_` have in `into_`.
  PlainArray<std::uint32_t> files_{};
  std::uint32_t own_file_ = none;
};

}  // namespace tfpp::detail
