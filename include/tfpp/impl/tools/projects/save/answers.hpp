// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/report.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/features/check/held_files.hpp>
#include <tfpp/impl/language/syntax/address/address_pattern.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>
#include <tfpp/impl/tools/projects/save/findings.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

/// Reads `ProjectOptions::accepted_moves` and `accepted_losses`.
namespace tfpp::detail {

/// An entry of either list, such as `prod:module.tenant`, `*.quota_*`, `prod` or `prod/a.tfvars`.
class AcceptedEntry {
 public:
  explicit AcceptedEntry(const std::string& given)
      : given_(given),
        start_(start_of_address(given)),
        address_(InstanceAddress::parse(std::string_view(given).substr(start_))),
        pattern_(with_literal_keys(std::string_view(given).substr(start_))) {}

  [[nodiscard]] const std::string& given() const noexcept { return given_; }
  /// Returns the address that it names, unless it has wildcards or is no address.
  [[nodiscard]] const std::optional<InstanceAddress>& address() const noexcept { return address_; }

  /// Returns it without the root, and an address in its usual spelling.
  [[nodiscard]] std::string text() const {
    return address_ ? address_->text() : given_.substr(start_);
  }

  /// Returns whether it ends with a block's name that selects `address`. A type, a root and `*`
  /// name no block.
  [[nodiscard]] bool names_block_of(const InstanceAddress& address) const {
    return pattern_.parts().size() % 2 == 0 && pattern_.selects(address.text(), "");
  }

  [[nodiscard]] bool applies_to(const std::string& root) const {
    return start_ == 0 || matches_glob(std::string_view(given_).substr(0, start_ - 1), root);
  }

  /// @param address That of an object or a block, `state_address`, or nothing for the root itself.
  [[nodiscard]] bool covers(const std::string& root, const std::string& address) const {
    if (names_folder(root)) return true;
    if (!applies_to(root)) return false;
    const std::string_view rest = std::string_view(given_).substr(start_);
    if (rest == "*" || (rest == address && !rest.empty())) return true;
    if (!address.contains('.')) return false;
    const std::string named = exact_entry_for(address);
    const std::optional<InstanceAddress> parsed = InstanceAddress::parse(named);
    const std::string_view last = parsed ? std::string_view(parsed->steps.back().name) : named;
    return pattern_.selects(named, last.substr(0, last.rfind('.')));
  }

  [[nodiscard]] bool covers_file(const std::string& path) const {
    for (std::string folder = folder_of(path); folder != "."; folder = folder_of(folder))
      if (names_folder(folder)) return true;
    const std::string_view rest = std::string_view(given_).substr(start_);
    const std::string_view name = std::string_view(path).substr(path.rfind('/') + 1);
    // A pattern for addresses must not match a file by chance.
    if (rest != "*" && FileName(rest).suffixes == nullptr && !rest.contains('/'))
      return names_folder(folder_of(path));
    return matches_glob(given_, path) ||
           (start_ != 0 && applies_to(folder_of(path)) && matches_glob(rest, name));
  }

 private:
  static std::size_t start_of_address(std::string_view entry) {
    const std::size_t colon = entry.find_first_of(":[");
    return colon != std::string_view::npos && entry[colon] == ':' ? colon + 1 : 0;
  }

  static std::string with_literal_keys(std::string_view pattern) {
    std::string out;
    bool is_quoted = false;
    for (std::size_t i = 0; i < pattern.size(); ++i) {
      const char c = pattern[i];
      if (is_quoted && (c == '*' || c == '?')) out += '\\';
      out += c;
      if (c == '\\' && i + 1 < pattern.size()) out += pattern[++i];
      if (c == '"') is_quoted = !is_quoted;
    }
    return out;
  }

  [[nodiscard]] bool names_folder(const std::string& folder) const {
    return given_ == folder || (given_.ends_with('/') && given_ == folder + '/');
  }

  std::string given_;
  /// Where the part after any root starts.
  std::size_t start_;
  std::optional<InstanceAddress> address_;
  AddressPattern pattern_;
};

/// One of the two lists. It remembers which entries have matched.
class AcceptedList {
 public:
  explicit AcceptedList(const std::vector<std::string>& entries) {
    entries_.reserve(entries.size());
    for (const std::string& given : entries) {
      const std::optional<InstanceAddress>& address = entries_.emplace_back(given).address();
      (address ? by_step_[rarest_step_of(*address)] : others_).push_back(entries_.size() - 1);
    }
  }

