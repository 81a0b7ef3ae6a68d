// SPDX-License-Identifier: BSL-1.0
// Fills a module for same_plans.py, except for its secrets, and prints the number of values used.
#include <tfpp/access.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/write_hcl.hpp>

#include <exception>
#include <iostream>

int main(int argc, char** argv) try {
  if (argc != 4) throw tfpp::Error("usage: fill_module FOLDER VALUES.tfvars.json OUTPUT");
  const tfpp::LoadedDirectory loaded = tfpp::load_directory(argv[1]);
  if (!loaded) throw tfpp::Error(loaded.diagnostics().text());
  tfpp::Document document = *loaded;
  const tfpp::VariableValues given(tfpp::load_file(argv[2]).value());
  tfpp::Object values;
  for (const tfpp::BlockView& variable : document.variables()) {
    if (!variable.get("sensitive").value_or(false) && !variable.get("ephemeral").value_or(false))
      values.set(variable.label(0), given.get(variable.label(0)));
  }
  tfpp::fill_variables(document, values);
  document.save(argv[3]);
  std::cout << loaded->variables().size() - document.variables().size() << '\n';
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
