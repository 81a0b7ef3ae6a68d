// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/system.hpp>

#include <string>
#include <string_view>

namespace tfpp::detail {

/// The contents of a file, mapped into memory. A file that cannot be mapped, such as a pipe, is
/// read instead.
class MappedFile {
 public:
  explicit MappedFile(const std::string& path) : mapping_(system::map(path)) {
    if (mapping_.empty()) copy_ = read_file(path, error_);
    if (mapping_.size() >= max_file_size) error_ = EFBIG;
  }
  MappedFile(const MappedFile&) = delete;
  MappedFile& operator=(const MappedFile&) = delete;
  ~MappedFile() { system::unmap(mapping_); }

  /// Returns a value for `read_error_text` if the file could not be read, and 0 otherwise.
  [[nodiscard]] int error() const noexcept { return error_; }
  [[nodiscard]] std::string_view contents() const noexcept {
    return mapping_.empty() ? std::string_view(copy_) : mapping_;
  }

 private:
  std::string_view mapping_;
  std::string copy_{};
  int error_ = 0;
};

}  // namespace tfpp::detail
