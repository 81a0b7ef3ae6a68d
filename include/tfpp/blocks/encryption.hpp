// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/resource.hpp>

#include <initializer_list>
#include <source_location>
#include <string_view>

/// OpenTofu's encryption of states and plans (OpenTofu 1.7): `Terraform::encryption`.
namespace tfpp {
inline namespace v1 {

/// A `key_provider` block of `encryption`: where keys come from.
///
///     KeyProvider("pbkdf2", "main").set("passphrase", var("passphrase"))
///
///     "key_provider": { "pbkdf2": { "main": { "passphrase": "${var.passphrase}" } } }
class KeyProvider : public FluentBody<KeyProvider> {
 public:
  /// @throws Error unless both are identifiers.
  KeyProvider(std::string_view type, std::string_view name,
              const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::key_provider_block, "key_provider", detail::TypeAndName(type, name),
                   where) {}

  /// The name under which what decryption needs is stored (OpenTofu 1.9).
  KeyProvider& encrypted_metadata_alias(std::string_view alias) TFPP_LIFETIMEBOUND {
    return set("encrypted_metadata_alias", alias);
  }
  /// `key_provider.TYPE.NAME`, for methods and other key providers.
  [[nodiscard]] Expr ref() const {
    return detail::reference("key_provider", {referred_label(0), referred_label(1)});
  }
};

/// A `method` block of `encryption`: how to encrypt.
///
///     EncryptionMethod("aes_gcm", "main").set("keys", key_provider)
///
///     "method": { "aes_gcm": { "main": { "keys": "${key_provider.pbkdf2.main}" } } }
class EncryptionMethod : public FluentBody<EncryptionMethod> {
 public:
  /// @throws Error unless both are identifiers.
  EncryptionMethod(std::string_view type, std::string_view name,
                   const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::encryption_method_block, "method", detail::TypeAndName(type, name),
                   where) {}

  /// `method.TYPE.NAME`, for `EncryptionTarget`.
  [[nodiscard]] Expr ref() const {
    return detail::reference("method", {referred_label(0), referred_label(1)});
  }
};

/// How something is encrypted: the method, and those with which it may be encrypted still.
///
///     EncryptionTarget(method).enforced(true).fallback(EncryptionTarget(old))
///
///     { "method": "method.aes_gcm.main", "enforced": true, "fallback": { "method": ... } }
class EncryptionTarget {
 public:
  EncryptionTarget() = default;
  /// @param method an `EncryptionMethod`, or a reference to one
  explicit EncryptionTarget(const ValueView& method) { body_.set("method", method); }

  /// Refuses methods that do not encrypt; of `state` and `plan` only.
  EncryptionTarget& enforced(bool on) TFPP_LIFETIMEBOUND {
    body_.set("enforced", on);
    return *this;
  }
  /// What reading falls back to.
  EncryptionTarget& fallback(const EncryptionTarget& other,
                             const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    body_.block("fallback", other.body(), where);
    return *this;
  }
  [[nodiscard]] const Body& body() const noexcept { return body_; }

 private:
  Body body_{};
};

/// How the state that one data source reads is encrypted.
struct NamedEncryptionTarget {
  /// The name of the data source, with the path of its module if it has one.
  std::string_view data_source{};
  EncryptionTarget target{};
};

/// The `encryption` block.
///
///     Encryption().key_provider(key).method(aes).state(EncryptionTarget(aes))
///
///     "encryption": { "key_provider": {...}, "method": {...},
///                     "state": { "method": "method.aes_gcm.main" } }
class Encryption : public FluentBody<Encryption> {
 public:
  explicit Encryption(const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::encryption_block, "encryption", {}, where) {}

  /// Each type and name once.
  Encryption& key_provider(const KeyProvider& key_provider) TFPP_LIFETIMEBOUND {
    return block(key_provider);
  }
  Encryption& method(const EncryptionMethod& method) TFPP_LIFETIMEBOUND { return block(method); }
  /// How states are encrypted.
  Encryption& state(const EncryptionTarget& target,
                    const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("state", target.body(), where);
  }
  /// How saved plans are encrypted.
  Encryption& plan(const EncryptionTarget& target,
                   const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("plan", target.body(), where);
  }
  /// How the states that `terraform_remote_state` reads are encrypted.
  ///
  ///     .remote_states(EncryptionTarget(aes), {{"net", EncryptionTarget(other)}})
  ///
  ///     "remote_state_data_sources": { "default": {...},
  ///                                    "remote_state_data_source": { "net": {...} } }
  ///
  /// @param others data sources whose states are encrypted in another way
  Encryption& remote_states(
      const EncryptionTarget& usual, std::initializer_list<NamedEncryptionTarget> others = {},
      const std::source_location& where = std::source_location::current()) TFPP_LIFETIMEBOUND {
    Body body;
    body.block("default", usual.body(), where);
    for (const NamedEncryptionTarget& other : others)
      body.block("remote_state_data_source", {other.data_source}, other.target.body(), where);
    return block("remote_state_data_sources", body, where);
  }
};

}  // namespace v1
}  // namespace tfpp
