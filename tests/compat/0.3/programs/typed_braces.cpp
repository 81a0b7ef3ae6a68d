// SPDX-License-Identifier: BSL-1.0
#include <tfpp/project.hpp>

#include <braces/providers.hpp>
#include <braces/shapes.hpp>

namespace typed_braces_program {

using namespace tfpp;
using braces::shapes::Gateway;
using braces::shapes::Server;

int run() {
  Root root("app");
  root.add(Gateway("edge")
               .main({.port = 1})
               .listeners({.port = 2})
               .listeners({.port = 3})
               .named("admin", {.port = 4}));
  root.add(Server("web", {.name = "web"}).disk({.size = 10}).disk({.size = 20}));
  braces::require_used_providers(root);
  root.document().save("main.tf.json");
  return 0;
}

}  // namespace typed_braces_program
