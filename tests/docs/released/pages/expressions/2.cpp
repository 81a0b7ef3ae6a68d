#include <tfpp/identifiers.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <vector>
using namespace tfpp;

int main() {
  Document doc;
  Identifiers names;
  std::vector<Expr> urls;
  for (const char* name : {"orders", "billing.fifo"}) {
    const auto queue = Resource("aws_sqs_queue", names(name)).set("name", name);
    doc.add(queue);
    urls.push_back(queue.attr("url"));
  }
  doc.add(Output("urls").value(urls));
  doc.save("main.tf");
}
