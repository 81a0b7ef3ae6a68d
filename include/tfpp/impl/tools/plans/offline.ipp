// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/offline.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/replacement_file.hpp>
#include <tfpp/impl/features/directories/file_selection.hpp>
#include <tfpp/impl/tools/plans/offline_session.hpp>
#include <tfpp/write_hcl.hpp>

#include <utility>

namespace tfpp {

TFPP_INLINE Plan plan_offline(const LoadedDirectory& root, const OfflineOptions& options) {
  detail::OfflineSession session(options);
  Plan plan = session.plan(root);
  session.judge_options(plan);
  return plan;
}

TFPP_INLINE Plan plan_offline(const Document& document, const OfflineOptions& options) {
  detail::OfflineSession session(options);
  Plan plan = session.plan(document);
  session.judge_options(plan);
  return plan;
}

namespace detail {

TFPP_INLINE LoadedDirectory as_module(const Document& document, const std::optional<Target>& target,
                                      std::string directory) {
  const Source& source = DocumentAccess::source(document);
  if (source.lacks_file && document.empty()) return {std::move(directory), document, {}, {}};
  // The plan reports what is missing in a loaded block, with its line.
  const WriteOptions write{.target = target ? target : source.target,
                           .override_file = source.is_loaded};
  const std::string name = joined({"main", file_suffix(document.kind(), source.syntax)});
  std::vector<ModuleText> files{
      {name, document.kind(), text_in_syntax(document, write, source.syntax)}};
  if (!directory.empty()) {
    for (const std::string& entry : FileSelection(write.target).names_in(directory)) {
      if (!FileName(entry).is_automatic()) continue;
      const std::string path = joined({directory, "/", entry});
      int error = 0;
      files.push_back({path, FileKind::variables, read_file(path, error)});
      if (error != 0) fail_file("read", path, error);
    }
  }
  return load_module(std::move(directory), std::move(files), {.target = write.target});
}

}  // namespace detail
}  // namespace tfpp
