// SPDX-License-Identifier: BSL-1.0
#include "support/fake_program.hpp"
#include <tfpp/api/tools/terraform/error.hpp>
#include <tfpp/impl/tools/terraform/program_run.hpp>

#include <boost/test/unit_test.hpp>
#include <sys/types.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <fstream>
#include <stdexcept>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

namespace terraform_program_run_tests {

using namespace std::chrono_literals;
using tfpp::detail::ProgramCall;
using tfpp::detail::ProgramEnd;
using tfpp::detail::ProgramOutcome;
using tfpp::detail::run_program;
using tfpp_test::FakeProgram;
using tfpp_test::Stopwatch;

/// A run that takes this long has waited for a `sleep 100` or for the whole grace period.
constexpr auto hang_limit = 50s;

ProgramCall call_of(const FakeProgram& program) {
  ProgramCall call;
  call.program = program.path();
  call.directory = program.folder();
  call.grace = 60s;
  return call;
}

ProgramOutcome run(const std::string& script) { return run_program(call_of(FakeProgram(script))); }

/// Runs `call` until it times out. A busy machine may reach the timeout before the script has
/// started, so a run without output is repeated with a longer timeout.
ProgramOutcome run_until_timeout(ProgramCall call) {
  ProgramOutcome outcome;
  for (const auto timeout : {300ms, 3'000ms, 30'000ms}) {
    call.timeout = timeout;
    outcome = run_program(call);
    if (!outcome.out.empty()) break;
  }
  return outcome;
}

/// Waits for a process that is not our child to exit. A zombie counts as exited.
bool has_ended(const std::string& process) {
  for (int attempt = 0; attempt < 5000; ++attempt) {
    std::ifstream status("/proc/" + process + "/stat");
    std::string number;
    std::string name;
    std::string state;
    if (!(status >> number >> name >> state) || state == "Z") return true;
    std::this_thread::sleep_for(10ms);
  }
  return false;
}

BOOST_AUTO_TEST_SUITE(program_run)

BOOST_AUTO_TEST_CASE(returns_output_and_exit_status) {
  const ProgramOutcome outcome = run("echo out; echo err >&2; exit 3");
  BOOST_TEST((outcome.end == ProgramEnd::exited));
  BOOST_TEST(outcome.status == 3);
  BOOST_TEST(outcome.out == "out\n");
  BOOST_TEST(outcome.err == "err\n");
}

BOOST_AUTO_TEST_CASE(passes_arguments_unchanged) {
  const FakeProgram program("for one; do echo \"<$one>\"; done");
  ProgramCall call = call_of(program);
  call.arguments = {"$HOME", "a b", "", "*", "\"'`;|\n"};
  BOOST_TEST(run_program(call).out == "<$HOME>\n<a b>\n<>\n<*>\n<\"'`;|\n>\n");
}

BOOST_AUTO_TEST_CASE(reads_ten_megabytes_on_both_streams_at_once) {
  const ProgramOutcome outcome =
      run("yes out | head -c 10000000 & yes err | head -c 10000000 >&2; wait");
  BOOST_TEST(outcome.out.size() == 10000000U);
  BOOST_TEST(outcome.err.size() == 10000000U);
  BOOST_TEST(outcome.out.substr(0, 8) == "out\nout\n");
  BOOST_TEST(outcome.err.substr(0, 8) == "err\nerr\n");
}

BOOST_AUTO_TEST_CASE(reports_lines_as_they_arrive) {
  const FakeProgram program(
      "echo one; echo two >&2; printf 'three\\r\\n\\n'; while [ ! -e go ]; do sleep 0.01; done; "
      "printf 'no end'");
  ProgramCall call = call_of(program);
  std::string out;
  std::string err;
  call.on_line = [&](std::string_view line, bool is_error_stream) {
    ((is_error_stream ? err : out) += line) += '|';
    // The script continues only after its lines have been reported.
    if (out == "one|three||") std::ofstream(program.folder() / "go") << "go";
  };
  const ProgramOutcome outcome = run_program(call);
  BOOST_TEST(out == "one|three||no end|");
  BOOST_TEST(err == "two|");
  BOOST_TEST(outcome.out == "one\nthree\r\n\nno end");
}

BOOST_AUTO_TEST_CASE(a_listener_exception_stops_the_program_and_propagates) {
  const FakeProgram program("echo line; exec sleep 100");
  ProgramCall call = call_of(program);
  call.on_line = [](std::string_view, bool) { throw std::runtime_error("enough"); };
  const Stopwatch watch;
  BOOST_CHECK_EXCEPTION(run_program(call), std::runtime_error, [](const std::runtime_error& error) {
    return std::string(error.what()) == "enough";
  });
  BOOST_TEST((watch.elapsed() < hang_limit));
}

BOOST_AUTO_TEST_CASE(allows_a_graceful_exit_after_a_timeout) {
  const FakeProgram program("trap 'echo saved; exit 5' INT; while :; do sleep 0.01; done");
  const ProgramOutcome outcome = run_until_timeout(call_of(program));
  BOOST_TEST((outcome.end == ProgramEnd::timed_out));
  BOOST_TEST(outcome.status == 5);
  BOOST_TEST(outcome.out == "saved\n");
}

BOOST_AUTO_TEST_CASE(kills_a_program_that_ignores_sigint_and_its_children) {
  const FakeProgram program("trap '' INT; sleep 100 & echo $!; wait; sleep 100");
  ProgramCall call = call_of(program);
  call.grace = 200ms;
  const Stopwatch watch;
  const ProgramOutcome outcome = run_until_timeout(call);
  BOOST_TEST((outcome.end == ProgramEnd::timed_out));
  BOOST_TEST(outcome.status == SIGKILL);
  BOOST_TEST((watch.elapsed() >= 500ms));
  BOOST_TEST((watch.elapsed() < hang_limit));
  BOOST_TEST(has_ended(outcome.out.substr(0, outcome.out.find('\n'))));
}

BOOST_AUTO_TEST_CASE(stopping_a_program_stops_its_children) {
  // The child ignores SIGINT, but its parent does not.
  const FakeProgram program("(trap '' INT; exec sleep 100) & echo $!; wait");
  const ProgramOutcome outcome = run_until_timeout(call_of(program));
  BOOST_TEST(has_ended(outcome.out.substr(0, outcome.out.find('\n'))));
}

BOOST_AUTO_TEST_CASE(can_be_canceled_from_another_thread) {
  const FakeProgram program("echo started; exec sleep 100");
  std::stop_source source;
  ProgramCall call = call_of(program);
  call.stop = source.get_token();
  std::jthread other;
  call.on_line = [&](std::string_view, bool) {
    other = std::jthread([&source] { source.request_stop(); });
  };
  const Stopwatch watch;
  const ProgramOutcome outcome = run_program(call);
  BOOST_TEST((outcome.end == ProgramEnd::canceled));
  BOOST_TEST(outcome.status == SIGINT);
  BOOST_TEST((watch.elapsed() < hang_limit));
}

BOOST_AUTO_TEST_CASE(stops_if_already_canceled) {
  const FakeProgram program("exec sleep 100");
  std::stop_source source;
  source.request_stop();
  ProgramCall call = call_of(program);
  call.stop = source.get_token();
  BOOST_TEST((run_program(call).end == ProgramEnd::canceled));
}

/// Counts its interrupts, and prints more than a pipe holds before it saves the count.
constexpr const char* saves_slowly =
    "count=0; trap 'count=$((count + 1))' INT; echo $$ >started.tmp; mv started.tmp started; "
    "echo ready; while [ $count = 0 ]; do sleep 0.01; done; echo stopping >stopping; "
    "yes | head -c 200000 || exit; yes | head -c 200000 >&2 || exit; sleep 0.3; "
    "[ -d scratch ] && echo $count >saved";

template <class Condition>
bool soon(const Condition& condition) {
  for (int attempt = 0; attempt < 3000 && !condition(); ++attempt)
    std::this_thread::sleep_for(10ms);
  return condition();
}

/// Runs `call` in a new process group, and sends that group `signal` once `file` exists.
void kill_caller(const ProgramCall& call, const char* file, int signal) {
  const ::pid_t caller = ::fork();
  BOOST_REQUIRE(caller >= 0);
  if (caller == 0) {
    ::setpgid(0, 0);
    static_cast<void>(std::signal(signal, SIG_DFL));
    run_program(call);
    ::_exit(0);
  }
  BOOST_TEST(soon([&] { return std::filesystem::exists(call.directory / file); }));
  ::kill(-caller, signal);
  ::waitpid(caller, nullptr, 0);
}

BOOST_AUTO_TEST_CASE(a_dying_caller_leaves_one_interrupt_and_time_to_save) {
  for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGKILL, 0}) {
    BOOST_TEST_CONTEXT("signal " << signal) {
      const FakeProgram program(saves_slowly);
      ProgramCall call = call_of(program);
      call.scratch = {program.folder() / "scratch"};
      std::filesystem::create_directory(call.scratch[0]);
      if (signal == 0) {
        // The caller dies while the program handles the interrupt of a cancellation.
        std::stop_source source;
        call.stop = source.get_token();
        call.on_line = [&](std::string_view, bool) { source.request_stop(); };
        kill_caller(call, "stopping", SIGKILL);
      } else {
        kill_caller(call, "started", signal);
      }
      BOOST_TEST(soon([&] { return !std::filesystem::exists(call.scratch[0]); }));
      BOOST_TEST(tfpp_test::read_file(program.folder() / "saved") == "1\n");
    }
  }
}

