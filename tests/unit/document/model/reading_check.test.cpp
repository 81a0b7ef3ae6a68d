// SPDX-License-Identifier: BSL-1.0
// Pins down where the builder and the loader differ on purpose, and checks that they agree
// elsewhere.
#include <tfpp/impl/document/model/reading_check.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>

namespace reading_check_tests {

using namespace tfpp;

/// Builds a document with `value` as one of its arguments.
using Position = Document (*)(const Value& value);

Document in_depends_on(const Value& value) {
  return Document().add(Resource("t", "n").set("depends_on", value));
}
Document in_ignore_changes(const Value& value) {
  return Document().add(Resource("t", "n").lifecycle(Lifecycle().set("ignore_changes", value)));
}
Document in_source(const Value& value) { return Document().add(Module("m").set("source", value)); }
Document in_version(const Value& value) {
  return Document().add(Module("m").set("source", "a/b/c").set("version", value));
}
Document in_providers(const Value& value) {
  return Document().add(Module("m").set("source", "./m").set("providers", value));
}
Document in_type(const Value& value) { return Document().add(Variable("v").set("type", value)); }
Document in_experiments(const Value& value) {
  return Document().add(Terraform().set("experiments", value));
}
Document in_requirement(const Value& value) {
  return Document().add(Terraform().block("required_providers", {{"aws", value}}));
}

/// Returns who accepts the value: "builder", "loader", "both" or "neither".
std::string accepted_by(Position position, const Value& value) {
  const bool loads = static_cast<bool>(load(to_json(position(raw(value)))));
  try {
    position(value);
  } catch (const Error&) {
    return loads ? "loader" : "neither";
  }
  return loads ? "both" : "builder";
}

BOOST_AUTO_TEST_SUITE(reading_check)

BOOST_AUTO_TEST_CASE(the_builder_trusts_raw_values) {
  BOOST_TEST(accepted_by(in_depends_on, 1) == "neither");
  BOOST_TEST(accepted_by(in_depends_on, raw(1)) == "builder");
  BOOST_TEST(accepted_by(in_ignore_changes, List{raw("*")}) == "builder");
}

BOOST_AUTO_TEST_CASE(the_builder_defers_version_dependent_values_to_the_writer) {
  BOOST_TEST(accepted_by(in_version, "${var.v}") == "builder");
}

BOOST_AUTO_TEST_CASE(the_builder_rejects_likely_mistakes) {
  BOOST_TEST(accepted_by(in_depends_on, List{"web"}) == "loader");
  BOOST_TEST(accepted_by(in_ignore_changes, List{"all"}) == "loader");
  BOOST_TEST(accepted_by(in_source, 1) == "loader");
}

BOOST_AUTO_TEST_CASE(the_loader_allows_whitespace_and_comments) {
  BOOST_TEST(accepted_by(in_depends_on, List{"a /* c */ . b[0]"}) == "loader");
  BOOST_TEST(accepted_by(in_ignore_changes, " all ") == "loader");
  BOOST_TEST(accepted_by(in_providers, {{"aws", " aws.west"}}) == "loader");
}

BOOST_AUTO_TEST_CASE(only_the_loader_checks_type_constraints_and_alias_owners) {
  BOOST_TEST(accepted_by(in_type, "list(text)") == "builder");
  BOOST_TEST(accepted_by(in_requirement, {{"configuration_aliases", List{"gcp.a"}}}) == "builder");
}

BOOST_AUTO_TEST_CASE(both_agree_about_keywords_and_providers) {
  BOOST_TEST(accepted_by(in_experiments, List{"a b"}) == "neither");
  BOOST_TEST(accepted_by(in_providers, {{"aws.a", "aws.b[each.key]"}}) == "both");
  BOOST_TEST(accepted_by(in_providers, {{"aws.a[0]", "aws.b"}}) == "neither");
  BOOST_TEST(accepted_by(in_providers, {{"aws", "aws.b[+]"}}) == "neither");
  BOOST_TEST(accepted_by(in_requirement, {{"version", "${var.v}"}}) == "both");
  BOOST_TEST(accepted_by(in_requirement, {{"version", 5}}) == "neither");
  BOOST_TEST(accepted_by(in_requirement, {{"source", 5}}) == "neither");
}

BOOST_AUTO_TEST_CASE(the_loader_reports_every_invalid_element) {
  const Loaded loaded = load(to_json(in_depends_on(raw(List{1, "a.b", "${a.b}"}))));
  BOOST_TEST(loaded.diagnostics().size() == 2U);
}

BOOST_AUTO_TEST_CASE(the_table_lists_every_reading_in_order) {
  constexpr grammar::Reading rows[] = {
#define TFPP_READING(reading, rule, what, cpp_hint, json_hint) grammar::Reading::reading,
#include <tfpp/impl/language/grammar/reading_words.def>
#undef TFPP_READING
  };
  std::size_t count = 0;
  for (const grammar::Reading row : rows) BOOST_TEST(static_cast<std::size_t>(row) == count++);
  BOOST_TEST(count == static_cast<std::size_t>(grammar::Reading::mock_data) + 1);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace reading_check_tests
