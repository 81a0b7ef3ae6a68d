// SPDX-License-Identifier: BSL-1.0
// Hashes and RSA, with OpenSSL's libcrypto.
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/evaluate/linked/linked.hpp>
#include <tfpp/impl/features/functions/linked/crypto.hpp>

#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>

#include <array>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp_crypto {

using tfpp::detail::CryptoLibrary;
using Decrypted = CryptoLibrary::Decrypted;
using Status = Decrypted::Status;

using Bio = std::unique_ptr<BIO, decltype(&BIO_free)>;
using Key = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using Context = std::unique_ptr<EVP_PKEY_CTX, decltype(&EVP_PKEY_CTX_free)>;

/// Keeps this file's errors out of the queue that the program's own calls of OpenSSL use.
struct ErrorMark {
  ErrorMark() { ERR_set_mark(); }
  ErrorMark(const ErrorMark&) = delete;
  ErrorMark& operator=(const ErrorMark&) = delete;
  ~ErrorMark() { ERR_pop_to_mark(); }
};

/// Returns the key at the start of `pem`, or null. OpenSSL reads more spellings than Go does, so
/// the key counts only if OpenSSL would write it the same way, apart from its line breaks.
static Key read_key(std::string_view pem) {
  const Bio in(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), BIO_free);
  const Bio out(BIO_new(BIO_s_mem()), BIO_free);
  const auto no_passphrase = [](char*, int, int, void*) { return -1; };
  Key key(PEM_read_bio_PrivateKey(in.get(), nullptr, no_passphrase, nullptr), EVP_PKEY_free);
  const auto write = pem.starts_with("-----BEGIN RSA ") ? PEM_write_bio_PrivateKey_traditional
                                                        : PEM_write_bio_PrivateKey;
  if (!key || write(out.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) != 1)
    return {nullptr, EVP_PKEY_free};
  char* written = nullptr;
  const auto size = static_cast<std::size_t>(BIO_get_mem_data(out.get(), &written));
  std::string given(pem);
  std::erase(given, '\r');
  if (!(given + '\n').starts_with(std::string_view(written, size))) key.reset();
  return key;
}

/// Returns whether every version of Go accepts the key. They differ in what they reject.
static bool is_ordinary(const EVP_PKEY* key, EVP_PKEY_CTX* context) {
  std::size_t exponent = 0;
  const int bits = EVP_PKEY_get_bits(key);
  return EVP_PKEY_is_a(key, "RSA") == 1 && bits >= 1024 && bits <= 4096 &&
         EVP_PKEY_get_size_t_param(key, OSSL_PKEY_PARAM_RSA_E, &exponent) == 1 &&
         exponent < 1U << 24U && EVP_PKEY_check(context) == 1;
}

/// Removes the padding here, because OpenSSL 3.2 hides a wrong padding behind a random message.
static Decrypted decrypt(std::string_view ciphertext, EVP_PKEY* key) {
  const Context context(EVP_PKEY_CTX_new(key, nullptr), EVP_PKEY_CTX_free);
  if (!context || !is_ordinary(key, context.get()) || EVP_PKEY_decrypt_init(context.get()) != 1 ||
      EVP_PKEY_CTX_set_rsa_padding(context.get(), RSA_NO_PADDING) != 1)
    return {};
  auto size = static_cast<std::size_t>(EVP_PKEY_get_size(key));
  // Versions of Go differ on a ciphertext that is too long but starts with zero bytes.
  if (ciphertext.size() > size && ciphertext.front() == '\0') return {};
  std::string padded(size, '\0');
  const int status = EVP_PKEY_decrypt(
      context.get(), reinterpret_cast<unsigned char*>(padded.data()), &size,
      reinterpret_cast<const unsigned char*>(ciphertext.data()), ciphertext.size());
  const std::size_t end = padded.find('\0', 2);
  if (status != 1 || padded[0] != 0 || padded[1] != 2 || end < 10 || end == std::string::npos)
    return {Status::invalid_ciphertext};
  return {Status::done, padded.substr(end + 1)};
}

class OpenSsl final : public CryptoLibrary {
 public:
  [[nodiscard]] std::optional<std::string> digest(Hash hash,
                                                  std::string_view bytes) const override {
    constexpr std::array names = {"MD5", "SHA1", "SHA256", "SHA512"};
    const ErrorMark mark;
    std::array<unsigned char, EVP_MAX_MD_SIZE> out{};
    std::size_t size = 0;
    if (EVP_Q_digest(nullptr, names[static_cast<std::size_t>(hash)], nullptr, bytes.data(),
                     bytes.size(), out.data(), &size) != 1)
      return std::nullopt;
    return std::string(reinterpret_cast<const char*>(out.data()), size);
  }

  [[nodiscard]] Decrypted rsa_decrypt(std::string_view ciphertext,
                                      std::string_view pem) const override {
    const ErrorMark mark;
    const Key key = read_key(pem);
    return key ? decrypt(ciphertext, key.get()) : Decrypted{};
  }
};

constexpr OpenSsl library;

TFPP_AT_START(link_crypto) { static const tfpp::detail::Link<CryptoLibrary> link(library); }

}  // namespace tfpp_crypto
