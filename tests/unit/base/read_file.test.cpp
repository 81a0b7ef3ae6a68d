// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/load.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/schema.hpp>

#include <boost/test/unit_test.hpp>
#include <sys/stat.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <thread>

namespace base_read_file_tests {

using namespace tfpp;
using tfpp_test::ScratchDirectory;

void check_every_reader_says(const std::filesystem::path& path, std::string_view cause) {
  for (const Diagnostics& found :
       {load_file(path).diagnostics(), load_plan(path).diagnostics, load_state(path).diagnostics,
        load_schemas(path).diagnostics()}) {
    BOOST_TEST_REQUIRE(found.size() == 1U);
    BOOST_TEST(found[0].detail.find(cause) != std::string::npos, found[0].detail);
    BOOST_TEST(found[0].range.file == path.string());
  }
}

BOOST_AUTO_TEST_SUITE(base_read_file)

BOOST_AUTO_TEST_CASE(refuses_a_huge_file_without_reading_it) {
  const ScratchDirectory folder;
  folder.write({{"main.tf", "{"}});
  std::filesystem::resize_file(folder.path() / "main.tf", detail::max_file_size);
  check_every_reader_says(folder.path() / "main.tf", "smaller than 1 GiB");
}

BOOST_AUTO_TEST_CASE(refuses_zeros_where_text_is_expected) {
  const ScratchDirectory folder;
  folder.write({{"main.tf", ""}});
  std::filesystem::resize_file(folder.path() / "main.tf", 1U << 20U);
  const std::filesystem::path zeros = folder.path() / "main.tf";
  for (const Diagnostics& found :
       {load_file(zeros).diagnostics(), load_plan(zeros).diagnostics, load_state(zeros).diagnostics,
        load_schemas(zeros).diagnostics()}) {
    BOOST_TEST_REQUIRE(found.size() == 1U);
    BOOST_TEST(found[0].detail.find("UTF-8") != std::string::npos, found[0].detail);
  }
  int error = 0;
  BOOST_TEST(detail::read_file(folder.path() / "main.tf", error).size() == 1U << 20U);
}

BOOST_AUTO_TEST_CASE(stops_reading_an_endless_device) {
  int error = 0;
  BOOST_TEST(detail::read_file("/dev/zero", error).empty());
  BOOST_TEST(detail::read_error_text(error).find("256 MiB") != std::string::npos);
  check_every_reader_says("/dev/zero", "256 MiB");
}

BOOST_AUTO_TEST_CASE(waits_for_a_writer_to_open_a_pipe) {
  const ScratchDirectory folder;
  const std::filesystem::path pipe = folder.path() / "main.tf";
  BOOST_TEST_REQUIRE(::mkfifo(pipe.c_str(), 0600) == 0);
  const std::jthread late([&pipe] {
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
    std::ofstream(pipe) << "locals {}\n";
  });
  int error = 0;
  BOOST_TEST(detail::read_file(pipe, error) == "locals {}\n");
}

BOOST_AUTO_TEST_CASE(does_not_open_a_pipe_in_a_directory_of_schemas) {
  const ScratchDirectory folder;
  BOOST_TEST_REQUIRE(::mkfifo((folder.path() / "aws.json").c_str(), 0600) == 0);
  const std::string found = load_schemas(folder.path()).diagnostics().text();
  BOOST_TEST(found.find("not a regular file") != std::string::npos, found);
}

BOOST_AUTO_TEST_CASE(waits_for_a_slow_writer) {
  const ScratchDirectory folder;
  const std::filesystem::path pipe = folder.path() / "main.tf";
  BOOST_TEST_REQUIRE(::mkfifo(pipe.c_str(), 0600) == 0);
  // Opening for both directions does not wait for the reader.
  std::fstream writer(pipe, std::ios::in | std::ios::out);
  const std::jthread slow([&writer] {
    std::this_thread::sleep_for(std::chrono::milliseconds(1500));
    writer << "locals {}\n";
    writer.close();
  });
  int error = 0;
  BOOST_TEST(detail::read_file(pipe, error) == "locals {}\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace base_read_file_tests
