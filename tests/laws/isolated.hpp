// SPDX-License-Identifier: BSL-1.0
// Runs calls in a process of their own, so that a test survives a signal.
#pragma once

#include <tfpp/error.hpp>

#include <boost/test/unit_test.hpp>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstddef>
#include <cstdio>
#include <cstring>
#include <exception>
#include <functional>
#include <new>
#include <string>

namespace tfpp_test {

/// Records what a child process is about to do.
using Log = std::function<void(const std::string&)>;

struct Outcome {
  std::string log;
  /// How the process ended, or an empty string if its job returned.
  std::string failure;
};

/// Runs `job` in a child process, and stops it after `seconds`.
inline Outcome run_isolated(const std::function<void(const Log&)>& job, unsigned seconds = 120) {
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
inline bool returns(const std::function<void()>& call) {
  try {
    call();
    return true;
  } catch (const tfpp::Error&) {
    return false;
  } catch (const std::bad_alloc&) {
    return false;
  }
}

}  // namespace tfpp_test
