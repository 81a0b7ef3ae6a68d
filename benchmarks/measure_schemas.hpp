// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "measure_expressions.hpp"
#include "report.hpp"
#include "report_settings.hpp"
#include "statistics.hpp"
#include "warm_memory.hpp"
#include "workload_runner.hpp"
#include "workload_tfpp.hpp"
#include <tfpp/check.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/schema.hpp>

#include <boost/json.hpp>
#include <malloc.h>

#include <cstddef>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

namespace bench {

/// Returns the best times of two functions that run in turn.
template <class A, class B>
std::pair<Measured, Measured> best_seconds(std::size_t runs, const A& a, const B& b) {
  std::vector<double> first;
  std::vector<double> second;
  for (std::size_t run = 0; run < runs; ++run) {
    first.push_back(seconds_of(a));
    second.push_back(seconds_of(b));
  }
  return {minimum(first), minimum(second)};
}

inline tfpp::Schemas valid(tfpp::LoadedSchemas loaded) {
  if (!loaded) throw std::runtime_error(loaded.diagnostics().text());
  return *std::move(loaded);
}

inline double heap_in_use() {
  const struct mallinfo2 heap = mallinfo2();
  return static_cast<double>(heap.uordblks + heap.hblkhd);
}

inline void measure_schema_reading(const Settings& settings, const std::string& text,
                                   Report& report) {
  const std::string packed = settings.work_directory + "/benchmark.tfpp-schemas";
  boost::json::parse_options deep;
  deep.max_depth = 200;
  const auto read_json = [&] { valid(tfpp::parse_schemas(text)); };
  const auto [read, parse] =
      best_seconds(4 * settings.runs, read_json, [&] { boost::json::parse(text, {}, deep); });
  report.add(
      Row{"schemas: read JSON / boost::json::parse", "x", Bar::at_most, 0.7, ratio(read, parse)});
  const auto [again, tuned] = best_seconds(4 * settings.runs, read_json, [&] {
    boost::json::monotonic_resource memory;
    boost::json::parse(text, &memory, deep);
  });
  report.add(
      Row{"  the same, parsing into a monotonic resource", "x", Bar::none, 0, ratio(again, tuned)});
  report.add(Row{"  read JSON", "ms", Bar::none, 0, ratio(read, 1e-3)});

  const double before = heap_in_use();
  const tfpp::Schemas schemas = valid(tfpp::parse_schemas(text));
  const auto size = static_cast<double>(text.size());
  report.add(Row{"schemas: memory per byte of JSON", "bytes", Bar::at_most, 0.25,
                 ratio(heap_in_use() - before, size)});

  const auto [save, open] = best_seconds(
      settings.runs, [&] { schemas.save_packed(packed); },
      [&] { valid(tfpp::load_packed(packed)); });
  report.add(Row{"schemas: open packed", "ms", Bar::at_most, 5, ratio(open, 1e-3)});
  report.add(Row{"  save packed", "ms", Bar::none, 0, ratio(save, 1e-3)});
  report.add(Row{"  packed size per byte of JSON", "bytes", Bar::none, 0,
                 ratio(static_cast<double>(std::filesystem::file_size(packed)), size)});
  std::filesystem::remove(packed);
}

/// Returns the workload in a form that version 6 of the AWS provider accepts.
inline tfpp::Document valid_workload(const tfpp::Schemas& schemas) {
  const tfpp::Document original = build_tfpp(usual_n);
  tfpp::Document document = tfpp::conform(original, schemas);
  for (const tfpp::BlockView& instance : original.resources("aws_instance"))
    document.edit<tfpp::Resource>(instance.address(),
                                  [](tfpp::Resource& web) { web.erase("cpu_core_count"); });
  // A new document does not remember the schemas.
  tfpp::Document plain;
  if (!tfpp::merge(plain, document).empty()) throw std::runtime_error("unexpected conflict");
  return plain;
}

/// Measures the schemas of the AWS provider, which `--schemas` must name.
inline void measure_schemas(const Settings& settings, const WorkloadRunner&, Report& report) {
  if (settings.schemas.empty())
    return report.add(Row{"schemas", "", Bar::none, 0, {}, "needs --schemas FILE"});
  keep_memory_warm();
  const tfpp::Schemas schemas = valid(tfpp::load_schemas(settings.schemas));
  int error = 0;
  measure_schema_reading(settings, tfpp::detail::read_file(settings.schemas, error), report);

  const tfpp::Document document = valid_workload(schemas);
  // Errors would end the check early.
  const auto check = [&](const tfpp::Schemas* with) {
    const tfpp::Diagnostics found = tfpp::check(document, {.schemas = with});
    if (!found.empty()) throw std::runtime_error(found[0].text());
  };
  const auto [with, without] =
      best_seconds(settings.runs, [&] { check(&schemas); }, [&] { check(nullptr); });
  report.add(Row{"check with schemas / without", "x", Bar::at_most, 2, ratio(with, without)});
  report.add(Row{"  check with schemas", "ms", Bar::none, 0, ratio(with, 1e-3)});
}

}  // namespace bench
