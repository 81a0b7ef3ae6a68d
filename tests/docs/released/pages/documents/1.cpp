#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <filesystem>
#include <fstream>
#include <iostream>
using namespace tfpp;

int main() {
  Document doc;
  doc.comment("Generated; do not edit.");
  doc.add(Resource("terraform_data", "script").set("input", "#!/bin/sh\necho ${HOME}\n"));
  doc.save("main.tf.json");
if (std::getenv("BLOCK_3")) {
std::cout << to_hcl(doc);
} else if (std::getenv("BLOCK_5")) {
const Object tags{{"Team", "shop"}, {"CostCenter", "online sales"}, {"ManagedBy", "tfpp"}};
std::cout << to_hcl(Document().add(Locals({{"tags", fn::merge(var("tags"), tags)}})), {.line_width = 60});
} else if (std::getenv("BLOCK_7")) {
std::filesystem::create_directories("infra");
doc.save("infra/scripts.tf");
Document().add(Output("command").value(resource("terraform_data", "script").attr("output"))).save("infra/outputs.tf");
} else if (std::getenv("BLOCK_8")) {
std::ofstream file("items.tf.json", std::ios::binary);
file.exceptions(std::ios::failbit | std::ios::badbit);  // Throw if the disk is full.
StreamWriter out([&](const char* data, std::size_t size) { file.write(data, static_cast<std::streamsize>(size)); });
for (int i = 0; i < 100; ++i) out.add(Resource("terraform_data", "item_" + std::to_string(i)).set("input", i));
out.finish();
file.close();
}
}
