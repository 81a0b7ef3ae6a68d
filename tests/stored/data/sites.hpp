// SPDX-License-Identifier: BSL-1.0
// The project that release 0.4 stored.
#pragma once

#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <string_view>

namespace stored_data {

/// Returns a module and two roots, each with a resource called `name`. The variables of `edge`
/// decide its instances, and get their values from hand-written files.
inline tfpp::Project sites(std::string_view name) {
  using namespace tfpp;
  LocalModule queue("modules/queue");
  queue.add(Resource("terraform_data", "queue").set("input", "queue"));
  Root app("app");
  app.add(Resource("terraform_data", name).set("input", "server"), app.call("queue", queue));
  Root edge("edge");
  edge.add(Variable("sites").type(types::map(types::number)),
           Variable("token").type(types::string).sensitive(true));
  edge.add(Resource("terraform_data", name).set("input", "gateway"),
           Resource("terraform_data", "site").for_each(var("sites")).set("input", "site"),
           Resource("terraform_data", "login").count(expr(R"(var.token == "" ? 0 : 1)")));
  return Project().add(queue, app, edge);
}

}  // namespace stored_data
