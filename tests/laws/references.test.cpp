// SPDX-License-Identifier: BSL-1.0
// A reference names the block that it was taken from, through scopes, merges and renames. Every
// block carries a number, by which the judge finds it in the written JSON.
#include "support/hostile_text.hpp"
#include <tfpp/check.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/json.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace reference_law_tests {

using namespace tfpp;

/// Maps each string in `json` to the address of the block or local value that has it.
void index(const boost::json::value& json, const std::string& path,
           std::map<std::string, std::string>& out) {
  if (json.is_string()) out[std::string(json.as_string())] = path;
  if (json.is_array())
    for (const auto& element : json.as_array()) index(element, path, out);
  if (!json.is_object()) return;
  static const std::map<std::string, std::string> words{
      {"resource", ""}, {"variable", "var"}, {"locals", "local"}, {"description", ""}};
  for (const auto& member : json.as_object()) {
    std::string step(member.key());
    if (words.contains(step)) step = words.at(step);
    if (!path.empty() && !step.empty()) step.insert(0, ".");
    index(member.value(), path + step, out);
  }
}

class Program {
 public:
  Program(tfpp_test::Random& random, bool is_explicit)
      : random_(random), is_explicit_(is_explicit) {
    for (const char* name : {"x", "y", "z"}) {
      const std::size_t parent = parents_.emplace_back(below(parents_.size()));
      if (parent == 0) {
        scopes_.emplace_back(doc_, name);
      } else {
        scopes_.emplace_back(scope(parent), name);
      }
    }
    for (std::size_t place = 0; place < parents_.size(); ++place)
      for (const char* name : {"a", "x_a"})
        if (targets_.empty() || random_.flip())
          targets_.push_back({place, name, "id" + std::to_string(targets_.size())});
  }

  void run() {
    doc_.add(Output("anchor").value(1));
    for (int step = 0; step < 10; ++step) {
      Target& target = targets_[below(targets_.size())];
      if (below(4) == 0) give_up();
      if (random_.flip()) refer();
      if (random_.flip()) declare(target);
      if (!is_explicit_ && target.added && below(6) == 0) rename(target);
    }
    for (Target& target : targets_) declare(target);
    for (int step = 0; step < 3; ++step) rearrange();
  }

  /// Returns the number of blocks with a wrong reference.
  [[nodiscard]] int judge() const {
    const std::string text = detail::json_to_print(doc_, {});
    const boost::json::value json = boost::json::parse(text);
    const auto address = addresses();
    const Diagnostics found = check(doc_);
    const bool is_ambiguous = std::ranges::any_of(
        found, [](const Diagnostic& one) { return one.rule == "ambiguous-reference"; });
    if (is_ambiguous) {
      BOOST_CHECK_THROW(static_cast<void>(to_json(doc_)), Error);
    } else {
      BOOST_TEST(to_json(doc_) == text);
    }
    int wrong = 0;
    for (const auto& [id, meant] : users_) {
      const std::string& user = address.at(id);
      const boost::json::value& body = json.at("output").at(user.substr(user.find('.') + 1));
      const bool is_right =
          std::string(body.at("value").as_string()) ==
              "${" + address.at(meant.first) + "}-${upper(" + address.at(meant.second) + ")}" &&
          std::string(body.at("depends_on").at(0).as_string()) == address.at(meant.first);
      bool is_reported = false;
      for (const Diagnostic& one : found)
        if (one.address == user &&
            (one.rule == "ambiguous-reference" || one.rule.starts_with("undeclared-")))
          is_reported = true;
      const bool holds = is_explicit_ ? is_right && !is_reported : is_right || is_reported;
      BOOST_REQUIRE_MESSAGE(holds, user << " means " << meant.first << " and " << meant.second
                                        << " in " << text << found.text());
      if (!is_right) ++wrong;
    }
    return wrong;
  }

 private:
  struct Target {
    /// The scope, or 0 for the document.
    std::size_t place;
    std::string name;
    std::string id;
    std::optional<Expr> added{};
    bool is_renamed = false;
  };

  std::size_t below(std::size_t end) { return random_.between<std::size_t>(0, end - 1); }
  Scope& scope(std::size_t place) { return scopes_[place - 1]; }

  [[nodiscard]] std::map<std::string, std::string> addresses() const {
    std::map<std::string, std::string> out;
    index(boost::json::parse(detail::json_to_print(doc_, {})), "", out);
    return out;
  }

  template <class B>
  void add(std::size_t place, const B& block) {
    if (place == 0) {
      doc_.add(block);
    } else if (random_.flip()) {
      scope(place).add(block);
    } else {
      scope(place).add(Document().add(block));
    }
  }

