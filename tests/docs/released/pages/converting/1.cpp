#include <tfpp/tfpp.hpp>
using namespace tfpp;
int main() {
Document doc;
doc.add(Resource("terraform_data", "route")
  .comment("One route per service.")
  .for_each(var("services"))
  .set("input", tmpl(
    "location /{} {{\n"
    "  proxy_pass http://{}:{};\n"
    "}}\n",
    each::key,
    var("env"),
    each::value.attr("port")))
  .lifecycle(Lifecycle().create_before_destroy(true)));
doc.save("main.tf.json");
}
