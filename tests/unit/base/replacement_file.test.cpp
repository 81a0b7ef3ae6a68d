// SPDX-License-Identifier: BSL-1.0
// Saving on POSIX systems: modes, links, locks and limits. system.test.cpp has the portable tests.
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/impl/base/replacement_file.hpp>
#include <tfpp/save.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

namespace replacement_file_tests {

using namespace tfpp;
using namespace tfpp_test;
namespace fs = std::filesystem;

Document sample(int value = 1) {
  Document document;
  document.add(Output("o").value(value));
  return document;
}

std::ptrdiff_t files_in(const fs::path& folder) {
  return std::distance(fs::directory_iterator(folder), fs::directory_iterator());
}

/// Identifies a file, so that a test can detect whether it was replaced or modified.
struct Identity {
  explicit Identity(const fs::path& file) {
    struct stat status{};
    BOOST_REQUIRE(::lstat(file.c_str(), &status) == 0);
    inode = status.st_ino;
    mode = status.st_mode & 07777U;
    written = fs::last_write_time(file);
  }
  ::ino_t inode = 0;
  ::mode_t mode = 0;
  fs::file_time_type written{};
};

/// Sets a resource limit or umask for the duration of a test.
class FileSizeLimit {
 public:
  explicit FileSizeLimit(::rlim_t bytes) {
    handler_ = std::signal(SIGXFSZ, SIG_IGN);
    ::getrlimit(RLIMIT_FSIZE, &before_);
    const ::rlimit limit{bytes, before_.rlim_max};
    BOOST_REQUIRE(::setrlimit(RLIMIT_FSIZE, &limit) == 0);
  }
  FileSizeLimit(const FileSizeLimit&) = delete;
  FileSizeLimit& operator=(const FileSizeLimit&) = delete;
  ~FileSizeLimit() {
    ::setrlimit(RLIMIT_FSIZE, &before_);
    std::signal(SIGXFSZ, handler_);
  }

 private:
  ::rlimit before_{};
  void (*handler_)(int) = nullptr;
};

/// Drops root privileges, since root ignores file permissions.
class WithoutPrivileges {
 public:
  WithoutPrivileges() {
    if (::geteuid() == 0) changed_ = ::seteuid(65534) == 0;
  }
  WithoutPrivileges(const WithoutPrivileges&) = delete;
  WithoutPrivileges& operator=(const WithoutPrivileges&) = delete;
  ~WithoutPrivileges() {
    if (changed_ && ::seteuid(0) != 0) std::abort();
  }

