// SPDX-License-Identifier: BSL-1.0
// Built with release 0.4 and run in this folder, it wrote 0.4/.
#include "sites.hpp"

#include <fcntl.h>

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string_view>

namespace {

using namespace tfpp;

void write_by_hand(const std::filesystem::path& file, const char* text) {
  std::filesystem::create_directories(file.parent_path());
  std::ofstream(file) << text;
}

void save_two_versions(const std::filesystem::path& folder) {
  write_by_hand(folder / "edge/terraform.tfvars",
                "sites = { north = 1, south = 2 }\ntoken = \"example\"\n");
  write_by_hand(folder / "edge/prod.tfvars", "sites = { east = 3, west = 4 }\n");
  write_by_hand(folder / "edge/staging.tfvars.json", "{\"sites\": {\"demo\": 5, \"lab\": 6}}\n");
  write_by_hand(folder / "legacy/main.tf",
                "module \"queue\" {\n  source = \"../modules/queue\"\n}\n\n"
                "resource \"terraform_data\" \"archive\" {}\n");
  stored_data::sites("first").save(folder, {.moves = MoveHistory{.version = 1}});
  stored_data::sites("second").save(folder, {.moves = MoveHistory{.version = 2}});
}

const char* fatal_file = nullptr;

}  // namespace

/// Replaces the C library's function, to end the process just before `fatal_file` is replaced.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name)
extern "C" int rename(const char* from, const char* to) noexcept {
  if (fatal_file != nullptr && std::string_view(to).ends_with(fatal_file)) std::_Exit(0);
  return renameat(AT_FDCWD, from, AT_FDCWD, to);
}

int main() {
  save_two_versions("0.4/project");
  stored_data::sites("third").save("0.4/project", {.moves = MoveHistory{.version = 3}});

  // `app` gets its new resource but not the move, and `edge` gets neither.
  save_two_versions("0.4/interrupted");
  fatal_file = "0.4/interrupted/app/moved.tf.json";
  stored_data::sites("third").save("0.4/interrupted", {.moves = MoveHistory{.version = 3}});
  return 1;
}
