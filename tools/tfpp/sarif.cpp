// SPDX-License-Identifier: BSL-1.0
#include "sarif.hpp"

#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/language/diagnostic/printed_text.hpp>
#include <tfpp/rules.hpp>
#include <tfpp/version.hpp>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace tfpp_command {

namespace {

namespace json = boost::json;

/// Returns a relative reference for a relative path, and a `file:` URI for an absolute one.
std::string uri_of(std::string_view path) {
  constexpr std::string_view unreserved =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~/";
  constexpr std::string_view digits = "0123456789ABCDEF";
  std::string out = path.starts_with('/') ? "file://" : "";
  if (tfpp::detail::filesystem_path(path).has_root_name() && path[1] == ':') {
    out.append("file:///").append(path.substr(0, 2));
    path.remove_prefix(2);
  }
  for (char c : path) {
    if (tfpp::detail::system::separators.find(c) != std::string_view::npos) c = '/';
    const auto byte = static_cast<unsigned char>(c);
    if (unreserved.find(c) == std::string_view::npos) {
      out += {'%', digits[byte / 16U], digits[byte % 16U]};
    } else {
      out += c;
    }
  }
  return out;
}

/// Returns a message object. A single brace would start a placeholder.
json::object message_of(std::string_view text) {
  std::string out;
  for (const char c : tfpp::detail::printable_lines(text))
    out.append(c == '{' || c == '}' ? 2 : 1, c);
  if (!out.empty()) out.pop_back();
  return {{"text", out}};
}

json::object position(const tfpp::SourceRange& range) {
  json::object out;
  out["startLine"] = range.start.line;
  // SARIF columns start at 1, and the end of a region is exclusive.
  if (range.start.column != 0) {
    out["startColumn"] = range.start.column;
    out["endLine"] = range.end.line;
    out["endColumn"] = range.end.column;
  }
  return out;
}

json::object location(const tfpp::SourceRange& range) {
  json::object place;
  place["artifactLocation"] = json::object{{"uri", uri_of(range.file)}};
  place["region"] = position(range);
  return {{"physicalLocation", std::move(place)}};
}

/// Returns the rule's summary, or its id in words if the summary depends on the configuration.
std::string description_of(std::string id) {
  const tfpp::Rule* rule = tfpp::find_rule(id);
  if (rule != nullptr && rule->summary.find("...") == std::string_view::npos)
    return std::string(rule->summary);
  std::ranges::replace(id, '-', ' ');
  if (!id.empty() && id[0] >= 'a' && id[0] <= 'z') id[0] = static_cast<char>(id[0] - 'a' + 'A');
  return id;
}

json::object rule_entry(const std::string& id) {
  return {{"id", id}, {"shortDescription", message_of(description_of(id))}};
}

json::object result(const tfpp::Diagnostic& diagnostic, std::size_t rule) {
  json::object out;
  out["ruleId"] = diagnostic.rule;
  out["ruleIndex"] = rule;
  out["level"] = std::string(tfpp::detail::word_of(diagnostic.severity));
  std::string message = tfpp::detail::text::printable(diagnostic.summary);
  if (!diagnostic.detail.empty()) message.append(". ").append(diagnostic.detail);
  out["message"] = message_of(message);
  json::array locations;
  if (!diagnostic.range.file.empty()) {
    json::object place = location(diagnostic.range);
    if (!diagnostic.address.empty())
      place["logicalLocations"] = json::array{
          json::object{{"fullyQualifiedName", tfpp::detail::text::printable(diagnostic.address)}}};
    locations.push_back(std::move(place));
  }
  out["locations"] = std::move(locations);
  if (diagnostic.related && !diagnostic.related->file.empty()) {
    json::object place = location(*diagnostic.related);
    place["message"] = message_of(diagnostic.related_note);
    out["relatedLocations"] = json::array{std::move(place)};
  }
  return out;
}

}  // namespace

std::string sarif(const tfpp::Diagnostics& diagnostics) {
  std::map<std::string, std::size_t> numbers;
  json::array rules;
  json::array results;
  for (const tfpp::Diagnostic& diagnostic : diagnostics.with_notes()) {
    const auto [rule, is_new] = numbers.try_emplace(diagnostic.rule, numbers.size());
    if (is_new) rules.push_back(rule_entry(diagnostic.rule));
    results.push_back(result(diagnostic, rule->second));
  }
  json::object driver{{"name", "tfpp"}, {"version", tfpp::version}, {"rules", std::move(rules)}};
  json::object run;
  run["tool"] = json::object{{"driver", std::move(driver)}};
  run["columnKind"] = "unicodeCodePoints";
  run["results"] = std::move(results);
  return tfpp::detail::printable_json(
      json::serialize(json::object{{"$schema", "https://json.schemastore.org/sarif-2.1.0.json"},
                                   {"version", "2.1.0"},
                                   {"runs", json::array{std::move(run)}}}));
}

}  // namespace tfpp_command
