#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
using namespace tfpp;

Resource bucket(std::string_view label, const Value& name) {
  return Resource("aws_s3_bucket", label).set("bucket", name);
}

int main() {
  const Resource logs = bucket("logs", "acme-logs");
  std::cout << to_hcl(Document().add(logs, Moved("aws_s3_bucket.old", logs)));
if (std::getenv("BLOCK_3")) {
const Document before = Document().add(bucket("a", "acme-logs"), bucket("b", "acme-media"));
Document after;
after.add(bucket("all", tmpl("acme-{}", each::key)).for_each(List{"logs", "media"}));

const MoveSuggestions found = suggest_moves(before, after);
after.add(found.blocks());
std::cout << found;
} else if (std::getenv("BLOCK_5")) {
Project().add(Root("prod").add(bucket("old", "acme-logs"))).save("out");
try {
  Project().add(Root("prod").add(bucket("logs", "acme-logs"))).save("out");
} catch (const Error& error) {
  std::cout << error.what() << '\n';
}
} else if (std::getenv("BLOCK_7")) {
const ProjectOptions options{.moves = {.version = 4}, .accepted_moves = {"prod:aws_s3_bucket.old"}};
Project().add(Root("prod").add(bucket("old", "acme-logs"))).save("accepted");
std::cout << Project().add(Root("prod").add(bucket("logs", "acme-logs"))).save("accepted", options);
} else if (std::getenv("BLOCK_9")) {
Project project;
project.add(Root("prod").add(bucket("green_logs", "acme-logs"), bucket("green_media", "acme-media")));
project.move_scope("blue", "green");
std::cout << to_hcl(project.documents().at("prod/moved_scopes.tf.json"));
} else if (std::getenv("BLOCK_11")) {
const Document deployed = Document().add(bucket("old", "acme-logs"));
std::cout << testing::keeps_addresses(deployed, Document().add(logs)) << '\n';
}
}
