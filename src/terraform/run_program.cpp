// SPDX-License-Identifier: BSL-1.0
// Runs child processes. This is the only part of tfpp that is not header-only. The CMake target
// `tfpp::terraform` compiles it; without CMake, compile it once per program.

// Without this, Boost.Process needs the compiled Boost.Filesystem library.
#ifndef BOOST_PROCESS_USE_STD_FS
#define BOOST_PROCESS_USE_STD_FS
#endif

#include "interrupter.hpp"
#include "status_keeper.hpp"
#include <tfpp/api/tools/terraform/error.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/tools/terraform/program_run.hpp>

// Only programs that run Terraform compile this file, so it also holds the definitions that call
// it.
#ifdef TFPP_SEPARATE_COMPILATION
#undef TFPP_INLINE
#define TFPP_INLINE TFPP_WEAK
#include <tfpp/impl/tools/predicates/terraform.ipp>
#include <tfpp/impl/tools/terraform/built_block_locator.ipp>
#include <tfpp/impl/tools/terraform/program.ipp>
#include <tfpp/impl/tools/terraform/project.ipp>
#include <tfpp/impl/tools/terraform/working_directory.ipp>
#endif

#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
// Newer Boost versions moved this interface to v1/.
#if __has_include(<boost/process/v1/child.hpp>)
#include <boost/process/v1/args.hpp>
#include <boost/process/v1/async_pipe.hpp>
#include <boost/process/v1/child.hpp>
#include <boost/process/v1/env.hpp>
#include <boost/process/v1/environment.hpp>
#include <boost/process/v1/exe.hpp>
#include <boost/process/v1/extend.hpp>
#include <boost/process/v1/io.hpp>
#else
#include <boost/process/args.hpp>
#include <boost/process/async_pipe.hpp>
#include <boost/process/child.hpp>
#include <boost/process/env.hpp>
#include <boost/process/environment.hpp>
#include <boost/process/exe.hpp>
#include <boost/process/extend.hpp>
#include <boost/process/io.hpp>
#endif

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdlib>
#include <exception>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

namespace tfpp::detail {
namespace {

namespace asio = boost::asio;
#if __has_include(<boost/process/v1/child.hpp>)
namespace process = boost::process::v1;
#else
namespace process = boost::process;
#endif

/// Prepares the child process before exec. Only async-signal-safe calls are allowed here.
struct ChildSetup : process::extend::handler {
  ChildSetup(std::string folder, const Interrupter& watching, const StatusKeeper* keeping)
      : directory(std::move(folder)), interrupter(&watching), keeper(keeping) {}

  template <class Executor>
  void on_exec_setup(Executor& executor) const {
    // A new session can be terminated as a group, and has no terminal to prompt for passwords.
    ::setsid();
    if (keeper != nullptr && !keeper->become_parent()) {
      executor.set_error({errno, std::generic_category()}, "fork");
      ::_exit(EXIT_FAILURE);
    }
    interrupter->announce_program();
    // The child must not inherit the parent's signal handling.
    for (const int signal : {SIGINT, SIGTERM, SIGPIPE, SIGCHLD, SIGHUP})
      ::signal(signal, SIG_DFL);  // NOLINT(cert-err33-c)
    sigset_t none;
    sigemptyset(&none);  // A macro on macOS.
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    // process::start_dir would ignore a failure and run in the wrong directory.
    if (::chdir(directory.c_str()) != 0) {
      executor.set_error({errno, std::generic_category()}, "chdir");
      ::_exit(EXIT_FAILURE);
    }
  }

  /// Reaps the child that Boost.Process may leave after a failed exec.
  template <class Executor>
  void on_error(Executor& executor, const std::error_code&) const {
    if (executor.pid > 0) ::waitpid(executor.pid, nullptr, 0);
  }

