// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

/// The answers that an `EvaluationScope` gives.
namespace tfpp {

/// The value that a reference resolves to.
struct ReferencedValue {
  EvaluatedValue value{};
  /// The number of steps after the root name that the scope consumed: one for `local.a.b` (the
  /// value is `local.a`), two for `data.aws_ami.web.id`.
  std::size_t steps = 0;
};

/// The result of looking up a path for a function such as `file`.
struct ReferencedFile {
  /// What exists at the path. `unknown` means that the scope cannot tell.
  enum class Kind : std::uint8_t { unknown, missing, directory, file };
  Kind kind = Kind::unknown;
  /// The file's contents; empty if they are unknown, for example because the file is too large.
  std::optional<std::string> content{};
};

/// A file or directory in a listing for `fileset`.
struct DirectoryEntry {
  /// The name, without the path of the directory.
  std::string name{};
  /// What the entry is, after following symbolic links.
  ReferencedFile::Kind kind = ReferencedFile::Kind::unknown;
};

}  // namespace tfpp
