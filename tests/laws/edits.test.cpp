// SPDX-License-Identifier: BSL-1.0
// Laws B5 and S7: after several edits in one save, each comment is with its item, and each line of
// an item that has not changed is still there. The judge searches lines.
#include "support/random_values.hpp"
#include "support/sample.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <sstream>
#include <string>
#include <vector>

namespace law_of_edits_tests {

using namespace tfpp;
using tfpp_test::Random;

/// Each has a name of its own, which its comments repeat: `above a7.` and `after a7.`
struct Action {
  std::string name{};
  bool has_above = false;
  bool has_after = false;
};

struct Statement {
  std::string name{};
  std::vector<Action> actions{};
};

class RandomPolicy {
 public:
  explicit RandomPolicy(std::uint32_t seed) : random_(seed) {
    for (int i = random_.between(1, 4); i > 0; --i) statements_.push_back(new_statement());
  }

  [[nodiscard]] const std::vector<Statement>& statements() const { return statements_; }

  void edit() {
    const int kind = random_.between(0, 7);
    std::vector<Action>& actions = statements_[index_in(statements_)].actions;
    if (kind == 0) {
      insert(statements_, new_statement());
    } else if (kind == 1 && statements_.size() > 1) {
      take(statements_);
    } else if (kind == 2) {
      insert(statements_, take(statements_));
    } else if (kind == 3 && actions.size() > 1) {
      take(actions);
    } else if (kind == 4) {
      insert(actions, take(actions));
    } else if (kind == 5) {
      Action& action = actions[index_in(actions)];
      action.has_above = !action.has_above;
    } else {
      insert(actions, new_action());
    }
  }

 private:
  bool chance(int one_in) { return random_.between(1, one_in) == 1; }
  Action new_action() { return {"a" + std::to_string(++count_), chance(3), chance(4)}; }

  Statement new_statement() {
    Statement out{"s" + std::to_string(++count_)};
    for (int i = random_.between(2, 4); i > 0; --i) out.actions.push_back(new_action());
    return out;
  }

  template <class T>
  std::size_t index_in(const std::vector<T>& all) {
    return random_.between<std::size_t>(0, all.size() - 1);
  }
  template <class T>
  T take(std::vector<T>& all) {
    const auto at = all.begin() + static_cast<std::ptrdiff_t>(index_in(all));
    T taken = *at;
    all.erase(at);
    return taken;
  }
  template <class T>
  void insert(std::vector<T>& all, const T& added) {
    all.insert(all.begin() + random_.between<std::ptrdiff_t>(0, std::ssize(all)), added);
  }

  Random random_;
  int count_ = 0;
  std::vector<Statement> statements_{};
};

/// Where the statements are.
enum class Holder : std::uint8_t { blocks, list, call };

Document built(const std::vector<Statement>& statements, Holder holder) {
  Resource policy("t", "p");
  List<> objects;
  for (const Statement& statement : statements) {
    List<> actions;
    for (const Action& action : statement.actions) {
      Value value(action.name);
      if (action.has_above) value = Value(comment_above("above " + action.name + '.', value));
      if (action.has_after) value = Value(comment_next_to("after " + action.name + '.', value));
      actions.add(value);
    }
    objects.add(Object().set("sid", statement.name).set("effect", "Allow").set("actions", actions));
  }
  if (holder == Holder::blocks) policy.block("statement", objects);
  if (holder == Holder::list) policy.set("statements", objects);
  if (holder == Holder::call) policy.set("statements", fn::jsonencode(objects));
  return Document().add(policy);
}

/// Writes the statements in a layout and with markers that tfpp would not choose.
std::string by_hand(const std::vector<Statement>& statements, Holder holder) {
  std::string out = "resource \"t\" \"p\" {\n";
  if (holder == Holder::list) out += "statements = [\n";
  if (holder == Holder::call) out += "statements = jsonencode([\n";
  for (const Statement& statement : statements) {
    out += holder == Holder::blocks ? "statement {\n" : "{\n";
    out += "sid = \"" + statement.name + "\"\n\neffect = \"Allow\"\n\nactions = [\n";
    for (const Action& action : statement.actions) {
      if (action.has_above) out += "// above " + action.name + ".\n";
      out += '"' + action.name + "\",";
      out += action.has_after ? " // after " + action.name + ".\n" : "\n";
    }
    out += holder == Holder::blocks ? "]\n}\n" : "]\n},\n";
  }
  if (holder == Holder::list) out += "]\n";
  if (holder == Holder::call) out += "])\n";
  return format_hcl(out + "}\n").text;
}

/// Returns the lines with single spaces, because alignment may change.
std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream all(text);
  for (std::string line; std::getline(all, line);) {
    std::istringstream words(line);
    lines.emplace_back();
    for (std::string word; words >> word;) lines.back() += word + ' ';
  }
  return lines;
}

void check_comments(const std::vector<std::string>& lines) {
  for (std::size_t i = 0; i < lines.size(); ++i) {
    for (const std::string side : {"above ", "after "}) {
      const std::size_t at = lines[i].find(side);
      if (at == std::string::npos) continue;
      const std::size_t begin = at + side.size();
      const std::string name = lines[i].substr(begin, lines[i].find('.', begin) - begin);
      BOOST_TEST_REQUIRE(lines.at(side == "above " ? i + 1 : i).starts_with('"' + name + '"'));
    }
  }
}

void check_law(Holder holder) {
  for (std::uint32_t seed = 0; seed < tfpp_test::sampled(1600); ++seed) {
    RandomPolicy policy(seed);
    const std::string before = by_hand(policy.statements(), holder);
    for (std::uint32_t i = 0; i <= seed % 3; ++i) policy.edit();
    const Document document = built(policy.statements(), holder);
    const std::string result = rewrite(before, document, {.name = "main.tf"});
    BOOST_TEST_INFO_SCOPE("seed " << seed << ", from\n" << before << "to\n" << result);
    BOOST_TEST_REQUIRE((*load(result, {.name = "main.tf"}) == document));
    BOOST_TEST_REQUIRE(format_hcl(result).text == result);

    const std::vector<std::string> lines = lines_of(result);
    const std::vector<std::string> expected = lines_of(by_hand(policy.statements(), holder));
    check_comments(lines);
    for (const std::string& line : lines_of(before)) {
      const bool has_name = line.find_first_of("0123456789") != std::string::npos;
      if (has_name && std::ranges::count(expected, line) != 0)
        BOOST_TEST_REQUIRE(std::ranges::count(lines, line) == 1, "lost " << line);
    }
  }
}

BOOST_AUTO_TEST_SUITE(law_of_edits, *boost::unit_test::label("random"))

BOOST_AUTO_TEST_CASE(nested_blocks_keep_their_lines) { check_law(Holder::blocks); }
BOOST_AUTO_TEST_CASE(elements_keep_their_lines) { check_law(Holder::list); }
BOOST_AUTO_TEST_CASE(the_parts_of_a_call_keep_their_lines) { check_law(Holder::call); }

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_edits_tests
