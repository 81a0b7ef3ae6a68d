// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "scratch_directory.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/schema.hpp>

#include <string>
#include <string_view>

namespace tfpp_test {

/// Plans a file in native syntax.
inline tfpp::Plan plan_of(std::string_view native, const tfpp::OfflineOptions& options = {}) {
  return tfpp::plan_offline(tfpp::load(std::string(native), {.name = "main.tf"}).partial(),
                            options);
}

/// Plans a directory with these files.
inline tfpp::Plan plan_of_files(const Files& files, const tfpp::OfflineOptions& options = {}) {
  const ScratchDirectory directory;
  directory.write(files);
  return tfpp::plan_offline(tfpp::load_directory(directory.path()), options);
}

/// Returns the schemas of the provider `a`. The type `a_vm` is of the older plugin SDK.
inline const tfpp::Schemas* plan_schemas() {
  static const tfpp::Schemas schemas = *tfpp::parse_schemas(R"({"format_version": "1.0",
    "provider_schemas": {"registry.terraform.io/hashicorp/a": {
      "resource_schemas": {
        "a_vm": {"version": 0, "block": {
          "attributes": {
            "id": {"type": "string", "optional": true, "computed": true},
            "size": {"type": "number", "optional": true},
            "zone": {"type": "string", "optional": true, "computed": true},
            "key": {"type": "string", "computed": true, "sensitive": true},
            "nics": {"type": ["list", ["object", {"address": "string", "port": "number"}]],
                     "computed": true}},
          "block_types": {"disk": {"nesting_mode": "list", "block": {"attributes": {
            "size": {"type": "number", "optional": true},
            "serial": {"type": "string", "computed": true}}}}}}},
        "a_new": {"version": 0, "block": {
          "attributes": {
            "id": {"type": "string", "computed": true},
            "mode": {"type": "string", "optional": true},
            "logins": {"optional": true, "nested_type": {"nesting_mode": "list", "attributes": {
              "user": {"type": "string", "optional": true},
              "uid": {"type": "number", "computed": true}}}}},
          "block_types": {"rule": {"nesting_mode": "set", "block": {"attributes": {
            "port": {"type": "number", "optional": true}}}}}}}},
      "data_source_schemas": {
        "a_zones": {"version": 0, "block": {"attributes": {
          "state": {"type": "string", "optional": true},
          "names": {"type": ["list", "string"], "computed": true}}}}},
      "functions": {"twice": {"return_type": "number",
                              "parameters": [{"name": "n", "type": "number"}]}}}}})");
  return &schemas;
}

}  // namespace tfpp_test
