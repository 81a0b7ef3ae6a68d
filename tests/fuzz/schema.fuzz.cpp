// SPDX-License-Identifier: BSL-1.0
// Neither schema reader may throw or crash on any input, and all schemas that they accept must be
// safe to use. An input is a JSON document, optionally followed by a zero byte and edits to its
// packed form.
#include <tfpp/impl/features/schemas/packed.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/schema_diff.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <string>
#include <string_view>

namespace {

using tfpp::detail::PackedHeader;
using tfpp::detail::SchemaWord;

void require(bool condition) {
  if (!condition) std::abort();
}

/// Visits every part of the schemas.
void exercise(const tfpp::Schemas& schemas) {
  static_cast<void>(tfpp::diff(schemas, schemas));
  for (const tfpp::ProviderSchema& provider : schemas.providers())
    require(!tfpp::SchemaType(tfpp::detail::Access::record(provider)).text().empty());
  require(!tfpp::detail::pack(schemas).empty());
}

/// Overwrites one byte for each three bytes of `edits`, then repairs the checksum as an attacker
/// would.
void edit(std::string& packed, std::string_view edits) {
  for (; edits.size() >= 3; edits.remove_prefix(3))
    packed[tfpp::detail::text::load_bytes<2>(edits.data()) % packed.size()] = edits[2];
  PackedHeader header;
  std::memcpy(&header, packed.data(), sizeof header);
  header.checksum =
      header.checksum_of({reinterpret_cast<const SchemaWord*>(packed.data() + sizeof header),
                          (packed.size() - sizeof header) / sizeof(SchemaWord)});
  std::memcpy(packed.data(), &header, sizeof header);
}

void open(const std::string& packed) {
  tfpp::Schemas schemas;
  try {
    schemas = tfpp::detail::unpack(nullptr, packed);
  } catch (const tfpp::Error&) {
    return;
  }
  exercise(schemas);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  const std::string_view json = input.substr(0, input.find('\0'));
  tfpp::Schemas schemas = tfpp::parse_schemas(json).partial();
  if (schemas.providers().empty()) schemas.add(tfpp::detail::built_in_schema());
  exercise(schemas);

  std::string packed = tfpp::detail::pack(schemas);
  require(tfpp::detail::pack(tfpp::detail::unpack(nullptr, packed)) == packed);
  edit(packed, input.substr(std::min(size, json.size() + 1)));
  open(packed);
  open(std::string(input));
  return 0;
}
