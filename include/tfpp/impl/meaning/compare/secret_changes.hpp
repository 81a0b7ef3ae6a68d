// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/compare/change.hpp>
#include <tfpp/grammar/built_ins.hpp>
#include <tfpp/impl/language/diagnostic/secrets.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Keeps secrets out of a list of changes.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether a flag of a variable is set to anything but false.
inline bool may_be_true(const ValueReader& flag) {
  if (flag.is_null()) return false;
  const std::string json = flag.json();
  return json != "false" && json != "\"false\"";
}

/// The sensitive and ephemeral variables and outputs of some documents, and the variables, local
/// values and arguments that are passed to them. A name counts in every module.
class SecretNames {
 public:
  SecretNames& add(const Document& document) {
    for (const std::string_view type : {grammar::variable_block.name, grammar::output_block.name})
      for (const BlockView& block : document.blocks(type)) add_declaration(block);
    for (const ArgumentView& local : document.locals())
      add_sources(joined({"local.", local.name}), local.value.json());
    for (const BlockView& call : document.blocks(grammar::module_block.name)) add_call(call);
    for (const BlockView& block : document.resources(grammar::data_resource_type)) {
      if (const ValueReader input = block.get(grammar::data_resource_input))
        add_sources(joined({block.address(), ".", grammar::data_resource_input}), input.json());
    }
    for (const BlockView& block : document.blocks()) {
      const bool is_provider = &block.row() == &grammar::provider_block;
      if (is_provider || block.node().may_hold_text("sensitive(") ||
          block.node().may_hold_text("://"))
        add_arguments(block, block.address(), is_provider);
    }
    const std::string& source = DocumentAccess::source(document).text;
    add_marked(source);
    add_passwords(source);
    return *this;
  }

  /// Adds a name from a file of values. If nothing declares it, it may be sensitive in a root
  /// elsewhere.
  void add_value(std::string_view name) {
    if (std::string address = joined({"var.", name}); !others_.contains(address))
      mark(std::move(address));
  }

  /// Adds a file that does not load. If it may declare a secret, any word in it may be the name.
  void add_damaged(std::string_view source) {
    if (source.find("sensitive") == std::string_view::npos &&
        source.find("ephemeral") == std::string_view::npos)
      return;
    for (std::size_t at = 0; at < source.size(); ++at) {
      if (!text::may_start_identifier(source[at])) continue;
      const std::size_t end = text::identifier_end(source, at);
      mark(joined({"var.", source.substr(at, end - at)}));
      at = end;
    }
  }

  /// Adds the arguments of a call whose template may mark them.
  /// @param key What the source of each such call contains, in either syntax.
  void add_template_call(std::string_view key, std::string_view call) {
    template_keys_.emplace(key);
    add_sources({}, call);
  }

  [[nodiscard]] bool empty() const noexcept { return addresses_.empty(); }

  /// Returns whether the block or local value at `address` may pass a literal on to a secret.
  [[nodiscard]] bool has_source(const std::string& address) const {
    if (addresses_.contains("for_each." + address)) return true;
    return addresses_.contains(address) && !address.starts_with("output.") &&
           (!address.starts_with("var.") || others_.contains(address));
  }

  /// Returns whether `source` mentions a secret variable or a credential.
  [[nodiscard]] bool are_in(std::string_view source) const {
    return end_of_name(
               source,
               [&](std::string_view name) { return has_variable(name) || names_credential(name); },
               /*is_assigned=*/false) != 0;
  }

  /// Returns whether `source` may have the default of a variable that any file makes secret.
  [[nodiscard]] bool have_default_in(std::string_view source) const {
    const auto has_one = [&](std::string_view name) {
      return addresses_.contains(joined({"default.", name}));
    };
    return source.find("default") != std::string_view::npos &&
           end_of_name(source, has_one, /*is_assigned=*/false) != 0;
  }

