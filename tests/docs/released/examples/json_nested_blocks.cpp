// SPDX-License-Identifier: BSL-1.0
// "Nested Block Mapping": a single block is an object, and repeated blocks form an array.
// Provisioners keep their order even when their labels differ.
// https://developer.hashicorp.com/terraform/language/syntax/json#nested-block-mapping
//
//     json_nested_blocks [OUTDIR]        writes OUTDIR/main.tf.json
#include <tfpp/tfpp.hpp>

#include <string>

using namespace tfpp;

int main(int argc, char** argv) {
  Document doc;

  doc.add(
      Resource("terraform_data", "one_block").lifecycle(Lifecycle().create_before_destroy(true)));

  doc.add(Resource("terraform_data", "several_blocks")
              .set("input", 3)
              .lifecycle(
                  Lifecycle()
                      .precondition(path::module != "", "The module path must not be empty.")
                      .postcondition(self.attr("output") > 0, "The output must be positive.")
                      .postcondition(self.attr("output") < 9, "The output must be less than 9.")));

  doc.add(Resource("terraform_data", "ordered_blocks")
              .connection(Connection().host("192.0.2.7").set("user", "admin"))
              .provisioner(Provisioner("local-exec").set("command", "echo hello >example.txt"))
              .provisioner(Provisioner("file")
                               .set("source", "example.txt")
                               .set("destination", "/tmp/example.txt"))
              .provisioner(Provisioner("remote-exec")
                               .set("inline", List{"sudo install-something -f /tmp/example.txt"})
                               .on_failure(OnFailure::continue_))
              .provisioner(
                  Provisioner("local-exec").set("command", "rm example.txt").when(When::destroy)));

  // block() adds any nested block. The body can be a braced list, a `Body` or a function.
  doc.add(
      Variable("port")
          .type(types::number)
          .default_(80)
          .block("validation", {{"condition", var("port") > 0}, {"error_message", "Too small."}})
          .block("validation", [](Body& body) {
            body.set("condition", var("port") < 65536).set("error_message", "Too large.");
          }));

  doc.save(std::string(argc > 1 ? argv[1] : ".") + "/main.tf.json");
}