  void declare(Target& target) {
    if (target.added) return;
    const std::string& name = target.name;
    if (kind_ == 0) add(target.place, Resource("t_r", name).set("description", target.id));
    if (kind_ == 1) add(target.place, Data("t_r", name).set("description", target.id));
    if (kind_ == 2) add(target.place, Module(name).source("a/b/c").set("description", target.id));
    if (kind_ == 3) add(target.place, Variable(name).description(target.id));
    if (kind_ == 4) add(target.place, Locals().set(name, target.id));
    target.added = expr(addresses().at(target.id));
  }

  /// Takes a reference from a block as it was added, or from the original if `place` can see it.
  std::optional<Expr> reference(std::size_t place, const Target& target) {
    std::size_t outermost = place;
    bool is_visible = target.place == 0;
    for (std::size_t at = place; at != 0; at = parents_[at]) {
      outermost = at;
      is_visible = is_visible || at == target.place;
    }
    const bool is_original = is_visible && !target.is_renamed && (!target.added || random_.flip());
    std::optional<Expr> e = is_original ? expr(starts[kind_] + target.name) : target.added;
    if (!e || !is_explicit_ || place == 0) return e;
    return is_original && target.place != 0 ? scope(target.place).inner(*e)
                                            : scope(outermost).outer(*e);
  }

  void refer() {
    const std::size_t place = below(parents_.size());
    const Target& first = random_.pick(targets_);
    const Target& second = random_.pick(targets_);
    const std::optional<Expr> a = reference(place, first);
    const std::optional<Expr> b = reference(place, second);
    if (!a || !b) return;
    const std::string id = "user" + std::to_string(users_.size());
    const auto user =
        Output(id).description(id).value(tmpl("{}-{}", *a, fn::upper(*b))).depends_on(*a);
    if (place == 1 && random_.flip()) {
      Scope(doc_, "x").add(user);  // The first scope, opened again.
    } else {
      add(place, user);
    }
    users_[id] = {first.id, second.id};
  }

  /// Declares and refers inside a callback that throws, which must leave no trace in the scopes.
  void give_up() {
    struct Stop {};
    const std::vector<Target> targets = targets_;
    const auto users = users_;
    try {
      doc_.edit<Output>("output.anchor", [&](Output&) {
        refer();
        declare(targets_[below(targets_.size())]);
        throw Stop();
      });
    } catch (const Stop&) {
      std::ranges::copy(targets, targets_.begin());
      users_ = users;
    }
  }

  void rename(Target& target) {
    const std::string from = addresses().at(target.id);
    // A block that is still to come must not have the same address, or the program is ambiguous.
    for (const Target& other : targets_)
      if (!other.added &&
          from ==
              starts[kind_] + (other.place == 0 ? other.name : scope(other.place).name(other.name)))
        return;
    doc_.rename(from, from + "r", {.moved = false});
    target.added = expr(from + "r");
    target.is_renamed = true;
  }

  void rearrange() {
    Document next;
    switch (below(5)) {
      case 0:
        return rename(targets_[below(targets_.size())]);
      case 1:
        doc_.for_each<Output>("*", [](Output& output) { output.sensitive(); });
        return;
      case 2:
        BOOST_REQUIRE(merge(next, doc_).empty());
        break;
      case 3:
        next.add(doc_);
        break;
      default:
        Scope(next, "w").add(doc_);
    }
    doc_ = next;
  }

  static constexpr const char* starts[] = {"t_r.", "data.t_r.", "module.", "var.", "local."};

  tfpp_test::Random& random_;
  bool is_explicit_;
  std::size_t kind_ = below(std::size(starts));
  Document doc_{};
  std::deque<Scope> scopes_{};
  std::vector<std::size_t> parents_{0};
  std::vector<Target> targets_{};
  std::map<std::string, std::pair<std::string, std::string>> users_{};
};

int wrong_references(bool is_explicit) {
  tfpp_test::Random random(is_explicit ? 1 : 2);
  int wrong = 0;
  int finished = 0;
  for (std::size_t round = 0; round < 100 * tfpp_test::test_rounds(); ++round) {
    Program program(random, is_explicit);
    try {
      program.run();
    } catch (const Error& error) {
      BOOST_REQUIRE_MESSAGE(std::string(error.what()).contains("twice"), error.what());
      continue;
    }
    wrong += program.judge();
    ++finished;
  }
  BOOST_TEST(finished > 40);
  return wrong;
}

BOOST_AUTO_TEST_SUITE(reference_law)

BOOST_AUTO_TEST_CASE(check_reports_every_reference_that_a_scope_takes_over,
                     *tfpp_test::random_test()) {
  BOOST_TEST(wrong_references(false) > 0);
}

BOOST_AUTO_TEST_CASE(inner_and_outer_are_always_right_and_silent, *tfpp_test::random_test()) {
  BOOST_TEST(wrong_references(true) == 0);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace reference_law_tests
