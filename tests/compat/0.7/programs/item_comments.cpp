// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

namespace item_comments_program {

using namespace tfpp;

int run() {
  Document doc;
  doc.add(Variable("key")
              .sensitive(true)
              .nullable(false)
              .comment_above("It opens the door.", "sensitive")
              .comment_after("nullable", "always needed"));
  doc.comment_here("--- Servers ---");
  doc.add(Resource("cloud_server", "web")
              .comment_here("scanner:skip=public")
              .set("image", comment_above("Debian 12", "image-1"))
              .set("readers", List{comment_after("10.1.0.0/16", "office"), "10.2.0.0/16"})
              .set("ports", List<>().add(80).comment_here("443,"))
              .set("tags", Object{{"Env", "dev"}}.comment_here("Team = 1")));
  doc.save("main.tf");
  doc.save("main.tf.json");
  return 0;
}

}  // namespace item_comments_program