  std::string directory;
  const Interrupter* interrupter;
  const StatusKeeper* keeper;
};

/// Limits a duration to what a timer can hold.
std::chrono::milliseconds capped(std::chrono::milliseconds time) {
  return std::min<std::chrono::milliseconds>(time, std::chrono::years(100));
}

process::environment environment_of(const ProgramCall& call) {
  process::environment result;
  if (call.inherit_environment) result = process::environment(boost::this_process::environment());
  for (const auto& [name, value] : call.environment) {
    if (value) {
      result[name] = *value;
    } else {
      result.erase(name);
    }
  }
  return result;
}

/// Collects one output stream of the program and splits it into lines.
struct Stream {
  Stream(asio::io_context& context, bool is_error) : pipe(context), is_error_stream(is_error) {
    // Other child processes must not keep the pipe open.
    ::fcntl(pipe.native_source(), F_SETFD, FD_CLOEXEC);
    ::fcntl(pipe.native_sink(), F_SETFD, FD_CLOEXEC);
  }

  process::async_pipe pipe;
  bool is_error_stream;
  std::array<char, 1U << 16> buffer{};
  std::string text{};
  /// The number of bytes already reported as lines, and already searched for a newline.
  std::size_t reported = 0;
  std::size_t searched = 0;
};

class ProgramRun {
 public:
  explicit ProgramRun(const ProgramCall& call) : call_(call) {}

  ProgramOutcome run() {
    start();
    read(out_);
    read(err_);
    // Waits without reaping, so that the process ID stays valid for signals. A thread is the only
    // way to wait for this child without affecting others.
    std::thread waiter([this] {
      siginfo_t info{};
      while (::waitid(P_PID, static_cast<id_t>(child_.id()), &info, WEXITED | WNOWAIT) != 0 &&
             errno == EINTR) {
      }
      asio::post(context_, [this] { ended(); });
    });
    try {
      follow();
    } catch (...) {
      signal(SIGKILL);
      waiter.join();
      throw;
    }
    waiter.join();
    return finish();
  }

 private:
  /// Handles output, the deadline and cancellation until the program has ended.
  void follow() {
    const std::stop_callback on_stop(
        call_.stop, [this] { asio::post(context_, [this] { stop(ProgramEnd::canceled); }); });
    if (call_.timeout) {
      deadline_.expires_after(capped(*call_.timeout));
      deadline_.async_wait([this](const boost::system::error_code& error) {
        if (!error) stop(ProgramEnd::timed_out);
      });
    }
    context_.run();
  }

  void start() {
    // Boost.Process calls `front()` on each argument, which aborts for an empty string.
    std::vector<std::string> arguments = call_.arguments;
    std::ranges::replace(arguments, std::string(), std::string(1, '\0'));
    std::error_code error;
    try {
      // The lock keeps tfpp's other children from inheriting the pipes before FD_CLOEXEC is set.
      static std::mutex one_at_a_time;
      const std::lock_guard lock(one_at_a_time);
      out_.emplace(context_, false);
      err_.emplace(context_, true);
      interrupter_.emplace(out_->pipe.native_source(), err_->pipe.native_source(), call_.scratch);
      if (StatusKeeper::is_needed()) keeper_.emplace();
      child_ = process::child(
          process::exe = call_.program.native(), process::args = arguments, environment_of(call_),
          process::std_in<process::null, process::std_out> out_->pipe,
          process::std_err > err_->pipe,
          ChildSetup(call_.directory.native(), *interrupter_, keeper_ ? &*keeper_ : nullptr),
          error);
    } catch (const std::system_error& thrown) {
      error = thrown.code();
    }
    if (!error) return;
    throw TerraformError(TerraformFailure::cannot_start,
                         joined({"cannot start ", call_.program.native(), " in ",
                                 call_.directory.native(), ": ", error.message()}));
  }

  void read(std::optional<Stream>& stream) {
    stream->pipe.async_read_some(
        asio::buffer(stream->buffer),
        [this, &stream](const boost::system::error_code& error, std::size_t bytes) {
          stream->text.append(stream->buffer.data(), bytes);
          tell_lines(*stream, static_cast<bool>(error));
          if (!error) return read(stream);
          ++closed_;
          if (has_ended_ && closed_ == 2) context_.stop();
        });
  }

