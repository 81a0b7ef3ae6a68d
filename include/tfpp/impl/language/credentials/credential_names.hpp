// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/base/text/misspelling.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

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
    "Authorization", "AUTHORIZATION", "_pass", "-pass", "_PASS", "Pass", "_KEY", "_WEBHOOK"};

/// Common names that only look like credentials, in lower case and without separators.
inline constexpr std::string_view harmless_names =
    "creationtoken httptokens imagepullsecrets maxtokens proxypass shardkey";

/// After the word for a credential, these make a name point to the secret or describe it.
inline constexpr std::string_view describing_words =
    "age arn arns audience authentication bits config configuration count dir "
    "duration enabled endpoint expiration expiry file files format id ids interval issuer length "
    "lifetime location manager method mode name names namespace options path paths period "
    "permissions policies policy prefix prevention provider ref required rotation scanning "
    "scope scopes size source spec status store timeout ttl type uri url validation validity "
    "version volumes";

/// The members that may name the credential in a pair such as `{ name = "TOKEN", value = "x" }`.
inline constexpr std::string_view pair_labels[] = {"name", "Name", "key", "Key"};

inline bool is_pair_label(std::string_view member) noexcept {
  return std::ranges::count(pair_labels, member) != 0;
}
inline bool is_pair_value(std::string_view member) noexcept {
  return member == "value" || member == "Value";
}

/// How a password starts in the query of a URL.
inline constexpr std::string_view credential_parameters[] = {
    "password=", "pwd=", "secret=", "token=", "sshkey="};

/// @param rest What follows the word for a credential in a name.
inline bool describes_credential(std::string_view rest) {
  std::string word;
  for (const char c : rest) {
    const bool is_letter = (c | ' ') >= 'a' && (c | ' ') <= 'z';
    const bool is_end = !is_letter || (c < 'a' && !word.empty() && word.back() >= 'a');
    if (is_end && grammar::has_word(describing_words, in_lowercase(std::exchange(word, {}))))
      return true;
    if (is_letter) word += c;
  }
  return grammar::has_word(describing_words, in_lowercase(word));
}

/// Returns whether `letters` end with the word for a credential, or are a misspelling of one.
inline bool ends_like_credential(std::string_view letters, CredentialScope scope) {
  constexpr std::size_t shortest_misspelled = 5;
  const std::string_view singular =
      letters.substr(0, letters.find_last_not_of("0123456789.") + 1 - letters.ends_with('s'));
  for (const auto& [ending, needed] : credential_names) {
    // No slip changes both ends of a word.
    if (needed > scope || singular.empty() ||
        (singular.back() != ending.back() && letters.back() != ending.back() &&
         letters[0] != ending[0]))
      continue;
    const bool may_be_slip = ending.size() >= shortest_misspelled &&
                             letters.size() + 1 >= ending.size() &&
                             letters.size() <= ending.size() + 1;
    if (letters.ends_with(ending) || singular.ends_with(ending) ||
        (may_be_slip && is_slip_in_word(letters, ending, 0)))
      return true;
  }
  return false;
}

/// Returns whether `name` has the word for a credential in any case and word style, as
/// `DB_PASSWORD_PROD`, `adminPassword` and `api_keys` do, but `password_length` does not.
inline bool names_credential(std::string_view name,
                             CredentialScope scope = CredentialScope::anywhere) {
  const std::string letters = letters_of(name);
  if (ends_like_credential(letters, scope)) return !grammar::has_word(harmless_names, letters);
  for (const std::string_view ending : exact_credential_endings)
    if (name.ends_with(ending)) return true;
  for (std::size_t at = name.size(), end = letters.size(); at-- > 1;) {
    const bool is_separator = name[at] == '_' || name[at] == '-' || name[at] == ' ';
    end -= is_separator ? 0 : 1;
    const bool starts_word =
        name[at] == '.' || (name[at] >= 'A' && name[at] <= 'Z' && name[at - 1] >= 'a');
    if ((is_separator || starts_word) &&
        ends_like_credential(std::string_view(letters).substr(0, end), CredentialScope::anywhere))
      return !describes_credential(name.substr(at));
  }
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
  return name.starts_with("TF_VAR_") || name.starts_with("TF_TOKEN_");
}

}  // namespace tfpp::detail
