// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/meaning/evaluate/functions/call.hpp>
#include <tfpp/impl/meaning/evaluate/functions/coding.hpp>
#include <tfpp/impl/meaning/evaluate/linked/crypto.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

/// The function that decrypts with an RSA key.
namespace tfpp::detail::functions {
namespace pem {

inline constexpr std::string_view begin_line = "\n-----BEGIN ";

struct Block {
  std::string label{};
  std::string bytes{};
};

/// Reads the block at the start of `lines`. Returns nothing if it is malformed or has headers.
/// @param lines starts with `begin_line`, and ends with a line feed
inline std::optional<Block> read_block(std::string_view lines) {
  std::optional<std::string> label;
  std::string digits;
  for (lines.remove_prefix(begin_line.size()); !lines.empty();) {
    std::string_view line = lines.substr(0, lines.find('\n'));
    lines.remove_prefix(line.size() + 1);
    if (line.ends_with('\r')) line.remove_suffix(1);
    line = line.substr(0, line.find_last_not_of(" \t") + 1);
    if (!label) {
      if (!line.ends_with("-----")) return std::nullopt;
      label = line.substr(0, line.size() - 5);
    } else if (line.starts_with("-----END ")) {
      const std::optional<std::string> bytes = text::from_base64(digits);
      if (!bytes || line != joined({"-----END ", *label, "-----"})) return std::nullopt;
      return Block{*label, *bytes};
    } else {
      for (const char c : line)
        if (c != ' ' && c != '\t') digits += c;
    }
  }
  return std::nullopt;
}

}  // namespace pem

inline CallResult rsadecrypt(const FunctionCall& call) {
  using enum CryptoLibrary::KeyFormat;
  using Status = CryptoLibrary::Decrypted::Status;
  constexpr std::size_t npos = std::string::npos;
  const auto fail_key = [] { return fail("expected an unencrypted RSA key in PEM format", 1); };
  if (!coding::pay_for(call, call[0].as_string()) || !coding::pay_for(call, call[1].as_string()))
    return {};
  const std::optional<std::string> ciphertext = text::from_base64(call[0].as_string());
  if (!ciphertext) return fail("the text is not valid Base64", 0);
  const std::string lines = joined({"\n", call[1].as_string(), "\n"});
  const std::size_t begin = lines.find(pem::begin_line);
  if (begin == npos) return fail_key();
  const std::optional<pem::Block> key = pem::read_block(std::string_view(lines).substr(begin));
  if (!key) {
    // Terraform skips a malformed block, and any header but that of an encrypted key.
    const bool may_skip =
        lines.rfind(pem::begin_line) != begin ||
        (lines.find(':', begin) != npos && lines.find("\nProc-Type: 4,ENCRYPTED", begin) == npos);
    return may_skip ? CallResult() : fail_key();
  }
  const bool is_pkcs1 = key->label == "RSA PRIVATE KEY";
  const bool is_pkcs8 = key->label == "PRIVATE KEY";
  if (!is_pkcs1 && !is_pkcs8 && key->label != "OPENSSH PRIVATE KEY") return fail_key();
  if (linked<CryptoLibrary> == nullptr) return without_library();
  // The time grows faster than the key, whose size the library limits.
  if (!call.budget().spend(16 * key->bytes.size())) return {};
  const auto wrapped = is_pkcs8 ? pkcs8 : openssh;
  const CryptoLibrary::Decrypted result =
      linked<CryptoLibrary>->rsa_decrypt(*ciphertext, is_pkcs1 ? pkcs1 : wrapped, key->bytes);
  if (result.status == Status::invalid_key) return fail_key();
  if (result.status == Status::invalid_ciphertext)
    return fail("the text was not encrypted for this key with the padding of PKCS #1 v1.5");
  return result.status == Status::done ? coding::unchecked_string(call, result.bytes)
                                       : CallResult();
}

}  // namespace tfpp::detail::functions
