// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/base/glob.hpp>
#include <tfpp/testing/place.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {

namespace detail {

/// A block or local value that a selector found.
struct Candidate {
  std::string address{};
  /// The C++ location, as in `" (network.hpp:12)"`. Empty for a loaded block.
  std::string origin{};
  Place place{};
  /// Why it may not be among the selected objects, or an empty string.
  std::string doubt{};
  /// How many module calls lead to it.
  std::uint64_t calls = 1;
};

}  // namespace detail

namespace testing {

/// Selects the blocks that a predicate examines, by type and name.
///
///     count_is(doc, resources("aws_subnet"), 3)
///     none(doc, resources("aws_*.web*"), with("user_data"))
///
/// A name is an address with or without its prefix (`data.aws_ami.x`, `aws_ami.x`), or just its
/// first label (`aws_ami`). In each part, `*` matches any string and `?` matches one byte. A name
/// has no module path: in a directory, it selects resources in every called module.
class Selector {
 public:
  /// Selects the blocks that match `name`. Prefer functions such as `resources` and `blocks`.
  /// @param type the block type: `resource`, `moved`
  /// @param root the address prefix: `data`, `var`
  /// @param noun the term used in messages
  Selector(std::string_view type, std::string_view root, std::string_view noun,
           std::string_view name)
      : type_(type), noun_(noun), name_(name) {
    for (std::string_view rest = name;;) {
      const std::size_t end = rest.find('.');
      parts_.emplace_back(rest.substr(0, end));
      if (end == std::string_view::npos) break;
      rest.remove_prefix(end + 1);
    }
    if (parts_.size() > 1 && parts_.front() == root) parts_.erase(parts_.begin());
  }

  /// Describes the selection for messages: `resource "aws_subnet"`.
  [[nodiscard]] std::string description() const {
    return name_ == "*" ? noun_ : detail::joined({noun_, " \"", name_, "\""});
  }

  /// Internal: returns the selected blocks in order.
  [[nodiscard]] std::vector<detail::Candidate> find(const Document& document) const {
    return find(document, parts_);
  }
  /// Internal: returns all blocks of the type, regardless of name.
  [[nodiscard]] std::vector<detail::Candidate> find_others(const Document& document) const {
    return find(document, {});
  }
  /// Internal: returns whether it selects a resource or module call. `kind` is a resource's type.
  [[nodiscard]] bool selects(std::string_view block_type, std::string_view kind,
                             std::string_view name) const {
    const bool is_module = block_type == grammar::module_block.name;
    return block_type == type_ &&
           matches(is_module ? std::vector{name} : std::vector{kind, name}, parts_);
  }
  /// Internal: returns whether it selects in called modules too.
  [[nodiscard]] bool enters_modules() const noexcept {
    return type_ == "resource" || type_ == "data" || type_ == "ephemeral" || type_ == "action";
  }
  /// Internal: returns why it can never select anything, or an empty string.
  [[nodiscard]] std::string problem() const {
    if (!enters_modules() || parts_.size() < 3 || parts_.front() != "module") return {};
    return detail::joined({"cannot tell, because the name \"", name_,
                           "\" has a module path; omit it, and test the directory of that module"});
  }
  /// Internal: returns the name without its address prefix.
  [[nodiscard]] std::string wanted() const {
    std::string out;
    for (const std::string& part : parts_) out.append(out.empty() ? "" : ".").append(part);
    return out;
  }

 private:
  [[nodiscard]] std::vector<detail::Candidate> find(const Document& document,
                                                    const std::vector<std::string>& parts) const {
    std::vector<detail::Candidate> out;
    if (type_ == "local") return find_locals(document, parts);
    for (const BlockView& block : document.blocks(type_)) {
      if (!matches(block, parts)) continue;
      detail::Candidate found{block.address(), {}, detail::Place(block)};
      if (block.where().line() != 0)
        found.origin = detail::joined({" (", detail::to_text(block.where()), ")"});
      out.push_back(std::move(found));
    }
    return out;
  }

  static std::vector<detail::Candidate> find_locals(const Document& document,
                                                    const std::vector<std::string>& parts) {
    std::vector<detail::Candidate> out;
    for (const ArgumentView& local : document.locals()) {
      if (!matches({local.name}, parts)) continue;
      out.push_back({detail::BlockAddress::of_local(local.name).text(),
                     {},
                     detail::Place(local.value.node(), local.value.place().reading)});
    }
    return out;
  }

  static bool matches(const BlockView& block, const std::vector<std::string>& parts) {
    std::vector<std::string_view> names = block.labels();
    if (&block.row() == &grammar::provider_block && parts.size() > names.size())
      names.push_back(detail::alias_of(block.node()));
    return matches(names, parts);
  }
  static bool matches(const std::vector<std::string_view>& names,
                      const std::vector<std::string>& parts) {
    if (parts.size() == 1 && parts.front() == "*") return true;
    if (parts.size() > names.size()) return false;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      if (!detail::matches_glob(parts[i], names[i])) return false;
    }
    return true;
  }

  std::string type_;
  std::string noun_;
  std::string name_;
  std::vector<std::string> parts_{};
};

/// @name Selectors for each block type. See `Selector` for the syntax of `name`.
/// @{

/// Selects managed resources by type, or by type and name.
///
///     resources("aws_instance.web*")
[[nodiscard]] inline Selector resources(std::string_view name = "*") {
  return {"resource", "resource", "resource", name};
}
/// Selects data sources by type, or by type and name.
///
///     data_sources("aws_ami")
[[nodiscard]] inline Selector data_sources(std::string_view name = "*") {
  return {"data", "data", "data source", name};
}
/// Selects ephemeral resources by type, or by type and name.
///
///     ephemerals("random_password.db")
[[nodiscard]] inline Selector ephemerals(std::string_view name = "*") {
  return {"ephemeral", "ephemeral", "ephemeral resource", name};
}
/// Selects input variables by name.
///
///     all(doc, variables(), with("description"))
[[nodiscard]] inline Selector variables(std::string_view name = "*") {
  return {"variable", "var", "variable", name};
}
/// Selects outputs by name.
///
///     all(doc, outputs("*_password"), with("sensitive", true))
[[nodiscard]] inline Selector outputs(std::string_view name = "*") {
  return {"output", "output", "output", name};
}
/// Selects module calls by name.
///
///     has(doc, modules("vpc"), with("source", "./vpc"))
[[nodiscard]] inline Selector modules(std::string_view name = "*") {
  return {"module", "module", "module", name};
}
/// Selects provider configurations: `aws` for any alias, `aws.west` for one alias.
///
///     has(doc, providers("aws.west"), with("region", "us-west-2"))
[[nodiscard]] inline Selector providers(std::string_view name = "*") {
  return {"provider", "provider", "provider configuration", name};
}
/// Selects local values. Paths start inside the value; the empty path is the value itself.
///
///     has(doc, locals("tags"), with("Owner", "ops"))
[[nodiscard]] inline Selector locals(std::string_view name = "*") {
  return {"local", "local", "local value", name};
}
/// Selects blocks of any type.
///
///     blocks("moved")
///     blocks("check", "health")
[[nodiscard]] inline Selector blocks(std::string_view type, std::string_view name = "*") {
  return {type, type, detail::joined({type, " block"}), name};
}
/// @}

}  // namespace testing
}  // namespace v1
}  // namespace tfpp
