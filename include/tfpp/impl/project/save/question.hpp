// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/project/save/address_groups.hpp>
#include <tfpp/impl/project/save/answers.hpp>
#include <tfpp/impl/project/save/deleted_files.hpp>
#include <tfpp/impl/project/save/proposed_moves.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The moves, losses and deletions that stop a save until the user accepts them.
class Question {
 public:
  /// The arguments must outlive this object.
  Question(const SaveFindings& findings, const DeletedFiles& deleted, Answers& answers)
      : deleted_(deleted), answers_(answers) {
    for (const auto& [root, moves] : findings.proposals) {
      for (const ProposedMove& move : moves) {
        if (!answers.accepts(root, move)) moves_.emplace_back(root, &move);
        // Such an entry has matched, although it accepts nothing.
        for (const std::string& object : move.objects) answers.losses.covers(root, object);
      }
    }
    for (const auto& [root, losses] : findings.losses)
      for (const Loss& loss : losses)
        if (!answers.accepts(root, loss)) losses_.emplace_back(root, &loss);
  }

  [[nodiscard]] bool empty() const noexcept {
    return moves_.empty() && losses_.empty() && deleted_.refused().empty();
  }

  /// Returns `SaveReport::unaccepted`.
  [[nodiscard]] std::vector<std::string> lines() const {
    std::vector<std::string> out;
    out.reserve(moves_.size() + losses_.size() + deleted_.refused().size());
    for (const Move& move : moves_) out.push_back(shown(line_of(move)));
    for (const Lost& loss : losses_) out.push_back(shown(line_of(loss, "")));
    for (const std::string& path : deleted_.refused())
      out.push_back(shown(path + ": the file would be deleted"));
    return out;
  }

  /// Returns the message. Its last line accepts what it lists.
  /// @param earlier The objects of the earlier version; see `NextVersion`.
  /// @param command The command line of this save, or nothing if a program has called it.
  [[nodiscard]] std::string text(const std::set<RootAddress>& earlier,
                                 const std::string& command) const {
    Entries accept;
    std::string out = "nothing was written, because this change needs your answer.\n";
    if (!moves_.empty()) {
      out +=
          "These objects seem to be renamed. After a move, the new address takes over the "
          "object's data and secrets:\n" +
          list_of(move_lines());
      accept.moves = move_entries(earlier);
    }
    if (!losses_.empty())
      out += "Terraform would destroy these objects, or may lose them:\n" +
             list_of(loss_lines(earlier, accept.losses));
    if (!deleted_.refused().empty()) {
      out += "The save would delete these files, whose contents are not in this program:\n" +
             list_of(deleted_.refused()) + std::string(DeletedFiles::causes) + deleted_.advice();
      for (const std::string& path : deleted_.refused()) accept.losses.push_back(path);
    }
    for (std::string& entry : accept.losses) entry = deleted_.widened(entry);
    out += unmatched("moves", answers_.moves) + unmatched("losses", answers_.losses);
    if (!moves_.empty()) out += advice_to_destroy(accept.losses, command);
    return joined({out, "To accept all that is listed here, ", instruction(accept, command)});
  }

 private:
  using Move = std::pair<std::string, const ProposedMove*>;
  using Lost = std::pair<std::string, const Loss*>;

  struct Entries {
    std::vector<std::string> moves{};
    std::vector<std::string> losses{};
  };

  static std::string shown(const std::string& line) {
    return text::printable(without_passwords(line));
  }

  static std::string list_of(const std::vector<std::string>& lines) {
    constexpr std::size_t most_lines = 40;
    std::string out;
    for (std::size_t i = 0; i < lines.size() && i < most_lines; ++i)
      out += joined({"  ", shown(lines[i]), "\n"});
    if (lines.size() <= most_lines) return out;
    return joined({out, "  and ", std::to_string(lines.size() - most_lines),
                   " more, which the last line names\n"});
  }

  static std::string line_of(const Move& move) {
    const ProposedMove& own = *move.second;
    return joined({move.first, ":", own.from, " -> ", own.to, " (", own.reason,
                   own.changes.empty() ? "" : "; ", changes_text(own.changes), ")", own.advice});
  }

  static std::string line_of(const Lost& loss, std::string_view more) {
    const Loss& own = *loss.second;
    return joined(
        {RootAddress{loss.first, own.address}.text(), ": ", own.reason, more, own.scope_advice});
  }

  /// In a long list, the moves that replace the same words share a line.
  [[nodiscard]] std::vector<std::string> move_lines() const {
    std::map<std::pair<std::string, std::string>, std::vector<const Move*>> by_difference;
    for (const Move& move : moves_)
      by_difference[replaced_words(move.second->from, move.second->to)].push_back(&move);
    std::vector<std::string> out;
    std::set<std::string> advised;
    for (const Move& move : moves_) {
      const auto& [words, all] =
          *by_difference.find(replaced_words(move.second->from, move.second->to));
      const bool is_group = moves_.size() >= AddressGroups::least_listed && all.size() > 1;
      if (is_group && all.front() != &move) continue;
      ProposedMove own = *move.second;
      if (!advised.insert(own.advice).second) own.advice.clear();
      for (std::size_t i = 0; is_group && i < all.size(); ++i)
        own.changes.insert(all[i]->second->changes.begin(), all[i]->second->changes.end());
      const std::string start = joined({words.first, " -> ", words.second, " in ",
                                        std::to_string(all.size()), " addresses, such as "});
      out.push_back((is_group ? start : "") + line_of(Move(move.first, &own)));
    }
    return out;
  }

