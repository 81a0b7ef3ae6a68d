// SPDX-License-Identifier: BSL-1.0
#include <tfpp/edit.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>
#include <iostream>

namespace native_syntax_program {

using namespace tfpp;

int run() {
  Document doc;
  doc.add(Resource("aws_instance", "web")
              .comment("Serves the site.")
              .set("ami", "ami-1")
              .set("user_data", "#!/bin/sh\necho ${HOME}\n")
              .block("root_block_device", {{"volume_size", 100}}));
  doc.save("main.tf");

  Loaded loaded = load_file("main.tf");
  loaded->edit<Resource>("aws_instance.web", [](Resource& web) { web.set("monitoring", true); });
  std::cout << to_hcl(*loaded, {.layout = Layout::as_loaded});
  return 0;
}

}  // namespace native_syntax_program
