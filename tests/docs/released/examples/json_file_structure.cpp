// SPDX-License-Identifier: BSL-1.0
// "JSON File Structure": the root object has one property per block type, and each label adds a
// level of nesting. tfpp groups the blocks accordingly and keeps their order within each group.
// https://developer.hashicorp.com/terraform/language/syntax/json#json-file-structure
//
//     json_file_structure [OUTDIR]        writes OUTDIR/main.tf.json
#include <tfpp/tfpp.hpp>

#include <string>

using namespace tfpp;

int main(int argc, char** argv) {
  Document doc;

  // No label, one label, two labels.
  doc.add(Locals({{"greeting", "hello"}}));
  doc.add(Variable("example").default_("hello"));
  doc.add(Resource("terraform_data", "example").set("input", var("example")));

  // Blocks that are added later join the existing groups.
  doc.add(Resource("terraform_data", "another").set("input", local("greeting")));
  doc.add(Variable("other").default_("world"));

  // `Block` takes the block type as a string. Known types are checked as usual; unknown types are
  // written unchecked.
  doc.add(Block("output", {"example"}, Body({{"value", var("other")}})));

  doc.save(std::string(argc > 1 ? argv[1] : ".") + "/main.tf.json");
}
