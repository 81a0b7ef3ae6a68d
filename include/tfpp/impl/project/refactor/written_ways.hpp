// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/check/module/value_references.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>
#include <tfpp/impl/project/refactor/folder_entries.hpp>
#include <tfpp/impl/project/refactor/path_pattern.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether a path has the suffix of a format that Terraform can decode.
inline bool is_decoded(std::string_view path) noexcept {
  return grammar::has_word("csv json yaml yml", path.substr(path.rfind('.') + 1));
}

/// Returns each path in `text` that has `..`, starting at the first `..`. A space, a comma or an
/// apostrophe may end a path or be a part of it, so both are returned.
inline std::set<std::string> ways_in(std::string_view text) {
  constexpr std::size_t longest = 512;
  constexpr std::string_view separators = "', ";
  std::set<std::string> out;
  for (std::size_t at = 0, end = 0; (at = text.find("..", end)) != std::string_view::npos;) {
    const std::string_view rest = text.substr(at, longest);
    const std::string_view whole = rest.substr(0, rest.find_first_of("\"$%*\\\r\n"));
    const std::string_view first = whole.substr(0, whole.find_first_of(separators));
    end = at + first.size();
    const bool starts_name =
        at == 0 || text[at - 1] == '"' || text[at - 1] == '/' || text[at - 1] == ' ';
    if ((!first.starts_with("../") && (whole != ".." || !starts_name)) ||
        belongs_to_tool(std::string(first)))
      continue;
    const std::string_view next = rest.substr(whole.size(), 1);
    // A name that ends with a separator is the start of a longer one.
    const bool is_open =
        next == "$" || next == "%" || next == "*" || whole.ends_with('-') || whole.ends_with('_');
    out.insert(joined({whole, is_open ? "*" : ""}));
    for (std::size_t size = first.size(); size < whole.size();
         size = whole.find_first_of(separators, size + 1))
      if (size == first.size() || is_decoded(whole.substr(0, size))) out.emplace(whole, 0, size);
  }
  return out;
}

inline bool only_climbs(std::string_view way) noexcept {
  return way.find_first_not_of("./*") == std::string_view::npos;
}

/// The paths with `..` in the strings of some modules, and the steps up that their expressions put
/// together from such strings and from `dirname`.
class WrittenWays {
 public:
  /// Returns the path of the local module that `call` in the module at `path` calls, or nothing.
  /// Both paths start at the root, and end with `/` unless they are empty.
  static std::string called_by(const BlockView& call, const std::string& path) {
    const std::string_view source = text_in(call.get("source"));
    if (!ModuleFolders::is_local(source)) return {};
    return PathText(filesystem_path(joined({path, source, "/"})).lexically_normal());
  }

  /// Adds a value for a variable of the root.
  void add_input(std::string_view name, const ValueReader& value) {
    if (value) note({{}, AddressKind::variable, std::string(name)}, steps_in(value, {}, false));
  }
  void add_module(std::string path, const Document& module) {
    modules_.emplace_back(std::move(path), module);
  }

  [[nodiscard]] std::set<std::string> ways() {
    // A name may be read before it is defined. Each round that finds more takes one more link.
    std::size_t round = 0;
    do {
      has_grown_ = false;
      for (const auto& [path, module] : modules_)
        for (const BlockView& block : module.blocks()) add_body(block, {path, &module});
    } while (has_grown_ && ++round < most_rounds);
    return ways_;
  }

 private:
  static constexpr std::size_t most_rounds = 32;
  static constexpr std::size_t most_steps = 16;

  struct Place {
    std::string path{};
    const Document* module = nullptr;
  };
  /// The path of a module, and a variable, a local value or, as a module, an output in it.
  using Name = std::tuple<std::string, AddressKind, std::string>;

  void add_body(const BlockView& body, const Place& place) {
    const grammar::BlockType* const row = &body.row();
    for (const ArgumentView& argument : body.arguments()) {
      if (row == grammar::module_block && argument.name == "source") continue;
      const std::size_t steps = steps_in(argument.value, place, false);
      if (steps == 0) continue;
      const std::string name(argument.name);
      if (row == grammar::locals_block) {
        note({place.path, AddressKind::local, name}, steps);
      } else if (row == grammar::variable_block || row == grammar::output_block) {
        note(
            {place.path, row == grammar::output_block ? AddressKind::module : AddressKind::variable,
             std::string(body.label(0))},
            steps);
      } else if (row == grammar::module_block && !called_by(body, place.path).empty()) {
        note({called_by(body, place.path), AddressKind::variable, name}, steps);
      }
    }
    for (const BlockView& nested : body.blocks()) add_body(nested, place);
  }

  void note(const Name& name, std::size_t steps) {
    if (steps <= steps_of(name)) return;
    steps_[name] = steps;
    has_grown_ = true;
  }
  [[nodiscard]] std::size_t steps_of(const Name& name) const {
    const auto found = steps_.find(name);
    return found == steps_.end() ? 0 : found->second;
  }

