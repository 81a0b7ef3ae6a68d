// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/tools/projects/save/address_groups.hpp>
#include <tfpp/impl/tools/projects/save/answers.hpp>
#include <tfpp/impl/tools/projects/save/deleted_files.hpp>
#include <tfpp/impl/tools/projects/save/proposed_moves.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <ranges>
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
    for (const auto& [root, moves] : findings.proposals)
      for (const ProposedMove& move : moves) moves_.push_back({move, root});
    for (const auto& [root, losses] : findings.losses)
      for (const Loss& loss : losses)
        if (loss.needs_answer) losses_.emplace_back(root, &loss);
    add_doubts();
    std::erase_if(moves_, [&](const Move& move) {
      // Such an entry has matched, although it accepts nothing.
      for (const std::string& object : move.objects) answers.losses.covers(move.root, object);
      const bool is_accepted = answers.accepts(move.root, move) || move.only_follows_count;
      return move.is_in_doubt ? answers.names(move.root, move) : is_accepted;
    });
    std::erase_if(losses_,
                  [&](const Lost& one) { return answers.accepts(one.first, *one.second); });
    list_each_object_once();
  }

  [[nodiscard]] bool empty() const noexcept {
    return moves_.empty() && losses_.empty() && deleted_.refused().empty();
  }

  /// Returns `SaveReport::unaccepted`.
  [[nodiscard]] std::vector<std::string> lines() const {
    std::vector<std::string> out;
    out.reserve(moves_.size() + losses_.size() + deleted_.refused().size());
    for (const Move& move : moves_) out.push_back(shown(line_of(move, /*with_cpp=*/true)));
    for (const Lost& loss : losses_) out.push_back(shown(line_of(loss, /*with_cpp=*/true)));
    for (const std::string& path : deleted_.refused())
      out.push_back(shown(path + ": the file would be deleted"));
    return out;
  }

  /// Returns whether a loss shares the line of a move.
  [[nodiscard]] bool doubts_a_move() const {
    return std::ranges::any_of(moves_, [](const Move& move) { return !move.losses.empty(); });
  }

  /// Returns the entries that accept its losses.
  [[nodiscard]] std::vector<std::string> loss_entries(const std::set<RootAddress>& earlier) const {
    std::vector<std::string> out;
    loss_lines(earlier, out, /*with_cpp=*/false);
    return out;
  }

  /// Returns the message. It ends with the answers, and has advice in C++ only for a program.
  /// @param earlier The objects of the earlier version; see `NextVersion`.
  /// @param command The command line of this save, or nothing if a program has called it.
  /// @param still_lost Gets entries for `accepted_losses`, and returns those that they still lack.
  [[nodiscard]] std::string text(const std::set<RootAddress>& earlier, const std::string& command,
                                 const auto& still_lost) const {
    const bool with_cpp = command.empty();
    std::vector<std::string> losses;
    std::string out = "nothing was written, because this change needs your answer.\n";
    if (!moves_.empty())
      out +=
          "These objects seem to be renamed. After a move, the new address takes over the "
          "object's data and secrets:\n" +
          list_of(move_lines(with_cpp));
    if (!losses_.empty()) {
      out += "Terraform would destroy these objects, or may lose them:\n" +
             list_of(loss_lines(earlier, losses, with_cpp));
      out += advice_to_transfer(with_cpp);
    }
    if (!deleted_.refused().empty()) {
      out += "The save would delete these files, whose contents are not in this program:\n" +
             list_of(deleted_.refused()) + std::string(DeletedFiles::causes) +
             (with_cpp ? deleted_.advice() : "");
      for (const std::string& path : deleted_.refused()) losses.push_back(path);
    }
    for (std::string& entry : losses) entry = deleted_.widened(entry);
    out += unmatched("moves", answers_.moves) + unmatched("losses", answers_.losses);
    if (moves_.empty())
      return joined({out, "To accept these losses, ", instruction({.losses = losses}, command)});
    Entries renamed{move_entries(earlier), losses};
    Entries different{.losses = losses};
    for (const Move& move : moves_) {
      // The start of the move also covers the instances that only a deployment has.
      different.losses.push_back(RootAddress{move.root, move.from}.text());
      for (const std::string& object : move.objects)
        different.losses.push_back(RootAddress{move.root, object}.text());
      for (const Loss* loss : move.losses) {
        // The address of an object would cancel its move, but not that of its module.
        renamed.losses.push_back(
            loss->module.empty() || !loss->exact_address.empty()
                ? entry_of({move.root, loss})
                : RootAddress{move.root, exact_entry_for(loss->module)}.text());
        if (!loss->is_in_older_state || loss->address != move.from)
          different.losses.push_back(renamed.losses.back());
      }
    }
    different.losses.append_range(still_lost(different.losses));
    const auto hidden = std::ranges::find_if(different.losses, [](const std::string& entry) {
      return without_passwords(entry) != entry;
    });
    out +=
        hidden == different.losses.end()
            ? "If they are different objects, " + instruction(different, command)
            : shown(
                  "If they are different objects, accept the loss of each exact address, such as " +
                  *hidden);
    return joined({out, "\nIf they were renamed, ", instruction(renamed, command)});
  }

 private:
  struct Move : ProposedMove {
    std::string root{};
    /// Whether an object may be lost in spite of the move. No pattern accepts the move then.
    bool is_in_doubt = false;
    /// The losses that share its line, but need entries of their own.
    std::vector<const Loss*> losses{};
  };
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
                   " more, which the answer below names\n"});
  }

  /// Accepting the loss of an object would cancel its move, so the move must answer for both.
  void add_doubts() {
    std::map<RootAddress, Move*> by_object;
    for (Move& move : moves_)
      for (const std::string& object : move.objects) by_object[{move.root, object}] = &move;
    std::erase_if(losses_, [&](const Lost& one) {
      const auto move = by_object.find({one.first, one.second->address});
      if (move == by_object.end() || one.second->is_certain || one.second->is_in_older_state)
        return false;
      if (!answers_.accepts(one.first, *one.second)) move->second->is_in_doubt = true;
      return true;
    });
  }

  /// A loss that may concern an object of a move joins the move's line.
  void list_each_object_once() {
    std::map<RootAddress, Move*> by_start;
    std::map<RootAddress, Move*> by_block;
    for (Move& move : moves_) {
      by_start[{move.root, move.from}] = &move;
      for (const std::string& object : move.objects) by_start[{move.root, object}] = &move;
      by_block.try_emplace({move.root, block_address_of(move.from)}, &move);
    }
    const auto move_of = [&](const std::string& root, const Loss& loss) -> Move* {
      InstanceAddress part =
          InstanceAddress::parse(exact_entry_for(loss.address)).value_or(InstanceAddress());
      for (; !part.steps.empty(); part.steps.pop_back()) {
        for (const std::string& start : starts_for(part) | std::views::reverse)
          if (by_start.contains({root, start})) return by_start.at({root, start});
        if (by_block.contains({root, part.text()})) return by_block.at({root, part.text()});
        // The module around it may well move without it.
        if (loss.is_certain) break;
      }
      return nullptr;
    };
    std::set<std::string> said;
    std::erase_if(losses_, [&](const Lost& one) {
      if (one.second->subject.empty() && !said.insert(entry_of(one)).second) return true;
      Move* const move = move_of(one.first, *one.second);
      if (move != nullptr) move->losses.push_back(one.second);
      return move != nullptr;
    });
  }

  static std::string entry_of(const Lost& one) {
    const Loss& loss = *one.second;
    return RootAddress{one.first, loss.exact_address.empty() ? loss.address : loss.exact_address}
        .text();
  }

  static std::string doubts_of(const Move& move) {
    std::string out = move.is_in_doubt ? "; but other values of the variables may still lose it, "
                                         "so read the plan of each deployment"
                                       : "";
    std::map<std::string, std::vector<std::string>> by_reason;
    for (const Loss* loss : move.losses) by_reason[reason_of(*loss)].push_back(loss->address);
    for (const auto& [reason, addresses] : by_reason)
      out += joined(
          {"; but ", addresses == std::vector{move.from} ? "" : listed(addresses) + ": ", reason});
    return out;
  }

  static std::string line_of(const Move& move, bool with_cpp) {
    return joined({move.root, ":", move.from, " -> ", move.to, " (", move.reason,
                   move.changes.empty() ? "" : "; ", changes_text(move.changes), ")",
                   doubts_of(move), with_cpp ? move.advice : ""});
  }

  static std::string reason_of(const Loss& loss) {
    return joined({loss.subject, loss.subject.empty() ? "" : ": ", loss.reason,
                   loss.is_in_older_state
                       ? "; accept this once every state has applied the previous version"
                       : ""});
  }

  static std::string line_of(const Lost& loss, bool with_cpp, std::string_view more = {}) {
    const Loss& own = *loss.second;
    const std::string plain =
        own.heir.empty() ? ""
                         : joined({"; if it was renamed to ", own.heir, ", add a moved block"});
    const std::string& name = own.exact_address.contains("->") ? own.exact_address : own.address;
    return joined({RootAddress{loss.first, name}.text(), ": ", reason_of(own), more,
                   with_cpp ? own.move_advice + own.scope_advice : plain});
  }

  /// In a long list, the moves that replace the same words share a line.
  [[nodiscard]] std::vector<std::string> move_lines(bool with_cpp) const {
    const auto kind_of = [](const Move& move) {
      return std::pair(replaced_words(move.from, move.to), doubts_of(move));
    };
    std::map<decltype(kind_of(Move())), std::vector<const Move*>> by_difference;
    for (const Move& move : moves_) by_difference[kind_of(move)].push_back(&move);
    std::vector<std::string> out;
    std::set<std::string> advised;
    for (const Move& move : moves_) {
      const auto& [kind, all] = *by_difference.find(kind_of(move));
      const bool is_group = moves_.size() >= AddressGroups::least_listed && all.size() > 1;
      if (is_group && all.front() != &move) continue;
      Move own = move;
      for (std::size_t i = 0; is_group && i < all.size(); ++i)
        own.changes.insert(all[i]->changes.begin(), all[i]->changes.end());
      const std::string start = joined({kind.first.first, " -> ", kind.first.second, " in ",
                                        std::to_string(all.size()), " addresses, such as "});
      out.push_back((is_group ? start : "") +
                    line_of(own, with_cpp && advised.insert(own.advice).second));
    }
    return out;
  }

  [[nodiscard]] std::vector<std::string> move_entries(std::set<RootAddress> others) const {
    std::vector<RootAddress> listed;
    std::vector<std::string> out;
    for (const Move& move : moves_) {
      if (!move.is_in_doubt) {
        listed.push_back({move.root, move.from});
      } else {
        out.push_back(RootAddress{move.root, move.from}.text());
      }
      for (const std::string& object : move.objects) others.erase({move.root, object});
    }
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
                                      std::vector<std::string>& entries, bool with_cpp) const {
    std::map<std::string, std::vector<RootAddress>> by_reason;
    std::map<std::string_view, std::size_t> scopes;
    std::set<std::string> in_lost_modules;
    for (const auto& [root, loss] : losses_) {
      if (loss->exact_address.empty() && loss->heir.empty())
        by_reason[reason_of(*loss)].push_back({root, loss->address});
      ++scopes[loss->scope_advice];
      if (!loss->module.empty()) in_lost_modules.insert(RootAddress{root, loss->address}.text());
    }
    std::vector<std::string> out;
    for (const Lost& each : losses_) {
      const Loss& loss = *each.second;
      if (!loss.module.empty())
        entries.push_back(RootAddress{each.first, exact_entry_for(loss.module)}.text());
      if (!loss.exact_address.empty() || !loss.heir.empty()) {
        entries.push_back(entry_of(each));
        const std::size_t count = !with_cpp || loss.scope_advice.empty()
                                      ? 1
                                      : std::exchange(scopes[loss.scope_advice], 0);
        const std::string more = joined({" (and ", std::to_string(count - 1), " more objects)"});
        if (count != 0) out.push_back(line_of(each, with_cpp, count == 1 ? "" : more));
        continue;
      }
      const std::vector<RootAddress> listed = std::exchange(by_reason[reason_of(loss)], {});
      std::set<RootAddress> others;
      if (listed.size() >= AddressGroups::least_listed) others = earlier;
      for (const RootAddress& one : listed) others.erase(one);
      for (const AddressGroup& group : AddressGroups::of(listed, {others.begin(), others.end()})) {
        if (group.members.size() != 1 || !in_lost_modules.contains(group.entry))
          entries.push_back(group.entry);
        out.push_back(joined({group.members.size() == 1 ? group.entry : summary_of(group, listed),
                              ": ", reason_of(loss)}));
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

  /// Says how to keep an object that goes to another root, or returns nothing.
  [[nodiscard]] std::string advice_to_transfer(bool with_cpp) const {
    const auto found = std::ranges::find_if(
        losses_, [](const Lost& one) { return !one.second->heir_root.empty(); });
    if (found == losses_.end()) return {};
    const std::string block = cpp_literal(block_address_of(found->second->address));
    return shown(joined({"To keep an object that goes to another root module, add ",
                         with_cpp ? joined({"Removed(", block, ").destroy(false)"})
                                  : "a removed block with destroy = false",
                         " to ", found->first, ", and an ", with_cpp ? "Import" : "import block",
                         " to ", found->second->heir_root,
                         ". If it cannot be imported, or is one of several instances, accept its "
                         "loss, and move it with terraform state mv before you apply."})) +
           '\n';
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
  Answers& answers_;
  std::vector<Move> moves_{};
  std::vector<Lost> losses_{};
};

}  // namespace tfpp::detail
