// SPDX-License-Identifier: BSL-1.0
// The generator on its own. tfpp_generate() builds this program if the tfpp tool is not available,
// so that a project needs none of the tool's dependencies. It reads only the arguments that
// cmake/tfppGenerate.cmake passes: `gen --NAME=VALUE...`.
#include "generate.hpp"
#include "start.hpp"

#include <exception>
#include <iostream>
#include <map>
#include <string>
#include <vector>

int tfpp_generate::run_main(int argc, char** argv) {
  try {
    tfpp_generate::Options options;
    const std::map<std::string, std::string*> values{
        {"--depfile", &options.depfile}, {"--module", &options.module},
        {"--name", &options.name},       {"--output", &options.output},
        {"--program", &options.program}, {"--provider", &options.provider},
        {"--source", &options.source},   {"--version", &options.version}};
    const std::map<std::string, std::vector<std::string>*> lists{{"--exclude", &options.exclude},
                                                                 {"--include", &options.include},
                                                                 {"--require", &options.require},
                                                                 {"--schemas", &options.schemas}};
    for (int i = 2; i < argc; ++i) {
      const std::string argument = argv[i];
      const std::string name = argument.substr(0, argument.find('='));
      (lists.contains(name) ? lists.at(name)->emplace_back() : *values.at(name)) =
          argument.substr(name.size() + 1);
    }
    std::cout << tfpp_generate::generate(options) << '\n';
    return 0;
  } catch (const std::exception& error) {
    std::cerr << "tfpp: " << error.what() << '\n';
    return 2;
  }
}