  /// Returns the texts of the entries that apply to a root. An object is named exactly if its
  /// address is among them.
  const std::set<std::string>& exact_in(const std::string& root) {
    const auto [own, is_new] = exact_.try_emplace(root);
    for (std::size_t i = 0; is_new && i < entries_.size(); ++i)
      if (entries_[i].applies_to(root)) own->second.insert(entries_[i].text());
    return own->second;
  }

  /// Returns the entries that cover an address; see `AcceptedEntry::covers`.
  std::vector<const AcceptedEntry*> covering(const std::string& root, const std::string& address) {
    std::vector<const AcceptedEntry*> out;
    const auto consider = [&](const std::vector<std::size_t>& indexes) {
      for (const std::size_t i : indexes)
        if (entries_[i].covers(root, address) && note(i)) out.push_back(&entries_[i]);
    };
    consider(others_);
    std::set<std::string> steps{root};
    if (const auto parsed = InstanceAddress::parse(exact_entry_for(address)))
      for (const InstanceAddress::Step& step : parsed->steps)
        steps.insert({step.name, step.name + step.key});
    std::vector<std::size_t> candidates;
    for (const std::string& step : steps)
      if (const auto own = by_step_.find(step); own != by_step_.end())
        candidates.insert(candidates.end(), own->second.begin(), own->second.end());
    std::ranges::sort(candidates);
    consider(candidates);
    return out;
  }
  bool covers(const std::string& root, const std::string& address) {
    return !covering(root, address).empty();
  }

  bool covers_file(const std::string& path) {
    bool is_covered = false;
    for (std::size_t i = 0; i < entries_.size(); ++i)
      if (entries_[i].covers_file(path)) is_covered = note(i);
    return is_covered;
  }

  [[nodiscard]] std::vector<std::string> unmatched() const {
    std::vector<std::string> out;
    for (std::size_t i = 0; i < entries_.size(); ++i)
      if (!matched_.contains(i)) out.push_back(entries_[i].given());
    return out;
  }

 private:
  /// Returns the last step of `entry` that has a key, or else its last step. Every address that the
  /// entry covers has that step: `module.a["x"]` for `module.a["x"].aws_s3_bucket.b`.
  static std::string rarest_step_of(const InstanceAddress& entry) {
    std::string rarest = entry.steps.back().name;
    for (const InstanceAddress::Step& step : entry.steps)
      if (step.key.find_first_of("\"0123456789") == 1) rarest = step.name + step.key;
    return rarest;
  }

  bool note(std::size_t entry) {
    matched_.insert(entry);
    return true;
  }

  std::vector<AcceptedEntry> entries_{};
  /// The indexes of the addresses by `rarest_step_of`, and of the other entries.
  std::map<std::string, std::vector<std::size_t>> by_step_{};
  std::vector<std::size_t> others_{};
  std::set<std::size_t> matched_{};
  ByRoot<std::set<std::string>> exact_{};
};

/// What the user has accepted.
struct Answers {
  explicit Answers(const ProjectOptions& options)
      : moves(options.accepted_moves), losses(options.accepted_losses) {}

  bool accepts(const std::string& root, const ProposedMove& move) {
    return moves.covers(root, move.from) ||
           std::ranges::all_of(move.objects,
                               [&](const std::string& one) { return moves.covers(root, one); });
  }

  /// Returns whether a move is accepted without a pattern.
  bool names(const std::string& root, const ProposedMove& move) {
    const auto is_named = [&](const std::string& one) {
      return moves.exact_in(root).contains(one);
    };
    return is_named(move.from) || std::ranges::all_of(move.objects, is_named);
  }

  bool accepts(const std::string& root, const Loss& loss) {
    const bool is_covered = losses.covers(root, loss.address);
    if (loss.exact_address.empty() ||
        (loss.is_covered_by_star && losses.exact_in(root).contains("*")))
      return is_covered;
    return losses.covers(root, loss.exact_address) &&
           losses.exact_in(root).contains(loss.exact_address);
  }

  AcceptedList moves;
  AcceptedList losses;
};

}  // namespace tfpp::detail
