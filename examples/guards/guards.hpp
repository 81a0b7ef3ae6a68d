// SPDX-License-Identifier: BSL-1.0
// Ten guards for AWS stacks. They run on an offline plan, so they need no credentials.
#pragma once

#include <tfpp/plan.hpp>
#include <tfpp/testing.hpp>

#include <string>

namespace guards {

using namespace tfpp;
using namespace tfpp::testing;

/// A configuration and its plan.
struct Stack {
  Document document;
  Plan plan;
};

/// Plans a document with the policies and ids that the provider would compute.
inline Stack planned(const Document& document, const Schemas& schemas) {
  const auto identity = [](const MockedInstance& it) {
    return Object{{"id", it.address}, {"arn", "arn:mock:" + it.address}};
  };
  const Mocks mocks = with_iam_policy_documents().resource("aws_*", identity);
  return {document, plan_offline(document, {.schemas = &schemas, .mocks = mocks})};
}

/// Matches a policy with an `Allow` statement whose `member` matches.
inline Matcher allows(const std::string& member, const Matcher& value) {
  const Matcher statement = superset({{"Effect", "Allow"}, {member, value}});
  return json_text(superset({{"Statement", is_or_contains(statement)}}));
}

/// Matches an argument that is off, or that is left to the provider's default.
inline Matcher off() { return one_of(absent(), false); }

inline Verdict no_wildcard_actions(const Stack& stack) {
  const Matcher too_wide = allows("Action", is_or_contains(regex(R"(\*$)")));
  Verdict in_policies =
      none(stack.plan, creates("aws_iam_*").having("policy"), with("policy", too_wide));
  if (!in_policies) return in_policies;
  return none(stack.plan, creates("aws_iam_role"),
              with("inline_policy", contains(superset({{"policy", too_wide}}))));
}

inline Verdict no_role_trusts_everyone(const Stack& stack) {
  const Matcher everyone = one_of("*", superset({{"AWS", is_or_contains("*")}}));
  return none(stack.plan, creates("aws_iam_role"),
              with("assume_role_policy", allows("Principal", everyone)));
}

inline Verdict ssh_is_closed(const Stack& stack) {
  // A rule for all protocols has no ports, or the port -1.
  return none(stack.plan, creates("aws_vpc_security_group_ingress_rule"),
              with("cidr_ipv4", "0.0.0.0/0"), with("from_port", one_of(absent(), at_most(22))),
              with("to_port", one_of(absent(), -1, at_least(22))));
}

inline Verdict databases_are_encrypted(const Stack& stack) {
  return none(stack.plan, creates("aws_db_instance"), with("storage_encrypted", off()));
}

inline Verdict databases_are_protected(const Stack& stack) {
  return none(stack.plan, creates("aws_db_instance"), with("deletion_protection", off()));
}

inline Verdict databases_are_private(const Stack& stack) {
  // The default is private, so only a set argument counts.
  return none(stack.plan, creates("aws_db_instance"),
              with("publicly_accessible", all_of(anything(), true)));
}

inline Verdict buckets_are_private(const Stack& stack) {
  return each_has(stack.plan, creates("aws_s3_bucket"),
                  creates("aws_s3_bucket_public_access_block"), {"bucket"},
                  with("block_public_acls", true), with("block_public_policy", true));
}

inline Verdict everything_has_an_owner(const Stack& stack) {
  // The provider gives its default tags to every resource.
  if (Verdict by_default = all(stack.document, providers("aws"), with("default_tags.tags.Owner")))
    return by_default;
  return all(stack.plan, creates("aws_*").having("tags"), with("tags.Owner"));
}

inline Verdict instances_require_tokens(const Stack& stack) {
  return none(stack.plan, creates("aws_instance"),
              with("metadata_options.http_tokens", one_of(absent(), "optional")));
}

inline Verdict images_are_our_own(const Stack& stack) {
  return none(stack.plan, data_sources("aws_ami"),
              with("owners", one_of(absent(), contains(not_("self")))));
}

}  // namespace guards
