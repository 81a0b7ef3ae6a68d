// SPDX-License-Identifier: BSL-1.0
#include "support/folder_contents.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace missing_moves_tests {

using namespace tfpp;
using tfpp_test::says;
using Folder = tfpp_test::ScratchDirectory;

Root with_database(const std::string& name, int size) {
  return Root("a").add(Resource("terraform_data", name).set("input", size));
}

std::string said(const Root& root, const Folder& out,
                 const ProjectOptions& options = {.moves = MoveHistory{}}) {
  try {
    return Project().add(root).save(out.path(), options).moves["a"].text();
  } catch (const Error& error) {
    return error.what();
  }
}

ProjectOptions accepting(const std::string& address) {
  return {.moves = MoveHistory{}, .refuse_losses = true, .accepted_losses = {address}};
}

constexpr const char* line = R"(Moved("terraform_data.db", "terraform_data.orders"))";

BOOST_AUTO_TEST_SUITE(missing_moves)

BOOST_AUTO_TEST_CASE(each_save_shows_the_line_until_the_user_decides) {
  const Root renamed = with_database("orders", 2);
  const std::pair<Root, ProjectOptions> decisions[] = {
      {Root(renamed).add(Moved("terraform_data.db", "terraform_data.orders")),
       {.moves = MoveHistory{}}},
      {Root(renamed).add(Removed("terraform_data.db")), {.moves = MoveHistory{}}},
      {renamed, accepting("terraform_data.db")},
      {renamed, {.moves = MoveHistory{.version = 2}}}};
  for (const auto& [root, options] : decisions) {
    const Folder out;
    said(with_database("db", 1), out);
    for (const int size : {2, 2, 1, 2})
      BOOST_TEST(says(said(with_database("orders", size), out), {"db would be destroyed", line}));
    BOOST_TEST(says(said(renamed, out, {}), {line}));
    BOOST_TEST(said(root, out, options) == "");
    BOOST_TEST(said(root, out) == "");
  }
}

BOOST_AUTO_TEST_CASE(the_line_follows_a_further_rename_and_has_instance_keys) {
  const auto keyed = [](const char* name, int size) {
    return Root("a").add(Resource("t_db", name).for_each(List{"k"}).set("size", size));
  };
  const Folder out;
  said(keyed("a", 1), out);
  said(keyed("b", 2), out);
  BOOST_TEST(says(said(keyed("c", 2), out), {R"x(Moved(R"(t_db.a["k"])", R"(t_db.c["k"])"))x"}));
}

BOOST_AUTO_TEST_CASE(a_plain_deletion_is_reported_once) {
  const Folder out;
  said(with_database("db", 1), out);
  const Root other = Root("a").add(Resource("t_queue", "q"));
  BOOST_TEST(said(other, out) ==
             "terraform_data.db would be destroyed: its address is no longer declared\n");
  BOOST_TEST(said(other, out) == "");
}

BOOST_AUTO_TEST_CASE(a_loss_is_refused_before_any_write_unless_its_address_is_accepted) {
  const Folder out;
  said(with_database("db", 1), out);
  const Root renamed = with_database("orders", 2);
  for (const char* other : {"", "terraform_data", "terraform_data.d", "b:terraform_data.db"}) {
    BOOST_TEST(
        says(said(renamed, out, accepting(other)), {"cannot save", "a:terraform_data.db", line}));
    BOOST_TEST(says(Project().add(renamed).is_current(out.path(), accepting(other)).message(),
                    {"cannot be saved"}));
    BOOST_TEST(Project().add(with_database("db", 1)).is_current(out.path(), accepting(other)));
  }
  said(renamed, out, accepting("a:terraform_data.db"));
  BOOST_TEST(Project().add(renamed).is_current(out.path(), accepting("")));
  BOOST_TEST(says(said(with_database("sales", 2), out, accepting("")),
                  {"orders -> terraform_data.sales"}));
  BOOST_TEST(!says(said(Root("a").add(Removed("terraform_data.sales")), out, accepting("")),
                   {"cannot save"}));
  BOOST_TEST(says(said(renamed, out, {.refuse_losses = true}), {"set ProjectOptions::moves"}));
}

BOOST_AUTO_TEST_CASE(a_block_that_only_other_values_create_is_protected_too) {
  for (const Variable& n : {Variable("n"), Variable("n").default_(0)}) {
    const auto root = [&](const char* name) {
      return Root("a").add(n, Resource("t_db", name).count(var("n")).set("name", name));
    };
    const Folder out;
    said(root("a"), out);
    BOOST_TEST(says(said(root("b"), out, accepting("")), {"cannot save", "a:t_db.a"}));
    BOOST_TEST(said(root("b").add(Moved("t_db.a", "t_db.b")), out, accepting("")) == "");
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace missing_moves_tests
