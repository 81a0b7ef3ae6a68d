// SPDX-License-Identifier: BSL-1.0
// judge_policies SCHEMAS documents|ids ROOT...: runs the wildcard guard of docs/policies.md on each
// IAM policy in the offline plans of the roots. Prints its result, root and address, with tabs
// between them.
#include <tfpp/load.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/plan/aws_iam.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>

#include <exception>
#include <functional>
#include <iostream>
#include <string>

namespace {

using namespace tfpp;
using namespace tfpp::testing;

/// Gives every object a made-up value for each identifier that its type computes.
Plan plan_with_ids(const LoadedDirectory& root, const Schemas& schemas) {
  const auto identifiers_of = [&](SchemaKind kind) {
    return [&schemas, kind](const MockedInstance& it) {
      Object values;
      for (const char* name : {"id", "arn", "account_id", "name", "region"}) {
        const SchemaItem item = schemas.find(kind, it.type)[name];
        if (item.is_computed() && item.type().kind() == SchemaType::Kind::string)
          values.set(name,
                     "arn:aws:mock:::" + std::to_string(std::hash<std::string>()(it.address)));
      }
      return values;
    };
  };
  Mocks mocks = with_iam_policy_documents();
  // A mock must match something.
  if (has(root, resources("aws_*"))) mocks.resource("aws_*", identifiers_of(SchemaKind::resource));
  if (has(root, data_sources("aws_*")))
    mocks.data("aws_*", identifiers_of(SchemaKind::data_source));
  return plan_offline(root, {.schemas = &schemas, .mocks = mocks});
}

void judge(const std::string& root, const Schemas& schemas, bool mocks_ids) {
  const Matcher allows_all =
      superset({{"Effect", "Allow"}, {"Action", is_or_contains(regex(R"(\*$)"))}});
  const Matcher too_wide = json_text(superset({{"Statement", is_or_contains(allows_all)}}));
  const LoadedDirectory loaded = load_directory(root);
  const Plan plan =
      mocks_ids ? plan_with_ids(loaded, schemas)
                : plan_offline(loaded, {.schemas = &schemas, .mocks = with_iam_policy_documents()});
  if (!plan) {
    std::cout << "no plan\t" << root << "\t\n";
    std::cerr << plan.diagnostics;
    return;
  }
  for (const ResourceChange& change : plan.changes) {
    if (!change.type.starts_with("aws_iam_") ||
        !schemas.find(SchemaKind::resource, change.type)["policy"])
      continue;
    const Verdict verdict = none(plan, creates(change.address), with("policy", too_wide));
    const char* const otherwise = verdict.undecided() ? "cannot tell" : "fails";
    std::cout << (verdict ? "passes" : otherwise) << '\t' << root << '\t' << change.address << '\n';
    if (verdict.undecided()) std::cerr << verdict << '\n';
  }
}

}  // namespace

int main(int argc, char** argv) try {
  if (argc < 4) throw Error("usage: judge_policies SCHEMAS documents|ids ROOT...");
  const auto schemas = load_schemas(argv[1]);
  if (!schemas) throw Error(schemas.diagnostics().text());
  for (int i = 3; i < argc; ++i) judge(argv[i], *schemas, std::string(argv[2]) == "ids");
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
