// SPDX-License-Identifier: BSL-1.0
// Applies the result of `remove_single_counts`, and then what the manual says to do next.
#include "support/terraform.hpp"
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/project.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/terraform.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>

namespace terraform_single_counts_tests {

using namespace tfpp;
using tfpp_test::needs_terraform;

const std::string resource = "resource \"terraform_data\" \"db\" { count = var.n }\n";
const std::string call = "module \"m\" {\nsource = \"./m\"\ncount = var.n\n}\n";
const std::string old_move = "moved {\nfrom = terraform_data.old\nto = terraform_data.db\n}\n";

Document parsed(const std::string& text) { return load(text, {.name = "main.tf"}).value(); }

Document rendered(const std::string& blocks, int count) {
  return render_template(parsed("variable \"n\" {}\n" + blocks), {{"n", count}});
}

Document without_counts(Document doc) {
  remove_single_counts(doc, {.moved = true});
  return doc;
}

/// Saves versions of a root module as a project, and lets Terraform apply each.
class Deployment {
 public:
  explicit Deployment(bool records_moves) : records_moves_(records_moves) {}

  void save(const Document& main, const Document& other, bool refuses_losses) const {
    ProjectOptions options{.refuse_losses = refuses_losses};
    if (records_moves_) options.moves = MoveHistory{};
    const Document child = Document().add(Resource("terraform_data", "inner"));
    Project()
        .add(Root("app").file("main.tf.json", main).file("other.tf.json", other))
        .add(LocalModule("app/m").add(child))
        .save(folder_.path(), options);
  }

  /// Returns how many objects the apply has destroyed.
  [[nodiscard]] std::size_t apply(const Document& main, const Document& other = {}) const {
    save(main, other, /*refuses_losses=*/false);
    const WorkingDirectory app(TerraformProgram(tfpp_test::TerraformJudge::program()),
                               folder_.path() / "app");
    BOOST_TEST_REQUIRE(app.init());
    const Plan plan = app.plan();
    BOOST_TEST_REQUIRE(!plan.diagnostics.has_errors(), plan.diagnostics);
    std::size_t destroyed = 0;
    for (const ResourceChange& change : plan.changes)
      destroyed += change.action == ChangeAction::destroy ? 1U : 0U;
    BOOST_TEST_REQUIRE(app.apply());
    return destroyed;
  }

 private:
  bool records_moves_;
  TemporaryDirectory folder_{};
};

BOOST_AUTO_TEST_SUITE(terraform_single_counts, *needs_terraform())

BOOST_AUTO_TEST_CASE(dropping_the_call_needs_a_move_to_the_first_instance) {
  const std::string blocks = resource + old_move + call;
  for (const bool adds_moves : {false, true}) {
    const Deployment deployment(/*records_moves=*/false);
    BOOST_TEST(deployment.apply(without_counts(rendered(blocks, 1))) == 0U);
    Document next = rendered(blocks, 1);
    if (adds_moves)
      next.add(Moved("terraform_data.db", "terraform_data.db[0]"),
               Moved("module.m", "module.m[0]"));
    BOOST_TEST((deployment.apply(next) == 0U) == adds_moves);
  }
}

BOOST_AUTO_TEST_CASE(a_project_reports_that_a_raised_count_destroys_the_first_instance) {
  const std::string blocks = resource + old_move;
  const Deployment deployment(/*records_moves=*/true);
  BOOST_TEST(deployment.apply(without_counts(rendered(blocks, 1))) == 0U);
  const Document raised = without_counts(rendered(blocks, 2));
  BOOST_CHECK_THROW(deployment.save(raised, {}, /*refuses_losses=*/true), Error);
  BOOST_TEST(deployment.apply(raised) == 1U);
}

BOOST_AUTO_TEST_CASE(a_project_that_records_moves_sees_a_move_in_another_file) {
  for (const bool records_moves : {false, true}) {
    const Deployment deployment(records_moves);
    BOOST_TEST(deployment.apply(rendered(resource, 1), parsed(old_move)) == 0U);
    BOOST_TEST((deployment.apply(without_counts(rendered(resource, 1)), parsed(old_move)) == 0U) ==
               records_moves);
  }
}

BOOST_AUTO_TEST_CASE(a_kept_count_takes_over_the_object_without_an_index) {
  const auto node = [](const std::string& count, const std::string& index) {
    return "resource \"terraform_data\" \"db\" {\n" + count +
           "\nprovisioner \"local-exec\" {\nwhen = destroy\ncommand = \"echo " + index +
           "\"\n}\n}\n" + old_move;
  };
  const Deployment deployment(/*records_moves=*/false);
  BOOST_TEST(deployment.apply(parsed(node("", "0"))) == 0U);
  BOOST_TEST(
      deployment.apply(without_counts(rendered(node("count = var.n", "${count.index}"), 1))) == 0U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_single_counts_tests
