#include <infra/cloud/data/zones.hpp>
#include <infra/cloud/network.hpp>
#include <tfpp/tfpp.hpp>

namespace dev_root {
using namespace tfpp;

Document network_tf() {
  namespace cloud = infra::cloud;
  Document doc;

  const auto all = cloud::data::Zones("all");
  doc.add(all);

  doc.add(cloud::Network("main", {.name = tmpl("{}-main", var("env"))})
    .comment("All services share it.")
    .zones(comment_above("A new zone needs no edit.", all.names()))
    .peers({Object{{"name", "office"}}})
    .tags(Object{
      {"Env", comment_next_to("For the bill.", var("env"))}, {"Workspace", terraform::workspace}}));

  return doc;
}
}
