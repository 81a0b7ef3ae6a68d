// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "module_parts.hpp"
#include "support/hostile_text.hpp"
#include "support/scratch_directory.hpp"
#include "support/terraform.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <boost/algorithm/string/split.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <map>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace laws_modules_tests {

/// A root module in the directory `root`, and the local modules below it.
struct Tree {
  tfpp_test::Files files{};
  /// The target of each symbolic link.
  std::map<std::filesystem::path, std::filesystem::path> links{};
  Knowledge needs = Knowledge::constants;
  bool has_data_source = false;
  /// The part that is wrong, if any.
  const Part* mistake = nullptr;
  /// Whether the mistake is in a module without instances, where Terraform may overlook it.
  bool is_mistake_dormant = false;
};

inline bool fits_judge(const Part& part) {
  return !part.needs_opentofu ||
         tfpp_test::TerraformJudge::target().product == tfpp::Product::opentofu;
}

/// Deals the parts to get wrong like cards, so that each has its turn before any repeats.
class Mistakes {
 public:
  const Part* draw(tfpp_test::Random& random) {
    if (left_.empty())
      for (const Part& part : parts)
        if (fits_judge(part)) left_.push_back(&part);
    const Part* drawn = random.pick(left_);
    std::erase(left_, drawn);
    return drawn;
  }

 private:
  std::vector<const Part*> left_;
};

/// Builds a tree from parts, each of which takes its keys and counts from those before it.
class RandomTree {
 public:
  /// @param mistake the part to get wrong, or null for a valid tree
  static Tree make(tfpp_test::Random& random, const Part* mistake) {
    RandomTree builder(random);
    builder.tree_.mistake = mistake;
    builder.fill({.directory = "root"}, mistake);
    if (builder.tree_.has_data_source) builder.tree_.files["root/net.tfstate"] = remote_state;
    return std::move(builder.tree_);
  }

  /// Returns a tree of one part.
  static Tree of(tfpp_test::Random& random, const Part& part, bool is_wrong) {
    RandomTree builder(random);
    builder.tree_.mistake = is_wrong ? &part : nullptr;
    Module root{.directory = "root"};
    builder.add_part(root, part, is_wrong);
    return std::move(builder.tree_);
  }

 private:
  struct Module {
    std::filesystem::path directory{};
    int depth = 0;
    bool has_instances = true;
    /// The patterns that KEYS can stand for, the latest last.
    std::vector<std::string> keys{R"(<<["a"]|["a", "b"]|split(",", "c,a,b")>>)"};
  };

  /// A way to repeat a call, and to read the output `keys` from it.
  struct Repetition {
    std::string_view argument;
    std::string_view given_keys;
    /// Empty if there are no instances.
    std::string_view returned_keys;
  };

  static constexpr Repetition repetitions[] = {
      {"", "KEYS", "module.@call.keys"},
      {"count = COUNT", "KEYS", "distinct(flatten(module.@call[*].keys))"},
      {"count = COUNT", R"(slice(["a", "b", "c"], 0, count.index + 1))", "module.@call[0].keys"},
      {"for_each = EACH", "KEYS", "keys(module.@call)"},
      {"for_each = EACH", R"(distinct(["a", each.key]))", R"(module.@call["a"].keys)"},
      {"<<count = 0|count = COUNT > 3 ? 1 : 0|for_each = {}>>", "KEYS", ""}};
  static constexpr int max_depth = 2;

  explicit RandomTree(tfpp_test::Random& random)
      : random_(random), allowed_(random.flip() ? Knowledge::constants : Knowledge::attributes) {}

  bool one_in(int n) { return random_.between(1, n) == 1; }
  std::string new_prefix() { return "p" + std::to_string(++prefixes_) + '_'; }

  void fill(Module scope, const Part* mistake) {
    const int calls = random_.between(scope.depth == 0 ? 1 : 0, max_depth - scope.depth);
    const bool is_passed_on = mistake && !mistake->needs_root && calls > 0 && random_.flip();
    add_valid_part(scope);
    for (int i = 1; i <= calls; ++i)
      add_call(scope, is_passed_on && i == calls ? mistake : nullptr);
    if (calls > 0) add_valid_part(scope);
    if (mistake && !is_passed_on) {
      add_part(scope, *mistake, true);
      tree_.is_mistake_dormant = !scope.has_instances;
    }
    write(scope, expanded(scope, "output keys { value = KEYS }"));
  }

