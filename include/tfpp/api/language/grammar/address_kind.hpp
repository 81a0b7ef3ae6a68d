// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <cstdint>

namespace tfpp {

// g++ wrongly warns that an enumerator shadows `tfpp::terraform`, the product.
TFPP_SAVE_WARNINGS
TFPP_IGNORE_WARNING("-Wshadow")
/// The kind of object that an address names.
enum class AddressKind : std::uint8_t {
  resource,   ///< `aws_instance.web`, a managed resource
  data,       ///< `data.aws_ami.ubuntu`
  ephemeral,  ///< `ephemeral.random_password.db`
  action,     ///< `action.aws_lambda_invoke.f`
  variable,   ///< `var.env`
  local,      ///< `local.zones`
  module,     ///< `module.net`
  each,       ///< `each.key`, `each.value`
  count,      ///< `count.index`
  path,       ///< `path.module`
  terraform,  ///< `terraform.workspace`
  self_,      ///< `self`
  unknown,    ///< a bare name, such as a variable that is not in scope
};
TFPP_RESTORE_WARNINGS

}  // namespace tfpp
