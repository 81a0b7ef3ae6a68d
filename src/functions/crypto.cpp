// SPDX-License-Identifier: BSL-1.0
// Hashes and RSA, with OpenSSL's libcrypto.
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/meaning/evaluate/linked/crypto.hpp>
#include <tfpp/impl/meaning/evaluate/linked/linked.hpp>

#include <openssl/asn1.h>
#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/x509.h>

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

struct Free {
  void operator()(BIGNUM* number) const { BN_clear_free(number); }
  void operator()(BN_CTX* context) const { BN_CTX_free(context); }
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
  void operator()(PKCS8_PRIV_KEY_INFO* info) const { PKCS8_PRIV_KEY_INFO_free(info); }
};
template <class T>
using Owned = std::unique_ptr<T, Free>;
using Integer = Owned<BIGNUM>;

/// Keeps this file's errors out of the queue that the program's own calls of OpenSSL use.
struct ErrorMark {
  ErrorMark() { ERR_set_mark(); }
  ErrorMark(const ErrorMark&) = delete;
  ErrorMark& operator=(const ErrorMark&) = delete;
  ~ErrorMark() { ERR_pop_to_mark(); }
};

static const unsigned char* bytes_of(std::string_view bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

static Integer integer_of(std::string_view big_endian) {
  return Integer(BN_bin2bn(bytes_of(big_endian), static_cast<int>(big_endian.size()), nullptr));
}

/// The numbers of a private key, named as in RFC 8017. OpenSSH's format lacks the last three.
struct RsaKey {
  Integer n{}, e{}, d{}, p{}, q{}, dp{}, dq{}, q_inverse{};
};

static Integer parameter(const EVP_PKEY* key, const char* name) {
  BIGNUM* number = nullptr;
  EVP_PKEY_get_bn_param(key, name, &number);
  return Integer(number);
}

/// Reads an unencrypted key in DER. None of these functions can ask for a passphrase.
static Status read_der_key(std::string_view der, bool is_pkcs8, RsaKey& out) {
  const auto size = static_cast<long>(der.size());
  const unsigned char* at = bytes_of(der);
  long length = 0;
  int tag = 0;
  int tag_class = 0;
  if ((ASN1_get_object(&at, &length, &tag, &tag_class, size) & 0x80) != 0 || tag != V_ASN1_SEQUENCE)
    return Status::invalid_key;
  at = bytes_of(der);
  const Owned<PKCS8_PRIV_KEY_INFO> info(d2i_PKCS8_PRIV_KEY_INFO(nullptr, &at, size));
  if (is_pkcs8 != (info != nullptr)) return is_pkcs8 ? Status::unsure : Status::invalid_key;
  at = bytes_of(der);
  const Owned<EVP_PKEY> key(is_pkcs8 ? EVP_PKCS82PKEY(info.get())
                                     : d2i_PrivateKey(EVP_PKEY_RSA, nullptr, &at, size));
  if (!key) return Status::unsure;
  if (EVP_PKEY_is_a(key.get(), "RSA") == 0) return Status::invalid_key;
  // OpenSSL accepts trailing bytes and longer spellings, which Go may reject.
  if (!is_pkcs8 && i2d_PrivateKey(key.get(), nullptr) != size) return Status::unsure;
  out = {parameter(key.get(), OSSL_PKEY_PARAM_RSA_N),
         parameter(key.get(), OSSL_PKEY_PARAM_RSA_E),
         parameter(key.get(), OSSL_PKEY_PARAM_RSA_D),
         parameter(key.get(), OSSL_PKEY_PARAM_RSA_FACTOR1),
         parameter(key.get(), OSSL_PKEY_PARAM_RSA_FACTOR2),
         parameter(key.get(), OSSL_PKEY_PARAM_RSA_EXPONENT1),
         parameter(key.get(), OSSL_PKEY_PARAM_RSA_EXPONENT2),
         parameter(key.get(), OSSL_PKEY_PARAM_RSA_COEFFICIENT1)};
  return Status::done;
}

/// Reads the fields of RFC 4251. After the end of the bytes, they are empty.
struct SshFields {
  std::string_view rest{};
  bool is_cut_off = false;

  std::string_view take(std::size_t size) {
    is_cut_off = is_cut_off || size > rest.size();
    const std::string_view taken = rest.substr(0, is_cut_off ? 0 : size);
    rest.remove_prefix(taken.size());
    return taken;
  }
  std::size_t number() {
    std::size_t value = 0;
    for (const char c : take(4)) value = value << 8U | static_cast<unsigned char>(c);
    return value;
  }
  std::string_view text() { return take(number()); }
  /// Returns null for a negative number.
  Integer integer() {
    const std::string_view digits = text();
    return digits.empty() || (digits.front() & 0x80) != 0 ? nullptr : integer_of(digits);
  }
};

/// @see https://github.com/openssh/openssh-portable/blob/master/PROTOCOL.key
static Status read_openssh_key(std::string_view bytes, RsaKey& out) {
  SshFields file{bytes};
  if (file.take(15) != std::string_view("openssh-key-v1\0", 15) || file.text() != "none" ||
      file.text() != "none" || !file.text().empty() || file.number() != 1)
    return Status::invalid_key;
  file.text();  // the public key
  SshFields key{file.text()};
  const std::size_t check = key.number();
  if (key.number() != check || key.text() != "ssh-rsa") return Status::invalid_key;
  out.n = key.integer();
  out.e = key.integer();
  out.d = key.integer();
  key.text();  // Go computes the coefficient anew
  out.p = key.integer();
  out.q = key.integer();
  key.text();  // the comment
  bool is_padded = !key.is_cut_off;
  for (std::size_t i = 0; i < key.rest.size(); ++i)
    is_padded = is_padded && static_cast<unsigned char>(key.rest[i]) == i + 1;
  if (!is_padded) return Status::invalid_key;
  return file.rest.empty() ? Status::done : Status::unsure;
}

/// Returns whether `a * b` is 1 modulo `modulus`.
static bool are_inverse(const Integer& a, const Integer& b, const BIGNUM* modulus,
                        BN_CTX* context) {
  const Integer product(BN_new());
  return product && BN_mod_mul(product.get(), a.get(), b.get(), modulus, context) == 1 &&
         BN_is_one(product.get()) != 0;
}

/// Returns whether every version of Go accepts the key. They differ in what they reject.
static bool is_ordinary(const RsaKey& key, BN_CTX* context) {
  for (const Integer* number : {&key.n, &key.e, &key.d, &key.p, &key.q})
    if (!*number || BN_is_negative(number->get()) != 0 || BN_cmp(number->get(), key.n.get()) > 0)
      return false;
  const int bits = BN_num_bits(key.n.get());
  const int exponent_bits = BN_num_bits(key.e.get());
  const Integer result(BN_new());
  if (bits < 1024 || bits > 8192 || exponent_bits < 2 || exponent_bits > 24 || !result ||
      BN_mul(result.get(), key.p.get(), key.q.get(), context) != 1 ||
      BN_cmp(result.get(), key.n.get()) != 0)
    return false;
  const auto fits = [&](const Integer& prime, const Integer& exponent) {
    return BN_sub(result.get(), prime.get(), BN_value_one()) == 1 &&
           are_inverse(key.d, key.e, result.get(), context) &&
           (!exponent || are_inverse(exponent, key.e, result.get(), context));
  };
  return fits(key.p, key.dp) && fits(key.q, key.dq) &&
         (!key.q_inverse || are_inverse(key.q_inverse, key.q, key.p.get(), context));
}

/// Removes the padding here, because OpenSSL 3.2 hides a wrong padding behind a random message.
static Decrypted decrypt(std::string_view ciphertext, const RsaKey& key) {
  const Owned<BN_CTX> context(BN_CTX_new());
  const Integer input = integer_of(ciphertext);
  const Integer output(BN_new());
  if (!context || !input || !output || !is_ordinary(key, context.get())) return {};
  if (BN_cmp(input.get(), key.n.get()) >= 0) return {Status::invalid_ciphertext};
  const int size = BN_num_bytes(key.n.get());
  std::string padded(static_cast<std::size_t>(size), '\0');
  BN_set_flags(key.d.get(), BN_FLG_CONSTTIME);
  if (ciphertext.size() > padded.size() ||
      BN_mod_exp(output.get(), input.get(), key.d.get(), key.n.get(), context.get()) != 1 ||
      BN_bn2binpad(output.get(), reinterpret_cast<unsigned char*>(padded.data()), size) != size)
    return {};
  const std::size_t end = padded.find('\0', 2);
  if (padded[0] != 0 || padded[1] != 2 || end < 10 || end == std::string::npos)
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

  [[nodiscard]] Decrypted rsa_decrypt(std::string_view ciphertext, KeyFormat format,
                                      std::string_view key) const override {
    const ErrorMark mark;
    RsaKey numbers;
    const Status status = format == KeyFormat::openssh
                              ? read_openssh_key(key, numbers)
                              : read_der_key(key, format == KeyFormat::pkcs8, numbers);
    return status == Status::done ? decrypt(ciphertext, numbers) : Decrypted{status};
  }
};

constexpr OpenSsl library;

TFPP_AT_START(link_crypto) { static const tfpp::detail::Link<CryptoLibrary> link(library); }

}  // namespace tfpp_crypto
