// SPDX-License-Identifier: BSL-1.0
// Plans an AWS stack offline for the guards in guards.hpp. One set of mocks serves every root.
#pragma once

#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/testing.hpp>

#include <map>
#include <string>

namespace guards {

using namespace tfpp;
using namespace tfpp::testing;

/// A configuration and its plan.
struct Stack {
  /// The blocks of the root module. It is empty for a project.
  Document document;
  Plan plan;
  /// For a project, the plan of each root.
  std::map<std::string, Plan> roots{};
};

/// The account in which the plan pretends to run.
inline constexpr const char* own_account = "000000000000";

/// Returns the policies, ids and ARNs that the provider would compute.
inline Mocks shared_mocks() {
  const auto arn_of = [](const MockedInstance& it) {
    return std::string("arn:aws:mock:mock:") + own_account + ":" + it.type + "/" + it.address;
  };
  const auto identity = [=](const MockedInstance& it) {
    return Object{{"id", it.address}, {"arn", arn_of(it)}};
  };
  // The name of a bucket is also its id, and that of its policy and its other settings. Resources
  // refer to it by any of these.
  const auto bucket = [](const MockedInstance& it) {
    const std::string name = it.arguments["bucket"].try_as<std::string>().value_or(it.address);
    return Object{{"id", name}, {"bucket", name}};
  };
  Mocks mocks = with_iam_policy_documents();
  mocks.resource("aws_*", identity).optional();
  mocks.resource("aws_s3_bucket*", bucket).optional();
  mocks.data("aws_*",
             [=](const MockedInstance& it) {
               return Object{{"arn", arn_of(it)}};
             })
      .optional();
  mocks.data("aws_caller_identity", {{"account_id", own_account}}).optional();
  // No VPC has the whole internet as its range.
  mocks.data("aws_vpc", {{"cidr_block", "10.0.0.0/16"}}).optional();
  return mocks;
}

/// Returns the options for `planned`. A deployed root may work only with its state, so the plan
/// leaves out what needs one. It creates the imported resources too, so that the guards test them.
inline OfflineOptions options_for(const Schemas& schemas, const Object& variables,
                                  const Mocks& mocks) {
  return {.schemas = &schemas,
          .variables = variables,
          .mocks = mocks,
          .allow_deferral = true,
          .ignore_imports = true};
}

/// Plans a document. Its module calls are left out.
inline Stack planned(const Document& document, const Schemas& schemas, const Object& variables = {},
                     const Mocks& mocks = shared_mocks()) {
  return {document, plan_offline(document, options_for(schemas, variables, mocks))};
}

/// Plans `load_directory(path)`, with its variable files and its local and installed modules.
inline Stack planned(const LoadedDirectory& root, const Schemas& schemas,
                     const Object& variables = {}, const Mocks& mocks = shared_mocks()) {
  return {*root, plan_offline(root, options_for(schemas, variables, mocks))};
}

/// Plans each root of a project. For its installed modules, call `Project::saved_in` first.
inline Stack planned(const Project& project, const Schemas& schemas, const Object& variables = {},
                     const Mocks& mocks = shared_mocks()) {
  const ProjectPlans plans = plan_offline(project, options_for(schemas, variables, mocks));
  return {Document(), plans, plans};
}

}  // namespace guards
