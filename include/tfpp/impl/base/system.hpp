// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
// The calls to the operating system. Paths are UTF-8 on every system.

#include <tfpp/impl/base/system_memory.hpp>

#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string>
#include <string_view>

namespace tfpp {
/// Unless noted otherwise, a function that fails returns false or -1 and sets `errno`.
namespace detail::system {

enum class FileType : std::uint8_t { missing, regular, directory, other };

/// Who owns a file and who may use it. Windows has only the defaults.
struct Access {
  bool exists = false;
  unsigned mode = 0;
  unsigned owner = 0;
  unsigned group = 0;
  bool has_other_names = false;
};

inline const char* error_text(int error) { return std::strerror(error); }

#ifdef _WIN32

// <windows.h> would define thousands of macros, such as `min`, in the user's code.
extern "C" {
TFPP_WIN32(int) CloseHandle(void*);
TFPP_WIN32(unsigned long) GetFileAttributesW(const wchar_t*);
TFPP_WIN32(unsigned long) GetFinalPathNameByHandleW(void*, wchar_t*, unsigned long, unsigned long);
TFPP_WIN32(unsigned long) GetFullPathNameW(const wchar_t*, unsigned long, wchar_t*, wchar_t**);
TFPP_WIN32(unsigned long) GetLastError();
TFPP_WIN32(int) MoveFileExW(const wchar_t*, const wchar_t*, unsigned long);
TFPP_WIN32(int) MultiByteToWideChar(unsigned, unsigned long, const char*, int, wchar_t*, int);
TFPP_WIN32(void*) OpenProcess(unsigned long, int, unsigned long);
TFPP_WIN32(int)
ReplaceFileW(const wchar_t*, const wchar_t*, const wchar_t*, unsigned long, void*, void*);
TFPP_WIN32(void) Sleep(unsigned long);
TFPP_WIN32(unsigned long) WaitForSingleObject(void*, unsigned long);
TFPP_WIN32(int)
WideCharToMultiByte(unsigned, unsigned long, const wchar_t*, int, char*, int, const char*, int*);
}

inline constexpr std::string_view separators = "/\\";
/// Completes the message for a file that cannot be replaced.
inline constexpr std::string_view replace_hint = "; it may be read-only or open in another program";

inline constexpr unsigned utf8_code_page = 65001;
inline constexpr unsigned long longest_path = 32768;

inline std::string narrow(std::wstring_view text) {
  std::string out(3 * text.size(), '\0');
  out.resize(static_cast<std::size_t>(
      WideCharToMultiByte(utf8_code_page, 0, text.data(), static_cast<int>(text.size()), out.data(),
                          static_cast<int>(out.size()), nullptr, nullptr)));
  return out;
}

/// Converts a path to UTF-16, with the prefix that lifts the limit of 260 characters if needed.
inline std::wstring wide(const std::string& path) {
  std::wstring given(path.size(), L'\0');
  const auto size = static_cast<int>(path.size());
  given.resize(static_cast<std::size_t>(
      MultiByteToWideChar(utf8_code_page, 0, path.data(), size, given.data(), size)));
  std::wstring full(GetFullPathNameW(given.c_str(), 0, nullptr, nullptr), L'\0');
  // After the prefix, Windows accepts only backslashes, which the full path has.
  if (full.size() < 240 && !given.starts_with(LR"(\\?\)")) return given;
  full.resize(GetFullPathNameW(given.c_str(), static_cast<unsigned long>(full.size()), full.data(),
                               nullptr));
  if (full.starts_with(LR"(\\?\)")) return full;
  return full.starts_with(LR"(\\)") ? LR"(\\?\UNC)" + full.substr(1) : LR"(\\?\)" + full;
}

inline std::string environment_variable(const char* name) {
  const wchar_t* const value = ::_wgetenv(std::wstring(name, name + std::strlen(name)).c_str());
  return value == nullptr ? "" : narrow(value);
}

inline constexpr unsigned long invalid_attributes = 0xFFFFFFFF;

/// A junction counts too. With mingw-w64, <filesystem> recognizes neither kind.
inline bool is_link(const std::string& path) {
  constexpr unsigned long reparse_point = 0x400;
  const unsigned long attributes = GetFileAttributesW(wide(path).c_str());
  return attributes != invalid_attributes && (attributes & reparse_point) != 0;
}

inline FileType type_of(const std::string& path) {
  constexpr unsigned long directory = 0x10;
  constexpr unsigned long file_not_found = 2;
  constexpr unsigned long path_not_found = 3;
  const unsigned long attributes = GetFileAttributesW(wide(path).c_str());
  if (attributes != invalid_attributes)
    return (attributes & directory) != 0 ? FileType::directory : FileType::regular;
  const unsigned long error = GetLastError();
  errno = error == file_not_found ? ENOENT : EACCES;
  if (error == path_not_found) {
    // Windows does not distinguish a missing directory from a file in its place.
    const std::size_t end = path.find_last_of(separators);
    const FileType parent =
        end == std::string::npos || end == 0 ? FileType::directory : type_of(path.substr(0, end));
    if (parent != FileType::missing) errno = parent == FileType::regular ? ENOTDIR : ENOENT;
  }
  return FileType::missing;
}

inline int open_for_reading(const std::string& path) {
  if (type_of(path) != FileType::directory)
    return ::_wopen(wide(path).c_str(), _O_RDONLY | _O_BINARY | _O_NOINHERIT);
  errno = EISDIR;
  return -1;
}
inline int create_new(const std::string& path, unsigned /*mode*/) {
  return ::_wopen(wide(path).c_str(), _O_RDWR | _O_CREAT | _O_EXCL | _O_BINARY | _O_NOINHERIT,
                  _S_IREAD | _S_IWRITE);
}
inline unsigned at_most_1_gib(std::size_t size) noexcept {
  return size < (1U << 30U) ? static_cast<unsigned>(size) : 1U << 30U;
}
inline std::ptrdiff_t read_some(int file, char* to, std::size_t size) {
  return ::_read(file, to, at_most_1_gib(size));
}
inline std::ptrdiff_t write_some(int file, const char* from, std::size_t size) {
  return ::_write(file, from, at_most_1_gib(size));
}
inline bool rewind(int file) { return ::_lseeki64(file, 0, SEEK_SET) == 0; }
inline std::int64_t size_of(int file) { return ::_filelengthi64(file); }
inline bool close(int file) { return ::_close(file) == 0; }

// New files inherit their permissions from the directory.
inline Access access_of(const std::string& /*path*/) { return {}; }
inline bool set_owner(int /*file*/, const Access& /*access*/) { return true; }
inline bool set_mode(int /*file*/, unsigned /*mode*/) { return true; }
// Replacing a read-only file fails by itself.
inline bool is_writable(const std::string& /*path*/) { return true; }
inline int open_for_writing(const std::string& path) {
  return ::_wopen(wide(path).c_str(), _O_WRONLY | _O_TRUNC | _O_BINARY | _O_NOINHERIT);
}

/// Windows refuses while another program has `to` open. Virus scanners and indexers do so briefly,
/// so this keeps trying for a second.
inline bool replace(const std::string& from, const std::string& to) {
  constexpr unsigned long replace_existing = 1;
  const std::wstring source = wide(from);
  const std::wstring target = wide(to);
  for (unsigned long pause = 1; pause <= 512; pause *= 2) {
    // Only the second call succeeds if the other program allows the file to be deleted.
    if (MoveFileExW(source.c_str(), target.c_str(), replace_existing) != 0 ||
        ReplaceFileW(target.c_str(), source.c_str(), nullptr, 0, nullptr, nullptr) != 0)
      return true;
    Sleep(pause);
  }
  errno = EACCES;
  return false;
}
inline bool remove_file(const std::string& path) { return ::_wunlink(wide(path).c_str()) == 0; }
inline bool make_directory(const std::string& path) { return ::_wmkdir(wide(path).c_str()) == 0; }
inline bool make_private_directory(const std::string& path) { return make_directory(path); }
inline bool remove_directory(const std::string& path) {
  if (type_of(path) != FileType::regular) return ::_wrmdir(wide(path).c_str()) == 0;
  errno = ENOTDIR;
  return false;
}

template <class F>
bool for_each_entry(const std::string& directory, const F& f) {
  ::_wfinddata64_t entry{};
  const std::intptr_t search = ::_wfindfirst64(wide(directory + "/*").c_str(), &entry);
  if (search == -1) return false;
  std::string names;
  do {
    names.append(narrow(entry.name)) += '\0';
  } while (::_wfindnext64(search, &entry) == 0);
  ::_findclose(search);
  for (std::size_t at = 0; at != names.size(); at = names.find('\0', at) + 1)
    if (const std::string_view name = &names[at]; name != "." && name != "..") f(name);
  return true;
}

inline bool follow_links(std::string& path) {
  if (!is_link(path)) return true;
  const int file = open_for_reading(path);
  if (file < 0) return true;
  std::wstring target(longest_path, L'\0');
  target.resize(GetFinalPathNameByHandleW(reinterpret_cast<void*>(::_get_osfhandle(file)),
                                          target.data(), longest_path, 0));
  close(file);
  if (!target.empty()) path = narrow(target);
  return true;
}

inline long process_id() noexcept { return ::_getpid(); }

/// Windows cannot lock a directory. It removes this file when its process ends, however that is.
inline int lock_directory(const std::string& path, bool /*is_shared*/) {
  const int file =
      ::_wopen(wide(path + "/.tfpp-lock").c_str(),
               _O_RDWR | _O_CREAT | _O_EXCL | _O_TEMPORARY | _O_NOINHERIT, _S_IREAD | _S_IWRITE);
  if (file < 0 && errno == EEXIST) errno = EWOULDBLOCK;
  return file;
}
inline void unlock(int /*file*/) noexcept {}
inline void pause_briefly() noexcept { Sleep(10); }

/// A file that is still open cannot be removed, so there is no need for a lock.
inline void remove_if_abandoned(const std::string& path, long process) {
  constexpr unsigned long synchronize = 0x100000;
  if (void* const handle = OpenProcess(synchronize, 0, static_cast<unsigned long>(process))) {
    const bool is_running = WaitForSingleObject(handle, 0) != 0;
    CloseHandle(handle);
    if (is_running) return;
  }
  remove_file(path);
}

/// A mapping would keep other programs from replacing the file, so callers read it instead.
inline std::string_view map(const std::string& /*path*/) { return {}; }
inline void unmap(std::string_view /*bytes*/) noexcept {}

#else

/// The characters that separate the parts of a path.
inline constexpr std::string_view separators = "/";
inline constexpr std::string_view replace_hint{};

/// Returns an empty string if the variable is not set.
inline std::string environment_variable(const char* name) {
  const char* const value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): read-only use
  return value == nullptr ? "" : value;
}

inline bool is_link(const std::string& path) {
  struct stat status{};
  return ::lstat(path.c_str(), &status) == 0 && S_ISLNK(status.st_mode);
}

/// Follows symbolic links. Sets `errno` if the result is `missing`.
inline FileType type_of(const std::string& path) {
  struct stat status{};
  if (::stat(path.c_str(), &status) != 0) return FileType::missing;
  if (S_ISDIR(status.st_mode)) return FileType::directory;
  return S_ISREG(status.st_mode) ? FileType::regular : FileType::other;
}

inline int open_for_reading(const std::string& path) {
  return ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
}
/// Creates a file that must not exist, and locks it to show other hosts that it is in use.
inline int create_new(const std::string& path, unsigned mode) {
  const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, mode);
  if (file >= 0) static_cast<void>(::flock(file, LOCK_EX | LOCK_NB));
  return file;
}
inline std::ptrdiff_t read_some(int file, char* to, std::size_t size) {
  return ::read(file, to, size);
}
inline std::ptrdiff_t write_some(int file, const char* from, std::size_t size) {
  return ::write(file, from, size);
}
inline bool rewind(int file) { return ::lseek(file, 0, SEEK_SET) == 0; }
inline std::int64_t size_of(int file) {
  struct stat status{};
  return ::fstat(file, &status) == 0 ? status.st_size : -1;
}
inline bool close(int file) { return ::close(file) == 0; }

