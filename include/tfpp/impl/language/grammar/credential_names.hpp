// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/misspelling.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// The names under which messages take a literal for a secret.
namespace tfpp {
inline namespace v1 {
namespace detail {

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

inline constexpr CredentialName credential_names[] = {{"accesskey"},
                                                      {"accountkey"},
                                                      {"apikey"},
                                                      {"appkey"},
                                                      {"clientkey"},
                                                      {"connstr"},
                                                      {"credentials"},
                                                      {"passphrase"},
                                                      {"passwd"},
                                                      {"password"},
                                                      {"privatekey"},
                                                      {"privatekeypem"},
                                                      {"pwd"},
                                                      {"secret"},
                                                      {"secretbinary"},
                                                      {"secretdata"},
                                                      {"secretkey"},
                                                      {"secretstring"},
                                                      {"sharedaccesssignature"},
                                                      {"token"},
                                                      {"customerkey"},
                                                      {"customerprovidedkey"},
                                                      {"encryptionkey"},
                                                      {"httpauth"},
                                                      {"clientcertificate", CredentialScope::login},
                                                      {"exec", CredentialScope::login},
                                                      {"headers", CredentialScope::login},
                                                      {"secretid", CredentialScope::login},
                                                      {"auth", CredentialScope::provider},
                                                      {"key", CredentialScope::provider},
                                                      {"pass", CredentialScope::provider}};

/// Returns whether `name` ends like a credential in any case and word style, as `DB_PASSWORD`,
/// `adminPassword` and the write-only `password_wo` do. A misspelling such as `tokne` counts.
inline bool names_credential(std::string_view name,
                             CredentialScope scope = CredentialScope::anywhere) {
  constexpr std::size_t shortest_misspelled = 5;
  const std::string letters =
      letters_of(name.substr(0, name.size() - (name.ends_with("_wo") ? 3 : 0)));
  // AWS uses this one to make a request repeatable.
  if (letters == "creationtoken") return false;
  for (const auto& [ending, needed] : credential_names) {
    if (needed > scope) continue;
    if (letters.ends_with(ending) ||
        (ending.size() >= shortest_misspelled && is_slip_in_word(letters, ending, 0)))
      return true;
  }
  return false;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
