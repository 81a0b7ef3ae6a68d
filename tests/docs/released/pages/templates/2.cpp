#include <tfpp/edit.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
#include <map>
#include <string>
using namespace tfpp;

int main() {
  const Document model = load_file("queue.tf").value();
  Document doc;
  for (const auto& [key, values] : load_value("queues.json").as<std::map<std::string, Object>>())
    Scope(doc, key).add(render_template(model, values));
  std::cout << to_hcl(doc);
if (std::getenv("BLOCK_7")) {
const Resource own("aws_sqs_queue", "main");
Document other = Document().add(own);
Scope copy(other, "copy");
copy.add(render_template(model, {{"name", copy.outer(tmpl("{}-copy", own.attr("name")))}}));
std::cout << to_hcl(other);
} else if (std::getenv("BLOCK_10")) {
struct Label { std::string label; };
const LoadedValue file = load_value("audit.json");
const std::string label = file.as<Label>({.ignore_unknown_keys = true}).label;
Document audit = render_template(model, file.as<Object>().set("label", std::nullopt));
audit.rename("aws_sqs_queue.main", "aws_sqs_queue." + label, {.moved = false});
std::cout << to_hcl(audit);
} else if (std::getenv("BLOCK_13")) {
const Document teams = load_file("teams.tf").value();
std::cout << to_hcl(render_template(teams, {{"teams", List{"shop", "search"}}, {"local.names", local("names")}}));
} else if (std::getenv("BLOCK_16")) {
Document app = render_template(load_file("app.tf").value(), {{"big", false}});
app.edit<Module>("module.app", [](Module& call) {
  if (call.get("size").is_null()) call.erase("size");
});
std::cout << to_hcl(app);
} else if (std::getenv("BLOCK_18")) {
Document ported = render_template(model, {{"name", "jobs"}, {"retries", 5}});
ported.add(Moved("aws_sqs_queue.failed", "aws_sqs_queue.failed[0]"));
std::cout << ported.blocks("moved").size() << '\n';
}
}
