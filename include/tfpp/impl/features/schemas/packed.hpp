// SPDX-License-Identifier: BSL-1.0
// Reads and writes packed schemas: a header followed by an image.
#pragma once

#include <tfpp/api/load/schema/schemas.hpp>
#include <tfpp/impl/load/schema/image_builder.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

struct PackedHeader {
  static constexpr std::string_view own_magic = "tfppschm";
  /// Increase this when the format changes. It also detects a different byte order.
  static constexpr std::uint32_t own_version = 1;

  char magic[own_magic.size()] = {};
  std::uint32_t version = own_version;
  /// The object type that lists the providers.
  SchemaWord root = 0;
  std::uint64_t checksum = 0;

  [[nodiscard]] std::uint64_t checksum_of(std::span<const SchemaWord> image) const noexcept {
    std::uint64_t sum = text::mix_hash(image.size(), root);
    for (const SchemaWord word : image) sum = text::mix_hash(sum, word);
    return sum;
  }
};

/// Returns the contents of a packed file. Equal schemas give equal bytes.
inline std::string pack(const Schemas& schemas) {
  ImageBuilder builder;
  std::vector<SchemaWord> providers;
  for (const ProviderSchema& provider : schemas.providers()) {
    ImageBuilder::Notes notes{};
    notes[SchemaRecord::summary] = builder.text(provider.version());
    const SchemaWord name = builder.text(provider.source());
    providers.push_back(builder.item(name, builder.copy(Access::record(provider)), 0, notes));
  }
  PackedHeader header;
  PackedHeader::own_magic.copy(header.magic, sizeof header.magic);
  header.root = builder.object(providers);
  const std::vector<SchemaWord> image = builder.image();
  header.checksum = header.checksum_of(image);
  std::string out(reinterpret_cast<const char*>(&header), sizeof header);
  return out.append(reinterpret_cast<const char*>(image.data()), image.size() * sizeof(SchemaWord));
}

/// Validates an untrusted image in one pass, so that views of it need no bounds checks.
class ImageCheck {
 public:
  explicit ImageCheck(std::span<const SchemaWord> image) : image_(image) {}

  [[nodiscard]] bool is_valid(SchemaWord root) {
    constexpr std::span zeros = SchemaRecord::zeros;
    if (image_.size() < zeros.size() || image_.size() > SchemaRecord::max_words ||
        !std::equal(zeros.begin(), zeros.end(), image_.begin()))
      return false;
    depths_.resize(image_.size());
    weights_.resize(image_.size());
    for (std::size_t at = zeros.size(); at != image_.size();) {
      const SchemaRecord record{image_.data(), static_cast<SchemaWord>(at)};
      at += 1 + record.size();
      if (at > image_.size() || !has_valid_count(record) || !has_valid_children(record))
        return false;
    }
    return is_record(root, Sort::type) && is_sorted(SchemaType({image_.data(), root}).attributes());
  }

 private:
  using Sort = SchemaRecord::Sort;
  using Kind = SchemaRecord::Kind;

  static bool has_valid_count(SchemaRecord record) noexcept {
    if (record.sort() != Sort::type) return true;
    if (SchemaType(record).is_collection()) return record.count() == 1;
    return record.kind() < Kind::signature ||
           (record.kind() == Kind::signature && record.count() != 0);
  }

  static Sort sort_of_child(SchemaRecord record, std::size_t field) noexcept {
    constexpr Sort of_item[] = {Sort::text, Sort::type, Sort::notes};
    if (record.sort() == Sort::item) return of_item[field];
    if (record.sort() == Sort::notes) return Sort::text;
    return record.kind() >= Kind::object ? Sort::item : Sort::type;
  }

  /// Returns whether a record of this sort starts at `at` and has already been validated.
  [[nodiscard]] bool is_record(SchemaWord at, Sort sort) const noexcept {
    return at == 0 || (at < image_.size() && depths_[at] != 0 &&
                       SchemaRecord{image_.data(), at}.sort() == sort);
  }

  bool has_valid_children(SchemaRecord record) {
    std::uint16_t depth = 0;
    std::uint64_t weight = 1 + record.size();
    for (std::size_t i = 0, count = record.children(); i != count; ++i) {
      const SchemaWord child = record.word(i);
      if (!is_record(child, sort_of_child(record, i))) return false;
      depth = (std::max)(depth, depths_[child]);
      weight += weights_[child];
    }
    depths_[record.at] = static_cast<std::uint16_t>(depth + 1);
    weights_[record.at] = static_cast<std::uint32_t>(weight);
    return depth <= max_schema_depth && weight <= max_weight_;
  }

  /// Unsorted providers would take quadratic time to add. Elsewhere, disorder only fails lookups.
  static bool is_sorted(SchemaRange<SchemaItem> items) noexcept {
    for (std::size_t i = 1; i < items.size(); ++i)
      if (items[i].name() <= items[i - 1].name()) return false;
    return true;
  }

  std::span<const SchemaWord> image_;
  /// Sharing lets a small image describe an exponentially large tree, so that size is limited too.
  std::uint64_t max_weight_ =
      std::min<std::uint64_t>(UINT32_MAX, (1U << 22) + std::uint64_t{1024} * image_.size());
  /// For each word that starts a record: its depth, and its size in words if nothing were shared.
  std::vector<std::uint16_t> depths_{};
  std::vector<std::uint32_t> weights_{};
};

/// Returns schemas that view the contents of a packed file.
/// @param bytes aligned for words, and owned by `storage`
/// @throws Error with a sentence for the user if the contents are invalid.
inline Schemas unpack(const std::shared_ptr<const void>& storage, std::string_view bytes) {
  constexpr std::string_view remedy =
      " Create it again with `tfpp schema pack` or Schemas::save_packed.";
  constexpr std::string_view damaged = "The packed file is damaged or incomplete.";
  if (!bytes.starts_with(PackedHeader::own_magic))
    fail({"The file does not contain packed schemas.", remedy});
  PackedHeader header;
  if (bytes.size() < sizeof header || bytes.size() % sizeof(SchemaWord) != 0)
    fail({damaged, remedy});
  std::memcpy(&header, bytes.data(), sizeof header);
  if (header.version != PackedHeader::own_version)
    fail({"The file was packed by another version of tfpp or with another byte order.", remedy});
  bytes.remove_prefix(sizeof header);
  const std::span image(reinterpret_cast<const SchemaWord*>(bytes.data()),
                        bytes.size() / sizeof(SchemaWord));
  if (header.checksum != header.checksum_of(image) || !ImageCheck(image).is_valid(header.root))
    fail({damaged, remedy});
  return schemas_in(storage, {image.data(), header.root});
}

}  // namespace tfpp::detail
