#include <tfpp/edit.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
using namespace tfpp;

Document server(const Value& ami) {
  const auto web = Resource("aws_instance", "web").set("ami", ami);
  return Document().add(web, Output("ip").value(web.attr("public_ip")));
}

int main() {
  Document doc;
  Scope(doc, "blue").add(server("ami-1"));
  Scope(doc, "green").add(server("ami-2"));
  doc.save("main.tf");
if (std::getenv("BLOCK_3")) {
Document queues;
Scope shop(queues, "shop");
Scope mail(shop, "mail");
const auto queue = mail.add(Resource("aws_sqs_queue", "jobs").set("name", mail.name("jobs")));
std::cout << to_hcl(queues.add(Output("url").value(queue.attr("url"))));
} else if (std::getenv("BLOCK_5")) {
Document buckets;
buckets.add(Resource("aws_s3_bucket", "logs").set("tags", {{"Name", "logs"}}));
buckets.add(Resource("aws_s3_bucket", "media").set("tags", var("tags")));
buckets.for_each<Resource>("aws_*", [](Resource& r) { r.merge("tags", {{"Team", "shop"}}); });
std::cout << to_hcl(buckets);
} else if (std::getenv("BLOCK_7")) {
Document app = server("ami-1");
app.for_each<Resource>("*", [](Resource& r) { r.depends_on(module("database")); });
std::cout << to_hcl(app);
}
}
