// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/coding.hpp>
#include <tfpp/impl/features/functions/linked/crypto.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

/// The function that decrypts with an RSA key.
namespace tfpp::detail::functions {

inline CallResult rsadecrypt(const FunctionCall& call) {
  using Status = CryptoLibrary::Decrypted::Status;
  if (!coding::pay_for(call, call[0].as_string()) || !coding::pay_for(call, call[1].as_string()))
    return {};
  const std::optional<std::string> ciphertext = text::from_base64(call[0].as_string());
  if (!ciphertext) return fail("the text is not valid Base64", 0);
  const std::string_view pem = call[1].as_string();
  const std::size_t begin = joined({"\n", pem}).find("\n-----BEGIN ");
  const std::string_view key = begin == std::string::npos ? "" : pem.substr(begin);
  if (!key.starts_with("-----BEGIN RSA PRIVATE KEY-") &&
      !key.starts_with("-----BEGIN PRIVATE KEY-") &&
      !key.starts_with("-----BEGIN OPENSSH PRIVATE KEY-"))
    return fail("expected an unencrypted RSA key in PEM format", 1);
  if (linked<CryptoLibrary> == nullptr) return without_library();
  // The time grows faster than the key, whose size the library limits.
  if (!call.budget().spend(64 * key.size())) return {};
  const CryptoLibrary::Decrypted result = linked<CryptoLibrary>->rsa_decrypt(*ciphertext, key);
  if (result.status == Status::invalid_ciphertext)
    return fail("the text was not encrypted for this key with the padding of PKCS #1 v1.5");
  return result.status == Status::done ? coding::unchecked_string(call, result.bytes)
                                       : CallResult();
}

}  // namespace tfpp::detail::functions