inline Access access_of(const std::string& path) {
  struct stat status{};
  if (::stat(path.c_str(), &status) != 0) return {};
  return {true, status.st_mode & 07777U, status.st_uid, status.st_gid, status.st_nlink > 1};
}
inline bool set_owner(int file, const Access& access) {
  struct stat status{};
  // Some file systems refuse even a call that changes nothing.
  return (::fstat(file, &status) == 0 && status.st_uid == access.owner &&
          status.st_gid == access.group) ||
         ::fchown(file, access.owner, access.group) == 0;
}
inline bool set_mode(int file, unsigned mode) {
  return ::fchmod(file, static_cast<::mode_t>(mode)) == 0;
}
inline bool is_writable(const std::string& path) {
  return ::faccessat(AT_FDCWD, path.c_str(), W_OK, AT_EACCESS) == 0;
}
/// Empties an existing file.
inline int open_for_writing(const std::string& path) {
  return ::open(path.c_str(), O_WRONLY | O_TRUNC | O_CLOEXEC | O_NOFOLLOW);
}

/// Renames a file, and atomically replaces `to` if it exists.
inline bool replace(const std::string& from, const std::string& to) {
  return std::rename(from.c_str(), to.c_str()) == 0;
}
inline bool remove_file(const std::string& path) { return ::unlink(path.c_str()) == 0; }
inline bool make_directory(const std::string& path) { return ::mkdir(path.c_str(), 0777) == 0; }
inline bool make_private_directory(const std::string& path) {
  return ::mkdir(path.c_str(), 0700) == 0;
}
/// Fails unless the directory is empty.
inline bool remove_directory(const std::string& path) { return ::rmdir(path.c_str()) == 0; }

