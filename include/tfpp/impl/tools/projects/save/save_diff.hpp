// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/compare/secret_changes.hpp>
#include <tfpp/impl/tools/projects/save/file_difference.hpp>
#include <tfpp/load.hpp>

#include <algorithm>
#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Writes `SaveReport::diff`: a line for each file that a save changes, with the changes below it.
/// The configuration files of a folder are compared together, as Terraform reads them.
class SaveDiff {
 public:
  /// @param prefix The project's folder, with a final `/`.
  /// @param files All that the save writes. It must outlive this object.
  SaveDiff(std::string prefix, const FileContents& files)
      : prefix_(std::move(prefix)), files_(files) {}

  void add_mode_change(const std::string& path) {
    changes_.push_back({.path = path, .verb = "change the mode of"});
  }

  /// Adds a file that is created, changed or removed.
  /// @param content Null if it is removed.
  void add(const std::string& path, const std::optional<FileText>& existing,
           const FileContent* content) {
    FileChange change{.path = path, .verb = existing ? "change" : "create"};
    if (content == nullptr) {
      change.verb = "remove";
      removed_.insert(path);
    }
    // Only the program knew whether a removed file is private, so its mode decides.
    const bool is_private = content == nullptr
                                ? (system::access_of(prefix_ + path).mode & 077U) == 0
                                : content->mode.withheld != 0;
    if (!is_private && existing) change.before = existing->str();
    if (!is_private) change.after = content;
    changes_.push_back(std::move(change));
  }

  /// @param differences Is called only if there is something to compare.
  [[nodiscard]] std::string text(FunctionRef<FileDifferences&()> differences) const {
    constexpr std::size_t indentation = 2;
    Report report;
    std::map<std::string, std::vector<std::size_t>> by_folder;
    for (const FileChange& change : changes_) {
      const FileName name(change.path);
      if (name.is_configuration() && !name.is_override())
        by_folder[folder_prefix(change.path)].push_back(report.size());
      report.push_back({change.path, joined({change.verb, " ", change.path, "\n"}), indentation});
      report.back().is_created_or_removed = !change.verb.starts_with("change");
      if (name.is_configuration() || !change.before || change.after == nullptr) continue;
      differences().add_version(change.path, *change.before);
      differences().add_version(change.path, change.after->text.str());
    }
    std::set<std::size_t> described;
    for (const auto& [folder, indexes] : by_folder) {
      for (auto& [index, sections] : compare_folder(folder, indexes, differences)) {
        report[index].sections = std::move(sections);
        described.insert(index);
      }
    }
    for (std::size_t index = 0; index < changes_.size(); ++index) {
      const auto& [path, verb, before, after] = changes_[index];
      if (!described.contains(index) && before && after != nullptr)
        append_lines(report[index].text, differences().of(path, *before, after->text.str()));
    }
    return report_lines(report);
  }

 private:
  /// A version is missing if the file has none, or is private.
  struct FileChange {
    std::string path{};
    std::string_view verb{};
    std::optional<std::string> before{};
    const FileContent* after = nullptr;
  };

  using SectionsByFile = std::map<std::size_t, LeanVector<ReportSection>>;

  /// Returns `prod/` for `prod/main.tf`, and an empty string for `main.tf`.
  static std::string folder_prefix(const std::string& path) {
    return path.substr(0, path.rfind('/') + 1);
  }

  /// Returns nothing if `FileDifferences` has to explain what is wrong with the text.
  static std::optional<Document> document_in(const std::string& path, const std::string& text) {
    if (text.starts_with(text::byte_order_mark) || is_state_text(text)) return std::nullopt;
    Loaded loaded = load(text, {.name = path});
    return loaded ? std::optional(std::move(loaded).partial()) : std::nullopt;
  }

  /// Returns the sections of those among `indexes` whose meaning changes.
  [[nodiscard]] SectionsByFile compare_folder(const std::string& folder,
                                              const std::vector<std::size_t>& indexes,
                                              FunctionRef<FileDifferences&()> differences) const {
    const auto has_old = [&](std::size_t index) { return changes_[index].before.has_value(); };
    const auto has_new = [&](std::size_t index) { return changes_[index].after != nullptr; };
    if (std::ranges::none_of(indexes, has_old) || std::ranges::none_of(indexes, has_new)) return {};

    std::deque<Document> documents;
    ComparedFiles compared;
    std::vector<std::size_t> compared_indexes;
    std::set<std::string> compared_paths;
    for (const std::size_t index : indexes) {
      const auto& [path, verb, before, after] = changes_[index];
      std::optional<Document> old_file = before ? document_in(path, *before) : Document();
      std::optional<Document> new_file =
          after != nullptr ? document_in(path, after->text.str()) : Document();
      if (!old_file || !new_file || equal_documents(*old_file, *new_file, /*with_comments=*/true))
        continue;
      compared.files.push_back({.before = &documents.emplace_back(std::move(*old_file)),
                                .after = &documents.emplace_back(std::move(*new_file)),
                                .name = path.substr(folder.size()),
                                .is_created_or_removed = !before || after == nullptr});
      compared_indexes.push_back(index);
      compared_paths.insert(path);
    }
    if (compared.files.empty()) return {};
    for (const std::string& path : configuration_after_save(folder)) {
      if (compared_paths.contains(path)) continue;
      const auto written = files_.find(path);
      Loaded other = written == files_.end() ? load_file(prefix_ + path)
                                             : load(written->second.text.str(), {.name = path});
      compared.others.push_back(&documents.emplace_back(std::move(other).partial()));
    }

    Report report = differences().of(*compared_paths.begin(), compared);
    SectionsByFile sections;
    for (std::size_t at = 0; at < report.size(); ++at)
      sections[compared_indexes[at]] = std::move(report[at].sections);
    return sections;
  }

  /// Returns the paths of the folder's configuration files, including the hand-written ones.
  [[nodiscard]] std::set<std::string> configuration_after_save(const std::string& folder) const {
    std::set<std::string> paths;
    const auto add = [&](const std::string& path) {
      if (FileName(path).is_configuration() && folder_prefix(path) == folder &&
          !removed_.contains(path))
        paths.insert(path);
    };
    for (auto at = files_.lower_bound(folder); at != files_.end() && at->first.starts_with(folder);
         ++at)
      add(at->first);
    system::for_each_entry(prefix_ + folder, [&](std::string_view name) {
      const std::string path = joined({folder, name});
      if (!name.starts_with('.') && system::type_of(prefix_ + path) == system::FileType::regular)
        add(path);
    });
    return paths;
  }

  std::string prefix_;
  const FileContents& files_;
  std::vector<FileChange> changes_{};
  std::set<std::string> removed_{};
};

}  // namespace tfpp::detail
