// SPDX-License-Identifier: BSL-1.0
#include <tfpp/stream_writer.hpp>
#include <tfpp/tfpp.hpp>
#include <fstream>
#include <string>

namespace streaming_program {

using namespace tfpp;

int run() {
  std::ofstream file("main.tf.json", std::ios::binary);
  StreamWriter out([&](const char* data, std::size_t size) {
    file.write(data, static_cast<std::streamsize>(size));
  });
  for (int i = 0; i < 2; ++i)
    out.add(Resource("terraform_data", "item_" + std::to_string(i)).set("input", i));
  out.finish();
  return file.flush() ? 0 : 1;
}

}  // namespace streaming_program
