#pragma once

#include <tfpp/tfpp.hpp>

namespace network {

/// Builds a subnet of `vpc_id`, and an output with its ID.
tfpp::Document subnet(const tfpp::Value& vpc_id);

}  // namespace network
