// SPDX-License-Identifier: BSL-1.0
// Which changes of a `for_each` that variables decide can lose an instance.
#include "support/saved_project.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace changed_values_tests {

using namespace tfpp;
using tfpp_test::SavedProject;
using tfpp_test::says;

/// `@` in `text` stands for the part that changes.
Project version(std::string text, const std::string& part) {
  text.replace(text.find('@'), 1, part);
  return Project().add(
      Root("prod")
          .file("main.tf", "variable on {}\nvariable m { type = map(string) }\n" + text)
          .file("m/main.tf", "variable all {}\nresource t_db db { for_each = var.all }"));
}

std::string keyed_by(const std::string& each) {
  return "resource t_db db { for_each = " + each + " }\n";
}

std::string asked_about(const std::string& text) {
  const SavedProject own;
  own.save(version(text, "1"));
  return own.asked(version(text, "2"));
}

BOOST_AUTO_TEST_SUITE(changed_values)

BOOST_AUTO_TEST_CASE(a_change_of_values_alone_needs_no_answer) {
  for (const std::string& text : std::vector<std::string>{
           keyed_by("var.on ? {a = @} : {}"), keyed_by("{for k, v in var.m : k => [v, @]}"),
           keyed_by("merge(var.m, {a = @})"),
           keyed_by("{for k, v in local.all : k => v if k != var.on}") + "locals { all = {a = @} }",
           keyed_by("local.some") + "locals {\nall = {a = {env = 1, size = @}}\nsome = {for k, v "
                                    "in local.all : k => v if v.env == var.on}\n}",
           keyed_by("{for v in [{name = 1, size = @}] : v.name => v if var.on}"),
           "resource terraform_data db {\nfor_each = var.on ? {a = {t = 1, s = @}} : "
           "{}\ntriggers_replace = each.value.t\n}",
           "module m {\nsource = \"./m\"\nall = var.on ? {a = @} : {}\n}"})
    BOOST_TEST(asked_about(text) == "", text);
}

BOOST_AUTO_TEST_CASE(a_value_that_decides_a_key_or_a_trigger_is_asked_about) {
  for (const std::string& text : std::vector<std::string>{
           keyed_by("var.on ? {a@ = 1} : {}"),
           "resource terraform_data db {\nfor_each = var.on ? {a = {t = @}} : {}\ntriggers_replace "
           "= each.value.t\n}",
           keyed_by("var.on == @ ? {a = 1} : {}"), keyed_by("var.on ? toset([\"@\"]) : []"),
           keyed_by("merge(var.m, {a@ = 1})"), keyed_by("{for k, v in var.m : \"${k}@\" => v}"),
           keyed_by("{for k, v in var.m : k => v if v != @}"),
           keyed_by("{for k, v in {a = @} : k => v if v == var.on}"),
           keyed_by("{for k, v in {a = {env = @}} : k => v if v.env == var.on}"),
           keyed_by("{for k, v in {a = {env = @}} : k => v if v[var.on] == 1}"),
           keyed_by("{for v in [\"@\"] : v => 1 if var.on}"),
           keyed_by("{for k, v in toset([\"@\"]) : k => 1 if var.on}"),
           "resource terraform_data db {\nfor_each = var.on ? {a = @} : {}\ntriggers_replace = "
           "each.value\n}",
           "module m {\nsource = \"./m\"\nfor_each = var.on ? {a = {k@ = 1}} : {}\nall = "
           "each.value\n}"})
    BOOST_TEST(says(asked_about(text), {"db[*]"}), text);
}

BOOST_AUTO_TEST_CASE(the_keys_of_a_default_do_not_accept_the_deletion_of_the_whole_block) {
  const tfpp_test::SavedProject own;
  const Variable keys = Variable("keys").default_(List{"a"});
  own.save(Project().add(
      Root("prod").add(keys, Resource("t_db", "db").for_each(fn::toset(var("keys"))))));
  const Project next = Project().add(Root("prod").add(keys));
  BOOST_TEST(tfpp_test::says(own.asked(next, {.accepted_losses = {R"(t_db.db["a"])"}}),
                             {"prod:t_db.db[*]: "}));
  own.save(next, {.accepted_losses = {"t_db.db"}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace changed_values_tests
