// SPDX-License-Identifier: BSL-1.0
// The user in histories.test.cpp, who knows which objects are the same and answers honestly.
#pragma once

#include "history_addresses.hpp"
#include "history_ancestry.hpp"
#include "history_environments.hpp"
#include "history_generator.hpp"
#include "history_program.hpp"
#include "history_record.hpp"
#include "history_repository.hpp"
#include "support/hostile_text.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>

#include <algorithm>
#include <format>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

namespace laws_histories_tests {

/// Saves one version, and notes in it what the user accepts.
class User {
 public:
  User(Record& record, const Repository& repository, Environments& environments,
       tfpp_test::Random& random, Version& version)
      : record_(record),
        repository_(repository),
        environments_(environments),
        random_(random),
        version_(version),
        ancestry_(record, version) {}

  /// Saves, and follows what the generator prints. Returns whether it asked a question.
  bool save() {
    Reply reply = run({"generate"});
    if (reply.text.contains("restore the file and save again")) {
      was_asked_ = true;
      repository_.run("git checkout -q -- .");
      reply = run({"generate"});
    }
    if (!reply.merge_steps.empty()) ++record_.tally["conflicts in the manifest"];
    for (const std::string& step : reply.merge_steps) {
      if (step.starts_with("git ")) {
        repository_.run(step);
      } else {
        settle(run(shell_words(step)));
      }
    }
    if (reply.merge_steps.empty()) settle(reply);
    version_.files = repository_.files();
    check_moves();
    accept_removed();
    return was_asked_;
  }

 private:
  Reply run(const Words& command) {
    std::string line = "$";
    for (const std::string& word : command) line += ' ' + word;
    Reply reply = run_generator(version_.program.project(repository_.folder()), command);
    record_.note("  " + line, reply.text);
    last_command_ = command;
    return reply;
  }

  void settle(Reply reply) {
    for (int tries = 0; reply.status != 0; ++tries) {
      const bool shows_edits = reply.commands.empty() && reply.text.contains("--overwrite-edits");
      if (tries == 4 || (reply.commands.empty() && !shows_edits))
        throw std::runtime_error("the save fails, and prints no command that helps");
      if (shows_edits) {
        // No one edits a generated file here, so there is nothing to keep.
        ++record_.tally["saves that need --overwrite-edits"];
        Words command = last_command_;
        command.emplace_back("--overwrite-edits");
        reply = run(command);
        continue;
      }
      const Words command = answer(reply);
      const bool is_printed = std::ranges::contains(reply.commands, command);
      reply = run(command);
      if (is_printed && !reply.commands.empty())
        record_.fail("a printed command does not end the question");
    }
  }

  [[nodiscard]] Names objects_of(const Finding& finding) const {
    return finding.concerns_old_states && finding.entry == finding.old_entry()
               ? ancestry_.ever_at(finding.address)
               : ancestry_.last_at(finding.address);
  }

  [[nodiscard]] Names renamed_by(const Finding& move) const {
    return ancestry_.renamed(move.address, *move.destination);
  }

  /// Returns the previous addresses of the objects that a move really renames.
  [[nodiscard]] std::vector<Address> origins_of(const Finding& move) const {
    const Names names = renamed_by(move);
    std::vector<Address> out;
    for (const auto& [address, name] : ancestry_.previous())
      if (names.contains(name) && move.address.covers(address)) out.push_back(address);
    return out;
  }

  void accept(const Names& names) { version_.accepted.insert(names.begin(), names.end()); }

  /// An answer that names a module instance also covers what other branches add to the module.
  void accept_whole_modules(const Finding& finding) {
    if (finding.address.steps.empty() || !finding.address.steps.back().is_call()) return;
    for (const std::string& name : objects_of(finding)) accept({call_of(name)});
  }