BOOST_AUTO_TEST_CASE(leaves_no_process_and_keeps_the_scratch_directory_after_a_normal_end) {
  const FakeProgram program("exit 0");
  ProgramCall call = call_of(program);
  call.scratch = {program.folder()};
  run_program(call);
  BOOST_TEST(::waitpid(-1, nullptr, WNOHANG) == -1);
  BOOST_TEST(std::filesystem::exists(program.path()));
}

BOOST_AUTO_TEST_CASE(does_not_inherit_blocked_signals) {
  sigset_t interrupt;
  sigset_t before;
  sigemptyset(&interrupt);
  sigaddset(&interrupt, SIGINT);
  pthread_sigmask(SIG_BLOCK, &interrupt, &before);
  const FakeProgram program("exec sleep 100");
  ProgramCall call = call_of(program);
  call.timeout = 100ms;
  const ProgramOutcome outcome = run_program(call);
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
  BOOST_TEST(outcome.status == SIGINT);
}

void reap_all(int) {
  while (::waitpid(-1, nullptr, WNOHANG) > 0) {
  }
}

BOOST_AUTO_TEST_CASE(keeps_the_exit_status_however_sigchld_is_handled) {
  for (const auto handler : {SIG_IGN, &reap_all}) {
    struct sigaction action{};
    struct sigaction before{};
    action.sa_handler = handler;
    action.sa_flags = SA_RESTART;
    ::sigaction(SIGCHLD, &action, &before);
    BOOST_TEST(run("exit 0").status == 0);
    BOOST_TEST(run("exit 2").status == 2);
    const ProgramOutcome killed = run("kill -TERM $$");
    BOOST_TEST((killed.end == ProgramEnd::killed && killed.status == SIGTERM));

    const FakeProgram program("trap 'exit 5' INT; echo ready; while :; do sleep 0.01; done");
    ProgramCall call = call_of(program);
    std::stop_source source;
    call.stop = source.get_token();
    call.on_line = [&](std::string_view, bool) { source.request_stop(); };
    BOOST_TEST(run_program(call).status == 5);
    call.program = program.folder() / "nobody";
    BOOST_CHECK_THROW(run_program(call), tfpp::TerraformError);
    ::sigaction(SIGCHLD, &before, nullptr);
  }
}

