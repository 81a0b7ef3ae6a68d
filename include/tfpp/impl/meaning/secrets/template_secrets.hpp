// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/secrets/message_secrets.hpp>

#include <string>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Words the errors of a template without the secrets that it or its values have.
class TemplateSecrets {
 public:
  /// Takes linear time.
  TemplateSecrets(const Document& model, const std::vector<ArgumentView>& values) {
    const Secrets::Candidates candidates = found_.secrets().add(model);
    for (const ArgumentView& value : values) found_.secrets().add_given(value);
    written_ = found_.secrets().among(candidates);
  }

  [[nodiscard]] MessageSecrets& found() noexcept { return found_; }

  /// Returns whether the source of a value in the template has a secret.
  [[nodiscard]] bool are_written_in(NodeRef value) const { return written_.are_in(value); }

  /// Returns the detail of an error in the evaluation of `value`.
  std::string detail_of(const Finding& error, NodeRef value) {
    std::string detail = error.detail;
    if (!found_.knows(value) || found_.are_in_error(value, error))
      SecretWording::of(error).hide_in(detail);
    return detail;
  }

 private:
  MessageSecrets found_{};
  SecretNodes written_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
