// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <boost/json.hpp>

#include <cstddef>
#include <string>

namespace bench {

/// Returns 5,000 small resources of five types, as compact JSON. Most strings hold a reference, a
/// call or a conditional, and the blocks use `count`, `lifecycle` and `depends_on`.
inline std::string workload_mixed() {
  using boost::json::array;
  using boost::json::object;
  object subnets;
  object instances;
  object queues;
  object records;
  object roles;
  for (std::size_t i = 0; i < 1'000; ++i) {
    const std::string n = std::to_string(i);
    subnets["net_" + n] = {{"count", "${length(var.zones)}"},
                           {"vpc_id", "${aws_vpc.main.id}"},
                           {"cidr_block", "${cidrsubnet(var.cidr, 8, count.index + " + n + ")}"},
                           {"availability_zone", "${var.zones[count.index]}"},
                           {"map_public_ip_on_launch", i % 2 == 0}};
    instances["web_" + n] = {
        {"ami", "${data.aws_ami.ubuntu.id}"},
        {"instance_type", R"(${var.env == "prod" ? "m5.large" : "t3.micro"})"},
        {"subnet_id", "${aws_subnet.net_" + n + "[0].id}"},
        {"tags", object{{"Name", "${var.prefix}-web-" + n}, {"Team", "platform"}}},
        {"lifecycle", object{{"create_before_destroy", true}, {"ignore_changes", array{"ami"}}}}};
    queues["jobs_" + n] = {{"count", "${var.has_queues ? 1 : 0}"},
                           {"name", "${var.prefix}-jobs-" + n},
                           {"delay_seconds", i % 900},
                           {"tags", "${merge(local.tags, var.queue_tags)}"}};
    records["dns_" + n] = {{"zone_id", "${aws_route53_zone.main.zone_id}"},
                           {"name", "web-" + n + ".${var.domain}"},
                           {"type", "A"},
                           {"ttl", 300},
                           {"records", array{"${aws_instance.web_" + n + ".private_ip}"}},
                           {"depends_on", array{"aws_instance.web_" + n}}};
    roles["role_" + n] = {{"name", "${lower(var.prefix)}-role-" + n},
                          {"assume_role_policy", "${data.aws_iam_policy_document.assume.json}"},
                          {"depends_on", array{"aws_sqs_queue.jobs_" + n}},
                          {"lifecycle", object{{"prevent_destroy", true}}}};
  }
  return boost::json::serialize(object{{"resource", object{{"aws_subnet", subnets},
                                                           {"aws_instance", instances},
                                                           {"aws_sqs_queue", queues},
                                                           {"aws_route53_record", records},
                                                           {"aws_iam_role", roles}}}});
}

}  // namespace bench
