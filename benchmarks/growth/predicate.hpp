// SPDX-License-Identifier: BSL-1.0
// Workloads that evaluate test predicates on many resources.
#pragma once

#include "comparison.hpp"
#include "inputs.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/testing.hpp>

namespace bench::growth {

/// Times `predicate(i)` for each `i` below `count`, including any index that the first call builds.
template <class Predicate>
Seconds time_each(int count, const Predicate& predicate) {
  return timed([&] {
    for (int i = 0; i < count; ++i) require(static_cast<bool>(predicate(i)));
  });
}

inline tfpp::Project project_of_servers(int count) {
  tfpp::Root root("prod");
  root.add(servers(count));
  tfpp::Project project;
  project.add(root);
  return project;
}

inline Seconds resources_of_a_document(int count) {
  const tfpp::Document document = servers(count);
  return time_each(count,
                   [&](int i) { return tfpp::testing::has_resource(document, server_address(i)); });
}

inline Seconds resources_of_a_project(int count) {
  const tfpp::Project project = project_of_servers(count);
  return time_each(count,
                   [&](int i) { return tfpp::testing::has_resource(project, server_address(i)); });
}

/// Times a guard on blocks that each read their entry of one local map.
inline Seconds readers_of_one_map(int count) {
  tfpp::Object users;
  tfpp::Document document;
  for (int i = 0; i < count; ++i) {
    users.set(numbered("u#", i), {{"name", i}});
    document.add(tfpp::Resource("t", numbered("r#", i))
                     .set("name", tfpp::expr(numbered("local.users.u#.name", i))));
  }
  document.add(tfpp::Locals().set("users", users));
  using namespace tfpp::testing;
  return timed([&] { require(static_cast<bool>(all(document, resources(), with("name")))); });
}

inline Seconds references_of_resources(int count) {
  const tfpp::Document document = servers(count);
  return time_each(count, [&](int i) {
    return tfpp::testing::references(document, server_address(i), "aws_subnet.main");
  });
}

inline Seconds absent_resources(int count) {
  const tfpp::Document document = servers(count);
  return time_each(count, [&](int i) {
    return tfpp::testing::none(document,
                               tfpp::testing::resources(numbered("aws_instance.retired_#", i)));
  });
}

/// A program may edit a plan's strings, so each predicate compares all addresses with its index.
/// These workloads therefore grow the plan, but not the number of predicates.
inline constexpr int predicates_of_a_plan = 100;

inline Seconds changes_of_a_plan(int count) {
  const tfpp::Plan plan = tfpp::plan_offline(servers(count));
  return time_each(predicates_of_a_plan,
                   [&](int i) { return tfpp::testing::creates(plan, server_address(i)); });
}

inline Seconds changes_of_a_project(int count) {
  const auto plan = tfpp::plan_offline(project_of_servers(count));
  return time_each(predicates_of_a_plan,
                   [&](int i) { return tfpp::testing::creates(plan, server_address(i)); });
}

inline Seconds each_creation(int count) {
  const tfpp::Plan plan = tfpp::plan_offline(servers(count));
  return time_each(predicates_of_a_plan, [&](int i) {
    return tfpp::testing::count_is(plan, tfpp::testing::creates(server_address(i)), 1);
  });
}

inline Comparisons predicate_comparisons() {
  return {
      linear("predicate/resources_of_a_document", resources_of_a_document, 4'000),
      linear("predicate/resources_of_a_project", resources_of_a_project, 4'000),
      linear("predicate/references_of_resources", references_of_resources, 4'000),
      linear("predicate/readers_of_one_map", readers_of_one_map, 4'000),
      linear("predicate/absent_resources", absent_resources, 4'000),
      linear("predicate/changes_of_a_plan", changes_of_a_plan, 4'000),
      linear("predicate/changes_of_a_project", changes_of_a_project, 4'000),
      linear("predicate/each_creation", each_creation, 4'000),
  };
}

}  // namespace bench::growth