BOOST_AUTO_TEST_CASE(reports_the_terminating_signal) {
  const ProgramOutcome outcome = run("kill -TERM $$");
  BOOST_TEST((outcome.end == ProgramEnd::killed));
  BOOST_TEST(outcome.status == SIGTERM);
}

BOOST_AUTO_TEST_CASE(does_not_wait_for_background_processes) {
  const Stopwatch watch;
  const ProgramOutcome outcome = run("sleep 100 & echo done");
  BOOST_TEST(outcome.out == "done\n");
  BOOST_TEST((watch.elapsed() < hang_limit));
}

BOOST_AUTO_TEST_CASE(provides_no_input_and_no_terminal) {
  const ProgramOutcome outcome = run("cat; (: </dev/tty) 2>/dev/null && echo terminal; exit 0");
  BOOST_TEST(outcome.out.empty());
  BOOST_TEST(outcome.status == 0);
}

BOOST_AUTO_TEST_CASE(inherits_and_modifies_the_environment) {
  ::setenv("TFPP_TEST_KEPT", "kept", 1);
  ::setenv("TFPP_TEST_CHANGED", "before", 1);
  ::setenv("TFPP_TEST_REMOVED", "there", 1);
  const FakeProgram program(
      "echo $TFPP_TEST_KEPT,$TFPP_TEST_CHANGED,$TFPP_TEST_REMOVED,$TFPP_TEST_NEW");
  ProgramCall call = call_of(program);
  call.environment = {{"TFPP_TEST_CHANGED", "first"},
                      {"TFPP_TEST_CHANGED", "a:b=c d"},
                      {"TFPP_TEST_REMOVED", std::nullopt},
                      {"TFPP_TEST_NEVER_THERE", std::nullopt},
                      {"TFPP_TEST_NEW", "new"}};
  BOOST_TEST(run_program(call).out == "kept,a:b=c d,,new\n");
}

