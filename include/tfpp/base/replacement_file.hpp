// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/system.hpp>
#include <tfpp/error.hpp>

#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

[[noreturn]] inline void fail_file(std::string_view what, const std::string& path, int error,
                                   std::string_view hint = {}) {
  fail({"cannot ", what, " ", path, ": ", std::strerror(error), hint});
}

/// Removes a suffix such as `.12` from `name` and returns its number, or returns -1.
inline long take_last_number(std::string_view& name) noexcept {
  const std::size_t dot = name.find_last_not_of("0123456789");
  if (dot == std::string_view::npos || name[dot] != '.') return -1;
  const std::string_view digits = name.substr(dot + 1);
  if (digits.empty() || digits.size() > 9) return -1;
  long number = 0;
  for (const char digit : digits) number = number * 10 + (digit - '0');
  name = name.substr(0, dot);
  return number;
}

/// Removes the files `NAME.PID.N.tmp` that killed processes left behind, if `is_own(NAME)`. Linear
/// in the number of directory entries.
/// @param directory Empty, or a path that ends with a separator.
template <class IsOwn>
void remove_leftovers(const std::string& directory, const IsOwn& is_own) {
  constexpr std::string_view suffix = ".tmp";
  system::for_each_entry(directory.empty() ? "." : directory, [&](std::string_view entry) {
    if (!entry.ends_with(suffix)) return;
    std::string_view name = entry.substr(0, entry.size() - suffix.size());
    const long process = take_last_number(name) < 0 ? -1 : take_last_number(name);
    if (process > 0 && is_own(name))
      system::remove_if_abandoned(joined({directory, entry}), process);
  });
}

/// A temporary file that atomically replaces its target on `commit` and is deleted otherwise.
class ReplacementFile {
 public:
  /// Whether to look for the leftovers of earlier attempts, which lists the directory.
  enum class Leftovers : bool { ignored, removed };

  explicit ReplacementFile(std::string path, Leftovers leftovers = Leftovers::removed)
      : path_(std::move(path)) {
    // Saving replaces the file that a link points to, and not the link.
    if (!system::follow_links(path_))
      fail({"cannot replace ", path_, ": too many levels of symbolic links"});
    if (system::type_of(path_) > system::FileType::regular)
      fail({"cannot replace ", path_, ": it is not a regular file"});
    if (leftovers == Leftovers::removed) {
      const std::size_t name = system::name_offset(path_);
      remove_leftovers(path_.substr(0, name), [&](std::string_view other) {
        return other == std::string_view(path_).substr(name);
      });
    }
    create_temporary();
  }
  ReplacementFile(const ReplacementFile&) = delete;
  ReplacementFile& operator=(const ReplacementFile&) = delete;
  ~ReplacementFile() {
    file_.reset();
    if (!temporary_.empty()) system::remove_file(temporary_);
  }

  void write(const char* data, std::size_t size) {
    if (!file_.write(data, size)) fail_file("write", path_, errno);
  }

  /// Replaces the target unless it already has the same contents. Returns whether it was replaced.
  bool commit() {
    if (same_as_target()) return false;
    if (!system::copy_permissions(path_, file_.descriptor()))
      fail_file("set the mode of", temporary_, errno);
    if (!file_.reset()) fail_file("write", path_, errno);
    if (!system::replace(temporary_, path_))
      fail_file("replace", path_, errno, system::replace_hint);
    temporary_.clear();
    return true;
  }

 private:
  /// Creates the temporary file in the target's directory. Its mode is subject to the umask.
  void create_temporary() {
    const std::string stem = joined({path_, ".", std::to_string(system::process_id()), "."});
    // Creation is exclusive, so the name is unique even across threads.
    for (int attempt = 0; attempt < 1000; ++attempt) {
      temporary_ = joined({stem, std::to_string(attempt), ".tmp"});
      file_.reset(system::create_new(temporary_));
      if (file_) return;
      if (errno != EEXIST) break;
    }
    temporary_.clear();
    fail_file("create a temporary file for", path_, errno);
  }

  [[nodiscard]] bool same_as_target() const {
    const system::File target(system::open_for_reading(path_));
    if (!target || system::size_of(target.descriptor()) != system::size_of(file_.descriptor()) ||
        !system::rewind(file_.descriptor()))
      return false;
    std::string mine(1U << 16, '\0');
    std::string theirs(mine.size(), '\0');
    while (true) {
      const std::ptrdiff_t count = file_.read(mine.data(), mine.size());
      if (count < 0 || target.read(theirs.data(), theirs.size()) != count) return false;
      if (count == 0) return true;
      if (std::memcmp(mine.data(), theirs.data(), static_cast<std::size_t>(count)) != 0)
        return false;
    }
  }

  std::string path_;
  std::string temporary_{};
  system::File file_{};
};

/// Replaces a file atomically, unless it already has this text. Returns whether it was replaced.
inline bool replace_file(
    const std::string& path, std::string_view text,
    ReplacementFile::Leftovers leftovers = ReplacementFile::Leftovers::removed) {
  ReplacementFile file(path, leftovers);
  file.write(text.data(), text.size());
  return file.commit();
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
