// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/write.hpp>

#include <dirent.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <cstddef>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string>
#include <string_view>

/// Saves documents to files. Requires a POSIX system.
namespace tfpp {
inline namespace v1 {

namespace detail {

struct SaveHeader {};  // See base/included.hpp.

[[noreturn]] inline void fail_file(std::string_view what, const std::string& path, int error) {
  fail({"cannot ", what, " ", path, ": ", std::strerror(error)});
}

/// Returns whether Terraform treats `path` as an override file.
inline bool is_override_name(std::string_view path) noexcept {
  const FileName name(path.substr(path.rfind('/') + 1));
  return name.is_configuration() && (name.stem == "override" || name.stem.ends_with("_override"));
}

/// A temporary file that atomically replaces its target on `commit` and is deleted otherwise.
class ReplacementFile {
 public:
  explicit ReplacementFile(const std::string& path) : path_(follow_links(path)) {
    struct stat old {};
    exists_ = ::stat(path_.c_str(), &old) == 0;
    if (exists_ && !S_ISREG(old.st_mode)) {
      fail({"cannot replace ", path_, ": it is not a regular file"});
    }
    mode_ = exists_ ? old.st_mode & 07777U : 0666U;
    remove_leftovers();
    create_temporary();
  }
  ReplacementFile(const ReplacementFile&) = delete;
  ReplacementFile& operator=(const ReplacementFile&) = delete;
  ~ReplacementFile() {
    if (file_ >= 0) ::close(file_);
    if (!temporary_.empty()) ::unlink(temporary_.c_str());
  }

  void write(const char* data, std::size_t size) {
    while (size != 0) {
      const ::ssize_t written = ::write(file_, data, size);
      if (written < 0) {
        if (errno == EINTR) continue;
        fail_file("write", path_, errno);
      }
      data += written;
      size -= static_cast<std::size_t>(written);
    }
  }

  /// Replaces the target unless it already has the same contents. Returns whether it was replaced.
  bool commit() {
    if (same_as_target()) return false;
    if (exists_ && ::fchmod(file_, static_cast<::mode_t>(mode_)) != 0)
      fail_file("set the mode of", temporary_, errno);
    const int file = file_;
    file_ = -1;
    if (::close(file) != 0) fail_file("write", path_, errno);
    if (std::rename(temporary_.c_str(), path_.c_str()) != 0) fail_file("replace", path_, errno);
    temporary_.clear();
    return true;
  }

 private:
  /// Resolves symbolic links, even dangling ones, so that saving replaces the file and not the
  /// link.
  static std::string follow_links(std::string path) {
    char target[PATH_MAX];
    for (int links = 0; links < 40; ++links) {
      const ::ssize_t length = ::readlink(path.c_str(), target, sizeof target);
      if (length < 0) return path;
      const std::string link(target, static_cast<std::size_t>(length));
      const std::size_t slash = path.rfind('/');
      if (link.starts_with('/') || slash == std::string::npos) {
        path = link;
      } else {
        path.replace(slash + 1, std::string::npos, link);
      }
    }
    fail({"cannot replace ", path, ": too many levels of symbolic links"});
  }

  /// Creates the temporary file in the target's directory. Its mode is subject to the umask.
  void create_temporary() {
    const std::string stem = joined({path_, ".", std::to_string(::getpid()), "."});
    // O_EXCL guarantees a unique name, even across threads.
    for (int attempt = 0; attempt < 1000; ++attempt) {
      temporary_ = joined({stem, std::to_string(attempt), ".tmp"});
      file_ = ::open(temporary_.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
      if (file_ >= 0) {
        // The lock shows other hosts that the file is in use. It is released if the process dies.
        static_cast<void>(::flock(file_, LOCK_EX | LOCK_NB));
        return;
      }
      if (errno != EEXIST) break;
    }
    temporary_.clear();
    fail_file("create a temporary file for", path_, errno);
  }

  /// Removes temporary files left by processes that were killed while saving this file. Linear in
  /// the number of directory entries.
  void remove_leftovers() const {
    const std::size_t slash = path_.rfind('/');
    const std::size_t name = slash == std::string::npos ? 0 : slash + 1;
    ::DIR* const directory = ::opendir(name == 0 ? "." : path_.substr(0, name).c_str());
    if (directory == nullptr) return;
    const std::string_view stem = std::string_view(path_).substr(name);
    while (const ::dirent* const entry = ::readdir(directory)) {
      const std::string_view other = entry->d_name;
      if (other.size() <= stem.size() || !other.starts_with(stem)) continue;
      if (const long process = process_of(other.substr(stem.size())); process > 0)
        remove_if_abandoned(path_.substr(0, name).append(other), static_cast<::pid_t>(process));
    }
    ::closedir(directory);
  }

  /// Returns the process ID in a suffix of the form `.PID.N.tmp`, or -1.
  static long process_of(std::string_view ending) noexcept {
    const auto take_number = [&ending]() -> long {
      if (!ending.starts_with('.')) return -1;
      ending.remove_prefix(1);
      long number = ending.empty() || ending[0] < '0' || ending[0] > '9' ? -1 : 0;
      for (; !ending.empty() && ending[0] >= '0' && ending[0] <= '9'; ending.remove_prefix(1)) {
        if (number > 99'999'999) return -1;
        number = number * 10 + (ending[0] - '0');
      }
      return number;
    };
    const long process = take_number();
    return take_number() >= 0 && ending == ".tmp" ? process : -1;
  }

  /// Removes a temporary file unless its process is still running, on this host or another.
  static void remove_if_abandoned(const std::string& path, ::pid_t process) {
    if (::kill(process, 0) == 0 || errno != ESRCH) return;
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
    if (file < 0) return;
    if (::flock(file, LOCK_EX | LOCK_NB) == 0) ::unlink(path.c_str());
    ::close(file);
  }

  [[nodiscard]] bool same_as_target() const {
    const int target = ::open(path_.c_str(), O_RDONLY | O_CLOEXEC);
    if (target < 0) return false;
    const bool same = same_content(target);
    ::close(target);
    return same;
  }

  [[nodiscard]] bool same_content(int target) const {
    struct stat a {};
    struct stat b {};
    if (::fstat(file_, &a) != 0 || ::fstat(target, &b) != 0 || a.st_size != b.st_size) return false;
    std::string mine(1U << 16, '\0');
    std::string theirs(mine.size(), '\0');
    for (::off_t at = 0; at < a.st_size;) {
      const ::ssize_t read = ::pread(file_, mine.data(), mine.size(), at);
      if (read <= 0 || ::pread(target, theirs.data(), static_cast<std::size_t>(read), at) != read)
        return false;
      if (std::memcmp(mine.data(), theirs.data(), static_cast<std::size_t>(read)) != 0)
        return false;
      at += read;
    }
    return true;
  }

  std::string path_;
  std::string temporary_{};
  unsigned mode_ = 0;
  bool exists_ = false;
  int file_ = -1;
};

/// Throws if Terraform would ignore a file with this name or read it as a different kind of file.
inline void check_kind_of_name(const std::string& path, FileKind kind) {
  const FileRow& row = file_row(kind);
  const FileName name(path);
  const FileKind named = name.kind;
  const bool is_recognized = name.suffixes != nullptr;
  if (named == kind && is_recognized) {
    // A file of values can be passed explicitly with -var-file, so it may be hidden.
    if (holds_values(kind) || path[path.rfind('/') + 1] != '.') return;
    fail({"cannot save as \"", path,
          "\": Terraform ignores files whose names start with a dot; choose another name, or set "
          "SaveOptions::any_name"});
  }
  if (is_recognized) {
    fail({path, " is the name of ", file_row(named).name, "; ", row.name,
          " belongs in a file named *", file_suffix(kind, name.syntax)});
  }
  // Files passed with -var-file or -backend-config only have to end in .json.
  if (holds_values(kind) && path.ends_with(".json")) return;
  fail({"cannot save as \"", path, "\": Terraform recognizes ", row.name,
        " only if its name ends with ", row.ending, " or ", file_suffix(kind, Syntax::native),
        "; change the name, or set SaveOptions::any_name"});
}

/// Throws if the name would make Terraform misread the file, unless `options` allows the name.
inline void check_file_name(const std::string& path, FileKind kind, const SaveOptions& options) {
  if (options.any_name) return;
  check_kind_of_name(path, kind);
  if (is_override_name(path) && !options.override_file) {
    fail({path,
          " is the name of an override file, which Terraform merges over the other files; "
          "choose another "
          "name, or set SaveOptions::override_file"});
  }
}

}  // namespace detail

/// Writes the document to `path` and returns whether the file changed. The name selects the syntax.
///
///     doc.save("main.tf.json");  // Returns true.
///     doc.save("main.tf.json");  // Returns false: the contents are the same.
///     doc.save("main.tf");       // Native syntax; requires <tfpp/write_hcl.hpp>.
///     doc.save("override.tf.json", {.override_file = true});
///
/// The file is replaced atomically, by renaming a temporary file in the same directory. A file that
/// already has the same contents is not touched, so build tools see no change.
///
/// @throws Error if Terraform would not recognize the name for this kind of file or would treat it
///   as an override file (see `SaveOptions`), if `to_json` or `to_hcl` would throw, or if a system
///   call fails. The existing file is then unchanged.
/// @see https://developer.hashicorp.com/terraform/language/files
template <detail::Included, class Hcl, bool HasHcl>
bool Document::save(const std::string& path, const SaveOptions& options) const {
  detail::check_file_name(path, kind(), options);
  WriteOptions write = options.write;
  write.override_file = write.override_file || options.override_file;
  detail::ReplacementFile file(path);
  const auto write_chunk = [&file](const char* data, std::size_t size) { file.write(data, size); };
  detail::ChunkOutput out(write_chunk);
  if (file_syntax(path) == Syntax::json) {
    detail::write_json(out, *this, write);
  } else if constexpr (HasHcl) {
    Hcl::write(out, *this, write);
  } else {
    detail::fail({"cannot save ", path, ": include <tfpp/write_hcl.hpp> to write native syntax"});
  }
  out.flush();
  return file.commit();
}

}  // namespace v1
}  // namespace tfpp
