#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  const auto env = Variable("env")
                       .description("The environment to deploy.")
                       .type(types::string)
                       .default_("dev")
                       .validation(fn::contains(List{"dev", "prod"}, var("env")), "Choose dev or prod.");
  const auto url = Output("url").value(tmpl("https://{}.example.com", env));
  std::cout << to_hcl(Document().add(env, url));
if (std::getenv("BLOCK_3")) {
const auto server = types::object({{"size", types::string}, {"port", types::optional(types::number, 80)}});
std::cout << to_hcl(Document().add(Variable("servers").type(types::map(server)).nullable(false)));
} else if (std::getenv("BLOCK_5")) {
const VariableValues prod({{"env", "prod"}, {"zones", List{"a", "b"}}});
prod.save("prod.tfvars.json");
std::cout << to_json(prod);
} else if (std::getenv("BLOCK_7")) {
struct Inputs {
  std::string region;
  int replicas = 2;
};
std::cout << to_hcl(Document().add(variables_of<Inputs>()));
VariableValues::from(Inputs{.region = "eu-west-1"}).save("dev.tfvars.json");
} else if (std::getenv("BLOCK_9")) {
const auto password = Variable("db_password").type(types::string).sensitive();
const auto db = Resource("aws_db_instance", "main").set("instance_class", "db.t3.micro").set("password", password);
const auto login = Output("login").value(tmpl("admin:{}", password)).sensitive();
std::cout << to_hcl(Document().add(password, db, login));
} else if (std::getenv("BLOCK_11")) {
const auto secret = Ephemeral("aws_secretsmanager_secret_version", "db").set("secret_id", "shop/db");
const auto db = Resource("aws_db_instance", "main")
                    .set("instance_class", "db.t3.micro")
                    .set("password_wo", secret.attr("secret_string"))
                    .set("password_wo_version", 1);
std::cout << to_hcl(Document().add(secret, db));
}
}
