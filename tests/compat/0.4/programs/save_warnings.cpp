// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <filesystem>
#include <iostream>

namespace save_warnings_program {

using namespace tfpp;

Project with_queue(const char* name) {
  LocalModule queue("modules/queue");
  queue.add(Resource("terraform_data", name));
  Root app("app");
  app.add(app.call("queue", queue));
  return Project().add(queue, app);
}

int run() {
  const TemporaryDirectory folder;
  std::cout << with_queue("first").save(folder.path()).warnings.empty() << '\n';

  std::filesystem::create_directory(folder.path() / "legacy");
  Document by_hand;
  by_hand.add(Module("queue").source("../modules/queue"));
  by_hand.save(folder.path() / "legacy/main.tf");
  std::cout << with_queue("second").save(folder.path()).warnings.empty() << '\n';
  return 0;
}

}  // namespace save_warnings_program
