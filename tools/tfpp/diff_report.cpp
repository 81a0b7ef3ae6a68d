// SPDX-License-Identifier: BSL-1.0
#include "diff_report.hpp"

#include "commands.hpp"
#include "moved_comments.hpp"
#include <tfpp/compare.hpp>

#include <cstddef>
#include <iostream>
#include <utility>

namespace tfpp_command {

namespace {

using tfpp::detail::FolderSecrets;
using tfpp::detail::Report;

/// The address of a `moved` or an `import` block may have the key of an instance, which is a value.
std::string without_instance_key(const std::string& address) {
  if (address.empty()) return "file";
  const std::size_t key = address.find("[\"");
  const bool has_key =
      key != std::string::npos && (address.starts_with("moved.") || address.starts_with("import."));
  return tfpp::detail::text::printable(has_key ? address.substr(0, key) + "[...]" : address);
}

/// Returns a line for each block that differs.
std::string address_lines(const tfpp::Difference& difference) {
  std::string lines;
  std::string last;
  for (const tfpp::Change& change : difference) {
    std::string_view sign = "~ ";
    if (change.path.empty() && change.kind == tfpp::ChangeKind::added) sign = "+ ";
    if (change.path.empty() && change.kind == tfpp::ChangeKind::removed) sign = "- ";
    std::string line = std::string(sign) + without_instance_key(change.address);
    if (line != last) lines += line + '\n';
    last = std::move(line);
  }
  return lines;
}

std::string heading_of(const std::string& start, const std::string& name) {
  return joined({start, " ", tfpp::detail::text::printable(name), "\n"});
}

}  // namespace

void DiffReport::add_line(const std::string& start, const std::string& name) {
  parts_.emplace(directory_, Part{.heading = heading_of(start, name)});
}

void DiffReport::add_changes(const std::string& start, const std::string& name, Versions versions) {
  const auto& [before, after, path] = versions;
  // A comment that has only moved gets a note, and scripts rely on the exit code staying 0.
  if (equal(before, after, {.comments = false, .schemas = options_.schemas}) &&
      (equal(before, after, options_) ||
       equal(with_comments_on_blocks(before), with_comments_on_blocks(after), options_))) {
    unchanged_.push_back({.after = std::move(versions.after), .path = path});
    return;
  }
  ++changed_;
  parts_.emplace(directory_, Part{heading_of(start, name), name, std::move(versions)});
}

void DiffReport::add_module(const std::string& path, const std::vector<std::string>& known) {
  modules_.push_back(path);
  known_files_.append_range(known);
}

void DiffReport::prepare(FolderSecrets& secrets) const {
  if (options_.hiding_schemas != options_.schemas.get()) secrets.keep_guesses();
  secrets.skip_files(known_files_);
  for (const std::string& path : modules_) secrets.add_module_of(filesystem_path(path));
  for (const Versions& one : unchanged_) secrets.add_file(one.path, one.after);
  // The report on a part adds the secrets of that part itself.
  bool is_first = true;
  for (const auto& [directory, part] : parts_) {
    if (!part.versions || std::exchange(is_first, false)) continue;
    secrets.add_versions(part.versions->path, part.versions->before, part.versions->after);
  }
}

std::string DiffReport::finish() const {
  FolderSecrets secrets(options_.hiding_schemas);
  if (changed_ != 0 && !options_.shows_secrets && !options_.only_addresses) prepare(secrets);
  // Serves only to find out whether missing declarations have hidden a value.
  std::optional<FolderSecrets> declared;
  bool hides_undeclared = false;
  const auto changes_in = [&](const Versions& one) -> Report {
    if (options_.only_addresses)
      return {{.text = address_lines(diff(one.before, one.after, options_))}};
    const auto compare = [&](const tfpp::Document& a, const tfpp::Document& b, bool with_comments) {
      if (options_.shows_secrets)
        return tfpp::detail::unscreened_changes(a, b, {.with_comments = with_comments}).report;
      const tfpp::detail::ComparedFiles files{{{&a, &b}}};
      Report report = secrets.report(one.path, files, with_comments);
      if (!declared && secrets.lacks_declaration())
        prepare(declared.emplace(options_.hiding_schemas, FolderSecrets::UndeclaredInputs::shown));
      if (declared && !hides_undeclared)
        hides_undeclared =
            report_lines(report) != report_lines(declared->report(one.path, files, with_comments));
      return report;
    };
    return tfpp::detail::with_conformed(one.before, one.after, options_, compare);
  };
  Report report;
  for (const auto& [directory, part] : parts_) {
    if (!part.versions) {
      report.push_back({.text = part.heading});
    } else if (part.name.empty()) {
      for (tfpp::detail::ReportedFile& file : changes_in(*part.versions))
        report.push_back(std::move(file));
    } else {
      std::size_t at = report.size();
      for (add_file_report(report, part.name, changes_in(*part.versions)); at < report.size();
           ++at) {
        report[at].heading = part.heading;
        report[at].is_directory = part.heading.starts_with("~ directory");
      }
    }
  }
  if (hides_undeclared) {
    print_line(
        std::cerr,
        "note: some values are hidden because a module, or a variable's declaration, is missing. "
        "The variables that receive them may be sensitive. To see them, add --show-sensitive.");
  }
  return report_lines(report);
}

}  // namespace tfpp_command
