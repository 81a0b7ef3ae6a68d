#include <tfpp/backend_config.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
using namespace tfpp;

void show(const auto&... blocks) { std::cout << to_hcl(Document().add(blocks...)); }

int main() {
  auto web = Resource("aws_instance", "web").set("ami", "ami-1");
  const auto db = Resource("aws_instance", "db")
                      .comment("Holds the orders.")
                      .set("tags", {{"Name", "db"}})
                      .block("root_block_device", {{"volume_size", 100}})
                      .block("timeouts", {{"create", "20m"}});
  show(web, db);
if (std::getenv("BLOCK_3")) {
show(Resource("aws_s3_bucket_lifecycle_configuration", "logs")
         .set("bucket", "logs")
         .block("rule", Body{{"id", "expire"}, {"status", "Enabled"}}.block("expiration", {{"days", 30}})));
} else if (std::getenv("BLOCK_5")) {
const auto image = Data("aws_ami", "debian")
                       .set("most_recent", true)
                       .set("owners", List{"amazon"})
                       .block("filter", {{"name", "name"}, {"values", List{"debian-12-*"}}});
show(image, web.set("ami", image.attr("id")));
} else if (std::getenv("BLOCK_7")) {
const auto network = Data("terraform_remote_state", "network")
                         .set("backend", "s3")
                         .set("config", {{"bucket", "acme-states"}, {"key", "network"}, {"region", "eu-west-1"}});
show(network, web.set("subnet_id", network.attr("outputs").attr("subnet_id")));
} else if (std::getenv("BLOCK_9")) {
const auto env = Variable("env").type(types::string).default_("dev");
show(env, Locals({{"name", tmpl("shop-{}", env)}}), Output("name").value(local("name")));
} else if (std::getenv("BLOCK_11")) {
show(Terraform()
         .required_version(">= 1.10")
         .required_provider("aws", {.source = "hashicorp/aws", .version = "~> 6.0"})
         .backend("s3", {{"bucket", "acme-states"}, {"key", "shop"}, {"region", "eu-west-1"}, {"use_lockfile", true}}));
} else if (std::getenv("BLOCK_13")) {
const BackendConfig prod({{"bucket", "acme-states"}, {"key", "prod"}});
prod.save("prod.tfbackend");
std::cout << to_hcl(prod);
} else if (std::getenv("BLOCK_15")) {
show(Terraform().cloud(Cloud().organization("acme").workspaces({{"name", "shop"}})));
} else if (std::getenv("BLOCK_17")) {
const auto east = Provider("aws").set("region", "us-east-1").block("default_tags", {{"tags", {{"Team", "shop"}}}});
const auto west = Provider("aws").alias("west").set("region", "us-west-2");
show(east, west, web.provider(west));
} else if (std::getenv("BLOCK_19")) {
const auto vpc = Module("vpc").source("terraform-aws-modules/vpc/aws").version("~> 6.0").set("cidr", "10.0.0.0/16");
show(vpc, Output("first_subnet").value(vpc.attr("private_subnets")[0]));
} else if (std::getenv("BLOCK_21")) {
const auto queue = Resource("aws_sqs_queue", "all").for_each(List{"mail", "jobs"}).set("name", each::key);
web.count(cond(var("enabled"), 1, 0)).set("tags", {{"Name", tmpl("web-{}", count::index)}});
show(queue, web, Output("ids").value({{"mail", queue["mail"].attr("id")}, {"web", web.splat("id")}}));
} else if (std::getenv("BLOCK_23")) {
show(web.depends_on(db, module("vpc")));
} else if (std::getenv("BLOCK_25")) {
show(web.lifecycle(Lifecycle()
                       .create_before_destroy()
                       .ignore_changes({"ami", R"(tags["Name"])"})
                       .replace_triggered_by(db.attr("id"))),
     Resource("aws_s3_bucket", "logs").lifecycle(Lifecycle().prevent_destroy()));
} else if (std::getenv("BLOCK_27")) {
show(web.lifecycle(Lifecycle()
                       .precondition(var("env") != "", "Choose an environment.")
                       .postcondition(self.attr("public_ip") != "", "The server needs a public address.")),
     Check("running").assert_(web.attr("instance_state") == "running", "The server is down."));
} else if (std::getenv("BLOCK_29")) {
show(web.connection(Connection().host(self.attr("public_ip")).set("user", "admin"))
         .provisioner(Provisioner("remote-exec").set("inline", List{"sudo systemctl start shop"}))
         .provisioner(Provisioner("local-exec")
                          .when(When::destroy)
                          .on_failure(OnFailure::continue_)
                          .set("command", tmpl("./deregister {}", self.attr("id")))));
} else if (std::getenv("BLOCK_31")) {
show(Import(web).id("i-0123456789"), Moved("aws_instance.database", db), Removed("aws_instance.legacy").destroy(false));
} else if (std::getenv("BLOCK_33")) {
const auto notify = Action("acme_message", "notify").config({{"text", "The server is up."}});
show(notify, web.lifecycle(Lifecycle().action_trigger(ActionTrigger().events(ActionEvent::after_create).actions(notify))));
}
}
