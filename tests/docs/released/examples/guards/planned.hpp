// SPDX-License-Identifier: BSL-1.0
// Plans an AWS stack offline for the guards in guards.hpp. One set of mocks serves every root.
#pragma once

#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <concepts>
#include <map>
#include <set>
#include <string>
#include <vector>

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
  /// The id of the AWS account, if it was given.
  std::string account{};
};

/// An id that no account has, for a test that needs any: `Deployment{.account = own_account}`.
inline constexpr const char* own_account = "000000000000";

/// Returns the policies that the provider would compute, and what is certain about its ids and
/// ARNs. The rest of those stays unknown, so no guard passes and no validation fails because of it.
inline Mocks shared_mocks() {
  const auto identity = [](const MockedInstance&) {
    return Object{{"id", expr("self.id")}, {"arn", tmpl("arn:{}", expr("self.arn"))}};
  };
  const auto lookup = [](const MockedInstance&) {
    return Object{{"arn", tmpl("arn:{}", expr("self.arn"))}};
  };
  const auto network = [](const MockedInstance&) {
    return Object{{"cidr_block", tmpl("{}/16", expr("self.cidr_block"))}};
  };
  // The name of a bucket is also its id, and that of its policy and its other settings. Resources
  // refer to it by any of these.
  const auto bucket = [](const MockedInstance&) {
    return Object{{"id", expr("self.bucket")}, {"bucket", expr("self.bucket")}};
  };
  Mocks mocks = with_iam_policy_documents();
  mocks.resource("aws_*", identity).optional();
  mocks.resource("aws_s3_bucket*", bucket).optional();
  mocks.data("aws_*", lookup).optional();
  // No VPC has the whole internet as its range. Only matchers see this end of the text, so the
  // configuration cannot decide anything by it.
  mocks.data("aws_vpc", network).optional();
  return mocks;
}

/// Where a root is deployed, and with which values. What you leave out is unknown, but a variable
/// that has a default takes that.
struct Deployment {
  /// The id of the AWS account of the default provider configuration, and of those that have the
  /// same credentials. For any other, mock its `aws_caller_identity` by address.
  std::string account{};
  std::string workspace{};
  /// The paths that you pass to Terraform with `-var-file`.
  std::vector<std::string> variable_files{};
  Object variables{};
  Mocks mocks = shared_mocks();
};

/// Returns the options for `planned`. A deployed root may work only with its state, so the plan
/// leaves out what needs one. It creates the imported resources too, so that the guards test them.
inline OfflineOptions options_for(const Schemas& schemas, const Object& variables,
                                  const Mocks& mocks) {
  return {.schemas = &schemas,
          .variables = variables,
          .mocks = mocks,
          .allow_deferral = true,
          .ignore_imports = true,
          .unknown_workspace = true,
          .allow_missing_files = true};
}

/// Returns a text that two provider configurations share only if they have the same credentials.
inline std::string credentials_of(const ResourceChange& provider) {
  std::string own = provider.root + ':' + provider.address;
  if (provider.action == ChangeAction::other) return own;
  std::string out;
  for (const char* name :
       {"access_key", "assume_role", "assume_role_with_web_identity", "profile",
        "shared_config_files", "shared_credentials_file", "shared_credentials_files"}) {
    const ValueReader unknown = provider.after_unknown[name];
    if (unknown.exists() && unknown.json().contains("true")) return own;
    const ValueReader value = provider.after[name];
    if (value.exists() && !value.is_null() && value.json() != "[]") out += name + value.json();
  }
  return out;
}

/// Returns the addresses of the `aws_caller_identity` instances that read the deployment's account,
/// or `*` for all. If the default configurations of a project's roots differ, that is the account
/// of the configurations that take their credentials from the environment.
inline std::set<std::string> own_identities(const Plan& plan) {
  std::set<std::string> readers;
  for (const ResourceChange& one : plan.reads)
    if (one.type == "aws_caller_identity") readers.insert(one.provider);
  std::set<std::string> all;
  std::set<std::string> defaults;
  std::map<std::string, std::set<std::string>> by_provider;
  for (const ResourceChange& one : plan.providers) {
    if (one.type != "aws" && !readers.contains(one.provider)) continue;
    const std::string credentials = credentials_of(one);
    all.insert(credentials);
    by_provider[one.root + ':' + one.provider].insert(credentials);
    if (one.provider == one.type) defaults.insert(credentials);
  }
  if (plan.ok && all.size() <= 1) return {"*"};
  if (defaults.size() != 1) defaults = {""};
  std::set<std::string> own;
  std::set<std::string> others;
  for (const ResourceChange& one : plan.reads)
    if (one.type == "aws_caller_identity")
      (by_provider[one.root + ':' + one.provider] == defaults ? own : others).insert(one.address);
  // A mock applies to that address in every root.
  for (const std::string& address : others) own.erase(address);
  return own;
}

/// Plans again while the account leads to more data sources that read it, as through a `count`.
template <class Subject>
auto plan_in_account(const Subject& subject, OfflineOptions options, const std::string& account) {
  if (account.empty()) return plan_offline(subject, options);
  std::set<std::string> own;
  const auto identity = [&](const MockedInstance& it) {
    const bool is_own = own.contains("*") || own.contains(it.address);
    return is_own ? Object{{"account_id", account}, {"id", account}} : Object();
  };
  options.mocks.data("aws_caller_identity", identity).optional();
  while (true) {
    auto plan = plan_offline(subject, options);
    const auto known = own.size();
    own.merge(own_identities(plan));
    if (own.size() == known) return plan;
  }
}

/// Plans a document, whose module calls are left out; or `load_directory(path)`, with its variable
/// files and its local and installed modules; or each root of a project, for whose installed
/// modules you call `Project::laid_over` first.
///
///     planned(load_directory("app"), schemas, Deployment{.workspace = "prod"})
template <class Subject, std::same_as<Deployment> Given>
Stack planned(const Subject& subject, const Schemas& schemas, const Given& deployment) {
  OfflineOptions options = options_for(schemas, deployment.variables, deployment.mocks);
  options.variable_files = deployment.variable_files;
  options.unknown_workspace = deployment.workspace.empty();
  if (!deployment.workspace.empty()) options.workspace = deployment.workspace;
  const auto plan = plan_in_account(subject, options, deployment.account);
  if constexpr (std::derived_from<decltype(plan), ProjectPlans>) {
    return {Document(), plan, plan, deployment.account};
  } else if constexpr (std::same_as<Subject, LoadedDirectory>) {
    return {*subject, plan, {}, deployment.account};
  } else {
    return {subject, plan, {}, deployment.account};
  }
}

/// Plans with only variables and mocks, so the account and the workspace are unknown.
template <class Subject>
Stack planned(const Subject& subject, const Schemas& schemas, const Object& variables = {},
              const Mocks& mocks = shared_mocks()) {
  return planned(subject, schemas, Deployment{.variables = variables, .mocks = mocks});
}

}  // namespace guards
