// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <guarded/providers.hpp>
#include <guarded/shapes.hpp>
#include <queue_module/module.hpp>

#include <iostream>

namespace typed_selectors_program {

using namespace tfpp;
using namespace tfpp::testing;
using guarded::shapes::Gateway;
using guarded::shapes::Server;

int run() {
  Document doc;
  doc.add(Gateway("edge").main({.port = 1}), Server("web", {.name = "web"}).disk({.size = 10}));
  guarded::require_used_providers(doc);
  for (const Verdict& verdict :
       {has_resource<Server>(doc, "web"), has_resource<Gateway>(doc, "web"),
        count_is(doc, resources<Server>(), 1),
        count_is(plan_offline(doc), creates<Server>("web"), 1)})
    std::cout << static_cast<bool>(verdict) << ' ' << verdict.undecided() << '\n';

  doc.add(queue_module::Module("jobs", {.name = "jobs"}), Module("other").source("./other"));
  doc.for_each<queue_module::Module>("*", [](queue_module::Module& call) { call.size(2); });
  doc.save("main.tf.json");

  doc.add(Ephemeral("shapes_token", "login"));
  const Selector tokens = ephemerals<guarded::shapes::ephemeral::Token>();
  std::cout << static_cast<bool>(count_is(doc, tokens, 1)) << '\n';
  return 0;
}

}  // namespace typed_selectors_program