  /// Returns whether `source` may give a literal to a secret variable or a credential.
  [[nodiscard]] bool are_set_in(std::string_view source) const {
    if (calls_secret_template(source)) return true;
    const auto iterated = addresses_.lower_bound("for_each.");
    if (iterated != addresses_.end() && iterated->starts_with("for_each.") &&
        source.find("for_each") != std::string_view::npos)
      return true;
    const auto is_secret = [&](std::string_view name) {
      return has_variable(name) || names_credential(name) ||
             addresses_.contains(joined({"argument.", name}));
    };
    for (std::size_t end = 0; (end = end_of_name(source, is_secret, /*is_assigned=*/true)) != 0;) {
      source.remove_prefix((std::min)(source.find_first_not_of("\" \t", end) + 1, source.size()));
      const std::string_view value = source.substr(0, source.find('\n'));
      if (has_literal(value.substr((std::min)(value.find_first_not_of(' '), value.size()))))
        return true;
    }
    return false;
  }

  /// Returns whether a line of a file that is not Terraform's own may be a secret.
  [[nodiscard]] bool may_be_in_data(std::string_view line) const {
    return addresses_.contains(any_file) || are_in(line) || has_password_in_url(line);
  }

  /// Hides the secrets in `changes`. The changes within one secret become a single change, because
  /// its keys are secret too.
  /// @param kind That of the compared files.
  [[nodiscard]] std::vector<Change> hidden_in(std::vector<Change> changes, FileKind kind) const {
    std::vector<Change> out;
    std::set<std::string> secrets;
    for (Change& change : changes) {
      const auto is_secret = [&](std::string_view name) {
        return is_secret_in(change.address, name);
      };
      const std::size_t end = end_of_name(change.path, is_secret, /*is_assigned=*/false);
      const auto shows_secret = [&](std::string_view value) {
        if (may_be_in_comment(change, value, kind)) return true;
        if (change.address.starts_with("local.") && has_source(change.address)) return true;
        if (change.path == "type" && addresses_.contains(change.address) && may_have_default(value))
          return true;
        if (end != 0 &&
            (change.address.empty() || change.address.starts_with("var.") || has_literal(value)))
          return true;
        return end_of_name(value, is_secret, /*is_assigned=*/true) != 0 || marks_literal(value) ||
               has_password_in_url(value) || calls_secret_template(value);
      };
      if (shows_secret(change.before) || shows_secret(change.after)) {
        secrets.insert(change.before);
        secrets.insert(change.after);
        if (end != 0 && end < change.path.size()) {
          change.kind = ChangeKind::changed;
          change.path.resize(end);
        }
        if (change.kind != ChangeKind::added) change.before = hidden_text;
        if (change.kind != ChangeKind::removed) change.after = hidden_text;
        if (end != 0 && !out.empty() && out.back() == change) continue;
      }
      out.push_back(std::move(change));
    }
    // A secret may have moved to a name that nothing refers to yet.
    for (Change& change : out) {
      for (std::string* value : {&change.before, &change.after})
        if (has_literal(*value) && value->find('"') != std::string::npos &&
            secrets.contains(*value))
          *value = hidden_text;
    }
    return out;
  }

 private:
  /// Stands for the data files among the sources of a secret.
  static constexpr const char* any_file = "file(";
  /// Of more names than this, any is taken to match.
  static constexpr std::size_t most_compared = 1000;

  /// People comment out an old secret, or note it beside the new one.
  [[nodiscard]] bool may_be_in_comment(const Change& change, std::string_view value,
                                       FileKind kind) const {
    const std::string comments =
        change.path.ends_with(comment_property) ? std::string(value) : comments_in(value);
    if (comments.empty()) return false;
    const std::string_view block =
        std::string_view(change.address).substr(0, change.address.find_first_of(".["));
    const auto has = [&](std::string_view part) {
      return comments.find(part) != std::string::npos;
    };
    return kind == FileKind::variables || addresses_.contains(change.address) ||
           block == grammar::provider_block.name ||
           (has(R"(\")") && (!empty() || has("sensitive")));
  }

  /// Returns the comments in compact JSON, with their escapes.
  static std::string comments_in(std::string_view json) {
    constexpr std::string_view key = R"("//":)";
    std::string out;
    for (std::size_t at = 0; (at = json.find(key, at)) != std::string_view::npos;) {
      const std::size_t start = at += key.size();
      for (bool is_text = false; at < json.size(); ++at) {
        if (json[at] == '"') is_text = !is_text;
        if (json[at] == '\\')
          ++at;
        else if (!is_text && json[at] == (json[start] == '[' ? ']' : '"'))
          break;
      }
      out += json.substr(start, at - start);
    }
    return out;
  }