  /// A loss may share objects with a move in two ways. It may name a part that does not move along,
  /// or it may use `[*]` for the other instances of a block of which one instance moves.
  void check_each_object_is_listed_once(const std::vector<Finding>& findings) {
    std::set<std::string> entries;
    for (const Finding& finding : findings) {
      if (!entries.insert(finding.entry).second)
        record_.fail("listed twice: " + finding.entry + " is on two lines");
      if (!finding.destination) continue;
      for (const Finding& loss : findings) {
        if (loss.destination || loss.concerns_old_states || loss.entry != loss.old_entry())
          continue;
        if (loss.entry == finding.entry || is_about_other_instances(loss, finding)) continue;
        if (std::ranges::any_of(origins_of(finding),
                                [&](const Address& origin) { return loss.address.covers(origin); }))
          record_.fail(std::format("listed twice: {} as a move, and {} as a loss", finding.entry,
                                   loss.entry));
      }
    }
  }

  static bool is_about_other_instances(const Finding& loss, const Finding& move) {
    for (std::size_t i = 0; i < std::min(loss.address.steps.size(), move.address.steps.size()); ++i)
      if (loss.address.steps[i].key == "[*]" && move.address.steps[i].names_instance()) return true;
    return false;
  }

  /// Sometimes applies the previous version to every state, if a line asks for that.
  bool catch_up(const Reply& question) {
    if (std::ranges::none_of(question.findings, &Finding::concerns_old_states)) return false;
    ++record_.tally["questions about old states"];
    if (version_.parents.size() != 1 || random_.flip()) return false;
    for (const Stage stage : stages)
      if (!environments_.can_apply(stage, version_.parents.front())) return false;
    for (const Stage stage : stages) environments_.apply(stage, version_.parents.front());
    return true;
  }

  Words answer(const Reply& question) {
    was_asked_ = true;
    ++record_.tally["questions"];
    check_each_object_is_listed_once(question.findings);
    const bool has_caught_up = catch_up(question);
    // A user may also prefer new objects to the renamed ones.
    const bool starts_afresh = random_.between(0, 9) == 0;
    Words moved;
    Words different;
    Names kept;
    for (const Finding& move : question.findings) {
      if (!move.destination) continue;
      const bool is_renamed = !starts_afresh && !renamed_by(move).empty();
      (is_renamed ? moved : different).push_back(move.entry);
      (is_renamed ? accepted_moves_ : rejected_moves_).push_back(move);
      if (!is_renamed || move.has_doubt) {
        accept(objects_of(move));
        if (is_renamed) accept_whole_modules(move);
      } else {
        kept.merge(renamed_by(move));
      }
    }
    const bool is_mixed = !moved.empty() && !different.empty();
    ++record_.tally[is_mixed            ? "answers: mixed"
                    : !moved.empty()    ? "answers: renamed"
                    : different.empty() ? "answers: losses"
                                        : "answers: different objects"];
    Words command = is_mixed        ? combined(question, moved, different)
                    : moved.empty() ? question.commands.front()
                                    : question.commands.back();
    accept_losses(question, command, kept, has_caught_up);
    return command;
  }

  /// Notes the losses that a command names. Those among `kept` were renamed, and must survive.
  void accept_losses(const Reply& question, const Words& command, const Names& kept,
                     bool has_caught_up) {
    const auto line_of = [&](const std::string& entry) {
      return std::ranges::find(question.findings, entry, &Finding::entry);
    };
    for (const std::string& entry : entries_after("--accept-losses", command)) {
      // One line may stand for several entries, which then have no line of their own.
      const bool is_listed = line_of(entry) != question.findings.end();
      Finding loss = is_listed ? *line_of(entry) : Finding(entry);
      if (is_listed && loss.concerns_old_states && has_caught_up) {
        // Only another branch can bring an object back to the address.
        for (const std::string& name : objects_of(loss)) accept({name_at(name, loss.address)});
        continue;
      }
      if (!is_listed)
        loss.concerns_old_states =
            std::ranges::any_of(question.findings, &Finding::concerns_old_states);
      if (loss.concerns_old_states && loss.entry != loss.old_entry() && !has_caught_up) {
        Address block = loss.address;
        block.steps.back().key.clear();
        version_.blocked.insert(block);
      }
      Names lost = objects_of(loss);
      if (!loss.concerns_old_states && loss.entry == loss.old_entry())
        std::erase_if(lost, [&](const std::string& name) { return kept.contains(name); });
      accept(lost);
      if (loss.entry == loss.old_entry()) accept_whole_modules(loss);
    }
    const auto is_doubted = [](const Finding& move) { return move.is_example && move.has_doubt; };
    if (std::ranges::none_of(question.findings, is_doubted)) return;
    for (const std::string& entry : entries_after("--accept-moves", command))
      if (line_of(entry) == question.findings.end()) accept(objects_of(Finding(entry)));
  }

