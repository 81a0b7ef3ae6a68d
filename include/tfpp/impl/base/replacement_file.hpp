// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/mode_change.hpp>
#include <tfpp/impl/base/system.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

[[noreturn]] void fail_file(std::string_view what, const std::string& path, int error,
                            std::string_view hint = {});

/// A temporary file that atomically replaces its target on `commit` and is deleted otherwise. It
/// has the target's owner, group and mode before anything is written to it. If this process may not
/// give it that owner, it stays private, and `commit` overwrites the target instead.
class ReplacementFile {
 public:
  /// Whether to look for the leftovers of earlier attempts.
  enum class Leftovers : bool { ignored, removed };

  explicit ReplacementFile(std::string path, Leftovers leftovers = Leftovers::removed,
                           ModeChange change = {});
  ReplacementFile(const ReplacementFile&) = delete;
  ReplacementFile& operator=(const ReplacementFile&) = delete;
  ~ReplacementFile();

  void write(const char* data, std::size_t size);

  /// Replaces the target unless it already has the same contents and mode. Returns whether it was
  /// replaced.
  bool commit();

 private:
  /// Creates the temporary file in the target's directory. Its mode is subject to the umask.
  void create_temporary(const std::string& start);

  void overwrite_target() const;

  [[nodiscard]] bool same_as_target() const;

  std::string path_;
  ModeChange change_;
  system::Access target_{};
  bool has_owner_ = true;
  int mode_error_ = 0;
  std::string temporary_{};
  system::File file_{};
};

/// Replaces a file atomically, unless it already has this text. Returns whether it was replaced.
bool replace_file(const std::string& path, std::string_view text,
                  ReplacementFile::Leftovers leftovers = ReplacementFile::Leftovers::removed,
                  ModeChange change = {});

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/base/replacement_file.ipp>
#endif
