// SPDX-License-Identifier: BSL-1.0
// Renders the template service.tf once for each service.
#pragma once

#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/scope.hpp>

#include <filesystem>
#include <string>
#include <vector>

struct ServiceValues {
  std::string name;
  std::vector<std::string> zones;
  bool backup = false;
};

inline tfpp::Document services(const std::filesystem::path& file,
                               const std::vector<ServiceValues>& all) {
  const tfpp::Document model = tfpp::load_file(file).value();
  tfpp::Document doc;
  for (const ServiceValues& service : all) {
    const tfpp::Object values{
        {"name", service.name}, {"zones", service.zones}, {"backup", service.backup}};
    tfpp::Scope(doc, service.name).add(tfpp::render_template(model, values));
  }
  return doc;
}
