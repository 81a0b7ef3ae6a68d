// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <cstdint>
#include <random>
#include <string>
#include <vector>

/// What must hold for any text in native syntax. The tests and the fuzzer share these properties.
/// Each function returns a description of a violation, or an empty string.
namespace tfpp_test {

inline std::string check_loads_as(const std::string& text, const tfpp::Document& expected,
                                  tfpp::Syntax syntax, bool with_comments = true) {
  const tfpp::Loaded loaded =
      tfpp::load(text, {.kind = expected.kind(), .override_file = true, .syntax = syntax});
  if (!loaded) return "does not load:\n" + loaded.diagnostics().text() + text;
  if (tfpp::equal(*loaded, expected, {.comments = with_comments})) return {};
  return "means something else:\n" +
         tfpp::diff(expected, *loaded, {.comments = with_comments}).text() + text;
}

/// Changes a few blocks at random. Edits that the grammar rejects are skipped.
inline void edit_at_random(tfpp::Document& document, std::uint32_t seed) {
  using namespace tfpp;
  std::minstd_rand random(seed + 1);
  const Value values[] = {1, "two\nlines\n", List{var("a"), "b"},
                          Object{{"k", List{}}, {"long key", 2}}};
  const auto change = [&](Block& block) {
    const std::vector<ArgumentView> arguments = block.arguments();
    const std::string name(arguments.empty() ? "added"
                                             : arguments[random() % arguments.size()].name);
    const Value& value = values[random() % std::size(values)];
    const std::vector<BlockView> nested = block.blocks();
    if (grammar::reading_of(detail::store_of(block).row(), name) != grammar::Reading::expression)
      return;
    switch (random() % 8) {
      case 0:
        block.erase(name);
        break;
      case 1:
        block.set("an_added_argument", value).comment("Edited.");
        break;
      case 2:
        block.set_in(name + ".added", value);
        break;
      case 3:
        block.block("added_block", {{"a", value}});
        break;
      case 4:
        if (!nested.empty()) block.erase_blocks(std::string(nested[0].type()));
        break;
      case 5: {
        List list;
        for (const ValueReader element : block.get(name))
          if (random() % 3 != 0) list.add(element);
        block.set(name, list.add(value));
        break;
      }
      default:
        block.set(name, value);
    }
  };
  for (int edit = 0; edit < 4 && !document.empty(); ++edit) {
    const std::string address = document.blocks()[random() % document.size()].address();
    try {
      if (const auto choice = random() % 8; choice == 0) {
        document.erase(address);
      } else if (choice == 1) {
        document.rename(address, address + "_renamed", {.moved = false});
      } else {
        document.edit<Block>(address, change);
      }
    } catch (const Error&) {
      continue;
    }
  }
}

/// An edited document is written as it is, and a formatted text stays formatted.
inline std::string check_editing(const std::string& text, tfpp::Document document,
                                 std::uint32_t seed) {
  edit_at_random(document, seed);
  const std::string edited =
      tfpp::to_hcl(document, {.layout = tfpp::Layout::as_loaded, .override_file = true});
  // A replaced value loses the comments inside it.
  if (std::string wrong =
          check_loads_as(edited, document, tfpp::Syntax::native, /*with_comments=*/false);
      !wrong.empty())
    return "the edited text " + wrong;
  if (tfpp::format_hcl(text).text == text && tfpp::format_hcl(edited).text != edited)
    return "the edited text is not formatted:\n" + edited;
  return {};
}

inline std::string check_native_text(const std::string& text, tfpp::FileKind kind,
                                     std::uint32_t seed) {
  using namespace tfpp;
  const Loaded loaded = load(text, {.kind = kind, .syntax = Syntax::native});
  for (const Diagnostic& each : loaded.diagnostics())
    if (each.range.end.offset < each.range.start.offset || each.range.end.offset > text.size())
      return "invalid location of " + each.summary;
  if (!format_hcl(text).diagnostics.empty())
    return loaded ? "only the formatter finds a syntax error" : "";
  // Writing an incomplete document throws.
  if (!detail::DocumentAccess::loss(loaded.partial()).empty())
    return loaded ? "loads without an error, but is incomplete" : "";
  if (to_hcl(loaded.partial(), {.layout = Layout::as_loaded}) != text)
    return "not written as loaded";
  if (!loaded) return {};

  const std::string written = to_hcl(*loaded);
  if (format_hcl(written).text != written) return "the written text is not formatted:\n" + written;
  if (std::string wrong = check_loads_as(written, *loaded, Syntax::native); !wrong.empty())
    return "the written text " + wrong;
  try {
    if (std::string wrong = check_loads_as(to_json(*loaded), *loaded, Syntax::json); !wrong.empty())
      return "the JSON " + wrong;
  } catch (const Error&) {
    // JSON cannot say everything, but the writer has to admit it.
  }
  return check_editing(text, *loaded, seed);
}

}  // namespace tfpp_test
