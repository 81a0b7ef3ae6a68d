// SPDX-License-Identifier: BSL-1.0
// Law R1: every call returns or throws `Error`, also for input with slips in it, and for the result
// of any other call. Each input runs in a process of its own, so that the test survives a signal.
#include "operations.hpp"
#include "public_calls.hpp"
#include "support/sample.hpp"
#include "support/sanitized.hpp"

#include <boost/test/unit_test.hpp>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstring>
#include <exception>
#include <filesystem>
#include <functional>
#include <new>
#include <set>
#include <stdexcept>
#include <string>

namespace law_of_returning_tests {

using namespace tfpp;
using tfpp_test::OperationState;
using tfpp_test::PlainItem;
using tfpp_test::Random;
namespace operations = tfpp_test::operations;

/// Records what a child process is about to do.
using Log = std::function<void(const std::string&)>;

struct Outcome {
  std::string log;
  /// How the process ended, or an empty string if its job returned.
  std::string failure;
};

/// Runs `job` in a child process, and stops it after `seconds`.
Outcome run_isolated(const std::function<void(const Log&)>& job, unsigned seconds = 120) {
  int ends[2] = {};
  BOOST_REQUIRE(pipe(ends) == 0);
  const pid_t child = fork();
  BOOST_REQUIRE(child >= 0);
  if (child == 0) {
    // Boost.Test's handlers would go on with the next test case in the child.
    for (const int number : {SIGSEGV, SIGBUS, SIGABRT, SIGFPE, SIGILL, SIGALRM})
      std::signal(number, SIG_DFL);
    alarm(seconds);
    // Predicates explain themselves on standard error, and so do the sanitizers.
    dup2(ends[1], STDERR_FILENO);
    const Log log = [&](const std::string& line) { dprintf(ends[1], "%s\n", line.c_str()); };
    try {
      job(log);
      _exit(0);
    } catch (const std::exception& error) {
      log(std::string("exception: ") + error.what());
    } catch (...) {
      log("an exception of an unknown type");
    }
    _exit(1);
  }
  close(ends[1]);
  std::string text;
  char buffer[4096];
  for (ssize_t size = 0; (size = read(ends[0], buffer, sizeof buffer)) > 0;)
    text.append(buffer, static_cast<std::size_t>(size));
  close(ends[0]);
  int status = 0;
  BOOST_REQUIRE(waitpid(child, &status, 0) == child);
  if (status == 0) return {text, ""};
  if (!WIFSIGNALED(status)) return {text, "exit status " + std::to_string(WEXITSTATUS(status))};
  return {text, WTERMSIG(status) == SIGALRM ? "a hang" : strsignal(WTERMSIG(status))};
}

/// Returns false if `call` throws one of the two exceptions that the law allows.
bool returns(const std::function<void()>& call) {
  try {
    call();
    return true;
  } catch (const Error&) {
    return false;
  } catch (const std::bad_alloc&) {
    return false;
  }
}

/// Makes a module with slips and values for it, and passes them through a chain of operations.
void run_chain(std::uint32_t input, const Log& log) {
  Random random(input);
  tfpp_test::RandomSlips slips(random);
  PlainItem module = slips.valid_module();
  tfpp_test::SampleSchemas schemas;
  schemas.add(module);
  OperationState state{.random = random, .schemas = schemas.schemas()};
  const PlainItem valid = module;
  slips.make_slips(module);
  const PlainItem values = slips.values_for(module);
  log(native_text(module) + "with the values\n" + native_text(values, "  "));
  for (const PlainItem& value : values.items)
    returns([&] { state.values.set(value.name, tfpp_test::value_of(value.text)); });

  state.document = *load(native_text(valid), {.name = "main.tf"});
  log("build or load");
  if (random.flip() || !returns([&] { state.replace(built_document(module)); }))
    operations::load_text(state, native_text(module), "main.tf");
  for (int step = 0; step < 10; ++step) {
    // The values fit best before other operations have changed the variables.
    const bool renders = step == 0 && state.one_in(3);
    const operations::Operation& operation =
        renders ? operations::table[0] : random.pick(operations::table);
    const std::string name = operation.name;
    log(name + " starts");
    log(name + (returns([&] { operation.run(state); }) ? " returned" : " threw"));
  }
}

/// Returns the functions of the public headers that take a document, values or a plan, or are a
/// member of one.
std::set<std::string> public_calls(const std::filesystem::path& headers) {
  const std::set<std::string> types{"Document",    "Loaded",      "LoadedDirectory",
                                    "ModuleFiles", "Plan",        "Project",
                                    "Subject",     "TestedPlans", "VariableValues"};
  std::set<std::string> calls;
  for (std::filesystem::recursive_directory_iterator file(headers), end; file != end; ++file) {
    if (file->path().filename() == "impl") file.disable_recursion_pending();
    if (file->path().extension() == ".hpp")
      calls.merge(tfpp_test::PublicCalls::of(tfpp_test::read_file(file->path()), types));
  }
  return calls;
}

BOOST_AUTO_TEST_SUITE(law_of_returning)

BOOST_AUTO_TEST_CASE(every_call_returns_or_throws_error, *tfpp_test::random_test()) {
  const std::uint32_t seed = tfpp_test::test_seed();
  // Reading the samples here saves each child from doing so.
  BOOST_REQUIRE(!tfpp_test::sample_schemas().providers().empty());
  const std::size_t count =
      tfpp_test::sampled(2000) * tfpp_test::test_rounds() / tfpp_test::sanitized;
  std::set<std::string> never_returned;
  for (const operations::Operation& operation : operations::table)
    never_returned.insert(operation.name);
  for (std::uint32_t input = 0; input < count; ++input) {
    const Outcome outcome = run_isolated([&](const Log& log) { run_chain(input, log); });
    BOOST_TEST(outcome.failure.empty(), "seed " << seed << ", input " << input << ":\n"
                                                << outcome.log << outcome.failure);
    std::erase_if(never_returned, [&](const std::string& name) {
      return outcome.log.contains("\n" + name + " returned");
    });
  }
  // An operation that always throws tests little. The sample of a sanitized build may miss one.
  if (tfpp_test::sanitized != 1) return;
  for (const std::string& name : never_returned) BOOST_ERROR(name << " never returned");
}

BOOST_AUTO_TEST_CASE(the_judge_notices_signals_hangs_and_foreign_exceptions) {
  const auto failure_of = [](const std::function<void()>& call, unsigned seconds = 120) {
    return run_isolated([&](const Log&) { returns(call); }, seconds).failure;
  };
  BOOST_TEST(failure_of([] { std::raise(SIGSEGV); }) == std::string(strsignal(SIGSEGV)));
  BOOST_TEST(failure_of([] { pause(); }, 1) == "a hang");
  BOOST_TEST(failure_of([] { throw std::out_of_range("index"); }) == "exit status 1");
  BOOST_TEST(failure_of([] { throw Error("refused"); }) == "");
}

BOOST_AUTO_TEST_CASE(the_samples_are_valid_and_fit_their_schemas) {
  for (const auto& [name, module] : tfpp_test::sample_modules()) {
    const Diagnostics found =
        check(built_document(module), {.schemas = &tfpp_test::sample_schemas()});
    BOOST_TEST(found.empty(), name << ": " << found);
  }
}

BOOST_AUTO_TEST_CASE(the_table_has_every_public_call) {
  const std::set<std::string> left_out{
      // These run Terraform.
      "accepted_by_terraform", "apply_in_order", "plans_in_terraform", "track", "working_directory",
      // Other names for calls in the table: `write_chunks`, and `save` after parsing `argv`.
      "save_as_command", "write_pieces",
      // These only return a member.
      "diagnostics", "directory", "document", "problem", "visit"};
  const std::filesystem::path tests = TFPP_TESTS;
  const std::string table = tfpp_test::read_file(tests / "laws/operations.hpp") +
                            tfpp_test::read_file(tests / "laws/operation_state.hpp");
  const std::set<std::string> calls = public_calls(tests / "../include/tfpp");
  BOOST_TEST(calls.contains("render_template"));
  BOOST_TEST(calls.contains("erase_if"));
  for (const std::string& name : calls) {
    bool is_called = left_out.contains(name);
    for (const char* const before : {" ", "(", ".", "::"})
      for (const char* const after : {"(", "<"})
        is_called = is_called || table.contains(before + name + after);
    BOOST_TEST(is_called, "laws/operations.hpp does not call " << name);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_returning_tests
