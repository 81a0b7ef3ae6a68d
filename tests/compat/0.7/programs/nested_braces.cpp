// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <nested/cloud.hpp>
#include <nested/providers.hpp>

namespace nested_braces_program {

using namespace tfpp;
namespace cloud = nested::cloud;

int run() {
  Document doc;
  doc.add(cloud::Network("main", {.name = "main"})
              .peers({{{"name", "office"}}, {{"name", "lab"}}})
              .groups({{"admins", {"ann", "bob"}}, {"guests", {}}})
              .comment_above("Both have a tunnel.", "peers"));
  doc.add(
      cloud::Rule("web", {.actions = {"allow"}, .match = {.ports = {443}}, .target = {.host = "a"}})
          .target({{.host = "b"}, {.host = "c"}})
          .limit({.rate = 10}));
  nested::require_used_providers(doc);
  doc.save("main.tf.json");
  return 0;
}

}  // namespace nested_braces_program
