// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/json_value.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/tools/moves/folder_entries.hpp>
#include <tfpp/value.hpp>

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// By the path of a root in its project.
template <class T>
using ByRoot = std::map<std::string, T>;

/// The digest of a block. It changes with the block's addresses, and with all that decides them.
struct BlockDigest {
  static constexpr std::size_t instance_size = 8;

  /// Empty if a save has changed the block without a comparison. A shorter digest of each instance
  /// follows after a space, unless the only one is the start of the block's digest.
  std::string digest{};
  /// The variable files that have entered the digest, as `-var-file` would name them.
  std::vector<std::string> files{};

  /// Returns the digests of the instances. For a block of a manifest that lacks them, the result
  /// matches only if the block has one instance.
  [[nodiscard]] std::vector<std::string> instances() const {
    std::vector<std::string> out;
    for (std::size_t at = 0; (at = digest.find(' ', at + 1)) != std::string::npos;)
      out.push_back(digest.substr(at + 1, instance_size));
    return out.empty() ? std::vector{digest.substr(0, instance_size)} : out;
  }

  friend bool operator==(const BlockDigest&, const BlockDigest&) = default;
};
/// By the block's address without keys, such as `module.db.aws_db_instance.main`.
using BlockDigests = std::map<std::string, BlockDigest>;
/// It is never null.
using SharedDigests = std::shared_ptr<const BlockDigests>;

/// The digests of all roots. They are most of a manifest, and most saves neither read nor change
/// them, so they stay text until they are needed. Copies share their contents.
class RecordedBlocks {
 public:
  /// By root and block: `BlockDigest::files`, unless that is empty.
  using Files = ByRoot<std::map<std::string, std::vector<std::string>>>;

  RecordedBlocks() : RecordedBlocks(ByRoot<SharedDigests>()) {}

  explicit RecordedBlocks(ByRoot<SharedDigests> all) {
    for (const auto& [root, blocks] : contents_->all.emplace(std::move(all)))
      for (const auto& [block, own] : *blocks)
        if (!own.files.empty()) contents_->files[root][block] = own.files;
  }

  /// @param json See `json`.
  RecordedBlocks(std::string json, Files files) {
    contents_->json = std::move(json);
    contents_->files = std::move(files);
  }

  /// @throws Error if the text is damaged.
  [[nodiscard]] const ByRoot<SharedDigests>& all() const {
    if (!contents_->all) contents_->all = parsed();
    return *contents_->all;
  }

  [[nodiscard]] const Files& files() const noexcept { return contents_->files; }

  /// Returns an object with the digests of each root, indented as a member of the manifest.
  [[nodiscard]] const std::string& json() const {
    if (!contents_->json.empty()) return contents_->json;
    ByRoot<std::map<std::string_view, std::string_view>> digests;
    for (const auto& [root, blocks] : all()) {
      auto& table = digests[root];
      for (const auto& [block, own] : *blocks) table.emplace_hint(table.end(), block, own.digest);
    }
    return contents_->json = indented(JsonValue(Value(digests)));
  }

  [[nodiscard]] bool has_empty_digest() const { return json().contains(": \"\""); }

  /// Returns the text of a value as `json` has it.
  static std::string indented(const ValueReader& value) {
    std::string out;
    for (const char c : value.json(Layout::pretty)) {
      out += c;
      if (c == '\n') out += "  ";
    }
    return out;
  }

 private:
  struct Contents {
    /// At least one of these two is there.
    std::string json{};
    std::optional<ByRoot<SharedDigests>> all{};
    Files files{};
  };

  [[nodiscard]] ByRoot<SharedDigests> parsed() const try {
    Diagnostics problems;
    const JsonValue roots = parse_json_object(contents_->json, "blocks", problems);
    if (!roots.exists()) throw Error(problems[0].summary);
    ByRoot<SharedDigests> out;
    for (const ObjectMember& root : roots.members()) {
      BlockDigests blocks;
      for (const ObjectMember& block : root.value.members())
        blocks.try_emplace(blocks.end(), std::string(block.name))->second.digest =
            block.value.as<std::string>();
      if (const auto own = files().find(std::string(root.name)); own != files().end())
        for (const auto& [block, names] : own->second)
          if (blocks.contains(block)) blocks[block].files = names;
      out[std::string(root.name)] = std::make_shared<BlockDigests>(std::move(blocks));
    }
    return out;
  } catch (const Error& error) {
    fail({"cannot read the manifest ", manifest_file, ": An entry of \"blocks\" is not valid: ",
          error.what(), ". Restore it, because it has the recorded moves."});
  }

  std::shared_ptr<Contents> contents_ = std::make_shared<Contents>();
};

}  // namespace tfpp::detail
