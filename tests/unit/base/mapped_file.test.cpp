// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include <tfpp/impl/base/mapped_file.hpp>

#include <boost/test/unit_test.hpp>

namespace base_mapped_file_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(base_mapped_file)

BOOST_AUTO_TEST_CASE(gives_the_contents_or_the_error) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"full", "abc"}, {"empty", ""}});
  BOOST_TEST(detail::MappedFile(PathText(folder.path() / "full")).contents() == "abc");
  BOOST_TEST(detail::MappedFile(PathText(folder.path() / "empty")).error() == 0);
#ifndef _WIN32  // Needs a POSIX device.
  BOOST_TEST(detail::MappedFile("/dev/null").error() == 0);
#endif
  BOOST_TEST(detail::MappedFile(PathText(folder.path() / "missing")).error() == ENOENT);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace base_mapped_file_tests
