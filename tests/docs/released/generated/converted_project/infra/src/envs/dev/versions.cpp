#include <tfpp/tfpp.hpp>

namespace dev_root {
using namespace tfpp;

Document versions_tf() {
  Document doc;

  doc.add(Terraform()
    .required_provider("cloud", {.source = "example/cloud", .version = "~> 1.0"})
    .backend("gcs", {{"bucket", "states"}, {"prefix", "dev"}}));

  return doc;
}
}