  [[nodiscard]] bool calls_secret_template(std::string_view source) const {
    const auto has = [&](std::string_view part) {
      return source.find(part) != std::string_view::npos;
    };
    return has("template") &&
           (template_keys_.size() > most_compared || std::ranges::any_of(template_keys_, has));
  }

  [[nodiscard]] bool has_variable(std::string_view name) const {
    return addresses_.contains(joined({"var.", name})) ||
           addresses_.contains(joined({"local.", name}));
  }

  void add_declaration(const BlockView& block) {
    if (may_be_true(block.get("sensitive")) || may_be_true(block.get("ephemeral"))) {
      mark(block.address());
    } else {
      others_.insert(block.address());
    }
    if (block.get("default")) add_source(block.address(), joined({"default.", block.label(0)}));
    // Most values of such outputs also name things that are no secrets.
    const ValueReader value = block.get("value");
    const std::string json = value ? value.json() : std::string();
    if (!has_literal(json)) add_sources(block.address(), json);
    if (json.find(any_file) != std::string::npos) add_source(block.address(), any_file);
  }

  void add_call(const BlockView& call) {
    for (const ArgumentView& argument : call.arguments()) {
      const std::string variable = joined({"var.", argument.name});
      const std::string value = argument.value.json();
      add_sources(variable, value);
      if (has_literal(value))
        add_source(names_credential(argument.name) ? std::string() : variable, call.address());
      if (value.find("each.value") != std::string::npos) add_source(variable, "var.for_each");
    }
  }

  /// Returns whether there is any.
  bool add_passwords(std::string_view source) {
    const std::size_t size = source.size();
    for (std::string_view found; !(found = password_in_url(source)).empty();) {
      add_sources({}, found.substr(found.find(':') + 1));
      source.remove_prefix(static_cast<std::size_t>(found.data() - source.data()));
    }
    return source.size() != size;
  }

  /// Adds what the secrets in `body` come from. Returns whether one may come from an iterator.
  bool add_arguments(const BlockView& body, const std::string& address, bool is_provider) {
    bool iterates = false;
    for (const ArgumentView& argument : body.arguments()) {
      const std::string value = argument.value.json();
      const bool is_credential = is_provider && names_provider_credential(argument.name);
      const bool has_password = add_passwords(value);
      if (!add_marked(value) && !has_password && !is_credential) continue;
      // A loop variable or a format hides where the secret comes from.
      if (is_credential || value.find("for ") != std::string::npos ||
          value.find("format(") != std::string::npos)
        add_sources({}, value);
      iterates = iterates || value.find(".value") != std::string::npos;
    }
    for (const BlockView& nested : body.blocks())
      iterates = add_arguments(nested, address, is_provider) || iterates;
    if (const ValueReader each = body.get("for_each"); each && iterates) {
      add_sources({}, each.json());
      mark("for_each." + address);
    }
    return iterates;
  }

  void mark(std::string address) {
    std::set<std::string> pending;
    for (pending.insert(std::move(address)); !pending.empty();) {
      const std::string start = *addresses_.insert(*pending.begin()).first + '\0';
      pending.erase(pending.begin());
      for (auto at = sources_.lower_bound(start); at != sources_.end() && at->starts_with(start);
           at = sources_.erase(at))
        pending.insert(at->substr(start.size()));
    }
  }

  /// Without a receiver, the source is secret in any case.
  void add_source(const std::string& receiver, std::string source) {
    if (receiver.empty() || addresses_.contains(receiver)) return mark(std::move(source));
    sources_.insert(receiver + '\0' + source);
  }

  /// Adds what follows a call of `sensitive` on its line. Returns whether there is any.
  bool add_marked(std::string_view source) {
    bool has_call = false;
    for (std::size_t at = 0; (at = source.find("sensitive(", at)) != std::string_view::npos; ++at) {
      if (at != 0 && text::may_start_identifier(source[at - 1])) continue;
      const std::string_view line = source.substr(at, source.find('\n', at) - at);
      add_sources({}, line);
      at += line.size() - 1;
      has_call = true;
    }
    return has_call;
  }

