// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/leftovers.hpp>
#include <tfpp/impl/base/replacement_file.hpp>

#include <cerrno>
#include <cstring>
#include <utility>

namespace tfpp::detail {

TFPP_INLINE void fail_file(std::string_view what, const std::string& path, int error,
                           std::string_view hint) {
  fail({"cannot ", what, " ", path, ": ", system::error_text(error), hint});
}

TFPP_INLINE ReplacementFile::ReplacementFile(std::string path, Leftovers leftovers,
                                             ModeChange change)
    : path_(std::move(path)), change_(change) {
  // Saving replaces the file that a link points to, and not the link.
  if (!system::follow_links(path_))
    fail({"cannot replace ", path_, ": too many levels of symbolic links"});
  if (system::type_of(path_) > system::FileType::regular)
    fail({"cannot replace ", path_, ": it is not a regular file"});
  const std::string directory = path_.substr(0, system::name_offset(path_));
  const std::string_view stem = temporary_stem(std::string_view(path_).substr(directory.size()));
  if (leftovers == Leftovers::removed) remove_leftovers_of(directory, stem);
  target_ = system::access_of(path_);
  create_temporary(joined({directory, stem, ".", std::to_string(system::process_id()), "."}));
  if (!target_.exists) return;
  has_owner_ = system::set_owner(file_.descriptor(), target_);
  if (has_owner_ && !system::set_mode(file_.descriptor(), change_.applied_to(target_.mode)))
    mode_error_ = errno;
}

TFPP_INLINE ReplacementFile::~ReplacementFile() {
  file_.reset();
  if (!temporary_.empty()) system::remove_file(temporary_);
}

TFPP_INLINE void ReplacementFile::write(const char* data, std::size_t size) {
  if (!file_.write(data, size)) fail_file("write", path_, errno);
}

TFPP_INLINE bool ReplacementFile::commit() {
  if (change_.applied_to(target_.mode) == target_.mode && same_as_target()) return false;
  if (target_.exists && !system::is_writable(path_)) fail_file("write", path_, errno);
  if (!has_owner_) {
    overwrite_target();
    return true;
  }
  if (mode_error_ != 0) fail_file("set the mode of", path_, mode_error_);
  if (!file_.reset()) fail_file("write", path_, errno);
  if (!system::replace(temporary_, path_)) fail_file("replace", path_, errno, system::replace_hint);
  temporary_.clear();
  return true;
}

TFPP_INLINE void ReplacementFile::create_temporary(const std::string& start) {
  const unsigned mode = target_.exists ? 0600 : change_.applied_to(0666);
  // Creation is exclusive, so the name is unique even across threads.
  for (int attempt = 0; attempt < 1000; ++attempt) {
    temporary_ = joined({start, std::to_string(attempt), ".tmp"});
    file_.reset(system::create_new(temporary_, mode));
    if (file_) return;
    if (errno != EEXIST) break;
  }
  temporary_.clear();
  const int error = errno;
  const std::string directory(path_, 0, system::name_offset(path_));
  if (error == ENOENT && !directory.empty() &&
      system::type_of(directory) == system::FileType::missing) {
    fail(
        {"cannot create ", path_, ": the directory ", directory,
         " does not exist; create it first, for example with std::filesystem::create_directories"});
  }
  fail_file("create a temporary file for", path_, error);
}

TFPP_INLINE void ReplacementFile::overwrite_target() const {
  // Other hard links may be anywhere, and only the owner can change the mode.
  if (target_.has_other_names || change_.applied_to(target_.mode) != target_.mode)
    fail({"cannot replace ", path_, " and keep its owner and group; run as its owner"});
  if (!system::rewind(file_.descriptor())) fail_file("write", path_, errno);
  system::File target(system::open_for_writing(path_));
  if (!target) fail_file("write", path_, errno);
  std::string chunk(1U << 16, '\0');
  while (const std::ptrdiff_t count = file_.read(chunk.data(), chunk.size())) {
    if (count < 0 || !target.write(chunk.data(), static_cast<std::size_t>(count)))
      fail_file("write", path_, errno);
  }
  if (!target.reset()) fail_file("write", path_, errno);
}

TFPP_INLINE bool ReplacementFile::same_as_target() const {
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
    if (std::memcmp(mine.data(), theirs.data(), static_cast<std::size_t>(count)) != 0) return false;
  }
}

TFPP_INLINE bool replace_file(const std::string& path, std::string_view text,
                              ReplacementFile::Leftovers leftovers, ModeChange change) {
  ReplacementFile file(path, leftovers, change);
  file.write(text.data(), text.size());
  return file.commit();
}

}  // namespace tfpp::detail
