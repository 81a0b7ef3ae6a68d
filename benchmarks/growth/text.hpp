// SPDX-License-Identifier: BSL-1.0
// Workloads that read or convert long texts.
#pragma once

#include "comparison.hpp"
#include "inputs.hpp"
#include <tfpp/api/load/json_value.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/impl/features/check/module/source_address.hpp>
#include <tfpp/impl/language/syntax/version_matching.hpp>
#include <tfpp/impl/tools/convert/cpp_names.hpp>
#include <tfpp/load.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/type.hpp>

#include <string>
#include <vector>

namespace bench::growth {

inline Seconds distinct_names(int count) {
  const std::string names = series(R"("n#": 1,)", count);
  const std::string text =
      R"({"locals": {)" + names + R"("o": {)" + names + R"("n7": 2}, "n9": 2}})";
  return timed([&] { require(tfpp::load(text).diagnostics().size() == 2); });
}

inline Seconds duplicate_names(int count) {
  const std::string text = R"({"locals": {)" + series(R"("n": 1,)", count) + R"("n": 1}})";
  return timed([&] { require(tfpp::load(text).diagnostics().has_errors()); });
}

inline Seconds provider_schemas(int count) {
  const std::string providers = descending_series(R"(,"p#": {"provider": {}})", count);
  const std::string text = R"({"provider_schemas": {"a": {})" + providers + "}}";
  return timed([&] { require(tfpp::parse_schemas(text)->providers().size() > 1); });
}

struct ServiceSettings {
  std::vector<std::string> services;
};

inline bool is_valid_settings_file(const std::string& text) {
  try {
    const tfpp::LoadedValue loaded(
        {.name = "settings.json", .text = text, .syntax = tfpp::file_syntax("settings.json")});
    static_cast<void>(loaded.as<ServiceSettings>());
    return true;
  } catch (const tfpp::Error&) {
    return false;
  }
}

inline Seconds unknown_settings(int count) {
  const std::string text = "{" + series("\"k#\": 1,\n", count) + R"("services": []})";
  return timed([&] { require(!is_valid_settings_file(text)); });
}

inline Seconds type_attributes(int count) {
  const std::string object = "object({" + series("a# = string,", count) + "})";
  const std::string defaults = "{" + series("a# = 1,", count) + "}";
  return timed([&] {
    const tfpp::Type wide = tfpp::type("object({x = optional(" + object + ", " + defaults + ")})");
    require(wide == tfpp::type(wide.text()));
  });
}

inline Seconds list_of_distinct_types(int count) {
  const std::string text = "tolist([" + series("{ a# = 1 }, ", count) + "])";
  const tfpp::ParsedSyntax parsed = tfpp::parse_expression(text);
  tfpp::EvaluationScope scope;
  return timed([&] { require(tfpp::evaluate(parsed.tree(), text, scope).ok()); });
}

inline Seconds version_constraints(int count) {
  const std::string constraint =
      numbered("< 1.11.#", count) + descending_series(", != 1.11.#", count);
  return timed([&] {
    require(tfpp::detail::judge_version(constraint, {1, 11}) !=
            tfpp::detail::VersionVerdict::accepted);
  });
}

inline Seconds module_source(int count) {
  const std::string slashes = series("/", count);
  const std::string long_name = series("a", count) + "/b/c";
  return timed([&] {
    require(!tfpp::detail::RegistrySource::matches(slashes));
    require(!tfpp::detail::RegistrySource::matches(long_name));
  });
}

inline Seconds colliding_cpp_names(int count) {
  tfpp::detail::cpp::NameScope scope;
  return timed([&] {
    for (int i = 0; i < count; ++i) scope.claim("a");
  });
}

inline Comparisons text_comparisons() {
  return {
      linear("text/distinct_names", distinct_names, 100'000),
      linear("text/duplicate_names", duplicate_names, 100'000),
      linear("text/provider_schemas", provider_schemas, 5'000),
      linear("text/unknown_settings", unknown_settings, 100'000),
      linear("text/type_attributes", type_attributes, 20'000),
      linear("text/list_of_distinct_types", list_of_distinct_types, 3'000),
      linear("text/version_constraints", version_constraints, 100'000),
      linear("text/module_source", module_source, 2'000'000),
      linear("text/colliding_cpp_names", colliding_cpp_names, 5'000),
  };
}

}  // namespace bench::growth
