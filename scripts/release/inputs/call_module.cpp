// SPDX-License-Identifier: BSL-1.0
#include <infra/providers.hpp>
#include <queue/module.hpp>

int main() {
  const auto jobs = queue::Module("jobs", {.name = "jobs"}).zones({"a", "b"});
  tfpp::Document doc;
  infra::require_used_providers(doc.add(jobs, tfpp::Output("url").value(jobs.url())));
  doc.save("main.tf.json");
}
