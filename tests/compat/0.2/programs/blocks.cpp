// SPDX-License-Identifier: BSL-1.0
#include <tfpp/blocks/action.hpp>
#include <tfpp/blocks/block.hpp>
#include <tfpp/blocks/changes.hpp>
#include <tfpp/blocks/check.hpp>
#include <tfpp/blocks/lifecycle.hpp>
#include <tfpp/blocks/locals.hpp>
#include <tfpp/blocks/meta_arguments.hpp>
#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/output.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/provisioner.hpp>
#include <tfpp/blocks/resource.hpp>
#include <tfpp/blocks/terraform.hpp>
#include <tfpp/blocks/variable.hpp>
#include <tfpp/body.hpp>
#include <tfpp/document.hpp>
#include <tfpp/save.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/type.hpp>
#include <iostream>
#include <string>

namespace blocks_program {

using namespace tfpp;

int run() {
  const auto west = Provider("aws").alias("west").set("region", "us-west-2");
  const auto size = Variable("size").type(types::number).default_value(2);
  const auto image = Data("aws_ami", "base").set("most_recent", true);
  Body disk;
  disk.set("volume_size", 8);
  const auto web = Resource("aws_instance", "web")
                       .count(size)
                       .provider(west)
                       .depends_on(image)
                       .block("root_block_device", disk)
                       .lifecycle(Lifecycle().create_before_destroy(true))
                       .connection(Connection().host("10.0.0.1"))
                       .provisioner(Provisioner("local-exec").set("command", "date").when(When::destroy));
  Document doc;
  doc.add(Terraform().required_version(">= 1.14"), west, size, image, web, Locals({{"up", true}}));
  doc.add(Ephemeral("random_password", "db").set("length", 16), Module("net").source("./net"));
  doc.add(Action("aws_lambda_invoke", "notify").config({{"function_name", "notify"}}));
  doc.add(Moved("aws_instance.old", web), Removed("aws_instance.gone").destroy(false), Import(web[0]).id("i-123"));
  doc.add(Check("health").assert_(local("up"), "Site is down."), Output("id").value(web[0].attr("id")));
  doc.add(Block("output", {"plain"}).set("value", 1));
  doc.save("main.tf.json");
  return 0;
}

}  // namespace blocks_program
