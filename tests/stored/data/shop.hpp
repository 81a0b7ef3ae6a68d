// SPDX-License-Identifier: BSL-1.0
// The project that release 0.5 stored.
#pragma once

#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <string_view>

namespace stored_data {

/// Returns a module and three roots. `app` and `edge` have a resource called `name`, and
/// hand-written files decide their instances and the states of `edge`. After "first", `store` loses
/// its cache. After "second", its database gets another name and size, so that no move is found.
inline tfpp::Project shop(std::string_view name) {
  using namespace tfpp;
  LocalModule queue("modules/queue");
  queue.add(Resource("terraform_data", "queue").set("input", "queue"));

  Root app("app");
  app.add(Variable("env").type(types::string).default_("prod"));
  app.add(Resource("terraform_data", name).set("input", "server"), app.call("queue", queue),
          Module("network").source("example/network/aws").version("1.2.3"),
          Resource("terraform_data", "team").for_each(expr(R"(jsondecode(file("teams.json")))")),
          Resource("terraform_data", "user")
              .for_each(expr(R"(jsondecode(file("users/${var.env}.json")))")));

  Root edge("edge");
  edge.backend("s3", {{"bucket", "states"}});
  edge.add(Variable("sites").type(types::map(types::number)),
           Variable("token").type(types::string).sensitive(true));
  edge.add(Resource("terraform_data", name).set("input", "gateway"),
           Resource("terraform_data", "site").for_each(var("sites")).set("input", "site"),
           Resource("terraform_data", "login").count(expr(R"(var.token == "" ? 0 : 1)")),
           Resource("terraform_data", "image").set("triggers_replace", "v1"));

  Root store("store");
  if (name == "first") store.add(Resource("terraform_data", "cache").set("input", "cache"));
  const bool is_renamed = name != "first" && name != "second";
  store.add(
      Resource("terraform_data", is_renamed ? "orders" : "db").set("input", is_renamed ? 2 : 1));
  store.file("notes.txt", "It was here before the first save.\n");
  return Project().add(queue, app, edge, store);
}

}  // namespace stored_data