 private:
  bool changed_ = false;
};

BOOST_AUTO_TEST_SUITE(replacement_file)

BOOST_AUTO_TEST_CASE(leaves_an_identical_file_alone) {
  const ScratchDirectory folder;
  const auto path = folder.path() / "main.tf.json";
  sample().save(path.string());
  fs::last_write_time(path, fs::file_time_type::clock::now() - std::chrono::hours(24));
  const Identity before(path);
  BOOST_TEST(!sample().save(path.string()));
  const Identity same(path);
  BOOST_TEST(same.inode == before.inode);
  BOOST_TEST((same.written == before.written));
  BOOST_TEST(files_in(folder.path()) == 1);

  BOOST_TEST(sample(2).save(path.string()));  // as long, and different
  const Identity changed(path);
  BOOST_TEST((changed.written != before.written));
  BOOST_TEST(read_file(path) == to_json(sample(2)));
}

BOOST_AUTO_TEST_CASE(keeps_the_mode_and_obeys_the_mask_for_new_files) {
  const ScratchDirectory folder;
  const auto path = folder.path() / "main.tf.json";
  const ::mode_t mask = ::umask(027);
  sample().save(path.string());
  const ::mode_t mask_after = ::umask(mask);
  BOOST_TEST(mask_after == 027U);
  BOOST_TEST(Identity(path).mode == 0640U);
  fs::permissions(path, fs::perms(0604));
  sample(2).save(path.string());
  BOOST_TEST(Identity(path).mode == 0604U);
}

BOOST_AUTO_TEST_CASE(the_temporary_file_of_a_private_file_is_private_from_the_start) {
  const ScratchDirectory folder;
  const auto path = folder.path() / "main.tf.json";
  sample().save(path.string());
  fs::permissions(path, fs::perms(0600));
  using File = tfpp::detail::ReplacementFile;
  const File existing(path.string());
  const File added((folder.path() / "new").string(), File::Leftovers::removed, {077});
  BOOST_TEST(files_in(folder.path()) == 3);
  for (const auto& entry : fs::directory_iterator(folder.path()))
    BOOST_TEST(Identity(entry.path()).mode == 0600U);
}

boost::test_tools::assertion_result is_root(boost::unit_test::test_unit_id /*test*/) {
  boost::test_tools::assertion_result result(::geteuid() == 0);
  result.message() << "run as root to test files of other users";
  return result;
}

BOOST_AUTO_TEST_CASE(keeps_the_owner_and_the_group, *boost::unit_test::precondition(is_root)) {
  const ScratchDirectory folder;
  fs::permissions(folder.path(), fs::perms(0777));
  const std::string path = (folder.path() / "main.tf.json").string();
  sample().save(path);
  BOOST_REQUIRE(::chown(path.c_str(), 1234, 1235) == 0);
  fs::permissions(path, fs::perms(0666));
  const auto check_saved = [&](int value) {
    BOOST_TEST(sample(value).save(path));
    const tfpp::detail::system::Access access = tfpp::detail::system::access_of(path);
    BOOST_TEST((access.owner == 1234 && access.group == 1235 && access.mode == 0666));
    BOOST_TEST(read_file(path) == to_json(sample(value)));
    BOOST_TEST(files_in(folder.path()) == 1);
  };
  check_saved(1000);
  const WithoutPrivileges nobody;
  check_saved(2);
}

BOOST_AUTO_TEST_CASE(refuses_to_change_a_read_only_file) {
  const ScratchDirectory folder;
  fs::permissions(folder.path(), fs::perms(0777));
  const std::string path = (folder.path() / "main.tf.json").string();
  const WithoutPrivileges nobody;
  sample().save(path);
  fs::permissions(path, fs::perms(0444));
  BOOST_TEST(!sample().save(path));
  BOOST_TEST(rejects([&] { return sample(2).save(path); }, {"cannot write", path, "ermission"}));
  BOOST_TEST(read_file(path) == to_json(sample()));
}

BOOST_AUTO_TEST_CASE(saves_a_name_of_the_greatest_length) {
  const ScratchDirectory folder;
  BOOST_TEST(sample().save((folder.path() / (std::string(247, 'x') + ".tf.json")).string()));
}

BOOST_AUTO_TEST_CASE(follows_symbolic_links) {
  const ScratchDirectory folder;
  fs::create_directory(folder.path() / "real");
  const auto real = folder.path() / "real/main.tf.json";
  const auto link = folder.path() / "main.tf.json";
  sample().save(real.string());
  fs::create_symlink("real/main.tf.json", link);
  BOOST_TEST(sample(2).save(link.string()));
  BOOST_TEST(fs::is_symlink(link));
  BOOST_TEST(read_file(real) == to_json(sample(2)));
  BOOST_TEST(!sample(2).save(link.string()));
  BOOST_TEST(files_in(folder.path() / "real") == 1);
  BOOST_TEST(files_in(folder.path()) == 2);
}

BOOST_AUTO_TEST_CASE(follows_dangling_symbolic_links) {
  const ScratchDirectory folder;
  fs::create_directory(folder.path() / "real");
  const auto link = folder.path() / "main.tf.json";
  fs::create_symlink("real/main.tf.json", link);
  BOOST_TEST(sample().save(link.string()));
  BOOST_TEST(fs::is_symlink(link));
  BOOST_TEST(fs::exists(folder.path() / "real/main.tf.json"));
}

BOOST_AUTO_TEST_SUITE(leftovers)

BOOST_AUTO_TEST_CASE(removes_temporary_files_of_dead_processes) {
  const ScratchDirectory folder;
  const std::string path = (folder.path() / "main.tf.json").string();
  // Kill a child process while it is writing.
  const ::pid_t child = ::fork();
  BOOST_REQUIRE(child >= 0);
  if (child == 0) {
    const tfpp::detail::ReplacementFile file(path);
    ::kill(::getpid(), SIGKILL);
  }
  int status = 0;
  ::waitpid(child, &status, 0);
  BOOST_TEST(files_in(folder.path()) == 1);
  const std::string gone = std::to_string(child);
  const auto keep = [&](const std::string& name) {
    std::ofstream(folder.path() / name) << "x";
    return name;
  };
  const std::string kept[] = {
      keep("main.tf.json." + std::to_string(::getppid()) + ".0.tmp"),
      keep("other.tf.json." + gone + ".0.tmp"),
      keep("main.tf.json." + gone + ".tmp"),
      keep("main.tf.json." + gone + ".0.tmp.x"),
      keep("main.tf.json.x.0.tmp"),
      keep("main.tf.json.-1.0.tmp"),
      keep("main.tf.json.99999999999999999999.0.tmp"),
  };
  keep("main.tf.json." + gone + ".12.tmp");
  BOOST_TEST(sample().save(path));
  for (const std::string& name : kept) BOOST_TEST(fs::exists(folder.path() / name), name);
  BOOST_TEST(files_in(folder.path()) == std::ptrdiff_t(std::size(kept)) + 1);
  // A locked file is still being written, possibly on another host.
  const std::string locked = "main.tf.json." + gone + ".0.tmp";
  keep(locked);
  const int file = ::open((folder.path() / locked).c_str(), O_RDONLY | O_CLOEXEC);
  BOOST_REQUIRE(::flock(file, LOCK_EX) == 0);
  sample(2).save(path);
  BOOST_TEST(fs::exists(folder.path() / locked));
  ::close(file);
  BOOST_TEST(!sample(2).save(path));
  BOOST_TEST(!fs::exists(folder.path() / locked));
}

BOOST_AUTO_TEST_CASE(each_save_removes_its_leftovers_in_a_large_directory) {
  const ScratchDirectory folder;
  const auto path = [&](const std::string& name) { return (folder.path() / name).string(); };
  for (int i = 0; i < 400; ++i) std::ofstream(path(std::to_string(i))).flush();
  sample().save(path("a.tf.json"));
  const std::string dead = path("a.tf.json.999999999.0.tmp");
  std::ofstream(dead).flush();
  sample().save(path("a.tf.json"));
  BOOST_TEST(!fs::exists(dead));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(failures)

/// Checks that saving `document` over a file fails and leaves the directory unchanged.
template <class Failing>
void check_untouched(const Failing& failing, std::initializer_list<std::string_view> message,
                     const Document& document) {
  const ScratchDirectory folder;
  const auto path = folder.path() / "main.tf.json";
  sample().save(path.string());
  const Identity before(path);
  {
    [[maybe_unused]] const auto condition = failing(folder.path());
    BOOST_TEST(rejects([&] { return document.save(path.string()); }, message));
    BOOST_TEST(
        rejects([&] { return document.save((folder.path() / "new.tf.json").string()); }, message));
  }
  BOOST_TEST(read_file(path) == to_json(sample()));
  BOOST_TEST(Identity(path).inode == before.inode);
  BOOST_TEST(files_in(folder.path()) == 1);
}

Document large() {
  Document document;
  document.add(Output("o").value(std::string(1'000'000, 'x')));
  return document;
}

BOOST_AUTO_TEST_CASE(a_full_disk_leaves_the_file_unchanged) {
  check_untouched([](const fs::path&) { return FileSizeLimit(300'000); },
                  {"cannot write", ".tf.json"}, large());
}

BOOST_AUTO_TEST_CASE(a_failed_first_write_leaves_the_file_unchanged) {
  check_untouched([](const fs::path&) { return FileSizeLimit(0); }, {"cannot write", ".tf.json"},
                  sample(2));
}

BOOST_AUTO_TEST_CASE(an_invalid_document_leaves_the_file_unchanged) {
  Document undecided = large();
  undecided.add(Module("m").source("./${x}"));
  check_untouched([](const fs::path&) { return 0; }, {"module \"m\"", "source"}, undecided);
}

BOOST_AUTO_TEST_CASE(reports_an_unwritable_directory) {
  const ScratchDirectory folder;
  const auto path = folder.path() / "main.tf.json";
  sample().save(path.string());
  fs::permissions(folder.path(), fs::perms(0555));
  {
    const WithoutPrivileges nobody;
    BOOST_TEST(rejects([&] { return sample(2).save(path.string()); },
                       {"cannot create", path.string(), "ermission"}));
  }
  fs::permissions(folder.path(), fs::perms(0755));
  BOOST_TEST(read_file(path) == to_json(sample()));
  BOOST_TEST(files_in(folder.path()) == 1);
}

BOOST_AUTO_TEST_CASE(reports_a_missing_directory) {
  const ScratchDirectory folder;
  const std::string path = (folder.path() / "none/main.tf.json").string();
  BOOST_TEST(rejects([&] { return sample().save(path); },
                     {"cannot create", path, "none/ does not exist", "create_directories"}));
  BOOST_TEST(rejects([&] { return sample().save(""); }, {"cannot", "any_name"}));
  BOOST_TEST(rejects([&] { return sample().save("", {.any_name = true}); }, {"cannot"}));
}

BOOST_AUTO_TEST_CASE(does_not_replace_a_directory) {
  const ScratchDirectory folder;
  const auto path = folder.path() / "main.tf.json";
  fs::create_directory(path);
  BOOST_TEST(rejects([&] { return sample().save(path.string()); }, {"cannot", path.string()}));
  BOOST_TEST(fs::is_directory(path));
  BOOST_TEST(files_in(folder.path()) == 1);
}

BOOST_AUTO_TEST_CASE(does_not_replace_a_special_file) {
  // Otherwise root could replace /dev/null.
  const ScratchDirectory folder;
  const auto path = folder.path() / "pipe.tf.json";
  BOOST_REQUIRE(::mkfifo(path.c_str(), 0600) == 0);
  // Opening a pipe blocks unless it has both a reader and a writer.
  const int both = ::open(path.c_str(), O_RDWR | O_CLOEXEC);
  BOOST_TEST(rejects([&] { return sample().save(path.string()); }, {"cannot", path.string()}));
  ::close(both);
  BOOST_TEST(fs::is_fifo(path));
  BOOST_TEST(files_in(folder.path()) == 1);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()

}  // namespace replacement_file_tests
