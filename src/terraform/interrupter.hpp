// SPDX-License-Identifier: BSL-1.0
// Part of run_program.cpp.
#pragma once

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <system_error>
#include <vector>

namespace tfpp::detail {

/// An open file that no child process inherits, and that is never a standard stream.
class PrivateDescriptor {
 public:
  /// Duplicates `file`.
  explicit PrivateDescriptor(int file) : number_(::fcntl(file, F_DUPFD_CLOEXEC, 3)) {
    if (number_ < 0) throw std::system_error(errno, std::generic_category());
  }
  PrivateDescriptor(const PrivateDescriptor&) = delete;
  PrivateDescriptor& operator=(const PrivateDescriptor&) = delete;
  ~PrivateDescriptor() { ::close(number_); }

  [[nodiscard]] int number() const noexcept { return number_; }

 private:
  int number_;
};

/// A pipe whose ends are closed with it.
struct Pipe {
  Pipe() {
    if (::pipe(ends.data()) != 0) throw std::system_error(errno, std::generic_category());
  }
  Pipe(const Pipe&) = delete;
  Pipe& operator=(const Pipe&) = delete;
  ~Pipe() {
    for (const int end : ends) ::close(end);
  }
  std::array<int, 2> ends{};
};

/// Sends a program exactly one SIGINT, on request or when this process dies. A second one would
/// make Terraform exit without saving its state.
///
/// It is a small shell process, because nothing inside this process survives SIGKILL or a crash.
/// The end of its input tells it that this process has died. It then reads the program's output in
/// place of this process, because Terraform dies at once if it writes to a pipe without a reader.
class Interrupter {
 public:
  /// @param out the reading end of the program's standard output
  /// @param err the reading end of its standard error
  /// @param scratch directories to remove after the program, if this process dies first
  /// @throws std::system_error if the process cannot be created.
  Interrupter(int out, int err, const std::vector<std::filesystem::path>& scratch)
      : Interrupter(Pipe()) {
    std::vector<std::string> words{"sh", "-c", script, "tfpp-interrupter"};
    for (const std::filesystem::path& directory : scratch)
      words.push_back(std::filesystem::absolute(directory).native());
    spawn(words, PrivateDescriptor(out), PrivateDescriptor(err));
  }
  Interrupter(const Interrupter&) = delete;
  Interrupter& operator=(const Interrupter&) = delete;
  ~Interrupter() {
    if (process_ <= 0) return;
    ::kill(process_, SIGKILL);
    while (::waitpid(process_, nullptr, 0) < 0 && errno == EINTR) {
    }
  }

  /// Names the caller's process group as the program. The child calls this before exec, so there is
  /// no moment in which the program runs unwatched. Async-signal-safe.
  void announce_program() const noexcept {
    std::array<char, 24> line{};
    char* const end = std::to_chars(line.data(), line.data() + line.size() - 1, ::getpgrp()).ptr;
    *end = '\n';
    send(line.data(), static_cast<std::size_t>(end + 1 - line.data()));
  }

  /// Requests the interrupt. Later requests do nothing.
  void interrupt() const noexcept { send("\n", 1); }

 private:
  /// The pipes do not block, so `cat` fails with status 1 while they are empty but still open.
  static constexpr const char* script = R"(
    trap '' HUP INT TERM PIPE
    exec 3<&1 4<&2 >/dev/null 2>&1
    drain() { while cat; [ $? = 1 ]; do sleep 0.1; done; }
    read -r group || exit
    read -r request
    kill -s INT -- "-$group"
    while read -r request; do :; done
    drain <&3 &
    drain <&4
    wait
    [ $# = 0 ] || rm -rf -- "$@"
  )";

  explicit Interrupter(const Pipe& pipe) : input_(pipe.ends[0]), requests_(pipe.ends[1]) {}

  void spawn(std::vector<std::string>& words, const PrivateDescriptor& out,
             const PrivateDescriptor& err) {
    std::vector<char*> arguments;
    arguments.reserve(words.size() + 1);
    for (std::string& word : words) arguments.push_back(word.data());
    arguments.push_back(nullptr);
    std::string path = "PATH=/usr/bin:/bin";
    if (const char* more = std::getenv("PATH")) (path += ':') += more;
    const std::array<char*, 2> environment{path.data(), nullptr};

    ::posix_spawn_file_actions_t files;
    ::posix_spawn_file_actions_init(&files);
    ::posix_spawn_file_actions_adddup2(&files, input_.number(), STDIN_FILENO);
    ::posix_spawn_file_actions_adddup2(&files, out.number(), STDOUT_FILENO);
    ::posix_spawn_file_actions_adddup2(&files, err.number(), STDERR_FILENO);
    // In a group of its own, it survives Ctrl-C and any other signal to this process's group.
    ::posix_spawnattr_t attributes;
    ::posix_spawnattr_init(&attributes);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF);
    // The shell needs the exit status of its own children, even if this process ignores SIGCHLD.
    sigset_t restored;
    sigemptyset(&restored);
    sigaddset(&restored, SIGCHLD);
    ::posix_spawnattr_setsigdefault(&attributes, &restored);
    ::pid_t process = 0;
    const int error = ::posix_spawn(&process, "/bin/sh", &files, &attributes, arguments.data(),
                                    environment.data());
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&files);
    if (error != 0) throw std::system_error(error, std::generic_category());
    process_ = process;
  }

  void send(const char* text, std::size_t size) const noexcept {
    while (::write(requests_.number(), text, size) < 0 && errno == EINTR) {
    }
  }

  /// Stays open here too, so that a request never raises SIGPIPE.
  PrivateDescriptor input_;
  PrivateDescriptor requests_;
  ::pid_t process_ = 0;
};

}  // namespace tfpp::detail
