// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "workload.hpp"

#include <cstddef>
#include <initializer_list>
#include <string_view>
#include <utility>

namespace bench {

/// Builds the workload as a JSON library's tree, as fast as possible: reserved capacity, emplaced
/// members and no temporary strings. `Tree` creates the library's objects and arrays.
template <class Tree>
class TreeBuilder {
 public:
  using Object = typename Tree::Object;
  using Array = typename Tree::Array;

  explicit TreeBuilder(Tree tree) : tree_(std::move(tree)) {}

  Object build(std::size_t n) {
    Object root = object(6);
    root.emplace("terraform", terraform());
    root.emplace("provider", provider());
    root.emplace("variable", variables(n / 10));
    root.emplace("module", modules(n / 100));
    root.emplace("resource", resources(n));
    root.emplace("output", outputs(n / 10));
    return root;
  }

 private:
  Object object(std::size_t size) const { return tree_.object(size); }

  Array array(std::size_t size) const { return tree_.array(size); }

  Array array(std::initializer_list<std::string_view> elements) const {
    Array out = array(elements.size());
    for (const std::string_view element : elements) out.emplace_back(element);
    return out;
  }

  Object terraform() {
    Object aws = object(2);
    aws.emplace("source", "hashicorp/aws");
    aws.emplace("version", "~> 5.0");
    Object random = object(2);
    random.emplace("source", "hashicorp/random");
    random.emplace("version", ">= 3.5.0, < 4.0.0");
    Object providers = object(2);
    providers.emplace("aws", std::move(aws));
    providers.emplace("random", std::move(random));
    Object s3 = object(5);
    s3.emplace("bucket", "bench-state");
    s3.emplace("key", "bench/terraform.tfstate");
    s3.emplace("region", "eu-central-1");
    s3.emplace("encrypt", true);
    s3.emplace("dynamodb_table", "bench-lock");
    Object backend = object(1);
    backend.emplace("s3", std::move(s3));
    Object block = object(3);
    block.emplace("required_version", ">= 1.5.0");
    block.emplace("required_providers", std::move(providers));
    block.emplace("backend", std::move(backend));
    return block;
  }

  Object provider() {
    Object first = object(1);
    first.emplace("region", "eu-central-1");
    Object tags = object(2);
    tags.emplace("ManagedBy", "bench");
    tags.emplace("Env", "${var.env}");
    Object default_tags = object(1);
    default_tags.emplace("tags", std::move(tags));
    Object second = object(3);
    second.emplace("alias", "replica");
    second.emplace("region", "us-east-1");
    second.emplace("default_tags", std::move(default_tags));
    Array blocks = array(2);
    blocks.emplace_back(std::move(first));
    blocks.emplace_back(std::move(second));
    Object providers = object(1);
    providers.emplace("aws", std::move(blocks));
    return providers;
  }

  Object variables(std::size_t count) {
    Object blocks = object(count);
    for (std::size_t k = 0; k < count; ++k) {
      Object block = object(4);
      if (k % 10 == 0) block.emplace("//", text_("variable ", k));
      block.emplace("type", variable_types[k % 4]);
      block.emplace("description", text_("Input variable ", k));
      if (k % 4 == 2) {
        block.emplace("default", k);
      } else if (k % 4 == 3) {
        Array list = array(2);
        list.emplace_back(text_("a-", k));
        list.emplace_back(text_("b-", k));
        block.emplace("default", std::move(list));
      } else {
        block.emplace("default", text_("value-", k));
      }
      blocks.emplace(k == 0 ? "env" : text_("v_", k), std::move(block));
    }
    return blocks;
  }

  Object modules(std::size_t count) {
    Object blocks = object(count);
    for (std::size_t m = 0; m < count; ++m) {
      Object block = object(7);
      if (m % 10 == 0) block.emplace("//", text_("module ", m));
      block.emplace("source", "./modules/service");
      Object providers = object(1);
      providers.emplace("aws", "aws.replica");
      block.emplace("providers", std::move(providers));
      block.emplace("name", text_("service-${var.env}-", m));
      block.emplace("replicas", 2 + m % 5);
      Array ids = array(2);
      ids.emplace_back(text_("${aws_instance.web_", 100 * m, ".id}"));
      ids.emplace_back(text_("${aws_instance.web_", 100 * m + 1, ".id}"));
      block.emplace("instance_ids", std::move(ids));
      Object labels = object(2);
      labels.emplace("team", text_("team-", m % 7));
      labels.emplace("tier", "backend");
      block.emplace("labels", std::move(labels));
      blocks.emplace(text_("mod_", m), std::move(block));
    }
    return blocks;
  }

  Object resources(std::size_t n) {
    Object instances = object(n / 10 * 5);
    Object security_groups = object(n / 10 * 3);
    Object policies = object(n / 10 * 2);
    for (std::size_t i = 0; i < n; ++i) {
      const Place at(i);
      if (at.is_instance()) {
        Object block = instance(at);
        instances.emplace(text_("web_", i), std::move(block));
      } else if (at.is_security_group()) {
        Object block = security_group(at);
        security_groups.emplace(text_("sg_", i), std::move(block));
      } else {
        Object block = policy(at);
        policies.emplace(text_("pol_", i), std::move(block));
      }
    }
    Object types = object(3);
    types.emplace("aws_instance", std::move(instances));
    types.emplace("aws_security_group", std::move(security_groups));
    types.emplace("aws_iam_policy", std::move(policies));
    return types;
  }

