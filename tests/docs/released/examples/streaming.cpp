// SPDX-License-Identifier: BSL-1.0
// Writes a configuration without holding it in memory: each block is written as soon as it is
// added. Unlike with a `Document`, your program is responsible for avoiding duplicate names and for
// replacing the file atomically.
//
//     streaming [OUTDIR [COUNT]]        writes COUNT resources (default 100000) to
//                                       OUTDIR/main.tf.json
#include <tfpp/tfpp.hpp>

#include <fstream>
#include <iostream>
#include <string>

using namespace tfpp;

int main(int argc, char** argv) {
  const std::string name = std::string(argc > 1 ? argv[1] : ".") + "/main.tf.json";
  const long count = argc > 2 ? std::stol(argv[2]) : 100'000;
  std::ofstream file(name, std::ios::binary);
  StreamWriter out([&](const char* data, std::size_t size) {
    file.write(data, static_cast<std::streamsize>(size));
  });

  // Add blocks of the same type consecutively; a finished group cannot be reopened.
  out.add(Locals({{"greeting", "hello"}}));
  for (long i = 0; i < count; ++i) {
    out.add(Resource("terraform_data", "item_" + std::to_string(i))
                .set("input", {{"number", i}, {"text", tmpl("{} {}", local("greeting"), i)}}));
  }
  out.add(Output("first").value(resource("terraform_data", "item_0").attr("output")));
  out.finish();

  if (!file.flush()) {
    std::cerr << "cannot write " << name << '\n';
    return 1;
  }
}