BOOST_AUTO_TEST_CASE(can_replace_the_environment) {
  const FakeProgram program("echo $TFPP_TEST_KEPT,$ONLY");
  ::setenv("TFPP_TEST_KEPT", "kept", 1);
  ProgramCall call = call_of(program);
  call.inherit_environment = false;
  call.environment = {{"ONLY", ""}, {"ONLY", "this"}};
  BOOST_TEST(run_program(call).out == ",this\n");
}

BOOST_AUTO_TEST_CASE(explains_why_a_program_cannot_start) {
  const auto says = [](std::string_view what) {
    return [what](const tfpp::TerraformError& error) {
      BOOST_TEST_MESSAGE(error.what());
      return error.failure() == tfpp::TerraformFailure::cannot_start &&
             std::string_view(error.what()).find(what) != std::string_view::npos;
    };
  };
  const FakeProgram program("echo never");
  ProgramCall call = call_of(program);
  call.directory = program.folder() / "nowhere";
  BOOST_CHECK_EXCEPTION(run_program(call), tfpp::TerraformError, says("nowhere: No such file"));
  call = call_of(program);
  call.program = program.folder() / "nobody";
  BOOST_CHECK_EXCEPTION(run_program(call), tfpp::TerraformError, says("nobody in "));
  call.program = program.folder();
  BOOST_CHECK_EXCEPTION(run_program(call), tfpp::TerraformError, says("Permission denied"));
}

BOOST_AUTO_TEST_CASE(many_threads_may_run_programs) {
  const Stopwatch watch;
  std::vector<ProgramOutcome> outcomes(8);
  {
    // If this process inherited the other processes' pipes, their runs would wait for it.
    const FakeProgram slow("exec sleep 100");
    // Write the script before any thread forks. A child would inherit the open file, and running
    // the script would then fail with "Text file busy".
    const FakeProgram noisy("yes | head -c 300000");
    std::stop_source source;
    const std::jthread slow_one([&] {
      ProgramCall call = call_of(slow);
      call.stop = source.get_token();
      run_program(call);
    });
    {
      std::vector<std::jthread> threads;
      for (ProgramOutcome& outcome : outcomes) {
        threads.emplace_back([&outcome, &noisy] {
          for (int round = 0; round < 5; ++round) outcome = run_program(call_of(noisy));
        });
      }
    }
    source.request_stop();
  }
  for (const ProgramOutcome& outcome : outcomes) BOOST_TEST(outcome.out.size() == 300000U);
  BOOST_TEST((watch.elapsed() < hang_limit));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_program_run_tests