  [[nodiscard]] std::vector<std::string> move_entries(std::set<RootAddress> others) const {
    std::vector<RootAddress> listed;
    for (const auto& [root, move] : moves_) {
      listed.push_back({root, move->from});
      for (const std::string& object : move->objects) others.erase({root, object});
    }
    std::vector<std::string> out;
    for (const AddressGroup& group : AddressGroups::of(listed, {others.begin(), others.end()}))
      out.push_back(group.entry);
    return out;
  }

  /// Describes the members of a group by their types.
  static std::string summary_of(const AddressGroup& group, const std::vector<RootAddress>& listed) {
    std::map<std::string, std::size_t> types;
    for (const std::size_t i : group.members) {
      const std::optional<InstanceAddress> address = InstanceAddress::parse(listed[i].address);
      const std::string name = address ? address->steps.back().name : listed[i].address;
      ++types[name.substr(0, name.find('.'))];
    }
    std::vector<std::string> counts;
    counts.reserve(types.size());
    for (const auto& [type, count] : types)
      counts.push_back(joined({std::to_string(count), " ", type}));
    return joined({group.entry, " (", detail::listed(counts), ", such as ",
                   listed[group.members.front()].text(), ")"});
  }

  /// Losses with one reason are grouped by patterns, and those of a renamed scope share a line.
  std::vector<std::string> loss_lines(const std::set<RootAddress>& earlier,
                                      std::vector<std::string>& entries) const {
    std::map<std::string_view, std::vector<RootAddress>> by_reason;
    std::map<std::string_view, std::size_t> scopes;
    for (const auto& [root, loss] : losses_) {
      if (loss->exact_address.empty()) by_reason[loss->reason].push_back({root, loss->address});
      ++scopes[loss->scope_advice];
    }
    std::vector<std::string> out;
    for (const Lost& each : losses_) {
      const Loss& loss = *each.second;
      if (!loss.exact_address.empty()) {
        entries.push_back(RootAddress{each.first, loss.exact_address}.text());
        const std::size_t count =
            loss.scope_advice.empty() ? 1 : std::exchange(scopes[loss.scope_advice], 0);
        const std::string more = joined({" (and ", std::to_string(count - 1), " more objects)"});
        if (count != 0) out.push_back(line_of(each, count == 1 ? "" : more));
        continue;
      }
      const std::vector<RootAddress> listed = std::exchange(by_reason[loss.reason], {});
      std::set<RootAddress> others;
      if (listed.size() >= AddressGroups::least_listed) others = earlier;
      for (const RootAddress& one : listed) others.erase(one);
      for (const AddressGroup& group : AddressGroups::of(listed, {others.begin(), others.end()})) {
        entries.push_back(group.entry);
        out.push_back(joined({group.members.size() == 1 ? group.entry : summary_of(group, listed),
                              ": ", loss.reason}));
      }
    }
    return out;
  }

  static std::string unmatched(std::string_view kind, const AcceptedList& list) {
    std::vector<std::string> entries = list.unmatched();
    std::erase(entries, "*");
    if (entries.empty()) return {};
    return shown(joined({"These accepted ", kind, " matched nothing: ", listed(entries)})) + '\n';
  }

  /// No pattern gives up an object that has a move, so a long list gets only an example.
  [[nodiscard]] std::string advice_to_destroy(std::vector<std::string> entries,
                                              const std::string& command) const {
    constexpr std::size_t most_objects = 24;
    std::set<std::string> objects;
    for (const auto& [root, move] : moves_)
      for (const std::string& object : move->objects) objects.insert(joined({root, ":", object}));
    const auto is_hidden = [](const std::string& one) { return without_passwords(one) != one; };
    if (objects.size() > most_objects || std::ranges::any_of(objects, is_hidden))
      return shown(
                 joined({"To destroy an object instead of moving it, accept the loss of its exact "
                         "address, such as ",
                         *objects.begin()})) +
             '\n';
    entries.insert(entries.begin(), objects.begin(), objects.end());
    return joined({"To destroy the objects that seem to be renamed, instead of moving them, ",
                   instruction({.losses = std::move(entries)}, command), "\n"});
  }

  static std::string instruction(const Entries& entries, const std::string& command) {
    std::string line = command;
    for (const auto& [kind, list] :
         {std::pair("moves", &entries.moves), {"losses", &entries.losses}}) {
      if (list->empty()) continue;
      std::set<std::string> said;
      std::string words;
      for (std::string entry : *list) {
        // A key may be a URL with a password.
        if (without_passwords(entry) != entry) entry = entry.substr(0, entry.find('['));
        if (!said.insert(entry).second) continue;
        words += command.empty() ? (words.empty() ? "" : ", ") + cpp_literal(entry)
                                 : ' ' + shell_word(entry);
      }
      line += command.empty()
                  ? joined({line.empty() ? "" : ", ", ".accepted_", kind, " = {", words, "}"})
                  : joined({" --accept-", kind, words});
    }
    return joined({command.empty() ? "add this to the options of the save:" : "run:", "\n  ",
                   text::printable(line)});
  }

  const DeletedFiles& deleted_;
  const Answers& answers_;
  std::vector<Move> moves_{};
  std::vector<Lost> losses_{};
};

}  // namespace tfpp::detail
