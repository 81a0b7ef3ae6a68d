// SPDX-License-Identifier: BSL-1.0
#include "support/answers.hpp"
#include "support/folder_contents.hpp"
#include "support/hostile_text.hpp"
#include "support/random_refactoring.hpp"
#include "support/sample.hpp"
#include "support/written.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cerrno>
#include <csignal>
#include <regex>
#include <string>
#include <thread>
#include <vector>

#ifdef __linux__
#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>
#endif

namespace folder_update_tests {

using namespace tfpp;
using tfpp_test::Files;
using tfpp_test::Random;
using Folder = tfpp_test::ScratchDirectory;

const std::string manifest_name = ".tfpp-manifest.json";

/// Returns the files of a folder. The checksums in a manifest say which save changed a file last,
/// so they are left out.
Files files_in(const std::filesystem::path& folder) {
  Files out = tfpp_test::files_in(folder);
  static const std::regex checksum(R"(,\s*"saved with \w*")");
  if (const auto manifest = out.find(manifest_name); manifest != out.end())
    manifest->second = std::regex_replace(manifest->second, checksum, "");
  return out;
}

/// Names are drawn from few, so that projects overlap. `x` is a file in some and a directory in
/// others.
std::vector<Root> random_roots(Random& random) {
  std::vector<Root> roots;
  for (const char* path : {"a", "b", "env/c", "env/deep/d"}) {
    if (!roots.empty() && random.flip()) continue;
    Root& root = roots.emplace_back(path).add(Output("o").value(random.between(0, 1)));
    if (random.flip()) root.document("more.tf").add(Output("p").value(random.between(0, 1)));
    if (random.flip()) root.file(random.flip() ? "x" : "x/y", random.flip() ? "" : "text");
  }
  return roots;
}

Project project_of(const std::vector<Root>& roots) {
  Project project;
  for (const Root& root : roots) project.add(root);
  return project;
}

Files saved(const Project& project) {
  const Folder out;
  project.save(out.path(), tfpp_test::accepting_all());
  return files_in(out.path());
}

BOOST_AUTO_TEST_SUITE(folder_updates)

BOOST_AUTO_TEST_CASE(a_folder_follows_random_projects, *tfpp_test::random_test()) {
  Random random(301);
  const Folder out;
  for (std::size_t i = 0;
       i < tfpp_test::sampled(500) * tfpp_test::test_rounds() / tfpp_test::sanitized; ++i) {
    std::vector<Root> roots = random_roots(random);
    const Project project = project_of(roots);
    project.save(out.path(), tfpp_test::accepting_all());
    Files files = files_in(out.path());
    BOOST_TEST_REQUIRE((files == saved(project)));
    const auto written_at = std::filesystem::last_write_time(out.path() / manifest_name);
    BOOST_TEST_REQUIRE(!project.save(out.path(), tfpp_test::accepting_all()).has_changes());
    BOOST_TEST_REQUIRE(
        (std::filesystem::last_write_time(out.path() / manifest_name) == written_at));

    const std::string gone = roots.back().path() + '/';
    roots.pop_back();
    const std::string edited = gone + "main.tf.json";
    out.write({{edited, files[edited] + ' '}});
    BOOST_TEST_REQUIRE(tfpp_test::rejects(
        [&] { return project_of(roots).save(out.path(), tfpp_test::accepting_all()); }, {edited}));
    out.write({{edited, files[edited]}});
    BOOST_TEST_REQUIRE((files_in(out.path()) == files));

    project_of(roots).save(out.path(), tfpp_test::accepting_all());
    std::erase_if(files, [&](const auto& file) { return file.first.starts_with(gone); });
    Files left = files_in(out.path());
    left[manifest_name] = files[manifest_name];
    BOOST_TEST_REQUIRE((left == files));
    BOOST_TEST_REQUIRE(!std::filesystem::exists(out.path() / gone));
  }
}

#ifdef __linux__

/// The number of system calls until the fault, or 0 for none.
int calls_until_fault = 0;
bool fault_kills = false;

/// Whether calls count only from the first one that creates a file. Stopping earlier changes
/// nothing.
bool awaits_creation = false;

bool is_faulty(int flags = 0) {
  if ((flags & O_CREAT) != 0) awaits_creation = false;
  if (awaits_creation || calls_until_fault == 0 || --calls_until_fault != 0) return false;
  if (fault_kills) std::raise(SIGKILL);
  errno = EIO;
  return true;
}

// The linker sends each call of NAME to __wrap_NAME.
// NOLINTBEGIN(bugprone-reserved-identifier, bugprone-macro-parentheses)
#define TFPP_FAULTY(Result, name, parameters, arguments) \
  extern "C" Result __real_##name parameters;            \
  extern "C" Result __wrap_##name parameters { return is_faulty() ? -1 : __real_##name arguments; }
extern "C" int __real_open(const char* path, int flags, mode_t mode);
extern "C" int __wrap_open(const char* path, int flags, mode_t mode) {
  return is_faulty(flags) ? -1 : __real_open(path, flags, mode);
}
TFPP_FAULTY(ssize_t, read, (int file, void* data, size_t size), (file, data, size))
TFPP_FAULTY(ssize_t, write, (int file, const void* data, size_t size), (file, data, size))
TFPP_FAULTY(int, close, (int file), (file))
TFPP_FAULTY(int, fchmod, (int file, mode_t mode), (file, mode))
TFPP_FAULTY(int, chmod, (const char* path, mode_t mode), (path, mode))
TFPP_FAULTY(int, rename, (const char* from, const char* to), (from, to))
TFPP_FAULTY(int, unlink, (const char* path), (path))
TFPP_FAULTY(int, mkdir, (const char* path, mode_t mode), (path, mode))
TFPP_FAULTY(int, rmdir, (const char* path), (path))
#undef TFPP_FAULTY
// NOLINTEND(bugprone-reserved-identifier, bugprone-macro-parentheses)

enum Outcome { no_fault, reported, ignored, killed };

Outcome save_with_fault(const Project& project, const Folder& out, int call, bool kills,
                        const ProjectOptions& options = tfpp_test::accepting_all()) {
  const pid_t child = fork();
  if (child == 0) {
    calls_until_fault = call;
    fault_kills = kills;
    awaits_creation = true;
    try {
      project.save(out.path(), options);
    } catch (const Error&) {
      _exit(reported);
    }
    _exit(calls_until_fault == 0 ? ignored : no_fault);
  }
  int status = 0;
  BOOST_TEST_REQUIRE(waitpid(child, &status, 0) == child);
  if (WIFEXITED(status)) return static_cast<Outcome>(WEXITSTATUS(status));
  BOOST_TEST_REQUIRE(WTERMSIG(status) == SIGKILL);
  return killed;
}

void expect_old_or_new(const Files& now, Files before, Files after) {
  for (const auto& [path, text] : before)
    BOOST_TEST((now.contains(path) || !after.contains(path)), path);
  for (const auto& [path, text] : now) {
    if (path == manifest_name || (!before.contains(path) && !after.contains(path))) continue;
    BOOST_TEST(((before.contains(path) && text == before[path]) ||
                (after.contains(path) && text == after[path])),
               path);
  }
}

BOOST_AUTO_TEST_CASE(the_next_save_repairs_a_fault_at_any_system_call, *tfpp_test::random_test()) {
  Random random(302);
  for (std::size_t round = 0;
       round < tfpp_test::sampled(tfpp_test::test_rounds() + 4 / tfpp_test::sanitized); ++round) {
    const Project projects[] = {project_of(random_roots(random)), project_of(random_roots(random)),
                                project_of(random_roots(random))};
    const Files files[] = {saved(projects[0]), saved(projects[1]), saved(projects[2])};
    for (const bool kills : {false, true}) {
      for (int call = 1;; ++call) {
        BOOST_TEST_INFO_SCOPE("round " << round << ", call " << call
                                       << (kills ? " kills" : " fails"));
        const Folder out;
        out.write(files[0]);
        const Outcome outcome = save_with_fault(projects[1], out, call, kills);
        expect_old_or_new(files_in(out.path()), files[0], files[1]);
        if (outcome == no_fault || outcome == ignored)
          BOOST_TEST((files_in(out.path()) == files[1]));
        // The program may have changed since the interrupted run.
        const auto next = random.between<std::size_t>(0, 2);
        projects[next].save(out.path(), tfpp_test::accepting_all());
        BOOST_TEST_REQUIRE((files_in(out.path()) == files[next]));
        if (outcome != no_fault) continue;
        BOOST_TEST(call > 5);
        break;
      }
    }
  }
}

const ProjectOptions with_moves = tfpp_test::accepting_all();

Project next_version(tfpp_test::RandomRefactoring& refactoring) {
  refactoring.change();
  Files files{{"main.tf", "variable tag { default = 1 }\nvariable one { default = 1 }\n"}};
  refactoring.write(files);
  Root root("root");
  for (const auto& [path, text] : files) root.file(path, text);
  return Project().add(root);
}

Files saved_over(const Files& start, const Project& project, std::string* report = nullptr) {
  const Folder out;
  out.write(start);
  SaveReport done = project.save(out.path(), with_moves);
  if (report != nullptr) *report = done.moves["root"].text();
  return files_in(out.path());
}

// Law S1. A round stops one refactoring, in a folder that already has moves, at every call.
BOOST_AUTO_TEST_CASE(a_repeated_save_records_the_moves_of_an_undisturbed_one,
                     *tfpp_test::random_test()) {
  Random random(4001);
  std::size_t stops = 0;
  for (std::size_t round = 0; round < tfpp_test::test_rounds(); ++round) {
    tfpp_test::RandomRefactoring refactoring(random, "r_");
    Files start = saved_over({}, next_version(refactoring));
    start = saved_over(start, next_version(refactoring));
    Project project = next_version(refactoring);
    // A save without changes has no step to stop at.
    while (saved_over(start, project) == start) project = next_version(refactoring);
    const Project other = next_version(refactoring);
    std::string report;
    const Files end = saved_over(start, project, &report);
    const Files others[] = {saved_over(start, other), saved_over(end, other)};
    Outcome outcome = killed;
    tfpp_test::Sample sample;
    for (int step = 2; outcome != no_fault; ++step) {
      if (sample.skips()) continue;
      ++stops;
      BOOST_TEST_INFO_SCOPE("round " << round << ", step " << step);
      const Folder out;
      out.write(start);
      outcome = save_with_fault(project, out, step / 2, step % 2 == 0, with_moves);
      const Files left = files_in(out.path());
      const bool is_committed = left.at(manifest_name) == end.at(manifest_name);
      if (step % 5 == 0)
        BOOST_TEST_REQUIRE((saved_over(left, other) == others[is_committed ? 1 : 0]));
      if (step % 7 == 0) save_with_fault(project, out, random.between(1, 20), true, with_moves);
      const bool repeats_report = files_in(out.path()).at(manifest_name) != end.at(manifest_name);
      const std::string again = project.save(out.path(), with_moves).moves["root"].text();
      BOOST_TEST_REQUIRE((files_in(out.path()) == end));
      if (repeats_report) BOOST_TEST_REQUIRE(again == report);
    }
  }
  BOOST_TEST_MESSAGE(stops << " stops");
  BOOST_TEST(stops > 5U);
}

Project calling(const std::string& call, const std::string& name) {
  const auto module = LocalModule("m").add(Resource("terraform_data", name).set("input", 1),
                                           Resource("terraform_data", "k"));
  Root root("a");
  return Project().add(root.add(root.call(call, module)), module);
}

BOOST_AUTO_TEST_CASE(a_save_that_stops_between_a_root_and_its_module_loses_no_move) {
  const Files start = saved_over({}, calling("foo", "a"));
  const Project project = calling("bar", "b");
  const Files end = saved_over(start, project);
  const Folder out;
  for (int call = 1; files_in(out.path())["a/main.tf.json"] != end.at("a/main.tf.json"); ++call) {
    out.write(start);
    save_with_fault(project, out, call, true, with_moves);
  }
  Files left = files_in(out.path());
  BOOST_TEST_REQUIRE(left.at("m/main.tf.json") == start.at("m/main.tf.json"));
  BOOST_TEST(!project.is_current(out.path(), with_moves));
  BOOST_TEST(tfpp_test::says(calling("baz", "b").save(out.path(), with_moves).text(),
                             {"module.foo", "interrupted save"}));
  std::erase_if(left, [](const auto& file) { return file.first.ends_with(".tmp"); });
  BOOST_TEST((saved_over(left, project) == end));
  left[".tfpp-journal"].pop_back();
  BOOST_TEST(tfpp_test::rejects([&] { return saved_over(left, project); }, {".tfpp-journal"}));
  // Earlier releases left no journal.
  left.erase(".tfpp-journal");
  BOOST_TEST((saved_over(left, project) == end));
}

BOOST_AUTO_TEST_CASE(two_saves_into_one_folder_take_turns) {
  Random random(4002);
  for (int round = 0; round < 20; ++round) {
    const Project projects[] = {project_of(random_roots(random)), project_of(random_roots(random))};
    const Folder out;
    std::thread first([&] { projects[0].save(out.path(), tfpp_test::accepting_all()); });
    BOOST_CHECK_NO_THROW(projects[1].save(out.path(), tfpp_test::accepting_all()));
    first.join();
    const Files files = files_in(out.path());
    BOOST_TEST((files == saved(projects[0]) || files == saved(projects[1])));
  }
}

BOOST_AUTO_TEST_CASE(a_file_that_only_equals_a_generated_one_is_not_removed) {
  const Folder out;
  out.write({{"src/main.tf", "# mine\n"}, {"notes.txt", "mine"}});
  const Project project = Project().copy("m", out.path() / "src").file("notes.txt", "mine");
  for (int i = 0; i < 2; ++i) project.save(out.path(), tfpp_test::accepting_all());
  std::filesystem::remove_all(out.path() / "m");
  std::filesystem::create_directory_symlink("src", out.path() / "m");
  BOOST_TEST(
      tfpp_test::rejects([&] { return Project().save(out.path()); }, {"m/main.tf", "notes.txt"}));
}

// Law S2.
BOOST_AUTO_TEST_CASE(no_sequence_of_saves_changes_a_hand_written_file, *tfpp_test::random_test()) {
  Random random(4003);
  const Files own{{"dns/main.tf", "resource \"terraform_data\" \"a\" {}\n"},
                  {"dns/zones.txt", "z"},
                  {"a/notes.txt", "n"}};
  const Folder out;
  const Folder elsewhere;
  out.write(own);
  std::filesystem::create_directory_symlink(out.path() / "dns", elsewhere.path() / "link");
  const std::filesystem::path ways[] = {out.path() / "dns", out.path() / "a/../dns/",
                                        elsewhere.path() / "link"};
  for (std::size_t round = 0; round < 60 * tfpp_test::test_rounds(); ++round) {
    Project project = project_of(random_roots(random));
    const bool is_in_place = random.flip();
    const bool is_edited = random.flip();
    if (is_in_place) project.add(LocalModule("dns").copy(".", random.pick(ways)));
    if (random.flip()) project.add(LocalModule("twin").copy(".", random.pick(ways)));
    if (random.flip()) project.copy("a/notes.txt", out.path() / "a/notes.txt");
    if (is_edited) project.for_each<Resource>("*", [](Resource& one) { one.set("input", 1); });
    const auto save = [&] {
      return project.save(out.path(), tfpp_test::accepting_all({.overwrite_edits = random.flip()}));
    };
    if (is_in_place && is_edited) {
      BOOST_TEST(tfpp_test::rejects(save, {"dns/main.tf", "source of a copy"}));
    } else {
      save();
    }
    Files now = files_in(out.path());
    for (const auto& [path, text] : own) BOOST_TEST_REQUIRE(now[path] == text, path);
  }
}

#endif

BOOST_AUTO_TEST_CASE(a_save_warns_once_if_it_overwrites_a_file_that_it_found_in_place) {
  const Folder out;
  out.write({{"notes.txt", "one"}});
  const auto save = [&](const char* text) {
    return Project().file("notes.txt", text).save(out.path());
  };
  BOOST_TEST(save("one").warnings.empty());
  BOOST_TEST(save("two").text().find("only found it in place") != std::string::npos);
  BOOST_TEST(save("three").warnings.empty());
}

BOOST_AUTO_TEST_CASE(a_save_warns_if_it_copies_its_own_output) {
  const Folder top;
  top.write({{"a.txt", "a"}});
  const auto save = [&] { return Project().copy("all", top.path()).save(top.path() / "out"); };
  BOOST_TEST(save().warnings.empty());
  BOOST_TEST(save().text().find("copies its own output") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace folder_update_tests
