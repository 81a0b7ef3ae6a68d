// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/grammar/built_ins.hpp>
#include <tfpp/impl/language/diagnostic/secrets.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>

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
class SecretSources {
 public:
  SecretSources& add(const Document& document) {
    for (const std::string_view type : {grammar::variable_block.name, grammar::output_block.name})
      for (const BlockView& block : document.blocks(type)) add_declaration(block);
    for (const ArgumentView& local : document.locals()) {
      const std::string address = joined({"local.", local.name});
      const std::string value = local.value.json();
      add_sources(address, value);
      add_format(address, value);
    }
    for (const BlockView& call : document.blocks(grammar::module_block.name)) add_call(call);
    for (const BlockView& block : document.blocks()) {
      if (&block.row() == &grammar::resource_block || &block.row() == &grammar::data_block)
        add_object(block);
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

 protected:
  /// Stands for the data files among the sources of a secret.
  static constexpr const char* any_file = "file(";

  [[nodiscard]] const std::set<std::string>& addresses() const noexcept { return addresses_; }
  /// Returns whether any module declares this variable or output without a mark.
  [[nodiscard]] bool is_plain(const std::string& address) const {
    return others_.contains(address);
  }

  /// Adds the variables, local values, outputs, arguments and files that `value` refers to.
  void add_sources(const std::string& receiver, std::string_view value) {
    if (!receiver.empty()) add_marked(value);
    if (value.find(any_file) != std::string_view::npos) add_source(receiver, any_file);
    for (std::size_t at = 0; (at = value.find("module.", at)) != std::string_view::npos;) {
      at = text::identifier_end(value, value.find('.', at) + 1);
      add_members(receiver, "output", value.substr(at));
    }
    add_attributes(receiver, value);
    // Another root may be in the same project.
    for (std::size_t at = 0; (at = value.find(".outputs", at)) != std::string_view::npos;) {
      at = text::identifier_end(value, at + 1);
      add_members(receiver, "output", value.substr(at));
    }
    for (const std::string_view root : {"var.", "local."}) {
      for (std::size_t at = 0; (at = value.find(root, at)) != std::string_view::npos;) {
        const std::size_t end = text::identifier_end(value, at + root.size());
        const std::string name(value.substr(at, end - at));
        add_source(receiver, name);
        if (!receiver.empty() && value.substr(0, at).ends_with("format("))
          add_source("format(" + name, receiver);
        at = end;
      }
    }
  }

 private:
  void add_declaration(const BlockView& block) {
    if (may_be_true(block.get("sensitive")) || may_be_true(block.get("ephemeral"))) {
      mark(block.address());
    } else {
      others_.insert(block.address());
    }
    if (const ValueReader usual = block.get("default")) {
      add_source(block.address(), joined({"default.", block.label(0)}));
      add_format(block.address(), usual.json());
    }
    if (const ValueReader value = block.get("value")) {
      add_sources(block.address(), value.json());
      if (names_provider_credential(block.label(0))) add_source("output.*", block.address());
    }
  }

  /// A format with a place for the password of a URL makes a secret of whatever is formatted with
  /// it.
  void add_format(const std::string& address, std::string_view value) {
    if (password_in_url(value).find('%') != std::string_view::npos) mark("format(" + address);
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

  /// Adds what the arguments of a resource or a data source come from.
  void add_object(const BlockView& block) {
    const std::string address = block.address();
    const auto add_member = [&](std::string_view name) {
      std::string member = joined({address, ".", name});
      add_source(member, joined({"argument.", name}));
      if (names_provider_credential(name)) add_source(address + ".*", member);
      return member;
    };
    for (const ArgumentView& argument : block.arguments())
      add_argument(add_member(argument.name), address, argument.value);
    for (const BlockView& nested : block.blocks()) {
      const bool is_dynamic = &nested.row() == &grammar::dynamic_block;
      add_nested(add_member(is_dynamic ? nested.label(0) : nested.type()), address, nested);
    }
    add_source("for_each." + address, address + ".for_each");
    if (&block.row() == &grammar::data_block && reads_local_file(block.label(0))) {
      for (const char* member : {".content", ".content_base64", ".*"})
        add_source(address + member, any_file);
      if (block.label(0).find("sensitive") != std::string_view::npos) mark(any_file);
    }
    if (block.label(0) == grammar::data_resource_type)
      add_source(joined({address, ".", grammar::data_resource_output}),
                 joined({address, ".", grammar::data_resource_input}));
  }

  void add_nested(const std::string& member, const std::string& address, const BlockView& body) {
    for (const ArgumentView& argument : body.arguments()) {
      add_source(member, joined({"argument.", argument.name}));
      add_argument(member, address, argument.value);
    }
    for (const BlockView& nested : body.blocks()) add_nested(member, address, nested);
  }

  void add_argument(const std::string& member, const std::string& address,
                    const ValueReader& argument) {
    if (!argument.is_expr() && !argument.is_list() && !argument.is_object()) return;
    const std::string value = argument.json();
    add_sources(member, value);
    if (value.find("each.value") != std::string::npos) add_source(member, "for_each." + address);
  }

  /// Adds the arguments of resources and data sources that `value` may read. Their types have an
  /// underscore.
  void add_attributes(const std::string& receiver, std::string_view value) {
    constexpr std::string_view data = "data.";
    for (std::size_t at = 0; at < value.size(); ++at) {
      if (!text::may_start_identifier(value[at])) continue;
      std::size_t start = std::exchange(at, text::identifier_end(value, at));
      if (!value.substr(at).starts_with('.') ||
          value.substr(start, at - start).find('_') == std::string_view::npos)
        continue;
      if (value.substr(0, start).ends_with(data)) start -= data.size();
      if (value.substr(0, start).ends_with('.')) continue;
      at = text::identifier_end(value, at + 1);
      add_members(receiver, value.substr(start, at - start), value.substr(at));
    }
  }

  /// Adds the members of `owner` that an expression reads.
  /// @param rest What follows the reference to the owner.
  void add_members(const std::string& receiver, std::string_view owner, std::string_view rest) {
    // A loop or a function names the member further on.
    constexpr std::size_t furthest = 256;
    rest = rest.substr(0, furthest);
    const auto add_name_at = [&](std::size_t at) {
      add_source(receiver,
                 joined({owner, ".", rest.substr(at, text::identifier_end(rest, at) - at)}));
    };
    const std::size_t key_end = rest.starts_with('[') ? rest.find(']') + 1 : 0;
    if (rest.substr(key_end).starts_with('.') &&
        text::identifier_end(rest, key_end + 1) != key_end + 1)
      return add_name_at(key_end + 1);
    add_source(receiver, joined({owner, ".*"}));
    for (std::size_t at = 0; (at = rest.find_first_of(".\"", at)) != std::string_view::npos;)
      add_name_at(++at);
  }

  /// An owner and `.*` stand for those of its members whose names suggest a secret.
  std::set<std::string> addresses_{};
  std::set<std::string> others_{};
  /// Each address that is not secret so far, a zero, and one thing that is passed to it.
  std::set<std::string> sources_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