  /// Returns a command for a question in which only some of the proposed moves are renames.
  [[nodiscard]] Words combined(const Reply& question, const Words& moved,
                               const Words& different) const {
    Words out = last_command_;
    out.emplace_back("--accept-moves");
    out.insert(out.end(), moved.begin(), moved.end());
    out.emplace_back("--accept-losses");
    out.insert(out.end(), different.begin(), different.end());
    for (const std::string& entry : entries_after("--accept-losses", question.commands.back()))
      if (!std::ranges::contains(different, Finding(entry).old_entry())) out.push_back(entry);
    return out;
  }

  /// Returns the `moved` blocks of the saved version.
  [[nodiscard]] std::vector<Move> saved_moves() const {
    std::vector<Move> out = version_.program.moved_lines();
    for (const auto& [path, text] : version_.files) {
      if (!path.ends_with("/moved.tf.json")) continue;
      const std::string place = path.substr(0, path.find('/'));
      const boost::json::value file = boost::json::parse(text);
      const boost::json::value& blocks = file.at("moved");
      for (const auto& block :
           blocks.is_array() ? blocks.as_array() : boost::json::array(1, blocks))
        out.push_back({place == module_path, parse_address(place, block.at("from").as_string()),
                       parse_address(place, block.at("to").as_string())});
    }
    return out;
  }

  /// Notes the objects that a `removed` block names, also under a name from another branch.
  void accept_removed() {
    const std::vector<Move> moves = saved_moves();
    for (const auto& [start, name] : ancestry_.previous()) {
      for (const Address& address : reachable_from(start, moves)) {
        if (version_.program.has_removed_line(Status::removed, address))
          version_.accepted.insert(name);
        if (version_.program.has_removed_line(Status::released, address))
          version_.released.insert(name);
      }
    }
  }

  /// Checks that the saved version makes each accepted move, and no rejected move.
  void check_moves() {
    const std::vector<Move> moves = saved_moves();
    for (const Finding& move : accepted_moves_) {
      for (const Address& address : origins_of(move)) {
        const auto arrives = [&](const Address& to) { return move.destination->covers(to); };
        if (std::ranges::none_of(reachable_from(address, moves), arrives))
          record_.fail(std::format("an accepted move is not in effect: {} -> {}", address.text(),
                                   move.destination->text()));
      }
    }
    for (const Finding& move : rejected_moves_) {
      for (const auto& [address, name] : ancestry_.previous()) {
        if (!move.address.covers(address)) continue;
        for (const Address& to : reachable_from(address, moves)) {
          if (to != address && version_.objects.contains(to) && move.destination->covers(to))
            record_.fail(
                std::format("a rejected move is in effect: {} -> {}", address.text(), to.text()));
        }
      }
    }
  }

  Record& record_;
  const Repository& repository_;
  Environments& environments_;
  tfpp_test::Random& random_;
  Version& version_;
  Ancestry ancestry_;
  Words last_command_{};
  std::vector<Finding> accepted_moves_{};
  std::vector<Finding> rejected_moves_{};
  bool was_asked_ = false;
};

}  // namespace laws_histories_tests
