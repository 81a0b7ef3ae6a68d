// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>
#include <tfpp/built_in.hpp>
#include <tfpp/json.hpp>

#include <boost/json/parse.hpp>

#include <iostream>
#include <map>
#include <string>
#include <vector>

namespace structure_from_data_program {

using namespace tfpp;

using Settings = std::map<std::string, std::string>;
using Texts = std::vector<std::string>;

Module requested_module() {
  auto app = Module("app").source("./approved");
  for (const char* request : {R"({"size": 2})", R"({"size": 9, "source": "./other"})"}) {
    try {
      app.set_arguments(boost::json::parse(request));
    } catch (const Error&) {
      std::cout << "rejected: " << request << '\n';
    }
  }
  const boost::json::object trusted{{"tier", "small"}};
  for (const auto& member : trusted) app.set(member.key(), member.value());
  return app;
}

int run() {
  const Settings state{{"path", "app.tfstate"}};
  const Settings named{{"name", "app"}};
  const Type pair = types::tuple_from(std::vector<Type>(2, types::number));
  Document doc;
  doc.add(Terraform()
              .required_provider("cloud", {.source = "example/cloud"})
              .configuration_aliases("cloud", Texts{"cloud.replica"})
              .provider_meta_from("cloud", named)
              .backend("local", state));
  doc.add(Variable("listener")
              .type(types::object_from(std::vector<types::NamedAttribute>{{"ports", pair}})));
  doc.add(requested_module());
  doc.add(Block("data", Texts{"cloud_zones", "all"}));
  doc.add(Resource("cloud_server", "web")
              .block_in_list("peers", std::vector<Settings>{named, Settings{{"name", "lab"}}})
              .dynamic(Dynamic("disk").for_each(List{1, 2}).content(named))
              .escape(Settings{{"count", "all"}})
              .block("provisioner", Texts{"local-exec"}, Settings{{"command", "true"}}));
  doc.add(built_in::Data("marker")
              .set_arguments(Settings{{"input", "a"}})
              .block_from("lifecycle", std::map<std::string, bool>{{"prevent_destroy", true}}));
  doc.add(Action("cloud_restart", "web").config(named));
  doc.save("main.tf");
  doc.save("main.tf.json");

  Document().add(Terraform().cloud(Cloud().workspaces_from(named))).save("cloud.tf");
  TestFile()
      .add(Run("first")
               .variables(named)
               .provider("cloud", Provider("cloud").alias("replica"))
               .backend_from("local", state))
      .save("main.tftest.hcl");
  Project().add(Root("app").backend("local", state)).save("out");
  return 0;
}

}  // namespace structure_from_data_program
