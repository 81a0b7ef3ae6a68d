// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/coding.hpp>
#include <tfpp/impl/features/functions/files.hpp>
#include <tfpp/impl/features/functions/linked/crypto.hpp>
#include <tfpp/impl/features/functions/rsa.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

/// The hash and cryptographic functions. `bcrypt` has no body: Terraform calls it only when it
/// applies, so a plan has neither its value nor its errors.
namespace tfpp::detail::functions {
namespace hashing {

using Hash = CryptoLibrary::Hash;
using Spelling = std::string (*)(std::string_view digest);

inline CallResult hashed(std::string_view bytes, Hash hash, Spelling spell) {
  if (linked<CryptoLibrary> == nullptr) return without_library();
  const std::optional<std::string> digest = linked<CryptoLibrary>->digest(hash, bytes);
  return digest ? known_string(spell(*digest)) : CallResult();
}

template <Hash Algorithm, Spelling Spell = text::to_hex>
CallResult of_string(const FunctionCall& call) {
  if (!call.budget().spend(8 + call[0].weight())) return {};
  return hashed(call[0].as_string(), Algorithm, Spell);
}

/// Reports a missing file at the call, not at an argument.
template <Hash Algorithm, Spelling Spell = text::to_hex>
CallResult of_file(const FunctionCall& call) {
  std::optional<CallResult> result = unless_readable(call, CallProblem::no_argument);
  if (call.file.kind == ReferencedFile::Kind::file && !call.file.content) {
    EvaluationHooks& scope = call.evaluator.scope();
    scope.with_large_file(pathnames::from_working_directory(scope, call[0].as_string()),
                          [&](std::string_view bytes) {
                            if (call.budget().spend(bytes.size() / 256))
                              result = hashed(bytes, Algorithm, Spell);
                          });
  }
  return result ? std::move(*result) : hashed(*call.file.content, Algorithm, Spell);
}

inline constexpr std::size_t uuid_dashes[] = {8, 13, 18, 23};

/// Returns the bytes of a namespace of RFC 4122, or of a UUID in a spelling that Terraform reads.
inline std::optional<std::string> uuid_namespace(std::string_view name) {
  constexpr std::string_view names[] = {"dns", "url", "oid", "x500"};
  for (std::size_t i = 0; i < 4; ++i) {
    if (name == names[i])
      return text::from_hex(
          joined({"6ba7b81", std::string_view("0124").substr(i, 1), "9dad11d180b400c04fd430c8"}));
  }
  if (name.size() == 32) return text::from_hex(name);
  if (name.size() == 45) {
    constexpr std::string_view urn = "urn:uuid:";
    if (in_lowercase(name.substr(0, urn.size())) != urn) return std::nullopt;
    name.remove_prefix(urn.size());
  }
  // Terraform takes any two bytes for braces.
  if (name.size() == 38) name = name.substr(1, 36);
  if (name.size() != 36) return std::nullopt;
  std::string digits(name);
  for (std::size_t i = 4; i-- != 0;) {
    if (digits[uuid_dashes[i]] != '-') return std::nullopt;
    digits.erase(uuid_dashes[i], 1);
  }
  return text::from_hex(digits);
}

inline std::string to_uuid5(std::string_view digest) {
  std::string bytes(digest.substr(0, 16));
  bytes[6] = static_cast<char>((bytes[6] & 0x0F) | 0x50);
  bytes[8] = static_cast<char>((bytes[8] & 0x3F) | 0x80);
  std::string out = text::to_hex(bytes);
  for (const std::size_t at : uuid_dashes) out.insert(at, 1, '-');
  return out;
}

}  // namespace hashing

inline CallResult uuidv5(const FunctionCall& call) {
  const std::optional<std::string> space = hashing::uuid_namespace(call[0].as_string());
  if (!space) return fail("the namespace must be dns, url, oid, x500 or a UUID");
  if (!coding::pay_for(call, call[1].as_string())) return {};
  return hashing::hashed(*space + call[1].as_string(), hashing::Hash::sha1, hashing::to_uuid5);
}

inline constexpr NamedBehavior hashes_family[] = {
    {"base64sha256", {.compute = hashing::of_string<hashing::Hash::sha256, text::to_base64>}},
    {"base64sha512", {.compute = hashing::of_string<hashing::Hash::sha512, text::to_base64>}},
    {"filebase64sha256", {.compute = hashing::of_file<hashing::Hash::sha256, text::to_base64>}},
    {"filebase64sha512", {.compute = hashing::of_file<hashing::Hash::sha512, text::to_base64>}},
    {"filemd5", {.compute = hashing::of_file<hashing::Hash::md5>}},
    {"filesha1", {.compute = hashing::of_file<hashing::Hash::sha1>}},
    {"filesha256", {.compute = hashing::of_file<hashing::Hash::sha256>}},
    {"filesha512", {.compute = hashing::of_file<hashing::Hash::sha512>}},
    {"md5", {.compute = hashing::of_string<hashing::Hash::md5>}},
    {"rsadecrypt", {.compute = rsadecrypt}},
    {"sha1", {.compute = hashing::of_string<hashing::Hash::sha1>}},
    {"sha256", {.compute = hashing::of_string<hashing::Hash::sha256>}},
    {"sha512", {.compute = hashing::of_string<hashing::Hash::sha512>}},
    {"uuidv5", {.compute = uuidv5}},
};

}  // namespace tfpp::detail::functions
