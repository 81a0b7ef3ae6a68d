// SPDX-License-Identifier: BSL-1.0
// The ways by which nested blocks arrive in a resource.
#pragma once

#include "support/random_values.hpp"
#include <tfpp/access.hpp>
#include <tfpp/json.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/json/value.hpp>

#include <cstdint>
#include <string>

namespace tfpp_test {

enum class Way : std::uint8_t { block, set_arguments, nested_data, loaded_json, loaded_hcl };

inline Way random_way(Random& random) { return static_cast<Way>(random.between(0, 4)); }

/// Returns a body in which each object of `data` is a nested block.
inline tfpp::Body body_of(const boost::json::object& data) {
  tfpp::Body body;
  for (const auto& member : data) {
    const std::string name(member.key());
    const boost::json::value& value = member.value();
    if (value.is_object()) {
      body.block(name, body_of(value.get_object()));
    } else if (value.is_array() && !value.get_array().empty() && value.at(0).is_object()) {
      for (const auto& each : value.get_array()) body.block(name, body_of(each.as_object()));
    } else {
      body.set(name, value);
    }
  }
  return body;
}

/// Adds the blocks of `data`, which is an object or an array. A way that loads starts with `block`.
inline void add_by(Way way, tfpp::Resource& resource, const std::string& type,
                   const boost::json::value& data) {
  if (way == Way::set_arguments) {
    resource.set_arguments(boost::json::object{{type, data}});
  } else if (way == Way::nested_data) {
    resource.block(type, data);
  } else if (data.is_object()) {
    resource.block(type, body_of(data.get_object()));
  } else {
    for (const auto& each : data.as_array()) resource.block(type, body_of(each.as_object()));
  }
}

/// Returns `resource`, after writing and loading it if the way is one that loads.
inline tfpp::Resource reloaded_by(Way way, const tfpp::Resource& resource) {
  if (way != Way::loaded_json && way != Way::loaded_hcl) return resource;
  tfpp::Document doc;
  doc.add(resource);
  if (way == Way::loaded_json) {
    doc = *tfpp::load(tfpp::to_json(doc));
  } else {
    doc = *tfpp::load(tfpp::to_hcl(doc), {.syntax = tfpp::Syntax::native});
  }
  return doc.blocks().front().copy<tfpp::Resource>();
}

}  // namespace tfpp_test
