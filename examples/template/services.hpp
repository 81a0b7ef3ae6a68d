// SPDX-License-Identifier: BSL-1.0
// Fills the template service.tf once for each service.
#pragma once

#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/scope.hpp>

#include <filesystem>
#include <string>
#include <vector>

struct Service {
  std::string name;
  std::vector<std::string> zones;
};

inline tfpp::Document services(const std::filesystem::path& file, const std::vector<Service>& all) {
  const tfpp::Document model = tfpp::load_file(file).value();
  tfpp::Document doc;
  for (const Service& service : all) {
    tfpp::Document part = model;
    tfpp::fill_variables(part, {{"name", service.name}, {"zones", service.zones}});
    tfpp::Scope(doc, service.name).add(part);
  }
  return doc;
}
