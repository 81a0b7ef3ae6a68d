#include <tfpp/tfpp.hpp>

int main() {
  using namespace tfpp;
  const auto versions = Terraform().required_provider("aws", {.source = "hashicorp/aws", .version = "~> 6.0"});
  const auto aws = Provider("aws").set("region", "eu-west-1");
  const auto image = Data("aws_ami", "web").set("owners", List{"self"}).set("name_regex", "shop-web");
  const auto token = Variable("web_token").type(types::string).sensitive();
  const auto server = Resource("aws_instance", "web")
                          .set("ami", image.attr("id"))
                          .set("instance_type", "t3.micro")
                          .set("user_data", tmpl("TOKEN={}", token))
                          .block("root_block_device", {{"volume_size", 20}});
  Document().add(versions, aws, image, token, server).save("main.tf.json");
}