/// Calls `f(std::string_view name)` for each entry of a directory, in no particular order.
template <class F>
bool for_each_entry(const std::string& directory, const F& f) {
  const struct Listing {
    ::DIR* handle;
    ~Listing() {
      if (handle != nullptr) ::closedir(handle);
    }
  } listing{::opendir(directory.c_str())};
  if (listing.handle == nullptr) return false;
  while (const ::dirent* const entry = ::readdir(listing.handle))
    if (const std::string_view name = entry->d_name; name != "." && name != "..") f(name);
  return true;
}

/// Replaces `path` with the target of its symbolic links, even if that does not exist.
inline bool follow_links(std::string& path) {
  char target[PATH_MAX];
  for (int links = 0; links < 40; ++links) {
    const ::ssize_t length = ::readlink(path.c_str(), target, sizeof target);
    if (length < 0) return true;
    path.resize(target[0] == '/' ? 0 : path.rfind('/') + 1);
    path.append(target, static_cast<std::size_t>(length));
  }
  errno = ELOOP;
  return false;
}

inline long process_id() noexcept { return ::getpid(); }

/// Returns a descriptor that holds the lock. Sets `EWOULDBLOCK` if another one holds it, and
/// `ENOTSUP` if the file system has no such locks.
inline int lock_directory(const std::string& path, bool is_shared) {
  const int file = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (file < 0 || ::flock(file, (is_shared ? LOCK_SH : LOCK_EX) | LOCK_NB) == 0) return file;
  const int error = errno == EWOULDBLOCK ? EWOULDBLOCK : ENOTSUP;
  close(file);
  errno = error;
  return -1;
}
/// Closing is not enough if a forked process has a copy of the descriptor.
inline void unlock(int file) noexcept { static_cast<void>(::flock(file, LOCK_UN)); }
inline void pause_briefly() noexcept { ::usleep(10'000); }

/// Removes a file from `create_new` unless its process is still running, on this host or another.
inline void remove_if_abandoned(const std::string& path, long process) {
  if (::kill(static_cast<::pid_t>(process), 0) == 0 || errno != ESRCH) return;
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
  if (file < 0) return;
  if (::flock(file, LOCK_EX | LOCK_NB) == 0) remove_file(path);
  close(file);
}

/// Maps a regular file into memory. Returns an empty view if that is not possible.
inline std::string_view map(const std::string& path) {
  // Opening and closing a pipe would disconnect its writer.
  const int file = type_of(path) == FileType::regular ? open_for_reading(path) : -1;
  if (file < 0) return {};
  const auto size = static_cast<std::size_t>(size_of(file));
  const void* const bytes = ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, file, 0);
  close(file);
  if (bytes == MAP_FAILED) return {};
  return {static_cast<const char*>(bytes), size};
}
inline void unmap(std::string_view bytes) noexcept {
  if (!bytes.empty()) ::munmap(const_cast<char*>(bytes.data()), bytes.size());
}

#endif

/// Returns the offset of the last part of a path.
inline std::size_t name_offset(std::string_view path) noexcept {
  return path.find_last_of(separators) + 1;
}

/// Returns whether a path starts with two separators, as `//server/share` does on Windows.
inline bool is_network_path(std::string_view path) noexcept {
  return separators.size() > 1 && path.size() > 2 && path.find_first_not_of(separators) == 2;
}

/// An open file. The destructor closes it.
class File {
 public:
  explicit File(int descriptor = -1) noexcept : descriptor_(descriptor) {}
  File(const File&) = delete;
  File& operator=(const File&) = delete;
  ~File() { reset(); }

  explicit operator bool() const noexcept { return descriptor_ >= 0; }
  [[nodiscard]] int descriptor() const noexcept { return descriptor_; }

  /// Closes the file and takes over another. Returns false if closing failed.
  bool reset(int descriptor = -1) noexcept {
    const bool is_closed = descriptor_ < 0 || close(descriptor_);
    descriptor_ = descriptor;
    return is_closed;
  }

  /// Reads `size` bytes, or fewer at the end of the file. Returns their number.
  std::ptrdiff_t read(char* to, std::size_t size) const {
    std::size_t done = 0;
    while (done != size) {
      const std::ptrdiff_t count = read_some(descriptor_, to + done, size - done);
      if (count == 0) break;
      if (count < 0 && errno != EINTR) return -1;
      if (count > 0) done += static_cast<std::size_t>(count);
    }
    return static_cast<std::ptrdiff_t>(done);
  }

  bool write(const char* from, std::size_t size) const {
    for (std::size_t done = 0; done != size;) {
      const std::ptrdiff_t count = write_some(descriptor_, from + done, size - done);
      if (count < 0 && errno != EINTR) return false;
      if (count > 0) done += static_cast<std::size_t>(count);
    }
    return true;
  }

 private:
  int descriptor_;
};

}  // namespace detail::system
}  // namespace tfpp
