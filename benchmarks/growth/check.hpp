// SPDX-License-Identifier: BSL-1.0
// Workloads that check large modules.
#pragma once

#include "comparison.hpp"
#include "inputs.hpp"
#include <tfpp/check.hpp>
#include <tfpp/load.hpp>

#include <string>

namespace bench::growth {

enum class Expect { valid, errors };

/// Times loading and checking a directory with `files`.
inline Seconds time_check(Expect expected, const Files& files,
                          const tfpp::CheckOptions& options = {}) {
  const tfpp::TemporaryDirectory directory = directory_with(files);
  return timed([&] {
    const tfpp::Diagnostics found = tfpp::check(tfpp::load_directory(directory.path()), options);
    require(found.has_errors() == (expected == Expect::errors));
  });
}

/// Returns a module with a variable `v` and one resource that has `body`.
inline Files resource_with(const std::string& body) {
  return {{"main.tf", "variable v {}\nresource a_b c {\n" + body + "}"}};
}

/// Returns a module in which each local value refers to the next, and the last is `last_value`.
inline Files chain_of_locals(int count, const std::string& last_value) {
  const std::string links = series(R"("l#": "${local.l@}",)", count);
  const std::string last = numbered(R"("l#": "${)", count) + last_value + "}\"";
  return {{"main.tf.json", R"({"locals": {)" + links + last + "}}"}};
}

inline Seconds arguments(int count) {
  return time_check(Expect::valid, resource_with(series("a# = var.v\n", count)));
}

inline Seconds nested_blocks(int count) {
  return time_check(Expect::valid, resource_with(series("b# { a = 1 }\n", count)));
}

inline Seconds dynamic_blocks(int count) {
  const std::string blocks = series("dynamic d# {\nfor_each = []\ncontent {}\n}\n", count);
  return time_check(Expect::valid, resource_with(blocks));
}

inline Seconds provider_aliases(int count) {
  const std::string text =
      series("provider a { alias = \"p#\" }\nresource a_b r# { provider = a.p# }\n", count);
  return time_check(Expect::valid, {{"main.tf", text}});
}

inline Seconds built_in_provider_aliases(int count) {
  const std::string providers = series(R"({"alias": "a#"},)", count);
  const std::string resources = series(R"("r#": {"provider": "terraform.a#"},)", count);
  return time_check(
      Expect::valid,
      {{"providers.tf.json", R"({"provider": {"terraform": [)" + providers + "{}]}}"},
       {"main.tf.json", R"({"resource": {"terraform_data": {)" + resources + R"("last": {}}}})"}});
}

inline Seconds variable_values(int count) {
  const std::string variables = series("variable v# { type = number }\n", count);
  const std::string values = series("v# = 1\n", count);
  const std::string call = "module m {\nsource = \"./m\"\n" + values + "}";
  return time_check(
      Expect::valid,
      {{"main.tf", variables + call}, {"m/main.tf", variables}, {"terraform.tfvars", values}});
}

inline Seconds undeclared_variables(int count) {
  const std::string locals = series(R"(,"b#": "${var.x#}")", count);
  return time_check(Expect::errors, {{"main.tf.json", R"({"locals": {"a": 0)" + locals + "}}"}});
}

inline Seconds undeclared_resources(int count) {
  const std::string text = series("resource t server_# { a = t.bucket_#.id }\n", count);
  return time_check(Expect::errors, {{"main.tf", text}});
}

inline Seconds unknown_arguments(int count) {
  const std::string text = "resource terraform_data a {\n" + series("v# = 1\n", count) + "}";
  return time_check(Expect::errors, {{"main.tf", text}});
}

inline Seconds errors_in_a_heredoc(int count) {
  const std::string text = "locals {\n a = <<-E\n" + series("  x ${var.v}\n", count) + " E\n}";
  return time_check(Expect::errors, {{"main.tf", text}});
}

inline Seconds references_in_a_validation(int count) {
  const std::string condition = "var.w" + series(" || var.w", count);
  const std::string text = "variable w {}\nvariable v {\nvalidation {\ncondition = " + condition +
                           "\nerror_message = \"m\"\n}\n}";
  return time_check(Expect::errors, {{"main.tf", text}});
}

inline Seconds valid_chain(int count) {
  return time_check(Expect::valid, chain_of_locals(count, "1"));
}

inline Seconds cyclic_chain(int count) {
  return time_check(Expect::errors, chain_of_locals(count, "local.l0"));
}

inline Seconds unused_chain(int count) {
  return time_check(Expect::valid, chain_of_locals(count, "1"), {.lint = true});
}

inline Seconds sensitive_chain(int count) {
  Files files = chain_of_locals(count, "sensitive(1)");
  files["outputs.tf"] = "output o { value = local.l0 }";
  return time_check(Expect::errors, files);
}

inline Comparisons check_comparisons() {
  return {
      linear("check/arguments", arguments, 4'000),
      linear("check/nested_blocks", nested_blocks, 4'000),
      linear("check/dynamic_blocks", dynamic_blocks, 4'000),
      linear("check/provider_aliases", provider_aliases, 4'000),
      linear("check/built_in_provider_aliases", built_in_provider_aliases, 4'000),
      linear("check/variable_values", variable_values, 3'000),
      linear("check/undeclared_variables", undeclared_variables, 20'000),
      linear("check/undeclared_resources", undeclared_resources, 2'400),
      linear("check/unknown_arguments", unknown_arguments, 8'000),
      linear("check/errors_in_a_heredoc", errors_in_a_heredoc, 1'000),
      linear("check/references_in_a_validation", references_in_a_validation, 20'000),
      linear("check/valid_chain", valid_chain, 20'000),
      linear("check/cyclic_chain", cyclic_chain, 20'000),
      linear("check/unused_chain", unused_chain, 20'000),
      linear("check/sensitive_chain", sensitive_chain, 20'000),
  };
}

}  // namespace bench::growth
