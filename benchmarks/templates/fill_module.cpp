// SPDX-License-Identifier: BSL-1.0
// Fills and renders a module for same_plans.py, and saves both results in both syntaxes. Prints the
// CPU seconds of filling and of rendering.
#include <tfpp/access.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/write_hcl.hpp>

#include <algorithm>
#include <ctime>
#include <exception>
#include <iostream>
#include <limits>
#include <string>

namespace {

constexpr int rounds = 3;

struct Values {
  tfpp::Object given;
  tfpp::Object with_defaults;
};

struct Result {
  tfpp::Document document;
  double seconds = 0;
};

double cpu_seconds() { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; }

bool is_secret(const tfpp::BlockView& variable) {
  return variable.get("sensitive").value_or(false) || variable.get("ephemeral").value_or(false);
}

Values values_for(const tfpp::Document& model, const tfpp::VariableValues& file) {
  Values values;
  for (const tfpp::BlockView& variable : model.variables()) {
    if (is_secret(variable)) continue;
    const std::string name(variable.label(0));
    if (const auto given = file.get(name); given.exists()) {
      values.given.set(name, given);
      values.with_defaults.set(name, given);
    } else {
      values.with_defaults.set(name, variable.get("default"));
    }
  }
  return values;
}

Result fill(const tfpp::Document& model, const Values& values) {
  Result result{model};
  const double start = cpu_seconds();
  tfpp::fill_variables(result.document, values.with_defaults);
  result.seconds = cpu_seconds() - start;
  return result;
}

Result render(const tfpp::Document& model, const Values& values) {
  const double start = cpu_seconds();
  Result result{tfpp::render_template(model, values.given)};
  result.seconds = cpu_seconds() - start;
  return result;
}

void save_both_syntaxes(const Result& result, const std::string& stem) {
  result.document.save(stem + ".tf");
  result.document.save(stem + ".tf.json");
}

void print_best_times(const tfpp::Document& model, const Values& values) {
  double filling = std::numeric_limits<double>::infinity();
  double rendering = filling;
  for (int round = 0; round < rounds; ++round) {
    filling = std::min(filling, fill(model, values).seconds);
    rendering = std::min(rendering, render(model, values).seconds);
  }
  std::cout << filling << ' ' << rendering << '\n';
}

}  // namespace

int main(int argc, char** argv) try {
  if (argc != 4) throw tfpp::Error("usage: fill_module FOLDER VALUES.tfvars.json OUTPUT_FOLDER");
  const tfpp::LoadedDirectory model = tfpp::load_directory(argv[1]);
  if (!model) throw tfpp::Error(model.diagnostics().text());
  const tfpp::VariableValues file(tfpp::load_file(argv[2]).value());
  const Values values = values_for(*model, file);
  const std::string output = argv[3];
  save_both_syntaxes(fill(*model, values), output + "/filled");
  save_both_syntaxes(render(*model, values), output + "/rendered");
  print_best_times(*model, values);
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
