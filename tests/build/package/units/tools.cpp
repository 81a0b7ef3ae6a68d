// SPDX-License-Identifier: BSL-1.0
// Calls one of the tools.
#include <tfpp/project.hpp>

int main(int argc, char** argv) {
  if (argc == 2) tfpp::Project().save(argv[1]);
}
