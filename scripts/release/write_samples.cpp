// SPDX-License-Identifier: BSL-1.0
// Writes a sample of each format that the library stores. It builds with every release since 0.2.
// Run it in tests/stored/data/, with an empty folder for the samples as its argument.
#include "configuration.hpp"
#include "server.hpp"
#include <tfpp/schema.hpp>
#include <tfpp/source_map.hpp>
#include <tfpp/write_hcl.hpp>

#include <fcntl.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>

namespace {

const char* fatal_file = nullptr;

void save(const std::string& folder, const char* name, unsigned version) {
  stored_data::server(name).save(
      folder, {.moves = tfpp::MoveHistory{.version = version}, .accepted_moves = {"*"}});
}

}  // namespace

/// Replaces the C library's function, to end the process just before `fatal_file` is replaced.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name)
extern "C" int rename(const char* from, const char* to) noexcept {
  // The name of the temporary file differs in each run, so that file is removed.
  if (fatal_file != nullptr && std::string_view(to).ends_with(fatal_file)) std::_Exit(unlink(from));
  return renameat(AT_FDCWD, from, AT_FDCWD, to);
}

int main(int argc, char** argv) {
  if (argc != 2) return 2;
  const std::string folder = argv[1];
  for (const char* file : {"/main.tf.json", "/main.tf"})
    stored_data::configuration().save(folder + file, {.source_map = true});

  tfpp::Schemas schemas = *tfpp::load_schemas("schemas.json");
  schemas.set_version("hashicorp/aws", "6.47.0").save_packed(folder + "/aws.tfpp-schemas");

  save(folder + "/renamed", "first", 1);
  save(folder + "/renamed", "second", 2);

  // The root gets its new resource, but not the move.
  save(folder + "/half_renamed", "first", 1);
  fatal_file = "moved.tf.json";
  save(folder + "/half_renamed", "second", 2);
  return 1;
}
