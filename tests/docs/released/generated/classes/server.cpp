#include <infra/farm/server.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

using namespace tfpp;

Document server_tf() {
  namespace farm = infra::farm;
  Document doc;

  const auto web = farm::Server("web", {.image = "debian"})
    .comment("Serves the site.")
    .tags({{"Name", tmpl("web-{}", terraform::workspace)}})
    .disk({.size = 20});
  doc.add(web);

  doc.add(Output("ip").value(web.ip()));
  return doc;
}

int main() {
  server_tf().save("server.tf", {.write = {.line_width = 100}});
}
