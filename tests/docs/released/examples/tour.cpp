// SPDX-License-Identifier: BSL-1.0
// Generates a root module and a local module, loads them back, and finds a misspelled argument.
// `./dev tour` runs this program. It needs no Terraform.
//
//     tour [OUTDIR [SCHEMAS]]     writes OUTDIR/main.tf.json and OUTDIR/subnet/main.tf
#include <tfpp/check.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <filesystem>
#include <iostream>
#include <string>

using namespace tfpp;

namespace {

Document subnet_module() {
  const Variable vpc_id("vpc_id");
  const Variable cidr("cidr");
  const auto subnet = Resource("aws_subnet", "this")
                          .comment("Has no route to the internet.")
                          .set("vpc_id", vpc_id)
                          .set("cidr_block", cidr);
  return Document().add(vpc_id, cidr, subnet, Output("id").value(subnet.attr("id")));
}

Document root_module() {
  const auto vpc = Resource("aws_vpc", "main")
                       .comment("Holds all of the shop's servers.")
                       .set("cidr_block", "10.0.0.0/16");
  const auto subnet = Module("private")
                          .source("./subnet")
                          .set("vpc_id", vpc.attr("id"))
                          .set("cidr", fn::cidrsubnet(vpc.attr("cidr_block"), 8, 1));
  Document doc;
  doc.add(Terraform().required_provider("aws", {.source = "hashicorp/aws", .version = "~> 6.0"}));
  doc.add(Provider("aws").set("region", "eu-west-1"), vpc);
  doc.add(subnet, Output("subnet_id").value(subnet.attr("id")));
  return doc;
}

/// Loads a saved file, and returns true if it means the same as the document.
bool loads_back(const Document& doc, const std::string& folder, const std::string& name) {
  const Loaded loaded = load_file(folder + "/" + name);
  std::cerr << loaded.diagnostics();
  if (!loaded) return false;
  const Difference changes = diff(doc, *loaded);
  std::cout << name << (changes.empty() ? " equals what was built\n" : " differs:\n");
  if (!changes.empty()) std::cout << changes;
  return changes.empty();
}

}  // namespace

int main(int argc, char** argv) {
  const std::string folder = argc > 1 ? argv[1] : ".";
  // An excerpt of what `terraform providers schema -json` prints.
  const LoadedSchemas aws = load_schemas(argc > 2 ? argv[2] : "examples/typed/aws.json");
  std::cerr << aws.diagnostics();
  if (!aws) return 1;

  const Document root = root_module();
  const Document subnet = subnet_module();
  std::filesystem::create_directories(folder + "/subnet");
  root.save(folder + "/main.tf.json");
  subnet.save(folder + "/subnet/main.tf");
  std::cout << "== Generate main.tf.json\n" << to_json(root);
  std::cout << "\n== Generate its module subnet/main.tf, in native syntax\n" << to_hcl(subnet);

  std::cout << "\n== Load the files back and verify them\n";
  if (!loads_back(root, folder, "main.tf.json") || !loads_back(subnet, folder, "subnet/main.tf"))
    return 1;
  const Diagnostics found = check(load_directory(folder), {.schemas = &*aws});
  std::cerr << found;
  if (found.has_errors()) return 1;
  std::cout << "the references, the module call and the provider's arguments are valid\n";

  std::cout << "\n== Find a misspelled argument at its C++ line\n";
  const auto logs = Resource("aws_s3_bucket", "logs").set("bucket_prefx", "shop-logs-");
  const Diagnostics mistakes = check(Document().add(logs), {.schemas = &*aws});
  std::cout << mistakes;
  // This mistake is deliberate, so the tour fails if it goes unnoticed.
  return mistakes.has_errors() ? 0 : 1;
}
