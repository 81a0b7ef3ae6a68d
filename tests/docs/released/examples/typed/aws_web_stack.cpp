// SPDX-License-Identifier: BSL-1.0
// Generates infrastructure: web servers on AWS, with a root for each environment and a local module
// that they share. The compiler checks the arguments, because the classes in `infra` are generated
// from the provider's schema. aws.json is an excerpt of that schema. In your CMakeLists.txt:
//
//     tfpp_generate(infra SCHEMA aws.json VERSION "~> 6.0")
//     target_link_libraries(aws_web_stack PRIVATE infra tfpp::compiled)
//
//     aws_web_stack [OUTDIR]     writes OUTDIR/dev, OUTDIR/prod and OUTDIR/modules/network
#include <tfpp/built_in.hpp>
#include <tfpp/project.hpp>

#include <infra/aws.hpp>
#include <infra/providers.hpp>

#include <iostream>
#include <string>
#include <vector>

using namespace tfpp;
namespace aws = infra::aws;

namespace {

/// What differs between environments. C++ decides it, so the files contain no conditions.
struct Environment {
  std::string name;
  std::string cidr;
  std::vector<std::string> zones;
  int servers = 1;
  std::string instance_type = "t3.micro";
};

/// Returns the blocks of a module: a VPC with one subnet in each zone.
Document network() {
  const auto cidr = Variable("cidr").type(types::string);
  const auto zones = Variable("zones").type(types::list(types::string));
  const auto vpc = aws::Vpc("main").cidr_block(cidr).enable_dns_hostnames(true);
  // Required arguments go to the constructor, and optional ones have setters. Without a value,
  // `vpc.id()` is a reference.
  const auto subnet = aws::Subnet("private", {.vpc_id = vpc.id()})
                          .count(fn::length(zones))
                          .availability_zone(zones.ref()[count::index])
                          .cidr_block(fn::cidrsubnet(cidr, 8, count::index));
  return Document().add(cidr, zones, vpc, subnet, Output("vpc_id").value(vpc.id()),
                        Output("subnet_ids").value(subnet.splat().id()));
}

/// Returns the servers of one environment, in the network that `net` creates.
Document web_servers(const Environment& env, const Module& net) {
  Document doc;
  const auto group = aws::SecurityGroup("web").name_prefix("web-").vpc_id(net.attr("vpc_id"));
  doc.add(group);
  for (const int port : {80, 443}) {
    doc.add(
        aws::VpcSecurityGroupIngressRule("port_" + std::to_string(port),
                                         {.ip_protocol = "tcp", .security_group_id = group.id()})
            .cidr_ipv4(env.cidr)
            .from_port(port)
            .to_port(port));
  }

  // A nested block takes a function that fills it, or its class.
  const auto image =
      aws::data::Ami("debian")
          .most_recent(true)
          .owners(List{"136693071363"})
          .filter([](auto& filter) { filter.name("name").values(List{"debian-12-amd64-*"}); });
  const auto web =
      aws::Instance("web")
          .comment("Spread evenly over the zones.")
          .count(env.servers)
          .ami(image.id())
          .instance_type(env.instance_type)
          .subnet_id(fn::element(net.attr("subnet_ids"), count::index))
          .vpc_security_group_ids(List{group.id()})
          // A C++ string is literal, so the shell gets this `${...}`. `tmpl` inserts expressions.
          .user_data("#!/bin/bash\necho \"I am ${HOSTNAME}\" >/etc/motd\n")
          .tags({{"Name", tmpl("{}-web-{}", env.name, count::index)}})
          .root_block_device(aws::Instance::RootBlockDevice().volume_type("gp3").encrypted(true))
          .lifecycle(Lifecycle().ignore_changes({aws::Instance::names::ami}));
  doc.add(image, web, Output("addresses").value(web.splat().private_ip()));
  return doc;
}

Project infrastructure(const std::vector<Environment>& environments) {
  LocalModule network_module("modules/network");
  network_module.add(network());

  Project project;
  project.add(network_module);
  for (const Environment& env : environments) {
    // Each root is a directory with a state of its own.
    Root root(env.name);
    root.backend(built_in::backend::S3()
                     .bucket("acme-states")
                     .key(env.name + ".tfstate")
                     .region("eu-west-1"));
    const Module net =
        root.call("network", network_module).set("cidr", env.cidr).set("zones", env.zones);
    root.add(aws::Provider().region("eu-west-1"), net);
    root.add(web_servers(env, net));
    project.add(root);
  }
  // Adds `required_providers`, with the version that the classes were generated for.
  infra::require_used_providers(project);
  return project;
}

}  // namespace

int main(int argc, char** argv) {
  try {
    const Project project = infrastructure({
        {.name = "dev", .cidr = "10.1.0.0/16", .zones = {"eu-west-1a"}},
        {.name = "prod",
         .cidr = "10.2.0.0/16",
         .zones = {"eu-west-1a", "eu-west-1b"},
         .servers = 4,
         .instance_type = "m7i.large"},
    });

    // Finds wrong references, wrong module calls and shared states, each at its C++ line.
    const Diagnostics found = check(project);
    std::cerr << found;
    if (found.has_errors()) return 1;

    // Also removes the files of an environment that is gone.
    std::cout << project.save(argc > 1 ? argv[1] : ".");
  } catch (const Error& error) {
    std::cerr << error.what() << '\n';
    return 1;
  }
}
