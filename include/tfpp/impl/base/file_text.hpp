// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/fingerprint.hpp>

#include <memory>
#include <string>
#include <utility>

namespace tfpp::detail {

/// The bytes of a file. They never change, and copies share them, because a file may be large.
class FileText {
 public:
  FileText() : FileText(std::string()) {}
  explicit FileText(std::string text)
      : bytes_(std::make_shared<const std::string>(std::move(text))),
        digest_(fingerprint(*bytes_)) {}

  [[nodiscard]] const std::string& str() const noexcept { return *bytes_; }
  /// Returns the `fingerprint` of the bytes.
  [[nodiscard]] const std::string& digest() const noexcept { return digest_; }

  friend bool operator==(const FileText& a, const FileText& b) noexcept {
    return a.bytes_ == b.bytes_ || *a.bytes_ == *b.bytes_;
  }

 private:
  std::shared_ptr<const std::string> bytes_;
  std::string digest_;
};

}  // namespace tfpp::detail