  /// Adds the ways in a string, and returns its steps up.
  /// @param follows_step If not, a path that has a name leads only to that name.
  std::size_t steps_in(std::string_view text, bool follows_step) {
    ways_.merge(ways_in(text));
    if (!follows_step && !only_climbs(text)) return 0;
    std::size_t steps = 0;
    for (std::size_t at = 0; (at = text.find("..", at)) != std::string_view::npos; at += 2) ++steps;
    return steps;
  }

  std::size_t steps_in(const ValueReader& value, const Place& place, bool is_key) {
    if (value.is_string()) return steps_in(value.as_string(), false);
    std::size_t most = 0;
    std::size_t lone = 0;
    for (const ValueReader element : value) {
      const std::size_t steps = steps_in(element, place, false);
      most = (std::max)(most, steps);
      if (element.is_string()) lone += steps;
    }
    for (const ObjectMember& member : value.members())
      most = (std::max)(
          {most, steps_in(member.key, place, true), steps_in(member.value, place, false)});
    with_syntax_of(value, is_key,
                   [&](const SyntaxTree& tree) { most = steps_in(tree.root(), place, false); });
    return climb((std::max)(most, lone));
  }

  /// @param is_joined Whether the elements of a tuple become one string.
  std::size_t steps_in(const SyntaxNode& node, const Place& place, bool is_joined) {
    const bool is_call = node.kind() == SyntaxKind::call;
    const bool joins = is_call ? grammar::has_word("concat format join", node.text())
                               : node.kind() == SyntaxKind::template_text ||
                                     (is_joined && node.kind() == SyntaxKind::tuple);
    std::size_t steps = node.kind() == SyntaxKind::text        ? steps_in(node.text(), false)
                        : node.kind() == SyntaxKind::reference ? steps_of(node, place)
                                                               : 0;
    for (SyntaxNode::Iterator next = node.begin(); next != node.end();) {
      const SyntaxNode part = *next;
      const bool is_continued = ++next != node.end() && joins;
      if (is_continued && part.kind() == SyntaxKind::text && !only_climbs(part.text()))
        ways_.merge(ways_in(joined({part.text(), "*"})));
      const std::size_t more = part.kind() == SyntaxKind::text
                                   ? steps_in(part.text(), joins && steps != 0)
                                   : steps_in(part, place, is_call && (joins || is_joined));
      // A list of steps may be joined elsewhere.
      const bool is_step = node.kind() == SyntaxKind::tuple && part.kind() == SyntaxKind::text;
      steps = joins || is_step ? steps + more : (std::max)(steps, more);
    }
    // The content of a file is not its path.
    if (is_call && node.text().find("file") != std::string_view::npos) return 0;
    return climb(is_call ? steps + steps_taken_by(node) : steps);
  }

  /// Returns how many names a call cuts from the end of a path.
  static std::size_t steps_taken_by(const SyntaxNode& call) {
    if (call.text() == "dirname") return 1;
    if (!grammar::has_word("replace split trimsuffix", call.text())) return 0;
    bool is_absolute = false;
    std::string cut;
    for (const SyntaxNode part : call) {
      const bool is_cwd = part.kind() == SyntaxKind::reference && ReferenceSteps(part)[1] == "cwd";
      if (is_cwd || (part.kind() == SyntaxKind::call && part.text() == "abspath")) {
        is_absolute = true;
      } else if (cut.empty()) {
        cut = PathPattern().of(part, [](const SyntaxNode&) { return std::string("*"); });
      }
    }
    if (!is_absolute || cut.size() < 2) return 0;
    return 1 + static_cast<std::size_t>(std::count(cut.begin() + 1, cut.end() - 1, '/'));
  }

  [[nodiscard]] std::size_t steps_of(const SyntaxNode& reference, const Place& place) const {
    if (steps_.empty() || place.module == nullptr) return 0;
    const ReferenceSteps steps(reference);
    for (const AddressKind kind : {AddressKind::local, AddressKind::variable})
      if (steps.starts_with(kind)) return steps_of({place.path, kind, std::string(steps[1])});
    if (!steps.starts_with(AddressKind::module)) return 0;
    return steps_of({called_by(place.module->find(joined({"module.", steps[1]})), place.path),
                     AddressKind::module, std::string(steps[steps.skip_key(2)])});
  }

  /// Adds the way that only climbs this far, and returns its steps.
  std::size_t climb(std::size_t steps) {
    steps = (std::min)(steps, most_steps);
    std::string way;
    for (std::size_t i = 0; i < steps; ++i) way += i == 0 ? ".." : "/..";
    if (steps != 0) ways_.insert(std::move(way));
    return steps;
  }

  std::vector<std::pair<std::string, Document>> modules_{};
  std::map<Name, std::size_t> steps_{};
  bool has_grown_ = false;
  std::set<std::string> ways_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
