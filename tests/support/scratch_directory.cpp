// SPDX-License-Identifier: BSL-1.0
#include "scratch_directory.hpp"

#include <fstream>
#include <iterator>
#include <stdexcept>

namespace tfpp_test {

void ScratchDirectory::write(const Files& files) const {
  for (const auto& [name, content] : files) {
    // On Windows, a path reads a plain string in the code page.
    const auto file = path() / std::u8string(name.begin(), name.end());
    std::filesystem::create_directories(file.parent_path());
    std::ofstream out(file, std::ios::binary);
    out << content;
    if (!out.flush()) throw std::runtime_error("cannot write " + file.string());
  }
}

std::string read_file(const std::filesystem::path& file) {
  std::ifstream in(file, std::ios::binary);
  if (!in) throw std::runtime_error("cannot read " + file.string());
  return {std::istreambuf_iterator<char>(in), {}};
}

}  // namespace tfpp_test
