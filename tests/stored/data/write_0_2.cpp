// SPDX-License-Identifier: BSL-1.0
// Built with release 0.2 and run in this folder, it wrote 0.2/.
#include "configuration.hpp"
#include "project.hpp"
#include <tfpp/schema.hpp>
#include <tfpp/source_map.hpp>

#include <sys/resource.h>

#include <csignal>
#include <string>

namespace {

using namespace tfpp;

/// Leaves `folder` in the middle of a save, by limiting the size of files.
bool interrupt_a_save(const char* folder) {
  stored_data::larger_project("first").save(folder);
  const rlimit limit{4096, 4096};
  if (std::signal(SIGXFSZ, SIG_IGN) == SIG_ERR || setrlimit(RLIMIT_FSIZE, &limit) != 0)
    return false;
  try {
    stored_data::project("second").file("large.txt", std::string(8192, '\n')).save(folder);
  } catch (const Error&) {
    return true;
  }
  return false;
}

}  // namespace

int main() {
  for (const char* path : {"0.2/main.tf.json", "0.2/main.tf"})
    stored_data::configuration().save(path, {.source_map = true});

  Schemas schemas = *load_schemas("schemas.json");
  schemas.set_version("hashicorp/aws", "6.47.0").save_packed("0.2/aws.tfpp-schemas");

  unsigned version = 0;
  for (const char* server : {"first", "second", "third"}) {
    stored_data::larger_project(server).save(
        "0.2/project", {.source_map = true, .moves = MoveHistory{.version = ++version}});
  }
  return interrupt_a_save("0.2/interrupted") ? 0 : 1;
}
