#include <tfpp/tfpp.hpp>
using namespace tfpp;

int main() {
  const auto env = Variable("env").default_("dev");
  const auto web = Resource("terraform_data", "web")
                       .comment("Stands in for a server.")
                       .set("input", tmpl("web-{}", env));
  Document doc;
  doc.add(env, web, Output("name").value(web.attr("output")));
  doc.save("main.tf.json");
}
