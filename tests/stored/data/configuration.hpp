// SPDX-License-Identifier: BSL-1.0
// The configuration that each release stored. The stored source maps name lines of this file.
#pragma once

#include <tfpp/tfpp.hpp>

namespace stored_data {

inline tfpp::Document configuration() {
  using namespace tfpp;
  const auto env = Variable("env").type(types::string).default_("dev");
  Resource web("terraform_data", "web");
  web.comment("Serves the site.").for_each(List{"blue", "green"});
  web.set("input",
          {{"name", tmpl("web-{}", env)}, {"note", "a literal ${dollar}\n"}, {"port", 80}});
  web.lifecycle(Lifecycle().create_before_destroy(true).ignore_changes({"input"}));
  web.provisioner(Provisioner("local-exec").set("command", "date"));
  Document doc;
  doc.add(Terraform().required_version(">= 1.4"), env, web, Moved("terraform_data.old", web));
  doc.add(Locals({{"replicas", cond(env.ref() == "prod", 3, 1)}}));
  doc.add(Output("id").value(web["blue"].attr("id")).depends_on(web));
  return doc;
}

}  // namespace stored_data
