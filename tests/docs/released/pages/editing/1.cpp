#include <tfpp/compare.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  Loaded loaded = load_file("web.tf");
  std::cerr << loaded.diagnostics();
  if (loaded.diagnostics().has_errors()) return 1;

  Document& doc = *loaded;
  doc.edit<Resource>("aws_instance.web", [](Resource& web) { web.set("ami", "ami-2").set_in("tags.Team", "shop"); });
  std::cout << to_hcl(doc, {.layout = Layout::as_loaded});
if (std::getenv("BLOCK_4")) {
std::cout << doc.at("aws_instance.web").get("tags")["Name"].as_string() << '\n';
for (const BlockView& block : doc.resources("aws_*")) std::cout << block.address() << '\n';
} else if (std::getenv("BLOCK_6")) {
auto db = Resource("aws_instance", "db").block("ebs_block_device", {{"device_name", "/dev/sdb"}, {"volume_size", 20}});
db.edit_blocks("ebs_block_device", [](Body& disk) { disk.set("volume_size", 50); });

auto settings = Terraform().backend("s3", {{"bucket", "acme-states"}});
settings.erase_blocks("backend").backend("local", {{"path", "shop.tfstate"}});
std::cout << to_hcl(Document().add(settings, db));
} else if (std::getenv("BLOCK_8")) {
auto group = Resource("aws_security_group", "web").block("ingress", {{"from_port", 22}}).block("ingress", {{"from_port", 80}});
group.set_in("ingress[1].from_port", 443);

const std::vector<BlockView> rules = group.static_blocks("ingress");
for (std::size_t i = rules.size(); i-- != 0;)
  if (rules[i].at("from_port").as_int() == 22) group.set_in("ingress[" + std::to_string(i) + "]", std::nullopt);
std::cout << to_hcl(Document().add(group));
} else if (std::getenv("BLOCK_10")) {
Document stack;
stack.add(Resource("aws_instance", "web").lifecycle(Lifecycle().ignore_changes({"ami"})), Resource("aws_sqs_queue", "jobs"));

stack.for_each<Resource>("*", [](Resource& r) {
  if (r.blocks("lifecycle").empty()) r.lifecycle(Lifecycle());
  r.set_in("lifecycle.prevent_destroy", true);

  // To extend a list, copy its entries first.
  const ValueReader ignored = r.blocks("lifecycle")[0].get("ignore_changes");
  if (ignored && !ignored.is_list()) return;  // ignore_changes = all
  List entries;
  for (const ValueReader entry : ignored) {
    if (to_native(entry.as_expr()) == "tags") return;
    entries.add(entry);
  }
  r.set_in("lifecycle.ignore_changes", entries.add("tags"));
});
std::cout << to_hcl(stack);
} else if (std::getenv("BLOCK_12")) {
doc.rename("aws_instance.web", "aws_instance.app", {.moved = true});
std::cout << to_hcl(doc, {.layout = Layout::as_loaded});
} else if (std::getenv("BLOCK_14")) {
std::cout << diff(load_file("web.tf").value(), doc);
}
}
