// SPDX-License-Identifier: BSL-1.0
// Built with release 0.8 and run in this folder, it wrote 0.8/kept_layout.
#include "gateway.hpp"

#include <fstream>

int main() {
  using namespace stored_data;
  gateway("first").save("0.8/kept_layout", with_kept_layout(1));
  std::ofstream("0.8/kept_layout/app/settings.tf") << gateway_settings;
  std::ofstream("0.8/kept_layout/app/main.tf")
      << "resource \"terraform_data\" \"first\" { input = \"edge\" }\n";
  gateway("second").save("0.8/kept_layout", with_kept_layout(2));
}
