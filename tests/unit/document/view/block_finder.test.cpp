// SPDX-License-Identifier: BSL-1.0
#include "support/random_document.hpp"
#include "support/sample.hpp"
#include <tfpp/access.hpp>
#include <tfpp/check.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace block_finder_tests {

using namespace tfpp;

BOOST_AUTO_TEST_SUITE(block_finder)

using tfpp_test::Random;
using tfpp_test::RandomDocument;

/// Checks that each block's address leads to the first block with that address.
void check_blocks(const Document& document) {
  std::map<std::string, BlockView> first;
  for (const BlockView& block : document.blocks()) {
    const std::string address = block.address();
    first.emplace(address, block);
    // The view of such blocks is a combined copy.
    if (block.row().merges) {
      BOOST_TEST(document.at(address).address() == address);
      continue;
    }
    BOOST_TEST((detail::node_of(document.at(address)) == detail::node_of(first.at(address))),
               address);
  }
}

/// Checks the address of each diagnostic that has one, and returns their number.
std::size_t check_diagnostics(const Document& document, const Diagnostics& diagnostics) {
  std::size_t count = 0;
  for (const Diagnostic& diagnostic : diagnostics) {
    if (diagnostic.address.empty()) continue;
    const BlockView block = document.at(diagnostic.address);
    // The labels of an unknown block type cannot be recovered from JSON.
    auto expected = detail::BlockAddress::of(detail::node_of(block));
    if (detail::find_top_level(expected.type) == nullptr) expected.labels.clear();
    BOOST_TEST(expected.text() == diagnostic.address);
    ++count;
  }
  return count;
}

/// Checks the address of each change that has one, and returns their number.
std::size_t check_changes(const Document& before, const Document& after) {
  std::size_t count = 0;
  for (const Change& change : diff(before, after)) {
    if (change.address.empty()) continue;
    if (change.kind != ChangeKind::added) BOOST_TEST(before.find(change.address).exists(), change);
    if (change.kind != ChangeKind::removed) BOOST_TEST(after.find(change.address).exists(), change);
    ++count;
  }
  return count;
}

/// Corrupts a few labels, names or values in a JSON text, and sometimes truncates it.
std::string damaged(std::string json, Random& random) {
  constexpr std::string_view insertions[] = {"x",    ".",   " ",       "[0]", "${",
                                             "\\\"", "\\n", "\\u0301", "\xff"};
  for (int i = 0; i < 4; ++i) {
    const std::size_t at =
        json.find(random.flip() ? "\":" : "\",", random.between<std::size_t>(0, json.size()));
    if (at != std::string::npos)
      json.insert(at, insertions[random.between<std::size_t>(0, std::size(insertions) - 1)]);
  }
  if (random.between(0, 7) == 0) json.resize(random.between<std::size_t>(0, json.size()));
  return json;
}

BOOST_AUTO_TEST_CASE(finds_every_address_reported_for_random_documents, *tfpp_test::random_test()) {
  std::set<FileKind> kinds;
  std::size_t from_load = 0;
  std::size_t from_check = 0;
  std::size_t from_diff = 0;
  Document previous;
  for (std::uint32_t number = 0; number < tfpp_test::sampled(500) * tfpp_test::test_rounds();
       ++number) {
    Random random(7000 + number);
    tfpp_test::Parts parts;
    const RandomDocument built = any_document(random, parts);
    const std::string json = damaged(to_json(built.document, built.write), random);
    BOOST_TEST_INFO_SCOPE("document " << number << ", damaged to " << json);
    const Loaded loaded = load(json, built.load);
    check_blocks(built.document);
    check_blocks(loaded.partial());
    from_load += check_diagnostics(loaded.partial(), loaded.diagnostics());
    from_check += check_diagnostics(built.document, check(built.document));
    from_check += check_diagnostics(loaded.partial(), check(loaded));
    from_diff +=
        check_changes(built.document, loaded.partial()) + check_changes(previous, built.document);
    kinds.insert(built.document.kind());
    previous = built.document;
  }
  // A sample may lack the rare kinds.
  BOOST_TEST(kinds.size() >= (tfpp_test::sampled(500) == 500 ? 5U : 2U));
  BOOST_TEST(from_load > tfpp_test::sampled(100));
  BOOST_TEST(from_check > tfpp_test::sampled(100));
  BOOST_TEST(from_diff > tfpp_test::sampled(100));
}

BOOST_AUTO_TEST_CASE(finds_the_block_of_a_diagnostic_among_its_siblings) {
  for (const char* json :
       {R"({"provider": {"aws": [{}, {"region": "${", "alias": "west"}]}})",
        R"({"moved": [{"from": "t.a", "to": "t.b"}, {"x": 1, "from": "t.c[0]", "to": "t.d"}]})",
        R"({"moved": [{"from": "t.a", "to": "t.b"}, {"from": ["t.c"], "to": "t.d"}]})",
        R"({"output": {"a": {"value": 1}, "a.b": {}}})",
        R"({"output": {"a": {"value": 1}, "": {}}})"}) {
    BOOST_TEST_INFO_SCOPE(json);
    const Loaded loaded = load(json);
    BOOST_TEST_REQUIRE(!loaded.diagnostics().empty());
    const Diagnostic& last = loaded.diagnostics()[loaded.diagnostics().size() - 1];
    BOOST_TEST((detail::node_of(loaded.partial().at(last.address)) ==
                detail::node_of(loaded.partial().blocks().at(1))));
  }
}

BOOST_AUTO_TEST_CASE(finds_the_only_unlabeled_block_by_its_type_alone) {
  Document document;
  document.add(Moved("t.a", "t.b"));
  BOOST_TEST(document.at("moved").address() == "moved.t.a");
  BOOST_TEST(!document.find("moved.t.b"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace block_finder_tests
