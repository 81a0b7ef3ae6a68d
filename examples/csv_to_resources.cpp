// SPDX-License-Identifier: BSL-1.0
// Turns CSV tables into resources. Each row type lists its columns once, and that list drives both
// parsing and generation.
//
//     csv_to_resources [OUTDIR [DATA]]     reads DATA/*.csv (default examples/data), writes
//                                          OUTDIR/services.tf.json and OUTDIR/records.tf.json
#include "csv_table.hpp"
#include <tfpp/tfpp.hpp>

#include <charconv>
#include <iostream>
#include <optional>
#include <stdexcept>
#include <string>
#include <tuple>
#include <type_traits>
#include <vector>

struct Service {
  std::string name;
  int port = 0;
  std::optional<double> memory_gib;
  std::optional<std::string> owner;
  static constexpr auto columns = std::tuple(
      std::pair("name", &Service::name), std::pair("port", &Service::port),
      std::pair("memory_gib", &Service::memory_gib), std::pair("owner", &Service::owner));
};

struct Record {
  std::string name;
  std::string target;
  std::optional<unsigned> ttl;
  static constexpr auto columns =
      std::tuple(std::pair("name", &Record::name), std::pair("target", &Record::target),
                 std::pair("ttl", &Record::ttl));
};

template <class Row>
concept HasColumns = requires {
  Row::columns;
};

/// Lets a row be used as a value: an object with one member per column. Omits empty optionals.
template <HasColumns Row>
void emit_value(tfpp::ValueSink& sink, const Row& row) {
  std::apply(
      [&](const auto&... column) {
        sink.value({{column.first, row.*column.second}...});
      },
      Row::columns);
}

template <class T>
void read_field(const std::string& text, T& field) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), field);
  if (error != std::errc() || end != text.data() + text.size())
    throw std::runtime_error('"' + text + "\" is not a number, or is out of range");
}
void read_field(const std::string& text, std::string& field) {
  if (text.empty()) throw std::runtime_error("the cell is empty");
  field = text;
}
template <class T>
void read_field(const std::string& text, std::optional<T>& field) {
  if (!text.empty()) read_field(text, field.emplace());
}

template <HasColumns Row>
Row read_row(const csv_table::Row& cells) {
  Row row;
  const auto read = [&](const auto& column) {
    try {
      read_field(cells.cells.at(column.first), row.*column.second);
    } catch (const std::runtime_error& error) {
      throw std::runtime_error(column.first + std::string(": ") + error.what());
    }
  };
  std::apply([&](const auto&... column) { (read(column), ...); }, Row::columns);
  return row;
}

/// Builds one resource per row, and an output that lists them.
/// @throws std::runtime_error with the file and line of an invalid row.
template <HasColumns Row>
tfpp::Document configuration(const std::string& file, const std::string& kind) {
  tfpp::Document doc;
  doc.comment("Generated from " + kind + ".csv.");
  std::vector<tfpp::Expr> ids;
  const auto names =
      std::apply([](const auto&... column) { return std::vector<std::string>{column.first...}; },
                 Row::columns);
  for (const csv_table::Row& cells : csv_table::read(file, names)) {
    try {
      const auto row = read_row<Row>(cells);
      const auto resource =
          tfpp::Resource("terraform_data", kind + '_' + row.name).set("input", row);
      doc.add(resource);
      ids.push_back(resource.attr("output"));
    } catch (const std::runtime_error& error) {  // Includes tfpp::Error: bad names, duplicates.
      csv_table::fail(file, cells.line, error.what());
    }
  }
  doc.add(tfpp::Output(kind).value(ids));
  return doc;
}

int main(int argc, char** argv) {
  const std::string directory = argc > 1 ? argv[1] : ".";
  const std::string data = argc > 2 ? argv[2] : "examples/data";
  try {
    const auto services = configuration<Service>(data + "/services.csv", "services");
    const auto records = configuration<Record>(data + "/records.csv", "records");
    services.save(directory + "/services.tf.json");
    records.save(directory + "/records.tf.json");
  } catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
  }
}
