// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <utility>

namespace tfpp::detail {

/// The credentials among the variables of a run. Terraform quotes those that are not sensitive.
class GivenSecrets {
 public:
  /// Adds the strings in `value` that are below the name of a credential.
  void add(ValueRef value, bool is_secret = false) {
    if (is_secret && value.is_text() && !value.text().empty()) {
      std::string quoted = joined({"\"", value.text(), "\""});
      // A word may also be a part of Terraform's own sentence.
      if (SecretFilter::is_distinctive(value.text())) texts_.emplace(value.text());
      texts_.insert(std::move(quoted));
    }
    for (const ValueRef element : value.elements()) add(element, is_secret);
    for (const auto [key, member] : value.members())
      add(member, is_secret || names_credential(key.text()));
  }

  /// Replaces the secrets in the messages of `diagnostics`.
  void hide_in(Diagnostics& diagnostics) const {
    for (Diagnostic one : std::exchange(diagnostics, {})) {
      hide_in(one.summary);
      hide_in(one.detail);
      diagnostics.add(std::move(one));
    }
  }

 private:
  void hide_in(std::string& message) const {
    for (const std::string& secret : texts_)
      for (std::size_t at = 0; (at = message.find(secret, at)) != std::string::npos;
           at += hidden_text.size())
        message.replace(at, secret.size(), hidden_text);
    const std::string plain = SecretFilter::unescaped(message);
    for (const std::string& secret : texts_)
      if (plain.contains(secret)) message = hidden_text;
  }

  /// A secret comes before those that it starts with.
  std::set<std::string, std::greater<>> texts_{};
};

}  // namespace tfpp::detail
