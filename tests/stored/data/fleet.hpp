// SPDX-License-Identifier: BSL-1.0
// The project that release 0.3 stored.
#pragma once

#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <string_view>

namespace stored_data {

/// Returns two roots, in which a resource, a module call and an instance key are called `name`.
inline tfpp::Project fleet(std::string_view name) {
  using namespace tfpp;
  LocalModule queue("modules/queue");
  queue.add(Resource("terraform_data", "queue").set("input", "queue"));
  Root app("app");
  app.add(Resource("terraform_data", name).set("input", "server"));
  Root jobs("jobs");
  jobs.add(jobs.call(name, queue));
  jobs.add(Resource("terraform_data", "worker").for_each(Object{{name, 1}}).set("input", "worker"));
  return Project().add(queue, app, jobs);
}

}  // namespace stored_data
