// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/linked/linked.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Hashes and RSA, from OpenSSL's libcrypto.
class CryptoLibrary {
 public:
  enum class Hash : std::uint8_t { md5, sha1, sha256, sha512 };

  struct Decrypted {
    enum class Status : std::uint8_t { done, invalid_ciphertext, unsure };
    Status status = Status::unsure;
    std::string bytes{};
  };

  /// Returns the bytes of a hash, or nothing if the system forbids the algorithm.
  [[nodiscard]] virtual std::optional<std::string> digest(Hash hash,
                                                          std::string_view bytes) const = 0;

  /// Decrypts a message with the padding of PKCS #1 version 1.5.
  /// @param pem text that starts with a PEM block. The result is `unsure` unless that block is an
  /// unencrypted RSA key that every version of Terraform accepts.
  [[nodiscard]] virtual Decrypted rsa_decrypt(std::string_view ciphertext,
                                              std::string_view pem) const = 0;

 protected:
  ~CryptoLibrary() = default;
};

}  // namespace tfpp::detail