  /// Adds the variables, local values, outputs and files that `value` refers to.
  void add_sources(const std::string& receiver, std::string_view value) {
    if (!receiver.empty()) add_marked(value);
    if (value.find(any_file) != std::string_view::npos) add_source(receiver, any_file);
    for (std::size_t at = 0; (at = value.find("module.", at)) != std::string_view::npos;) {
      at = text::identifier_end(value, value.find('.', at) + 1);
      if (value.substr(at).starts_with('['))
        at = (std::min)(value.find(']', at), value.size() - 1) + 1;
      if (value.substr(at).starts_with('.'))
        add_source(receiver,
                   joined({"output", value.substr(at, text::identifier_end(value, at + 1) - at)}));
    }
    add_attributes(receiver, value);
    // Another root may be in the same project.
    for (std::size_t at = 0; (at = value.find(".outputs.", at)) != std::string_view::npos;) {
      at = value.find('.', at + 1);
      add_source(receiver,
                 joined({"output", value.substr(at, text::identifier_end(value, at + 1) - at)}));
    }
    for (const std::string_view root : {"var.", "local."}) {
      for (std::size_t at = 0; (at = value.find(root, at)) != std::string_view::npos;) {
        const std::size_t end = text::identifier_end(value, at + root.size());
        add_source(receiver, std::string(value.substr(at, end - at)));
        at = end;
      }
    }
  }

  /// Adds the arguments of resources that `value` may read. Their types have an underscore.
  void add_attributes(const std::string& receiver, std::string_view value) {
    for (std::size_t at = 0; at < value.size(); ++at) {
      if (!text::may_start_identifier(value[at])) continue;
      const std::size_t start = std::exchange(at, text::identifier_end(value, at));
      const std::string_view type = value.substr(start, at - start);
      if (!value.substr(at).starts_with('.') || type.find('_') == std::string_view::npos ||
          value.substr(0, start).ends_with('.'))
        continue;
      std::size_t end = text::identifier_end(value, at + 1);
      const std::string_view block = value.substr(start, end - start);
      if (value.substr(end).starts_with('['))
        end = (std::min)(value.find(']', end), value.size() - 1) + 1;
      at = end - 1;
      if (!value.substr(end).starts_with('.')) continue;
      std::string_view name = value.substr(end + 1, text::identifier_end(value, end + 1) - end - 1);
      if (type == grammar::data_resource_type && name == grammar::data_resource_output)
        name = grammar::data_resource_input;
      add_source(receiver, joined({block, ".", name}));
      add_source(receiver, joined({"argument.", name}));
    }
  }

  /// Returns whether no variable has this name, and a secret one may be meant.
  [[nodiscard]] bool misspells_variable(std::string_view name) const {
    const std::string address = joined({"var.", name});
    if (others_.contains(address)) return false;
    for (const std::string& secret : addresses_)
      if (addresses_.size() > most_compared || resembles(address, secret)) return true;
    return false;
  }

  /// Returns whether `name` holds a secret in the block at `address`, or in a file of values.
  [[nodiscard]] bool is_secret_in(const std::string& address, std::string_view name) const {
    if (name == "for_each" && addresses_.contains("for_each." + address)) return true;
    if (addresses_.contains(joined({address, ".", name}))) return true;
    if (addresses_.contains(address) && !address.starts_with("module."))
      return name == "default" || name == "value";
    const std::string_view block = std::string_view(address).substr(0, address.find_first_of(".["));
    if ((address.empty() || grammar::has_word("module run variables", block)) &&
        (has_variable(name) || misspells_variable(name)))
      return true;
    return names_credential_in(address.empty() ? "variables" : block, name);
  }

  std::set<std::string> addresses_{};
  std::set<std::string> others_{};
  std::set<std::string> template_keys_{};
  /// Each address that is not secret so far, a zero, and one thing that is passed to it.
  std::set<std::string> sources_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
