// SPDX-License-Identifier: BSL-1.0
// Ten guards for AWS stacks. They run on an offline plan, so they need no credentials.
#pragma once

#include <tfpp/plan.hpp>
#include <tfpp/plan/aws_iam.hpp>

#include <string>

namespace guards {

using namespace tfpp;
using namespace tfpp::testing;

/// Plans a stack with the policies, ids and tags that the provider would compute.
inline Plan plan_of(const Document& stack, const Schemas& schemas) {
  const auto identity = [](const MockedInstance& it) {
    return Object{{"id", it.address}, {"arn", "arn:mock:" + it.address}};
  };
  const ValueReader defaults = stack.at("provider.aws").block("default_tags").get("tags");
  const auto all_tags = [&](const MockedInstance& it) {
    if (it.unknown["tags"]) return Object();
    Object tags;
    for (const ValueReader& source : {defaults, it.arguments["tags"]})
      for (const ObjectMember& tag : source.members()) tags.set(tag.name, tag.value.to_value());
    return Object{{"tags_all", tags}};
  };
  const Mocks mocks =
      with_iam_policy_documents().resource("aws_*", identity).resource("aws_*", all_tags);
  return plan_offline(stack, {.schemas = &schemas, .mocks = mocks});
}

/// Matches a policy with an `Allow` statement whose `member` matches.
inline Matcher allows(const std::string& member, const Matcher& value) {
  const Matcher statement = superset({{"Effect", "Allow"}, {member, value}});
  return json_text(superset({{"Statement", is_or_contains(statement)}}));
}

/// Matches an argument that is off, or that is left to the provider's default.
inline Matcher off() { return one_of(absent(), false); }

inline Verdict no_wildcard_actions(const Plan& plan) {
  return none(plan, creates("aws_iam_*").having("policy"),
              with("policy", allows("Action", is_or_contains(regex(R"(\*$)")))));
}

inline Verdict no_role_trusts_everyone(const Plan& plan) {
  const Matcher everyone = one_of("*", superset({{"AWS", is_or_contains("*")}}));
  return none(plan, creates("aws_iam_role"),
              with("assume_role_policy", allows("Principal", everyone)));
}

inline Verdict ssh_is_closed(const Plan& plan) {
  // A rule for all protocols has no ports, or the port -1.
  return none(plan, creates("aws_vpc_security_group_ingress_rule"), with("cidr_ipv4", "0.0.0.0/0"),
              with("from_port", one_of(absent(), at_most(22))),
              with("to_port", one_of(absent(), -1, at_least(22))));
}

inline Verdict databases_are_encrypted(const Plan& plan) {
  return none(plan, creates("aws_db_instance"), with("storage_encrypted", off()));
}

inline Verdict databases_are_protected(const Plan& plan) {
  return none(plan, creates("aws_db_instance"), with("deletion_protection", off()));
}

inline Verdict databases_are_private(const Plan& plan) {
  // The default is private, so only a set argument counts.
  return none(plan, creates("aws_db_instance"),
              with("publicly_accessible", all_of(anything(), true)));
}

inline Verdict buckets_are_private(const Plan& plan) {
  return each_has(plan, creates("aws_s3_bucket"), creates("aws_s3_bucket_public_access_block"),
                  {"bucket"}, with("block_public_acls", true), with("block_public_policy", true));
}

inline Verdict everything_has_an_owner(const Plan& plan) {
  return all(plan, creates("aws_*").having("tags_all"), with("tags_all.Owner"));
}

inline Verdict instances_require_tokens(const Plan& plan) {
  return none(plan, creates("aws_instance"),
              with("metadata_options.http_tokens", one_of(absent(), "optional")));
}

inline Verdict images_are_our_own(const Plan& plan) {
  return none(plan, data_sources("aws_ami"),
              with("owners", one_of(absent(), contains(not_("self")))));
}

}  // namespace guards
