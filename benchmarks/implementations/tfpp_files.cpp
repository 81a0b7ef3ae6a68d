// SPDX-License-Identifier: BSL-1.0
#include "implementations.hpp"
#include "workload_tfpp.hpp"
#include <tfpp/load.hpp>
#include <tfpp/write_hcl.hpp>

namespace bench {
namespace {

std::string native_tfpp(std::size_t n, Style) { return tfpp::to_hcl(build_tfpp(n)); }

/// Loads a file that another implementation wrote.
Job load_file(std::size_t, Style) {
  return [](const std::string& path) -> std::size_t {
    if (path.empty()) return 0;
    const tfpp::Loaded loaded = tfpp::load_file(path);
    if (!loaded) throw std::runtime_error("cannot load " + path);
    return std::filesystem::file_size(path);
  };
}

}  // namespace

Implementations tfpp_file_implementations() {
  return {{"tfpp-stream", streamed<stream_tfpp>},
          {"tfpp-save", streamed<save_tfpp>},
          {"tfpp-native", whole<native_tfpp>, false},
          {"tfpp-load-file", load_file, false}};
}

}  // namespace bench
