// SPDX-License-Identifier: BSL-1.0
// Checks the invariants of editing against third-party configurations.
#include "support/references.hpp"
#include "support/terraform.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace collected_edits_tests {

using namespace tfpp;
using namespace tfpp_test;

/// Calls `f(name, document)` with each collected configuration that can be loaded.
template <class F>
int for_each_collected(const F& f) {
  int count = 0;
  for (const char* folder : {"corpus/tfjson", "spec/cases"}) {
    for (const auto& found :
         std::filesystem::directory_iterator(collected_configurations(folder))) {
      const std::string name = found.path().filename().string();
      if (!name.ends_with(".tf.json")) continue;
      const Loaded loaded = load_file(found.path().string());
      if (!loaded) continue;
      f(name, *loaded);
      ++count;
    }
  }
  return count;
}

/// Writes a document even if some of its strings depend on the target version.
std::string text_of(const Document& document) {
  WriteOptions options;
  options.target = Target{};
  return to_json(document, options);
}

std::vector<std::uint32_t> origins(const Document& document) {
  std::vector<std::uint32_t> out;
  for (const auto& entry : detail::tree_of(document).entries()) out.push_back(entry.origin);
  return out;
}

/// Returns the addresses that identify exactly one block.
std::set<std::string> addresses(const Document& document) {
  std::set<std::string> out;
  for (const BlockView& block : document.blocks()) {
    const bool has_name = block.label_count() != 0;
    if (has_name) out.insert(block.address());
    if (block.type() != "locals") continue;
    for (const ArgumentView& local : block.arguments())
      out.insert("local." + std::string(local.name));
  }
  return out;
}

BOOST_AUTO_TEST_SUITE(collected_edits, *needs_collected_configurations())

BOOST_AUTO_TEST_CASE(empty_edits_leave_the_document_unchanged) {
  const int count = for_each_collected([](const std::string& name, const Document& before) {
    Document after = before;
    for (const std::string& address : addresses(before)) {
      after.edit<Block>(address, [](Block&) {});
      BOOST_TEST(before.at(address).address() == after.at(address).address());
    }
    BOOST_TEST_CONTEXT(name) {
      BOOST_TEST(text_of(after) == text_of(before));
      BOOST_TEST(origins(after) == origins(before), boost::test_tools::per_element());
    }
    // Force a rebuild, which compacts the tape.
    after.erase_if([](const BlockView&) { return false; });
    BOOST_TEST_CONTEXT(name) {
      BOOST_TEST(text_of(after) == text_of(before));
      BOOST_TEST(origins(after) == origins(before), boost::test_tools::per_element());
    }
  });
  BOOST_TEST(count > 300);
}

BOOST_AUTO_TEST_CASE(renaming_and_renaming_back_restores_the_document) {
  for_each_collected([](const std::string& name, const Document& before) {
    int left = 20;  // per document, because each rename scans all blocks
    for (const std::string& address : addresses(before)) {
      if (left-- == 0) break;
      const bool is_default_provider =
          address.starts_with("provider.") && address.find('.', 9) == std::string::npos;
      if (is_default_provider) continue;
      BOOST_TEST_CONTEXT(name << ", " << address) {
        const std::string other = address + "_renamed";
        Document after = before;
        const std::size_t references = tfpp_test::references_to(before, address);
        after.rename(address, other, {.moved = false});
        BOOST_TEST(after.find(other).exists());
        BOOST_TEST(tfpp_test::references_to(after, address) == 0U);
        BOOST_TEST(tfpp_test::references_to(after, other) == references);
        after.rename(other, address, {.moved = false});
        BOOST_TEST(text_of(after) == text_of(before));
      }
    }
  });
}

BOOST_AUTO_TEST_CASE(every_value_can_be_read) {
  std::size_t expressions = 0;
  for_each_collected([&](const std::string& name, const Document& document) {
    BOOST_TEST_CONTEXT(name) {
      detail::visit_values(document, [&](const tfpp::detail::ValuePosition& at) {
        BOOST_TEST(!at.path.empty());
        BOOST_TEST(!at.value.json().empty());
        static_cast<void>(at.value.to_value());
        static_cast<void>(at.value.try_as<std::string>());
        expressions += at.value.is_expr() ? 1U : 0U;
      });
    }
  });
  BOOST_TEST(expressions > 2000U);
}

BOOST_AUTO_TEST_CASE(moving_every_block_reproduces_the_document) {
  for_each_collected([](const std::string& name, const Document& before) {
    Document after;
    BOOST_TEST_CONTEXT(name) {
      // Merging into an empty document conflicts only if the source has duplicates.
      if (merge(after, before).empty()) BOOST_TEST(text_of(after) == text_of(before));
      for (const MergeConflict& conflict : merge(after, before))
        BOOST_TEST(!conflict.message().empty());
    }
  });
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace collected_edits_tests