  void tell_lines(Stream& stream, bool is_end) {
    if (!call_.on_line) return;
    while (stream.reported < stream.text.size() && !thrown_) {
      const std::size_t found = stream.text.find('\n', stream.searched);
      stream.searched = stream.text.size();
      if (found == std::string::npos && !is_end) return;
      const std::size_t end = found == std::string::npos ? stream.text.size() : found;
      std::string_view line(stream.text.data() + stream.reported, end - stream.reported);
      if (line.ends_with('\r')) line.remove_suffix(1);
      stream.reported = stream.searched = end + 1;
      try {
        call_.on_line(line, stream.is_error_stream);
      } catch (...) {
        thrown_ = std::current_exception();
        stop(ProgramEnd::canceled);
      }
    }
  }

  /// Asks the program to exit, and kills it if it does not.
  void stop(ProgramEnd why) {
    if (end_ != ProgramEnd::exited || has_ended_) return;
    end_ = why;
    interrupter_->interrupt();
    grace_.expires_after(capped(call_.grace));
    grace_.async_wait([this](const boost::system::error_code& error) {
      if (error || has_ended_) return;
      is_forced_ = true;
      signal(SIGKILL);
    });
  }

  void signal(int number) const { ::kill(-child_.id(), number); }

  /// Handles the program's exit. Drains the pipes, which its own children may still hold open.
  void ended() {
    has_ended_ = true;
    deadline_.cancel();
    grace_.cancel();
    if (end_ != ProgramEnd::exited) signal(SIGKILL);
    if (closed_ == 2) return context_.stop();
    grace_.expires_after(std::chrono::seconds(1));
    grace_.async_wait([this](const boost::system::error_code& error) {
      if (!error) context_.stop();
    });
  }

  /// Returns the program's status as `waitpid` gives it, unless something else has taken it.
  std::optional<int> reap() {
    child_.detach();
    int status = 0;
    ::pid_t reaped = 0;
    while ((reaped = ::waitpid(child_.id(), &status, 0)) < 0 && errno == EINTR) {
    }
    if (keeper_) {
      if (const std::optional<int> kept = keeper_->status()) return kept;
    }
    return reaped < 0 ? std::nullopt : std::optional(status);
  }

  ProgramOutcome finish() {
    interrupter_.reset();
    const std::optional<int> known = reap();
    if (thrown_) std::rethrow_exception(thrown_);
    if (!known && end_ == ProgramEnd::exited) {
      throw TerraformError(
          TerraformFailure::unreadable,
          joined({"the exit status of ", call_.program.native(),
                  " is lost; it was killed, or another thread waits for all child processes"}),
          std::move(out_->text), std::move(err_->text));
    }
    ProgramOutcome outcome{end_, SIGKILL, std::move(out_->text), std::move(err_->text), is_forced_};
    if (!known) return outcome;
    const int status = *known;
    if (WIFSIGNALED(status)) {
      if (outcome.end == ProgramEnd::exited) outcome.end = ProgramEnd::killed;
      outcome.status = WTERMSIG(status);
    } else {
      outcome.status = WEXITSTATUS(status);
    }
    return outcome;
  }

  const ProgramCall& call_;
  asio::io_context context_{1};
  std::optional<Stream> out_{};
  std::optional<Stream> err_{};
  process::child child_{};
  std::optional<Interrupter> interrupter_{};
  std::optional<StatusKeeper> keeper_{};
  asio::steady_timer deadline_{context_};
  asio::steady_timer grace_{context_};
  ProgramEnd end_ = ProgramEnd::exited;
  bool has_ended_ = false;
  bool is_forced_ = false;
  int closed_ = 0;
  std::exception_ptr thrown_{};
};

}  // namespace

// An object library and the program that links it may each compile this file.

TFPP_WEAK ProgramOutcome run_program(const ProgramCall& call) { return ProgramRun(call).run(); }

TFPP_WEAK std::vector<std::pair<std::string, std::string>> process_variables(
    std::string_view prefix) {
  std::vector<std::pair<std::string, std::string>> found;
  char** entry = boost::this_process::environment().native_handle();
  for (; entry != nullptr && *entry != nullptr; ++entry) {
    const std::string_view line = *entry;
    const std::size_t sign = line.find('=');
    if (line.starts_with(prefix) && sign != std::string_view::npos)
      found.emplace_back(line.substr(0, sign), line.substr(sign + 1));
  }
  return found;
}

}  // namespace tfpp::detail
