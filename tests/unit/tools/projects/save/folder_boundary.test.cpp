// SPDX-License-Identifier: BSL-1.0
// Projects on POSIX systems: links, modes and special files.
#include "support/folder_contents.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>
#include <sys/stat.h>

#include <filesystem>
#include <string>

namespace folder_boundary_tests {

using namespace tfpp;
using tfpp_test::Files;
using tfpp_test::files_in;
using tfpp_test::rejects;
namespace fs = std::filesystem;

struct Folders {
  Folders() {
    fs::create_directory(out);
    top.write({{"outside/notes.txt", "precious"}});
  }
  Folders(const Folders&) = delete;
  Folders& operator=(const Folders&) = delete;
  ~Folders() { ::umask(mask); }

  void check_refused(const Project& project, std::string_view link) const {
    const Files before = files_in(top.path());
    BOOST_TEST(rejects([&] { return project.save(out, {.overwrite_edits = true}); }, {link}));
    BOOST_TEST((files_in(top.path()) == before));
  }
  [[nodiscard]] unsigned mode_of(const char* path) const {
    return static_cast<unsigned>(fs::status(top.path() / path).permissions());
  }

  ::mode_t mask = ::umask(022);
  tfpp_test::ScratchDirectory top{};
  fs::path out = top.path() / "out";
};

BOOST_FIXTURE_TEST_SUITE(folder_boundary, Folders)

BOOST_AUTO_TEST_CASE(nothing_is_removed_or_written_through_a_linked_directory) {
  Project().file("d/link/notes.txt", "precious").save(out);
  fs::remove_all(out / "d/link");
  fs::create_symlink("../../outside", out / "d/link");
  check_refused(Project(), "d/link is a link to");
  check_refused(Project().file("d/link/new/a", ""), "d/link is a link to");
}

BOOST_AUTO_TEST_CASE(nothing_is_written_through_a_linked_file) {
  fs::create_symlink("../outside/new.txt", out / "dangling");
  fs::create_symlink("dangling", out / "chain");
  fs::create_symlink(top.path() / "outside/notes.txt", out / "absolute");
  fs::create_symlink("../out2/a", out / "sibling");
  for (const std::string name : {"dangling", "chain", "absolute", "sibling"})
    check_refused(Project().file(name, "text"), name + " is a link to");
  fs::create_symlink("../outside/new.json", out / ".tfpp-manifest.json");
  check_refused(Project(), ".tfpp-manifest.json is a link to");
}

BOOST_AUTO_TEST_CASE(links_within_the_folder_and_to_it_work) {
  fs::create_directory(out / "real");
  fs::create_symlink("real", out / "link");
  fs::create_symlink("../outside", out / "unrelated");
  fs::create_symlink("out", top.path() / "alias");
  Project().file("link/a", "text").save(top.path() / "alias");
  BOOST_TEST(tfpp_test::read_file(out / "real/a") == "text");
  check_refused(Project().file("link/a", "1").file("real/a", "2"), "one file");
  check_refused(Project().add(Root("link"), Root("real")), "same state");
}

BOOST_AUTO_TEST_CASE(a_hard_link_keeps_its_text_and_mode) {
  top.write({{"key", "precious"}});
  fs::permissions(top.path() / "key", fs::perms(0700));
  fs::create_hard_link(top.path() / "outside/notes.txt", out / "a");
  Project().copy("a", top.path() / "key").save(out);
  BOOST_TEST(mode_of("out/a") == 0700U);
  BOOST_TEST(mode_of("outside/notes.txt") == 0644U);
}

BOOST_AUTO_TEST_CASE(pipes_and_loops_are_refused) {
  BOOST_REQUIRE(::mkfifo((out / "pipe").c_str(), 0600) == 0);
  check_refused(Project().file("a", "").file("pipe", ""), "pipe is not a regular file");
  BOOST_TEST(rejects([&] { return Project().copy("x", out); }, {"pipe", "not a regular file"}));
  BOOST_TEST(rejects([] { return Project().copy("x", "/dev/null"); }, {"not a regular file"}));
  fs::create_symlink("loop", out / "loop");
  BOOST_TEST(rejects([&] { return Project().file("loop/a", "").save(out); }, {"symbolic links"}));
}

BOOST_AUTO_TEST_CASE(private_files_stay_private) {
  top.write({{"src/key", "hunter2"}, {"src/team", ""}, {"src/run", ""}, {"src/vault/a", ""}});
  fs::permissions(top.path() / "src/key", fs::perms(0600));
  fs::permissions(top.path() / "src/team", fs::perms(0640));
  fs::permissions(top.path() / "src/run", fs::perms(0755));
  fs::permissions(top.path() / "src/vault", fs::perms(0700));
  const auto project = [&] { return Project().copy("c", top.path() / "src"); };
  project().save(out);
  BOOST_TEST(mode_of("out/c/key") == 0600U);
  BOOST_TEST(mode_of("out/c/team") == 0640U);
  BOOST_TEST(mode_of("out/c/run") == 0755U);
  BOOST_TEST(mode_of("out/c/vault/a") == 0600U);
  BOOST_TEST(project().is_current(out));

  fs::permissions(out / "c/key", fs::perms(0644));
  BOOST_TEST(project().save(out, {.dry_run = true}).diff == "change the mode of c/key\n");
  project().save(out);
  BOOST_TEST(mode_of("out/c/key") == 0600U);
  top.write({{"src/key", "hunter3"}});
  BOOST_TEST(project().save(out, {.dry_run = true}).diff == "change c/key\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace folder_boundary_tests
