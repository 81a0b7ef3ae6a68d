// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/read_file.hpp>

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The contents of a file, mapped into memory. A file that cannot be mapped, such as a pipe, is
/// read instead.
class MappedFile {
 public:
  explicit MappedFile(const std::string& path) {
    if (!map(path)) copy_ = read_file(path, error_);
  }
  MappedFile(const MappedFile&) = delete;
  MappedFile& operator=(const MappedFile&) = delete;
  ~MappedFile() {
    if (size_ != 0) ::munmap(mapping_, size_);
  }

  /// Returns `errno` if the file could not be read, and 0 otherwise.
  [[nodiscard]] int error() const noexcept { return error_; }
  [[nodiscard]] std::string_view bytes() const noexcept {
    if (size_ == 0) return copy_;
    return {static_cast<const char*>(mapping_), size_};
  }

 private:
  bool map(const std::string& path) noexcept {
    struct stat status {};
    // Opening and closing a pipe would disconnect its writer.
    if (::stat(path.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) return false;
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) return false;
    if (::fstat(file, &status) == 0) {
      const auto size = static_cast<std::size_t>(status.st_size);
      mapping_ = ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, file, 0);
      if (mapping_ != MAP_FAILED) size_ = size;
    }
    ::close(file);
    return size_ != 0;
  }

  void* mapping_ = nullptr;
  std::size_t size_ = 0;
  std::string copy_{};
  int error_ = 0;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
