// SPDX-License-Identifier: BSL-1.0
// Part of run_program.cpp.
#pragma once

#include "interrupter.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#ifdef __linux__
#include <sys/syscall.h>
#endif

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <optional>

namespace tfpp::detail {

/// Keeps a program's exit status where this process cannot: the system discards it if SIGCHLD is
/// ignored, and a handler of SIGCHLD may take it.
///
/// A process between this one and the program waits for it, and sends the status through a pipe.
/// To change the handling of SIGCHLD instead would affect the other children of this process.
class StatusKeeper {
 public:
  /// @throws std::system_error if the pipe cannot be created.
  StatusKeeper() : StatusKeeper(Pipe()) {}

  [[nodiscard]] static bool is_needed() noexcept {
    struct sigaction action{};
    ::sigaction(SIGCHLD, nullptr, &action);
    return action.sa_handler != SIG_DFL || (action.sa_flags & SA_NOCLDWAIT) != 0;
  }

  /// Forks, and returns only in the new process, with all signals blocked. The child calls this
  /// before exec. Returns false if there is no new process. Async-signal-safe.
  [[nodiscard]] bool become_parent() const noexcept {
    sigset_t all;
    sigfillset(&all);
    ::sigprocmask(SIG_SETMASK, &all, nullptr);
    struct sigaction action{};
    action.sa_handler = SIG_DFL;
    ::sigaction(SIGCHLD, &action, nullptr);
    const ::pid_t program = ::fork();
    if (program <= 0) return program == 0;
    // Others wait for the end of the pipes that this process has inherited.
    ::dup2(sink_.number(), STDIN_FILENO);
    close_all_but_input();
    int status = 0;
    const bool is_sent = ::waitpid(program, &status, 0) == program &&
                         ::write(STDIN_FILENO, &status, sizeof status) > 0;
    ::_exit(is_sent ? EXIT_SUCCESS : EXIT_FAILURE);
  }

  /// Returns the status as `waitpid` gives it, or nothing if the waiting process was killed.
  /// @pre That process has ended.
  [[nodiscard]] std::optional<int> status() const noexcept {
    int sent = 0;
    if (::read(source_.number(), &sent, sizeof sent) <= 0) return std::nullopt;
    return sent;
  }

 private:
  explicit StatusKeeper(const Pipe& pipe) : source_(pipe.ends[0]), sink_(pipe.ends[1]) {
    ::fcntl(source_.number(), F_SETFL, O_NONBLOCK);
  }

  void close_all_but_input() const noexcept {
#ifdef SYS_close_range
    if (::syscall(SYS_close_range, 1U, ~0U, 0U) == 0) return;
#endif
    for (int file = 1; file < file_limit_; ++file) ::close(file);
  }

  PrivateDescriptor source_;
  PrivateDescriptor sink_;
  long file_limit_ = std::clamp(::sysconf(_SC_OPEN_MAX), 1024L, 1L << 20U);
};

}  // namespace tfpp::detail
