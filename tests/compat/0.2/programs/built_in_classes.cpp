// SPDX-License-Identifier: BSL-1.0
#include <tfpp/built_in.hpp>
#include <tfpp/tfpp.hpp>

namespace built_in_classes_program {

using namespace tfpp;

void share_state(Document& owner, Document& reader) {
  const auto state = built_in::backend::S3().bucket("states").key("net").region("eu-west-1");
  owner.add(Terraform().backend(state));
  const auto remote = built_in::remote_state("net", state);
  reader.add(remote, built_in::Data("vpc").input(remote.outputs().attr("vpc_id")));
}

int run() {
  Document owner;
  Document reader;
  share_state(owner, reader);
  owner.save("owner.tf.json");
  reader.save("reader.tf.json");
  return 0;
}

}  // namespace built_in_classes_program
