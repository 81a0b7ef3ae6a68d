// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/evaluate/linked/linked.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Hashes and RSA, from OpenSSL's libcrypto.
class CryptoLibrary {
 public:
  enum class Hash : std::uint8_t { md5, sha1, sha256, sha512 };
  enum class KeyFormat : std::uint8_t { pkcs1, pkcs8, openssh };

  struct Decrypted {
    enum class Status : std::uint8_t { done, invalid_key, invalid_ciphertext, unsure };
    Status status = Status::unsure;
    std::string bytes{};
  };

  /// Returns the bytes of a hash, or nothing if the system forbids the algorithm.
  [[nodiscard]] virtual std::optional<std::string> digest(Hash hash,
                                                          std::string_view bytes) const = 0;

  /// Decrypts a message with the padding of PKCS #1 version 1.5.
  /// @param key the decoded contents of a PEM block
  [[nodiscard]] virtual Decrypted rsa_decrypt(std::string_view ciphertext, KeyFormat format,
                                              std::string_view key) const = 0;

 protected:
  ~CryptoLibrary() = default;
};

}  // namespace tfpp::detail
