// SPDX-License-Identifier: BSL-1.0
// Ten guards for AWS stacks. They run on an offline plan, so they need no credentials.
//
//     BOOST_TEST(guards::ssh_is_closed(guards::planned(load_directory("prod"), schemas)));
#pragma once

#include "planned.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/testing.hpp>

#include <set>
#include <string>
#include <vector>

namespace guards {

/// Passes if all `parts` of a `rule` pass. Otherwise it shows those that fail, or else those that
/// cannot tell.
inline Verdict require(const std::string& rule, const std::vector<Verdict>& parts) {
  std::string failures;
  std::string doubts;
  for (const Verdict& part : parts) {
    std::string& text = part.undecided() ? doubts : failures;
    if (!part.passed() && !text.contains(part.message())) text += "\n" + part.message();
  }
  if (!failures.empty()) return {false, "expected that " + rule + failures};
  const std::string advice =
      "\nPass the account to planned, as in Deployment{.account = \"123456789012\"}. For a "
      "provider "
      "with other credentials, mock the data source.";
  if (doubts.contains("aws_caller_identity") && !doubts.ends_with(advice)) doubts += advice;
  return doubts.empty() ? Verdict(true, rule)
                        : Verdict::cannot_tell("cannot tell whether " + rule + doubts);
}

/// Objects that may break a rule.
struct Exemption {
  /// An address, or a pattern as for `creates`.
  std::string address;
  std::string reason;
};

/// Runs a guard without the exempt objects. It fails if an exemption has no reason or matches
/// nothing, so that the list cannot outlive its objects.
///
///     with_exemptions(ssh_is_closed, stack, {{"aws_security_group.bastion", "It is the way in."}})
inline Verdict with_exemptions(Verdict (*guard)(const Stack&), Stack stack,
                               const std::vector<Exemption>& exemptions) {
  std::string mistakes;
  for (const auto& [address, reason] : exemptions) {
    for (auto& root : stack.roots) exempt(root.second, address);
    if (exempt(stack.plan, address) == 0 && stack.plan)
      mistakes += "\nthe exemption of " + address + " matches nothing; correct or remove it";
    if (reason.empty()) mistakes += "\nthe exemption of " + address + " needs a reason";
  }
  Verdict verdict = guard(stack);
  if (mistakes.empty()) return verdict;
  return {false, verdict.passed() ? mistakes.substr(1) : verdict.message() + mistakes};
}

/// Runs a guard on each root by itself, for a rule in which one block covers its whole root.
inline Verdict in_each_root(const Stack& stack, Verdict (*guard)(const Plan&)) {
  if (stack.roots.empty()) return guard(stack.plan);
  std::vector<Verdict> parts;
  for (const auto& [root, plan] : stack.roots) {
    const Verdict own = guard(plan);
    const std::string message = "in " + root + ": " + own.message();
    parts.push_back(own.undecided() ? Verdict::cannot_tell(message)
                                    : Verdict(own.passed(), message));
  }
  return require("each root follows the rule", parts);
}

/// Matches a policy with an `Allow` statement whose `member` matches.
inline Matcher allows(const std::string& member, const Matcher& value) {
  const Matcher statement = superset({{"Effect", "Allow"}, {member, value}});
  return json_text(superset({{"Statement", is_or_contains(statement)}}));
}

/// Matches an argument that is off, or that is left to the provider's default.
inline Matcher off() { return one_of(absent(), false); }

/// Matches an argument that is set, and not left to the provider, if its value matches.
inline Matcher set_to(const Matcher& value) { return all_of(anything(), value); }

/// Matches a policy that allows an action with a `*`, or all actions but some.
inline Matcher too_wide() {
  return one_of(allows("Action", is_or_contains(substring("*"))), allows("NotAction", anything()));
}

/// Covers the managed and inline policies of roles, users, groups and permission sets.
/// It does not cover attached policies of AWS, or those of buckets, keys and other resources.
inline Verdict no_wildcard_actions(const Stack& stack) {
  return require(
      "no policy allows an action with a *, or has a NotAction",
      {none(stack.plan, creates("aws_iam_*").having("policy"), with("policy", too_wide())),
       none(stack.plan, creates("aws_iam_role"),
            with("inline_policy", contains(superset({{"policy", set_to(too_wide())}})))),
       none(stack.plan, creates("aws_ssoadmin_permission_set_inline_policy"),
            with("inline_policy", too_wide()))});
}

/// Covers a `*` as the principal of a role, even if a condition limits it.
/// It does not cover a federated principal that lacks a condition.
inline Verdict no_role_trusts_everyone(const Stack& stack) {
  const Matcher everyone = one_of("*", superset({{"AWS", is_or_contains("*")}}));
  return require("no role trusts everyone",
                 {none(stack.plan, creates("aws_iam_role"),
                       with("assume_role_policy", allows("Principal", everyone)))});
}

/// Covers inline rules and both rule resources, for IPv4 and IPv6, with TCP or all protocols.
/// It does not cover prefix lists, network ACLs, or ranges that only add up to the whole internet.
/// Nor does it cover the rules that AWS adds itself, as it opens port 22 for an EKS node group with
/// `remote_access` and no `source_security_group_ids`.
inline Verdict ssh_is_closed(const Stack& stack) {
  const Matcher internet = one_of("0.0.0.0/0", "::/0", "::0/0");
  const Matcher tcp = regex("(?i)^(tcp|6)$");
  const Matcher any_protocol = regex("(?i)^(-1|all)$");
  const auto opens_ssh = [&](const char* protocol, const char* source, const Matcher& range) {
    return one_of(superset({{source, range}, {protocol, any_protocol}}),
                  superset({{source, range},
                            {protocol, tcp},
                            {"from_port", one_of(absent(), at_most(22))},
                            {"to_port", one_of(absent(), -1, at_least(22))}}));
  };
  const Matcher older_rule = one_of(opens_ssh("protocol", "cidr_blocks", contains(internet)),
                                    opens_ssh("protocol", "ipv6_cidr_blocks", contains(internet)));
  const Matcher newer_rule = one_of(opens_ssh("ip_protocol", "cidr_ipv4", set_to(internet)),
                                    opens_ssh("ip_protocol", "cidr_ipv6", set_to(internet)));
  const Expectation inline_rule = with("ingress", set_to(contains(older_rule)));
  return require(
      "port 22 is closed to the internet",
      {none(stack.plan, creates("aws_security_group"), inline_rule),
       none(stack.plan, creates("aws_default_security_group"), inline_rule),
       none(stack.plan, creates("aws_security_group_rule"), with("type", "ingress"),
            with("", older_rule)),
       none(stack.plan, creates("aws_vpc_security_group_ingress_rule"), with("", newer_rule))});
}

/// Covers RDS instances and the clusters of Aurora, DocumentDB and Neptune. A replica may leave
/// encryption to its source. It does not cover Redshift, DynamoDB or caches.
inline Verdict databases_are_encrypted(const Stack& stack) {
  const Expectation plain = with("storage_encrypted", off());
  return require(
      "each database has storage_encrypted",
      {none(stack.plan,
            creates("aws_db_instance").where(with("replicate_source_db", one_of(absent(), ""))),
            plain),
       none(stack.plan, creates("aws_db_instance"), with("storage_encrypted", set_to(false))),
       none(stack.plan, creates("aws_rds_cluster"), plain),
       none(stack.plan, creates("aws_docdb_cluster"), plain),
       none(stack.plan, creates("aws_neptune_cluster"), plain)});
}

/// Covers RDS instances and the clusters of Aurora, DocumentDB and Neptune. It does not cover
/// DynamoDB, and it does not accept `prevent_destroy`, which stops only Terraform.
inline Verdict databases_are_protected(const Stack& stack) {
  std::vector<Verdict> parts;
  for (const char* type :
       {"aws_db_instance", "aws_rds_cluster", "aws_docdb_cluster", "aws_neptune_cluster"})
    parts.push_back(none(stack.plan, creates(type), with("deletion_protection", off())));
  return require("each database has deletion_protection", parts);
}

/// Covers the public addresses of RDS, Aurora, Neptune and Redshift, if the argument is set.
/// It does not cover security groups, or Redshift before version 6 of the provider, whose default
/// is public.
inline Verdict databases_are_private(const Stack& stack) {
  std::vector<Verdict> parts;
  for (const char* type : {"aws_db_instance", "aws_rds_cluster_instance",
                           "aws_neptune_cluster_instance", "aws_redshift_cluster"})
    parts.push_back(none(stack.plan, creates(type), with("publicly_accessible", set_to(true))));
  return require("no database is publicly_accessible", parts);
}

/// Requires a public access block for each bucket, or for its account in the same root. Two
/// provider configurations count as one account only if neither has credentials of its own. It does
/// not cover ACLs and policies that existed before the block, or access points.
inline Verdict buckets_are_private(const Stack& stack) {
  return in_each_root(stack, [](const Plan& plan) {
    const Expectation acls = with("block_public_acls", set_to(true));
    const Expectation policy = with("block_public_policy", set_to(true));
    const Expectation in_usual_account =
        with("", superset({{"assume_role", absent()},
                           {"assume_role_with_web_identity", absent()},
                           {"profile", absent()},
                           {"access_key", absent()}}));
    const auto account_of = [&](const ResourceChange& one) {
      const Verdict is_usual = has(plan, creates(one.address).where_provider(in_usual_account));
      return is_usual.passed() ? "" : one.provider;
    };
    std::set<std::string> closed;
    for (const ResourceChange& one : plan.changes)
      if (one.type == "aws_s3_account_public_access_block" &&
          has(plan, creates(one.address), acls, policy).passed())
        closed.insert(account_of(one));
    // With a single account, this also covers the buckets that the plan leaves out.
    if (!closed.empty() && (count_is(plan, providers("aws"), 1).passed() ||
                            all(plan, providers("aws"), in_usual_account).passed()))
      return Verdict(true, "the account has a public access block");
    Plan rest = plan;
    for (const ResourceChange& one : plan.changes)
      if (one.type == "aws_s3_bucket" && !closed.empty() && closed.contains(account_of(one)))
        exempt(rest, one.address);
    return each_has(rest, creates("aws_s3_bucket"), creates("aws_s3_bucket_public_access_block"),
                    {"bucket"}, acls, policy);
  });
}

/// Requires the tag `Owner` on every resource that has tags, or in the `default_tags` of its
/// provider configuration. It does not cover what AWS launches itself, such as volumes.
inline Verdict everything_has_an_owner(const Stack& stack) {
  const ChangeSelector without_default =
      creates("aws_*").having("tags").where_provider(without("default_tags.tags.Owner"));
  return require("each resource has the tag Owner, itself or in the default_tags of its provider",
                 {none(stack.plan, without_default, without("tags.Owner")),
                  // Default tags do not reach an Auto Scaling group.
                  none(stack.plan, creates("aws_autoscaling_group"),
                       with("tag", not_(contains(superset({{"key", "Owner"}})))))});
}

/// Covers instances, spot requests, launch templates and launch configurations that have a metadata
/// service. It does not accept the default of an account or an image in place of the argument.
inline Verdict instances_require_tokens(const Stack& stack) {
  const Expectation has_service = with("metadata_options.http_endpoint", not_(set_to("disabled")));
  const Expectation lax = with("metadata_options.http_tokens", one_of(absent(), "optional"));
  std::vector<Verdict> parts;
  for (const char* type : {"aws_launch_template", "aws_launch_configuration"})
    parts.push_back(none(stack.plan, creates(type), has_service, lax));
  // An instance may leave the setting to its template.
  for (const char* type : {"aws_instance", "aws_spot_instance_request"}) {
    parts.push_back(
        none(stack.plan, creates(type).where(without("launch_template")), has_service, lax));
    parts.push_back(none(stack.plan, creates(type), has_service,
                         with("metadata_options.http_tokens", set_to("optional"))));
  }
  return require("each instance has http_tokens = \"required\"", parts);
}

/// Covers searches for images, which must be limited to the own account.
/// It does not cover an image whose id is written out, or read from a parameter.
inline Verdict images_are_our_own(const Stack& stack) {
  const Matcher own = stack.account.empty() ? Matcher("self") : one_of("self", stack.account);
  const Expectation foreign = with("owners", one_of(absent(), contains(not_(own))));
  return require("each search for images has the owner \"self\", or the account of the Deployment",
                 {none(stack.plan, data_sources("aws_ami"), foreign),
                  none(stack.plan, data_sources("aws_ami_ids"), foreign)});
}

}  // namespace guards
