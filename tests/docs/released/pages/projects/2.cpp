#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <filesystem>
#include <fstream>
#include <iostream>
using namespace tfpp;

Project infrastructure(const Document& alarms) {
  return Project().laid_over("infra").add(Root("prod").file("alarms.tf", alarms));
}

Resource alarm(std::string_view name) {
  return Resource("terraform_data", name).set("input", resource("aws_sqs_queue", "jobs").attr("name"));
}

int main() {
  std::filesystem::create_directories("infra/prod");
  std::ofstream("infra/prod/main.tf") << R"(resource "aws_sqs_queue" "jobs" { name = "jobs" })";

  const Project project = infrastructure(Document().add(alarm("backlog")));
  const Diagnostics found = check(project);
  std::cerr << found;
  if (found.has_errors()) return 1;
  std::cout << project.save("infra");
if (std::getenv("BLOCK_15")) {
std::ofstream("infra/prod/main.tf") << "# The queue is in alarms.tf now.\n";
const auto queue = Resource("aws_sqs_queue", "jobs").set("name", "jobs");
std::cout << infrastructure(Document().add(queue, alarm("backlog"))).save("infra");
} else if (std::getenv("BLOCK_17")) {
Project().laid_over("ours").add(Root("prod").file("outputs.tf", Document().add(Output("port").value(80)))).save("ours");
std::cout << Project().laid_over("ours").hand_back("prod/outputs.tf").save("ours");
} else if (std::getenv("BLOCK_19")) {
const auto pinned = [](const char* version) {
  return Project().laid_over("pinned").add(
      Root(".").file("versions.tf", Document().add(Terraform().required_version(version))));
};
pinned(">= 1.5").save("pinned");
std::ofstream("pinned/versions.tf") << R"(terraform { required_version = ">= 1.9" })";
try {
  pinned(">= 1.5").save("pinned");
} catch (const Error& error) {
  std::cout << error.what() << '\n';
}
std::cout << pinned(">= 1.9").save("pinned");
}
}
