#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>

#include <iostream>
#include <string>

using namespace tfpp;

void report(const std::string& before, const std::string& after) {
  std::cout << diff(load(before, {.name = "a.tf"}).value(), load(after, {.name = "b.tf"}).value());
}

int main() {
  // Each example goes here.
if (std::getenv("BLOCK_2")) {
report(R"(resource "terraform_data" "a" { input = 1 }
          resource "terraform_data" "b" { input = 2 })",
       R"(resource "terraform_data" "x" { input = 1 }
          resource "terraform_data" "y" { input = 3 }
          variable "size" { default = 8 })");
} else if (std::getenv("BLOCK_4")) {
const auto blocks = [](const std::string& color, const std::string& release) {
  std::string text;
  for (const char letter : std::string("abcdefghij")) {
    text += std::string("resource terraform_data ") + letter + " {\n";
    text += "input = \"" + color + '-' + letter + "\"\n triggers_replace = " + release + "\n}\n";
  }
  return text;
};
report(blocks("blue", "41") + "resource terraform_data z { input = false }",
       blocks("green", "42") + "resource terraform_data z { input = true }");
} else if (std::getenv("BLOCK_6")) {
report(R"(locals { env = [{ name = "DEBUG", value = 1 }, { name = "PORT", value = 80 }] })",
       R"(locals { env = [{ name = "PORT", value = 8080 }] })");
} else if (std::getenv("BLOCK_8")) {
report(R"(# Runs at night.
          # Retries twice.
          output "flags" {
            value = "--listen=0.0.0.0:8080 --workers=16 --queue=orders --timeout=30s --log-format=json --metrics=on"
          })",
       R"(# Runs at night.
          # Retries once.
          output "flags" {
            value = "--listen=0.0.0.0:8080 --workers=16 --queue=orders --timeout=80s --log-format=json --metrics=on"
          })");
} else if (std::getenv("BLOCK_10")) {
report(R"(locals {
            limits = "{\"cpu\": 1, \"memory\": 512}"
            policy = "{\"Resource\": \"${var.arn}/*\"}"
            tags   = merge(var.tags, { Team = "shop" })
          })",
       R"(locals {
            limits = "{\"cpu\": 2, \"memory\": 512}"
            policy = jsonencode({ Resource = "${var.arn}/*" })
            tags   = merge(var.tags, { Team = "web" })
          })");
}
}
