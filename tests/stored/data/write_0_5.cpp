// SPDX-License-Identifier: BSL-1.0
// Built with release 0.5 and run in this folder, it wrote 0.5/.
#include "shop.hpp"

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
  write_by_hand(folder / "app/teams.json", "{\"red\": 1, \"blue\": 2}\n");
  write_by_hand(folder / "app/users/prod.json", "{\"ann\": 1, \"bob\": 2}\n");
  write_by_hand(folder / "app/users/dev.json", "{\"eve\": 3}\n");
  write_by_hand(folder / "edge/terraform.tfvars",
                "sites = { north = 1, south = 2 }\ntoken = \"example\"\n");
  write_by_hand(folder / "edge/prod.tfvars", "sites = { east = 3, west = 4 }\n");
  write_by_hand(folder / "edge/staging.tfvars.json", "{\"sites\": {\"demo\": 5, \"lab\": 6}}\n");
  write_by_hand(folder / "envs/test.tfvars", "sites = { one = 7, two = 8 }\n");
  write_by_hand(folder / "edge/prod.tfbackend", "key = \"edge/prod\"\n");
  write_by_hand(folder / "envs/test.tfbackend", "key = \"edge/test\"\n");
  write_by_hand(folder / "store/notes.txt", "It was here before the first save.\n");
  write_by_hand(folder / "legacy/main.tf",
                "module \"queue\" {\n  source = \"../modules/queue\"\n}\n\n"
                "resource \"terraform_data\" \"archive\" {}\n");
  stored_data::shop("first").save(folder, {.moves = MoveHistory{.version = 1}});
  stored_data::shop("second").save(folder, {.moves = MoveHistory{.version = 2}});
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
  save_two_versions("0.5/project");
  stored_data::shop("third").save("0.5/project", {.moves = MoveHistory{.version = 3}});

  // `app` gets its new resource but not the move, and the other roots get neither.
  save_two_versions("0.5/interrupted");
  fatal_file = "0.5/interrupted/app/moved.tf.json";
  stored_data::shop("third").save("0.5/interrupted", {.moves = MoveHistory{.version = 3}});
  return 1;
}
