// SPDX-License-Identifier: BSL-1.0
// Applies one version of a configuration, and plans the next with the suggested `moved` blocks.
#include "support/answers.hpp"
#include "support/hostile_text.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include <tfpp/terraform.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace conformance_moves_tests {

using namespace tfpp;
using tfpp_test::Random;
using tfpp_test::without_settings;

/// Some objects, and a user of their IDs, which a wrong move would update.
struct Group {
  std::string name;
  std::vector<std::string> inputs;
};

Group random_group(Random& random, int number) {
  Group group{"g" + std::to_string(number), {}};
  const bool are_twins = random.between(0, 4) == 0;
  for (int i = random.between(1, 3); i > 0; --i)
    group.inputs.push_back(group.name + '-' + std::to_string(are_twins ? 0 : i));
  return group;
}

/// Writes the same objects in one of several ways, under new names.
class Version {
 public:
  Version(Random& random, std::string tag) : random_(random), tag_(std::move(tag)) {}

  void add(const Group& group) {
    const int depth = random_.between(0, 2);
    if (depth == 0) return add_objects(root_, group);
    LocalModule module("modules/" + group.name);
    add_objects(module, group);
    project_.add(module);
    if (depth == 2) {
      LocalModule outer("modules/outer_" + group.name);
      project_.add(outer.add(call(outer, module, group)));
      module = outer;
    }
    root_.add(call(root_, module, group));
  }

  Project project() { return Project(project_).add(root_); }

 private:
  /// A name survives now and then, but never passes to another object.
  std::string name(const Group& group, std::string_view part) {
    return group.name + '_' + std::string(part) + (random_.between(0, 3) == 0 ? "" : tag_);
  }

  template <class Folder>
  Module call(Folder& caller, const LocalModule& module, const Group& group) {
    Module block = caller.call(name(group, "call"), module);
    if (random_.between(0, 3) == 0)
      block.count(1);
    else if (random_.between(0, 2) == 0)
      block.for_each(Object{{tag_, 1}});
    return block;
  }

  template <class Folder>
  void add_objects(Folder& folder, const Group& group) {
    const int form = random_.between(0, 2);
    Resource all("terraform_data", name(group, "all"));
    Object by_key;
    List<> ids;
    for (std::size_t i = 0; i < group.inputs.size(); ++i) {
      const std::string key = "k" + std::to_string(i);
      by_key.set(key, group.inputs[i]);
      const auto one = Resource("terraform_data", name(group, key)).set("input", group.inputs[i]);
      if (form == 0) folder.add(one);
      ids.add(form == 0 ? one.attr("id") : form == 1 ? all[i].attr("id") : all[key].attr("id"));
    }
    if (form == 1)
      folder.add(all.count(group.inputs.size())
                     .set("input", fn::element(group.inputs, expr("count.index"))));
    if (form == 2) folder.add(all.for_each(by_key).set("input", expr("each.value")));
    folder.add(Resource("terraform_data", name(group, "user")).set("input", ids));
  }

  Random& random_;
  std::string tag_;
  Root root_{"root"};
  Project project_{};
};

BOOST_AUTO_TEST_SUITE(conformance_moves, *tfpp_test::needs_terraform())

BOOST_AUTO_TEST_CASE(suggested_moves_keep_every_object, *tfpp_test::random_test()) {
  Random random(321);
  for (std::size_t round = 0; round < tfpp_test::test_rounds(); ++round) {
    Version before(random, "old");
    Version after(random, "new");
    for (int i = 0; i < 40; ++i) {
      const Group group = random_group(random, i);
      before.add(group);
      after.add(group);
    }
    const TemporaryDirectory out;
    before.project().save(out.path());
    const WorkingDirectory directory(TerraformProgram(tfpp_test::TerraformJudge::program()),
                                     out.path() / "root");
    BOOST_TEST_REQUIRE(directory.init({.run = without_settings()}));
    BOOST_TEST_REQUIRE(directory.apply({.run = without_settings()}));
    const SaveReport report = after.project().save(out.path(), tfpp_test::accepting_all());
    BOOST_TEST(report.moves.at("root").moves.size() > 30U);
    BOOST_TEST_REQUIRE(directory.init({.run = without_settings()}));
    BOOST_TEST(testing::is_no_op(directory.plan({.run = without_settings()})));
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace conformance_moves_tests
