// SPDX-License-Identifier: BSL-1.0
// A random document must load back as an equal document, and then be written as the same bytes.
// Set TFPP_TEST_ROUNDS=50 to test fifty times as many.
#include "support/difference.hpp"
#include "support/random_document.hpp"
#include "support/sample.hpp"
#include <tfpp/access.hpp>
#include <tfpp/compare.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <set>
#include <sstream>
#include <string>

namespace load_round_trip_tests {

using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(round_trip)

/// The violated round-trip property and the evidence. Empty on success.
struct Failure {
  std::string rule{};
  std::string seen{};
};

bool is_expected(const RandomDocument& random, const tfpp::Loaded& loaded) {
  for (const tfpp::Diagnostic& diagnostic : loaded.diagnostics()) {
    // Terraform allows several lifecycle blocks here, so the builder does too.
    if (random.load.target && random.load.target->product == tfpp::opentofu &&
        diagnostic.rule == "repeated-block" && diagnostic.address.starts_with("removed"))
      continue;
    if (!random.has_unknown_blocks || diagnostic.rule != "unknown-property") return false;
  }
  return true;
}

/// Without schemas, the labels of a provider's blocks load as names if the JSON repeats their key.
/// The generator gives labels to all blocks of these types.
bool has_lost_labels(const tfpp::BlockView& block) {
  const bool is_labeled =
      block.type() == "setting" || block.type() == "rule" || block.type() == "b_lock";
  return (is_labeled && block.labels().empty()) ||
         std::ranges::any_of(block.blocks(), has_lost_labels);
}

/// Writes, loads, and writes again.
Failure find_fault(const RandomDocument& random) {
  const std::string text = tfpp::to_json(random.document, random.write);
  const tfpp::Loaded loaded = tfpp::load(text, random.load);
  if (!is_expected(random, loaded)) {
    std::ostringstream seen;
    seen << loaded.diagnostics();
    return {"diagnostics " + std::string(loaded.diagnostics().begin()->rule), seen.str()};
  }
  if (const std::string again = tfpp::to_json(loaded.partial(), random.write); again != text)
    return {"other bytes", again};
  for (const tfpp::BlockView& block : loaded.partial().blocks()) {
    try {
      if (loaded.partial().at(block.address()).address() == block.address()) continue;
    } catch (const tfpp::Error&) {
    }
    return {"an address that finds no block", block.address()};
  }
  if (random.has_unknown_blocks) return {};
  for (const auto layout : {tfpp::Layout::compact, tfpp::Layout::pretty}) {
    for (const auto order : {tfpp::Order::insertion, tfpp::Order::sorted, tfpp::Order::canonical}) {
      tfpp::WriteOptions options = random.write;
      options.layout = layout;
      options.order = order;
      const std::string of_built = tfpp::to_json(random.document, options);
      const tfpp::Loaded in_order = tfpp::load(of_built, random.load);
      if (!is_expected(random, in_order)) return {"diagnostics of an ordered text", of_built};
      options.order = tfpp::Order::insertion;
      if (const std::string again = tfpp::to_json(in_order.partial(), options); again != of_built)
        return {"other bytes of an ordered text", of_built + "\n-- and --\n" + again};
    }
  }
  for (const auto order : {tfpp::Order::sorted, tfpp::Order::canonical}) {
    tfpp::WriteOptions options = random.write;
    options.order = order;
    const std::string ordered = tfpp::to_json(loaded.partial(), options);
    if (!(tfpp::load(ordered, random.load).partial() == loaded.partial()))
      return {"another document in another order", ordered};
  }
  const tfpp::Loaded again = tfpp::load(text, random.load);
  if (!(again.partial() == loaded.partial())) return {"another document when loaded again", text};
  if (!random.is_decided_by_target && !(loaded.partial() == random.document) &&
      std::ranges::none_of(loaded.partial().blocks(), has_lost_labels))
    return {"another document", difference(random.document, loaded.partial())};
  return {};
}

/// Returns the failure, if any, of the document with this number.
Failure failure_of(std::uint32_t number, Parts& parts, std::string* text = nullptr) {
  Random random(1000 + number);
  try {
    const RandomDocument document = any_document(random, parts);
    if (text != nullptr) *text = tfpp::to_json(document.document, document.write);
    return find_fault(document);
  } catch (const tfpp::Error& error) {
    return {"an exception", error.what()};
  }
}

/// Minimizes a failing document and describes it.
std::string explain(std::uint32_t number) {
  Parts all;
  const Failure whole = failure_of(number, all);
  const std::vector<bool> left_out = shrink(all.count(), [&](const std::vector<bool>& candidate) {
    Parts parts(candidate);
    return failure_of(number, parts).rule == whole.rule;
  });
  Parts parts(left_out);
  std::string text;
  const Failure failure = failure_of(number, parts, &text);
  return "TFPP_TEST_SEED=" + std::to_string(test_seed()) + ", document " + std::to_string(number) +
         ": " + failure.rule + "\n" + text + "\n" + failure.seen;
}

BOOST_AUTO_TEST_CASE(built_documents_survive_a_round_trip, *tfpp_test::random_test()) {
  const auto documents =
      static_cast<std::uint32_t>(tfpp_test::sampled(3000) / sanitized * test_rounds());
  std::set<std::string> seen;
  for (std::uint32_t number = 0; number < documents && seen.size() < 5; ++number) {
    Parts parts;
    const std::string rule = failure_of(number, parts).rule;
    if (!rule.empty() && seen.insert(rule + std::to_string(number)).second)
      BOOST_ERROR(explain(number));
  }
}

BOOST_AUTO_TEST_CASE(labels_sort_alike_whether_or_not_they_need_escaping) {
  tfpp::Document built;
  built.add(tfpp::Resource("a_b", "c")
                .block("d", {"\rZ"}, tfpp::Body())
                .block("d", {"${\"$\"}\t"}, tfpp::Body()));
  BOOST_TEST((*tfpp::load(tfpp::to_json(built)) == built));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace load_round_trip_tests
