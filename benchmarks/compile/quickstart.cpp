// SPDX-License-Identifier: BSL-1.0
// Only compiled, to be timed beside quickstart.boost.cpp.
#include <tfpp/tfpp.hpp>
using namespace tfpp;

int main() {
  const auto env = Variable("env").type(types::string).default_("dev");
  const auto web =
      Resource("aws_instance", "web")
          .comment("Runs the scheduled backup tasks.")
          .set("ami", "ami-abc123")
          .set("instance_type", cond(env.ref() == "prod", "m5.large", "t3.micro"))
          .set("tags", {{"Name", tmpl("web-{}", env)}, {"Note", "a literal ${dollar}"}})
          .lifecycle(Lifecycle().ignore_changes({"ami"}));
  Document doc;
  doc.add(env, web, Output("ip").value(web.attr("public_ip")).depends_on(web));
  doc.save("main.tf.json");
}
