// SPDX-License-Identifier: BSL-1.0
// What edits do with the local value that rendering adds for a data source.
#include <tfpp/check.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <functional>
#include <string>
#include <vector>

namespace added_locals_tests {

using namespace tfpp;

constexpr const char* given = "data.aws_vpc.given";
constexpr const char* hub = "aws_vpc.hub";
constexpr const char* plain = R"(data "aws_vpc" "given" { id = var.id })";
constexpr const char* in_check = R"(
  check "c" {
    data "aws_vpc" "given" { id = var.id }
    assert {
      condition     = data.aws_vpc.given.id != ""
      error_message = "No."
    }
  })";

Document rendered(const std::string& blocks = plain) {
  const Document model = load("variable \"id\" {}\n" + blocks, {.name = "a.tf"}).value();
  return render_template(model, {{"id", expr("aws_vpc.hub.id")}});
}

Document with_hub(const std::string& blocks = plain) {
  return Document().add(Resource("aws_vpc", "hub"), rendered(blocks));
}

std::string errors_in(const Document& a, const Document& b = {}) {
  return check(ModuleFiles{&a, &b}).text();
}

void erase_by_condition(Document& doc, const std::string& address) {
  BOOST_TEST(doc.erase_if([&](const BlockView& b) { return b.address() == address; }) == 1U);
}

BOOST_AUTO_TEST_SUITE(added_locals)

BOOST_AUTO_TEST_CASE(move_block_takes_the_local_value_along) {
  for (const bool is_in_check : {false, true}) {
    Document doc = with_hub(is_in_check ? in_check : plain);
    Document other;
    move_block(doc, is_in_check ? "check.c" : given, other);
    BOOST_TEST(doc.locals().empty());
    BOOST_TEST(other.locals().size() == 1U);
    BOOST_TEST(errors_in(doc, other) == "");
  }
}

BOOST_AUTO_TEST_CASE(the_local_value_stays_while_its_document_uses_it) {
  Document doc = with_hub();
  doc.add(Data("aws_vpc", "second").set("id", doc.at(given).get("id")));
  Document moved = doc;
  Document other;
  move_block(moved, given, other);
  BOOST_TEST(errors_in(moved, other) == "");
  BOOST_TEST(moved.locals().size() == 1U);
  BOOST_TEST(errors_in(doc.erase(given)) == "");
  BOOST_TEST(doc.erase(hub).locals().size() == 1U);
}

BOOST_AUTO_TEST_CASE(the_local_value_goes_once_its_resource_and_its_last_use_are_gone) {
  const std::vector<std::function<void(Document&)>> end_use{
      [](Document& doc) { doc.erase(given); },
      [](Document& doc) { erase_by_condition(doc, given); },
      [](Document& doc) { doc.add_or_replace(Data("aws_vpc", "given").set("id", "vpc-1")); },
      [](Document& doc) { doc.edit<Data>(given, [](Data& data) { data.erase("id"); }); },
      [](Document& doc) { doc.for_each<Data>("*", [](Data& data) { data.erase("id"); }); }};
  const std::vector<std::function<void(Document&)>> erase_hub{
      [](Document& doc) { doc.erase(hub); }, [](Document& doc) { erase_by_condition(doc, hub); }};
  for (const auto& first : end_use) {
    for (const auto& second : erase_hub) {
      Document in_order = with_hub();
      first(in_order);
      second(in_order);
      BOOST_TEST(in_order.locals().empty());
      Document reversed = with_hub();
      second(reversed);
      first(reversed);
      BOOST_TEST(reversed.locals().empty());
    }
  }
  Document doc = with_hub();
  BOOST_TEST(doc.erase_if([](const BlockView& block) { return block.type() != "locals"; }) == 2U);
  BOOST_TEST(doc.empty());
  BOOST_TEST(with_hub(in_check).erase("check.c").erase(hub).empty());
  BOOST_TEST(with_hub(in_check).erase(hub).erase("check.c").empty());
}

BOOST_AUTO_TEST_CASE(a_scope_or_a_rename_does_not_hide_the_local_value) {
  Document scoped;
  Scope(scoped, "app").add(with_hub());
  BOOST_TEST(scoped.erase("data.aws_vpc.app_given").erase("aws_vpc.app_hub").empty());
  Document renamed = with_hub();
  renamed.rename(given, "data.aws_vpc.read", {.moved = false})
      .rename(hub, "aws_vpc.core", {.moved = false});
  erase_by_condition(renamed, "data.aws_vpc.read");
  BOOST_TEST(renamed.erase("aws_vpc.core").empty());
}

BOOST_AUTO_TEST_CASE(a_copy_in_another_file_can_still_use_the_local_value) {
  Document doc = with_hub();
  Document other = Document().add(doc.at(given).copy<Data>());
  // Replacing the resource or moving it leaves the local value valid.
  doc.erase(hub).add(Resource("aws_vpc", "hub"));
  erase_by_condition(doc, given);
  BOOST_TEST(errors_in(doc, other) == "");
  doc = with_hub();
  erase_by_condition(doc, given);
  move_block(doc, hub, other);
  BOOST_TEST(errors_in(doc, other) == "");
}

BOOST_AUTO_TEST_CASE(the_programs_own_local_values_stay) {
  Document doc = with_hub();
  doc.edit<Locals>("local.hub_id_for_aws_vpc_given",
                   [](Locals& all) { all.set("id_for_others", expr("aws_vpc.hub.id")); });
  doc.erase(given).erase(hub);
  BOOST_TEST_REQUIRE(doc.locals().size() == 1U);
  BOOST_TEST(doc.locals()[0].name == "id_for_others");
}

BOOST_AUTO_TEST_CASE(a_moved_local_value_goes_with_its_last_use) {
  Document doc = with_hub();
  Document other;
  move_block(doc, given, other);
  erase_by_condition(other, given);
  BOOST_TEST(other.empty());
}

BOOST_AUTO_TEST_CASE(a_local_value_that_went_with_its_resource_cannot_be_erased_or_moved_again) {
  const std::string local = "local.hub_id_for_aws_vpc_given";
  Document doc = with_hub();
  erase_by_condition(doc, given);
  BOOST_TEST(doc.erase(hub).empty());
  BOOST_CHECK_THROW(doc.erase(local), Error);
  doc = with_hub(in_check);
  Document other;
  move_block(doc, "check.c", other);
  BOOST_CHECK_THROW(move_block(doc, local, other), Error);
  BOOST_TEST(errors_in(doc, other) == "");
}

BOOST_AUTO_TEST_CASE(the_local_value_follows_its_data_source_in_a_scope) {
  Document doc = Document().add(Resource("aws_vpc", "hub"));
  Scope outer(doc, "p_q");
  outer.add(rendered());
  Document renamed = doc;
  renamed.rename("data.aws_vpc.p_q_given", "data.aws_vpc.other");
  BOOST_TEST(renamed.locals().at(0).name == "p_q_hub_id_for_aws_vpc_other");
  doc.erase("data.aws_vpc.p_q_given");
  BOOST_TEST(doc.locals().empty());
}

BOOST_AUTO_TEST_CASE(move_block_throws_if_the_local_value_would_change) {
  Document doc = with_hub();
  const std::string name(doc.locals().at(0).name);
  Document other = Document().add(Locals().set(name, "vpc-1"));
  BOOST_CHECK_THROW(move_block(doc, given, other), Error);
  BOOST_TEST((doc == with_hub() && other.size() == 1U));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace added_locals_tests