  void comment(Object& block, const Place& at) {
    if (at.has_comment())
      block.emplace("//", text_("resource ", at.index, " belongs to group ", at.group));
  }

  Object instance(const Place& at) {
    const std::size_t i = at.index;
    Object block = object(14);
    comment(block, at);
    block.emplace("ami", text_("ami-", id9(i)));
    block.emplace("instance_type", instance_types[i % 4]);
    block.emplace("availability_zone", availability_zones[i % 3]);
    block.emplace("subnet_id", text_("subnet-", id9(i % 64)));
    block.emplace("key_name", text_("name-${var.env}-", i));
    block.emplace("monitoring", i % 2 == 0);
    block.emplace("cpu_core_count", 1 + i % 8);
    block.emplace("user_data", esc(user_data(i)));
    block.emplace("vpc_security_group_ids",
                  array({text_("${aws_security_group.sg_", 10 * at.group + 5, ".id}")}));
    Object tags = object(4);
    tags.emplace("Name", text_("name-${var.env}-", i));
    tags.emplace("Env", "${var.env}");
    tags.emplace("Team", text_("team-", i % 7));
    tags.emplace("CostCenter", text_("cc-", 1000 + i % 97));
    block.emplace("tags", std::move(tags));
    Array devices = array(2);
    devices.emplace_back(ebs_block_device("/dev/sdf", 20 + i % 80, "gp3", true));
    devices.emplace_back(ebs_block_device("/dev/sdg", 100 + i % 400, "st1", false));
    block.emplace("ebs_block_device", std::move(devices));
    Object lifecycle = object(2);
    lifecycle.emplace("create_before_destroy", true);
    lifecycle.emplace("ignore_changes", array({"ami", "user_data"}));
    block.emplace("lifecycle", std::move(lifecycle));
    block.emplace("depends_on", array({text_("aws_iam_policy.pol_", 10 * at.group + 8)}));
    return block;
  }

  Object ebs_block_device(std::string_view name, std::size_t size, std::string_view type,
                          bool encrypted) {
    Object block = object(4);
    block.emplace("device_name", name);
    block.emplace("volume_size", size);
    block.emplace("volume_type", type);
    block.emplace("encrypted", encrypted);
    return block;
  }

  Object security_group(const Place& at) {
    const std::size_t i = at.index;
    Object block = object(8);
    comment(block, at);
    if (at.in_group == 7) block.emplace("provider", "aws.replica");
    block.emplace("name", text_("group-", i));
    block.emplace("description", text_("Security group ", i, " of group ", at.group));
    block.emplace("vpc_id", text_("vpc-", id9(i % 16)));
    Array rules = array(ingress_rules.size());
    for (std::size_t p = 0; p < ingress_rules.size(); ++p) rules.emplace_back(ingress(i, p));
    Object dynamic = object(2);
    dynamic.emplace("ingress", std::move(rules));
    Object egress = object(5);
    egress.emplace("description", "all out");
    egress.emplace("from_port", 0);
    egress.emplace("to_port", 0);
    egress.emplace("protocol", "-1");
    egress.emplace("cidr_blocks", array({"0.0.0.0/0"}));
    dynamic.emplace("egress", once(std::move(egress)));
    block.emplace("dynamic", std::move(dynamic));
    Object tags = object(2);
    tags.emplace("Name", text_("sg-${var.env}-", i));
    tags.emplace("Team", text_("team-", i % 7));
    block.emplace("tags", std::move(tags));
    return block;
  }

  Object ingress(std::size_t i, std::size_t p) {
    const IngressRule& rule = ingress_rules[p];
    Object block = object(5);
    block.emplace("description", text_(rule.description, " ", i));
    block.emplace("from_port", rule.port);
    block.emplace("to_port", rule.port);
    block.emplace("protocol", "tcp");
    Array blocks = array(2);
    blocks.emplace_back(text_("10.", (i + p) % 256, ".0.0/16"));
    blocks.emplace_back(text_("172.16.", (i + p) % 256, ".0/24"));
    block.emplace("cidr_blocks", std::move(blocks));
    return once(std::move(block));
  }

  /// A rule that lacks members must be a `dynamic` block.
  Object once(Object rule) {
    Array elements = array(1);
    elements.emplace_back(0);
    Object block = object(3);
    block.emplace("for_each", std::move(elements));
    block.emplace("iterator", "tfpp_once");
    block.emplace("content", std::move(rule));
    return block;
  }

  Object policy(const Place& at) {
    const std::size_t i = at.index;
    Object block = object(6);
    comment(block, at);
    block.emplace("name", text_("policy-", i));
    block.emplace("path", "/bench/");
    block.emplace("description", text_("Policy ", i, ": read bucket-", i));
    block.emplace("policy", esc(policy_document(i)));
    Object tags = object(2);
    tags.emplace("Name", text_("policy-${var.env}-", i));
    tags.emplace("Team", text_("team-", i % 7));
    block.emplace("tags", std::move(tags));
    return block;
  }

  Object outputs(std::size_t count) {
    Object blocks = object(count);
    for (std::size_t k = 0; k < count; ++k) {
      Object block = object(4);
      if (k % 10 == 0) block.emplace("//", text_("output ", k));
      block.emplace("description", text_("Identifier of web_", 10 * k));
      block.emplace("value", text_("${aws_instance.web_", 10 * k, ".id}"));
      block.emplace("sensitive", k % 5 == 0);
      blocks.emplace(text_("out_", k), std::move(block));
    }
    return blocks;
  }

  Tree tree_;
  Text text_;
};

}  // namespace bench
