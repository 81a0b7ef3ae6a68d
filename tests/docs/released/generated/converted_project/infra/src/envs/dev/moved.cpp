#include <infra/cloud/network.hpp>
#include <tfpp/tfpp.hpp>

namespace dev_root {
using namespace tfpp;

Document moved_tf_json() {
  namespace cloud = infra::cloud;
  const auto network = declared<cloud::Network>("main");
  Document doc;
  doc.add(Moved("cloud_network.shared", network));
  return doc;
}
}
