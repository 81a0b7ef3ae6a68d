// SPDX-License-Identifier: BSL-1.0
// Linked into the guides' programs, so that check_schemas.py sees the documents that they never
// save. The linker's --wrap sends each call that ends a document's contents here. The document is
// then written to a folder of its own in the folder that TFPP_DOCUMENTS names.
#include <tfpp/document.hpp>
#include <tfpp/write.hpp>
#include <tfpp/write_hcl.hpp>

#include <cstdlib>
#include <exception>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <string>
#include <string_view>

namespace record_documents {

using tfpp::Document;

void write(const Document& document, const std::filesystem::path& folder) {
  // JSON made from native syntax would have to guess what only the schema knows.
  const bool is_json = tfpp::detail::DocumentAccess::source(document).syntax == tfpp::Syntax::json;
  const std::string text = is_json ? tfpp::to_json(document) : tfpp::to_hcl(document);
  std::filesystem::create_directories(folder);
  std::ofstream file;
  file.exceptions(std::ios::failbit | std::ios::badbit);
  file.open(folder / (is_json ? "main.tf.json" : "main.tf"), std::ios::binary);
  file << text;
  file.close();
}

void record(const Document& document) noexcept {
  static int count = 0;
  // Writing may destroy documents too.
  static bool is_writing = false;
  const char* folder = std::getenv("TFPP_DOCUMENTS");
  if (folder == nullptr || is_writing || document.empty()) return;
  if (document.kind() != tfpp::FileKind::configuration) return;
  is_writing = true;
  try {
    write(document, std::filesystem::path(folder) / std::to_string(++count));
  } catch (const std::exception& error) {
    // A part that is meant for a scope cannot be written. The document that it joins is recorded.
    if (!std::string_view(error.what()).contains("Scope::outer")) {
      std::cerr << "cannot record a document: " << error.what() << '\n';
      std::abort();
    }
  }
  is_writing = false;
}

// CMakeLists.txt lists the same symbols.
void real_destroy(Document* self) asm("__real__ZN4tfpp8DocumentD1Ev");
void destroy(Document* self) asm("__wrap__ZN4tfpp8DocumentD1Ev");
void destroy_base(Document* self) asm("__wrap__ZN4tfpp8DocumentD2Ev");
Document* real_copy(Document* self, const Document* from) asm("__real__ZN4tfpp8DocumentaSERKS0_");
Document* copy(Document* self, const Document* from) asm("__wrap__ZN4tfpp8DocumentaSERKS0_");
Document* real_move(Document* self, Document* from) asm("__real__ZN4tfpp8DocumentaSEOS0_");
Document* move(Document* self, Document* from) asm("__wrap__ZN4tfpp8DocumentaSEOS0_");

void destroy(Document* self) {
  record(*self);
  real_destroy(self);
}

void destroy_base(Document* self) { destroy(self); }

Document* copy(Document* self, const Document* from) {
  record(*self);
  return real_copy(self, from);
}

Document* move(Document* self, Document* from) {
  record(*self);
  return real_move(self, from);
}

}  // namespace record_documents
