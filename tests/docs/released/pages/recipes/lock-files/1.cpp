#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  Project project;
  for (const char* name : {"dev", "prod"}) {
    Root root(name);
    root.add(Terraform().required_provider("random", {.source = "hashicorp/random", .version = "~> 3.7"}));
    root.add(Resource("random_pet", "name"));
    project.add(root);
  }
  std::cout << project.save("out");
}
