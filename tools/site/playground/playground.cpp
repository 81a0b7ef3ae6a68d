// SPDX-License-Identifier: BSL-1.0
// The WebAssembly half of the playground. index.html is the other half.
#include <tfpp/check.hpp>
#include <tfpp/convert.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/json/src.hpp>
#include <emscripten/bind.h>

#include <exception>
#include <string>

namespace {

/// Returns one view of a configuration: `diagnostics`, `json`, `native` or `cpp`.
std::string render(const std::string& text, const std::string& view) try {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  const bool is_json = first != std::string::npos && (text[first] == '{' || text[first] == '[');
  const tfpp::Loaded loaded = tfpp::load(text, {.name = is_json ? "main.tf.json" : "main.tf"});
  if (!loaded) return loaded.diagnostics().text();
  if (view == "json") return to_json(*loaded, {.order = tfpp::Order::canonical});
  if (view == "native") return to_hcl(*loaded);
  if (view == "cpp") return to_cpp(*loaded);
  const tfpp::Diagnostics found = check(loaded);
  return found.empty() ? "No problems found.\n" : found.text();
} catch (const std::exception& error) {
  return error.what();
}

}  // namespace

EMSCRIPTEN_BINDINGS(tfpp) { emscripten::function("render", &render); }
