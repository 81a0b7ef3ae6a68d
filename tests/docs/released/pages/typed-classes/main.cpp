#include <infra/aws/instance.hpp>
#include <infra/aws/subnet.hpp>
#include <infra/providers.hpp>

using namespace tfpp;
namespace aws = infra::aws;

#include <infra/aws/data/iam_policy_document.hpp>
#include <infra/aws/iam_role.hpp>

void add_role(Document& doc) {
  const auto trust = aws::data::IamPolicyDocument("trust").statement([](auto& it) {
    it.actions({"sts:AssumeRole"}).principals({.identifiers = {"ec2.amazonaws.com"}, .type = "Service"});
  });
  doc.add(trust, aws::IamRole("web", {.assume_role_policy = trust.json()}).name("web"));
}
#include <network/module.hpp>

void add_network(Document& doc) {
  const auto net = network::Module("net", {.cidr = "10.0.0.0/8", .owner = "web"})
                       .subnets("a", network::Module::Subnets({.bits = 4}).public_(true));
  doc.add(net, Output("first").value(net.ids()[0]));
}
#include <tfpp/built_in.hpp>

void share_state(Document& owner, Document& reader) {
  const auto state = built_in::backend::S3().bucket("states").key("net").region("eu-west-1");
  owner.add(Terraform().backend(state));
  const auto remote = built_in::remote_state("net", state);
  reader.add(remote, built_in::Data("vpc").input(remote.outputs().attr("vpc_id")));
}
int main() {
  const auto net = aws::Subnet("a", {.vpc_id = "vpc-1"});
  auto web = aws::Instance("web").subnet_id(net.id()).monitoring(true);
  web.root_block_device(aws::Instance::RootBlockDevice().volume_size(100));
  web.ebs_block_device([](auto& disk) { disk.device_name("/dev/sdb").comment("logs"); });
  Document doc;
  doc.add(net, web, Output("ip").value(web.public_ip()));
  infra::require_used_providers(doc);
  doc.save("main.tf.json");
  Document more, reader;
  add_role(more);
  add_network(more);
  share_state(more, reader);
  more.save("more.tf.json");
  reader.save("reader.tf.json");
}
