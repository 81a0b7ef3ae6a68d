// SPDX-License-Identifier: BSL-1.0
#pragma once

// The part of base/system.hpp that only readers need.

#include <tfpp/impl/base/system.hpp>

#ifndef _WIN32
#include <poll.h>
#endif

#include <cerrno>
#include <string>

namespace tfpp::detail::system {

/// Opens a pipe or device for reading. A plain `open` would wait forever for a named pipe to get a
/// writer; this waits a second, and then fails with `EPIPE`. Finding out may read a first byte,
/// which is appended to `start`.
inline int open_stream(const std::string& path, [[maybe_unused]] std::string& start) {
#ifdef _WIN32
  return open_for_reading(path);
#else
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
  if (file < 0) return -1;
  ::pollfd wanted{file, POLLIN, 0};
  int ready = 0;
  while ((ready = ::poll(&wanted, 1, 1000)) < 0 && errno == EINTR) {
  }
  if (ready == 0) {
    // With a silent writer, this fails with EAGAIN. Without a writer, it finds the end.
    char first = 0;
    const ::ssize_t count = ::read(file, &first, 1);
    if (count == 0) {
      close(file);
      errno = EPIPE;
      return -1;
    }
    if (count == 1) start += first;
  }
  ::fcntl(file, F_SETFL, ::fcntl(file, F_GETFL) & ~O_NONBLOCK);
  return file;
#endif
}

}  // namespace tfpp::detail::system