  void add_valid_part(Module& scope) {
    // Parts that give keys are preferred, because they make the others depend on each other.
    const bool must_give_keys = one_in(3);
    const auto fits = [&](const Part& part) {
      return fits_judge(part) && part.needs <= allowed_ && (!part.needs_root || scope.depth == 0) &&
             (!must_give_keys || !part.keys.empty());
    };
    const Part* part = &random_.pick(parts);
    while (!fits(*part)) part = &random_.pick(parts);
    add_part(scope, *part, false);
  }

  void add_part(Module& scope, const Part& part, bool is_wrong) {
    std::string text = expanded(scope, part.pattern);
    choose(text, "<!", "!>", [&](const std::vector<std::string>& choices) {
      return choices[is_wrong ? random_.between<std::size_t>(1, choices.size() - 1) : 0];
    });
    declare(scope, text, part.keys);
    tree_.needs = std::max(tree_.needs, part.needs);
    if (text.contains("terraform_remote_state")) tree_.has_data_source = true;
  }

  void add_call(Module& scope, const Part* mistake) {
    const Repetition& repetition = random_.pick(repetitions);
    const std::string name = new_prefix() + "module";
    // Behind a link, `..` is the parent of the link's target.
    const std::string source = (random_.flip() ? "./" : "../") + name;
    Module child{.directory = (scope.directory / source).lexically_normal(),
                 .depth = scope.depth + 1,
                 .has_instances = scope.has_instances && !repetition.returned_keys.empty()};
    if (one_in(10)) {
      const std::filesystem::path link = std::exchange(child.directory, name + "_home/linked");
      tree_.links[link] = child.directory.lexically_relative(link.parent_path());
    }
    write(child, expanded(child, "variable keys { <<|type = any|type = list(string)>> }"));
    if (one_in(3)) write(child, "output path { value = path.module }");
    child.keys.emplace_back("var.keys");
    fill(std::move(child), mistake);

    std::ostringstream call;
    call << "module @call {\nsource = \"" << source << "\"\n"
         << repetition.argument << "\nkeys = " << repetition.given_keys << "\n}\n"
         << "output @all { value = module.@call }";
    declare(scope, expanded(scope, call.str()), repetition.returned_keys);
  }

  /// Writes blocks under a new prefix, and offers their keys to later parts.
  void declare(Module& scope, const std::string& text, std::string_view keys) {
    const std::string prefix = new_prefix();
    write(scope, boost::replace_all_copy(text, "@", prefix));
    if (keys.empty()) return;
    scope.keys.push_back(boost::replace_all_copy(std::string(keys), "@", prefix));
  }

  /// Decides everything in a pattern except its prefix and its mistake.
  std::string expanded(const Module& scope, std::string_view pattern) {
    std::string text(pattern);
    boost::replace_all(text, "COUNT", "<<<<1|2|(1 + 1)>>|length(KEYS)|(4 - length(KEYS))>>");
    boost::replace_all(text, "EACH", "<<{ a = 1 }|toset(KEYS)|{ for key in KEYS : key => 1 }>>");
    while (text.contains("KEYS")) {
      const std::string& keys = random_.flip() ? scope.keys.back() : random_.pick(scope.keys);
      boost::replace_first(text, "KEYS", keys);
    }
    choose(text, "<<", ">>",
           [&](const std::vector<std::string>& choices) { return random_.pick(choices); });
    return text;
  }

  /// Replaces each list of choices with one of them, the inner lists first.
  template <class Pick>
  static void choose(std::string& text, std::string_view open, std::string_view close, Pick pick) {
    for (auto start = text.rfind(open); start != std::string::npos; start = text.rfind(open)) {
      const std::size_t first = start + open.size();
      const std::size_t end = text.find(close, first);
      std::vector<std::string> choices;
      boost::split(choices, text.substr(first, end - first), [](char c) { return c == '|'; });
      text.replace(start, end + close.size() - start, pick(choices));
    }
  }

  void write(const Module& scope, const std::string& text) {
    constexpr std::string_view new_file = "--- ";
    std::string file = "main.tf";
    std::istringstream lines(text);
    for (std::string line; std::getline(lines >> std::ws, line);) {
      if (line.starts_with(new_file))
        file = line.substr(new_file.size());
      else
        tree_.files[(scope.directory / file).generic_string()] += line + '\n';
    }
  }

  tfpp_test::Random& random_;
  Knowledge allowed_;
  int prefixes_ = 0;
  Tree tree_;
};

}  // namespace laws_modules_tests
