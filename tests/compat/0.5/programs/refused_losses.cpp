// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <iostream>

namespace refused_losses_program {

using namespace tfpp;

Project with_database(const char* name, int size) {
  return Project().add(Root("dev").add(Resource("terraform_data", name).set("input", size)));
}

int run() {
  ProjectOptions options{.moves = MoveHistory{}, .refuse_losses = true};
  with_database("db", 1).save("out", options);
  const Project renamed = with_database("orders", 2);
  const SaveReport dry_run =
      renamed.save("out", {.dry_run = true, .moves = MoveHistory{}, .refuse_losses = true});
  std::cout << dry_run.unaccepted.size() << '\n';
  try {
    renamed.save("out", options);
  } catch (const Error&) {
    std::cout << "refused " << static_cast<bool>(with_database("db", 1).is_current("out")) << '\n';
  }

  options.accepted_losses = {"dev:terraform_data.db"};
  const SaveReport report = renamed.save("out", options);
  for (const MoveWarning& object : report.moves.at("dev").lost) std::cout << object.address << '\n';
  return 0;
}

}  // namespace refused_losses_program
