// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/base/text/misspelling.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// The names under which messages take a literal for a secret.
namespace tfpp::detail {

/// Where a name is that of a credential.
enum class CredentialScope : std::uint8_t {
  anywhere,
  login,     ///< In the settings of a backend or a provider.
  provider,  ///< In those of a provider. The `key` of a backend is only a path.
};

/// How the name of a credential ends, in lower case and without separators.
struct CredentialName {
  std::string_view ending{};
  CredentialScope scope = CredentialScope::anywhere;
};

// clang-format off
inline constexpr CredentialName credential_names[] = {
    {"accesskey"}, {"accountkey"}, {"adminkey"}, {"apikey"}, {"appkey"}, {"authkey"}, {"clientkey"},
    {"connectionstring"}, {"connstr"}, {"credentials"}, {"customerkey"}, {"customerprovidedkey"},
    {"encryptionkey"}, {"httpauth"}, {"licensekey"}, {"masterkey"}, {"passphrase"}, {"passwd"},
    {"password"}, {"plaintext"}, {"plaintextvalue"}, {"privatekey"}, {"privatekeypem"}, {"pwd"},
    {"secret"}, {"secretbinary"}, {"secretdata"}, {"secretkey"}, {"secretkeybase"},
    {"secretstring"}, {"secretvalue"}, {"setsensitive"}, {"sharedaccesssignature"}, {"sharedkey"},
    {"signingkey"}, {"stripekey"}, {"token"}, {"webhookurl"},
    {"clientcertificate", CredentialScope::login}, {"headers", CredentialScope::login},
    {"secretid", CredentialScope::login},
    {"auth", CredentialScope::provider}, {"key", CredentialScope::provider},
    {"pass", CredentialScope::provider}};
// clang-format on

/// Endings that count anywhere, but only as they are written here. `bypass` is no credential, and
/// an argument `authorization` chooses a method.
inline constexpr std::string_view exact_credential_endings[] = {
    "Authorization", "AUTHORIZATION", "_pass", "-pass", "_PASS", "Pass"};

/// Common names that only look like credentials, in lower case and without separators.
inline constexpr std::string_view harmless_names[] = {"creationtoken", "proxypass", "shardkey"};

/// The members that may name the credential in a pair such as `{ name = "TOKEN", value = "x" }`.
inline constexpr std::string_view pair_labels[] = {"name", "Name", "key", "Key"};

inline bool is_pair_label(std::string_view member) noexcept {
  for (const std::string_view label : pair_labels)
    if (member == label) return true;
  return false;
}
inline bool is_pair_value(std::string_view member) noexcept {
  return member == "value" || member == "Value";
}

/// How a password starts in the query of a URL.
inline constexpr std::string_view credential_parameters[] = {
    "password=", "pwd=", "secret=", "token=", "sshkey="};

/// Returns whether `name` ends like a credential in any case and word style, as `DB_PASSWORD`,
/// `adminPassword` and the write-only `password_wo` do. A misspelling such as `tokne` counts.
inline bool names_credential(std::string_view name,
                             CredentialScope scope = CredentialScope::anywhere) {
  constexpr std::size_t shortest_misspelled = 5;
  const std::string letters =
      letters_of(name.substr(0, name.size() - (name.ends_with("_wo") ? 3 : 0)));
  for (const std::string_view harmless : harmless_names)
    if (letters == harmless) return false;
  for (const auto& [ending, needed] : credential_names) {
    if (needed > scope) continue;
    const bool may_be_slip = ending.size() >= shortest_misspelled &&
                             letters.size() + 1 >= ending.size() &&
                             letters.size() <= ending.size() + 1;
    if (letters.ends_with(ending) || (may_be_slip && is_slip_in_word(letters, ending, 0)))
      return true;
  }
  for (const std::string_view ending : exact_credential_endings)
    if (name.ends_with(ending)) return true;
  return false;
}

/// Returns whether a nested block of this type is secret as a whole. In a resource, a block such as
/// `secret` only says where to find one.
inline bool names_credential_block(std::string_view type, CredentialScope scope) {
  return (scope != CredentialScope::anywhere || type.ends_with("_sensitive")) &&
         names_credential(type, scope);
}

/// The members of a block or object that are named like credentials, but hold none.
enum class HarmlessMembers : std::uint8_t {
  none,
  secret,  ///< As in `secret_key_ref { secret = "db" }`.
  tokens,  ///< As in `token_validity_units { access_token = "hours" }`.
};

inline HarmlessMembers harmless_members_of(std::string_view holder) noexcept {
  if (holder.ends_with("key_ref") || holder.ends_with("KeyRef")) return HarmlessMembers::secret;
  return holder == "token_validity_units" ? HarmlessMembers::tokens : HarmlessMembers::none;
}

inline bool is_among(HarmlessMembers members, std::string_view name) noexcept {
  return members == HarmlessMembers::secret
             ? name == "secret"
             : members == HarmlessMembers::tokens && name.ends_with("_token");
}

/// Returns whether `word` is a flag such as `--client-secret`, so that the next word is secret.
inline bool is_credential_flag(std::string_view word,
                               CredentialScope scope = CredentialScope::anywhere) {
  return word.starts_with('-') && word.find_first_of("= ") == std::string_view::npos &&
         names_credential(word, scope);
}

/// Returns whether a variable of this name in a script may hold a secret, although it is not named
/// like a credential.
inline bool names_secret_in_script(std::string_view name) noexcept {
  return name.starts_with("TF_VAR_") || name.starts_with("TF_TOKEN_") || name.ends_with("_KEY");
}

/// Returns whether a header, variable or parameter in the settings of a backend may hold a secret.
/// That decides what a reader of the state copies, so these words must not change.
inline bool names_secret_in_backend(std::string_view name) {
  const std::string lower = in_lowercase(name);
  for (const std::string_view word :
       {"auth", "cookie", "credential", "key", "pass", "secret", "token"})
    if (lower.find(word) != std::string::npos) return true;
  return false;
}

}  // namespace tfpp::detail
