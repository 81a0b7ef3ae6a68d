#include <tfpp/diff.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
#include <string>
using namespace tfpp;

struct Environment {
  std::string name;
  std::string size;
};

Root root_of(const Environment& env) {
  Root root(env.name);
  root.backend("s3", {{"bucket", "acme-states"}, {"key", env.name}, {"region", "eu-west-1"}});
  root.add(Resource("aws_instance", "web").set("ami", "ami-1").set("instance_type", env.size));
  return root;
}

int main() {
  Project project;
  project.add(root_of({"dev", "t3.micro"}), root_of({"prod", "m5.large"}));

  const Diagnostics found = check(project);
  std::cerr << found;
  if (found.has_errors()) return 1;
  std::cout << project.save("out");
if (std::getenv("BLOCK_3")) {
std::cout << diff(project.root("dev"), project.root("prod"));
} else if (std::getenv("BLOCK_5")) {
LocalModule queue("modules/queue");
queue.add(Variable("name"), Resource("aws_sqs_queue", "main").set("name", var("name")));

Root jobs("jobs");
jobs.add(jobs.call("mail", queue).set("name", "mail"));
project.add(queue, jobs);
std::cout << to_hcl(jobs.document());
} else if (std::getenv("BLOCK_7")) {
Root network("network");
const auto vpc = Resource("aws_vpc", "main").set("cidr_block", "10.0.0.0/16");
network.add(vpc, Output("vpc_id").value(vpc.attr("id")));

Root app("app");
app.add(Resource("aws_subnet", "a").set("vpc_id", app.read(network).attr("vpc_id")));

const Project both = Project().add(app, network);
std::cout << both.save("stacks");
for (const std::string& root : both.in_order()) std::cout << "apply " << root << '\n';
} else if (std::getenv("BLOCK_9")) {
Root site("site");
site.document("variables.tf").add(Variable("name"));
site.values({{"name", "shop"}});
site.file("motd.tftpl", "Welcome to ${name}!\n");
std::cout << project.add(site).save("out");
} else if (std::getenv("BLOCK_11")) {
const Project changed = Project().add(root_of({"dev", "t3.small"}), root_of({"prod", "m5.large"}));
std::cout << changed.is_current("out") << '\n';
}
}
