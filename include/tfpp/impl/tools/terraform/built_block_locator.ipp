// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/load/places/built_lines.hpp>
#include <tfpp/impl/load/places/document_places.hpp>
#include <tfpp/impl/load/places/path_finder.hpp>
#include <tfpp/impl/tools/terraform/built_block_locator.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <memory>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Maps a position in a saved file back to the block and the C++ line that built it.
class BuiltBlockLocator {
 public:
  /// @param built the document that was saved
  /// @param text the content of the saved file
  BuiltBlockLocator(const Document& built, const std::string& name, std::string text)
      : loaded_(load(std::move(text), {.name = name})), lines_(built, loaded_.partial()) {}
  BuiltBlockLocator(const BuiltBlockLocator&) = delete;
  BuiltBlockLocator& operator=(const BuiltBlockLocator&) = delete;

  /// Fills in the diagnostic's address, path and C++ location. Linear in the size of the block.
  void locate(Diagnostic& diagnostic) const {
    const std::size_t offset = offset_of(diagnostic.range.start);
    const std::uint32_t entry = places_.entry_at(offset);
    if (entry == BlockTree::none) return;
    const BlockView block(block_of(loaded_.partial(), entry));
    if (diagnostic.address.empty()) diagnostic.address = block.address();
    diagnostic.path = path_at(loaded_.partial(), places_, entry, offset);
    diagnostic.built_at = lines_.at(entry, offset);
    diagnostic.built_from = settings_of(lines_.built(entry));
  }

 private:
  /// Returns the byte offset. If the column is unknown, uses the line's first non-space character.
  [[nodiscard]] std::size_t offset_of(const SourcePosition& position) const {
    if (position.column != 0) return position.offset;
    const std::string_view text = places_.source().text();
    std::size_t at = 0;
    for (std::size_t line = 1; line < position.line && at < text.size(); ++line)
      at = (std::min)(text.find('\n', at), text.size() - 1) + 1;
    return (std::min)(text.find_first_not_of(" \t", at), text.size());
  }

  Loaded loaded_;
  BuiltLines lines_;
  const DocumentPlaces& places_ = lines_.places();
};

TFPP_INLINE Diagnostics with_locations(const Diagnostics& diagnostics,
                                       const SavedDocuments& documents,
                                       const std::filesystem::path& directory) {
  std::map<std::string_view, std::unique_ptr<BuiltBlockLocator>> locators;
  Diagnostics out;
  for (Diagnostic diagnostic : diagnostics) {
    if (const auto saved = documents.find(diagnostic.range.file); saved != documents.end()) {
      const auto& [file, document] = *saved;
      std::unique_ptr<BuiltBlockLocator>& places = locators[file];
      if (places == nullptr) {
        std::ifstream in(directory / file, std::ios::binary);
        places = std::make_unique<BuiltBlockLocator>(
            document, file, std::string(std::istreambuf_iterator<char>(in), {}));
      }
      places->locate(diagnostic);
    }
    out.add(std::move(diagnostic));
  }
  return out;
}

}  // namespace tfpp::detail
