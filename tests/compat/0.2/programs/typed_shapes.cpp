// SPDX-License-Identifier: BSL-1.0
#include <shapes/providers.hpp>
#include <shapes/shapes.hpp>
#include <tfpp/query_file.hpp>

namespace typed_shapes_program {

using namespace tfpp;
namespace provider = shapes::shapes;
using provider::Cluster;
using provider::Gateway;

int run() {
  const auto gateway = Gateway("edge")
                           .main(Gateway::Main({.port = 1}).label("x"))
                           .listeners([](auto& listener) { listener.port(2); })
                           .named("admin", Gateway::Named({.port = 3}))
                           .anything(true)
                           .pair(List{"a", 1});
  const Cluster cluster("main", {.leader = [](auto& leader) { leader.size(1); },
                                 .node = std::vector<Cluster::Node>(2)});
  const provider::ephemeral::Token token("deploy");
  Document doc;
  doc.add(gateway, cluster, token, provider::action::Restart("all", {.server = "s"}).count(1));
  doc.add(Locals({{"ports", gateway.named().splat().port()},
                  {"token", token.value()},
                  {"port", provider::fn::parse("a:1").port()},
                  {"upper", provider::fn::upper(true, 1, nullptr)}}));
  shapes::require_used_providers(doc);
  doc.save("main.tf.json");

  QueryFile queries;
  queries.add(provider::list::Server("all", {.zone = "a"}).provider(Provider("shapes")));
  queries.save("all.tfquery.json");
  return 0;
}

}  // namespace typed_shapes_program
