// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/grammar/built_ins.hpp>
#include <tfpp/impl/language/diagnostic/secrets.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/meaning/compare/sensitive_arguments.hpp>
#include <tfpp/impl/meaning/compare/written_reference.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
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

/// The sensitive and ephemeral variables, outputs and arguments of some documents, and the
/// variables, local values and arguments that are passed to them. A name counts in every module.
///
/// Secrecy spreads from a value to all that it reads. It also spreads from a URL with a literal
/// password to all that reads it, because that password may be a placeholder.
class SecretSources {
 public:
  /// @param schemas By default, the document's own.
  SecretSources& add(const Document& document, const SensitiveArguments* schemas = nullptr) {
    if (schemas == nullptr) schemas = SensitiveArguments::of(DocumentAccess::source(document));
    for (const ArgumentView& local : document.locals()) {
      const std::string value = local.value.json();
      add_sources(*others_.insert(joined({"local.", local.name})).first, value);
      has_secret_local_ = has_secret_local_ || names_credential(local.name) || marks_literal(value);
    }
    for (const BlockView& block : document.blocks()) {
      const grammar::BlockType* row = &block.row();
      if (row == grammar::variable_block || row == grammar::output_block) {
        add_declaration(block);
      } else if (row == grammar::module_block) {
        add_call(block);
      } else if (row != grammar::locals_block) {
        add_object(block);
      }
      if (block.node().may_hold_text("sensitive(") || block.node().may_hold_text("://") ||
          block.node().may_hold_text("=${") || block.node().may_hold_text("@tcp("))
        add_marks(block, block.address());
      if (schemas != nullptr) add_sensitive(block, *schemas);
    }
    const std::string& source = DocumentAccess::source(document).text;
    add_marked(source);
    add_passwords(source);
    return *this;
  }

  /// Returns whether schemas call the argument `name` sensitive, at or in `path` of a block.
  [[nodiscard]] bool is_sensitive(std::string_view address, std::string_view path,
                                  std::string_view name) const {
    if (sensitive_.empty()) return false;
    std::string_view member = path.substr(0, text::identifier_end(path, 0));
    if (member == grammar::dynamic_block.name || member == grammar::data_block.name) member = {};
    // A `dynamic` block that is stored as a value may generate any member.
    return sensitive_.contains(joined({address, ".", member, ".", name})) ||
           sensitive_.contains(joined({address, ".", grammar::dynamic_block.name, ".", name}));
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
  /// Returns whether any module declares this local value, or this variable or output without a
  /// mark.
  [[nodiscard]] bool is_plain(const std::string& address) const {
    return others_.contains(address);
  }

  /// Returns whether a block has a sensitive argument, given its address; or whether any has one
  /// with this name.
  [[nodiscard]] bool has_sensitive(std::string_view key) const { return sensitive_.contains(key); }

  [[nodiscard]] bool has_secret_local() const {
    const auto first = addresses_.lower_bound("local.");
    return has_secret_local_ || (first != addresses_.end() && first->starts_with("local."));
  }

  /// Returns whether a value that is not secret has a reader.
  [[nodiscard]] bool is_read(const std::string& address) const {
    const std::string start = joined({open_url, address}) + '\0';
    const auto next = sources_.lower_bound(start);
    return next != sources_.end() && next->starts_with(start);
  }

  /// Adds the variables, local values, outputs, arguments and files that `value` reads.
  /// @param receiver Empty if the value is secret in any case.
  /// @param block The address of the block that `each` and `self` belong to.
  void add_sources(const std::string& receiver, std::string_view value,
                   const std::string& block = {}) {
    if (!receiver.empty()) {
      add_marked(value);
      add_urls_in(receiver, value);
    }
    Loop loop;
    WrittenReference::for_each_in(value, [&](const WrittenReference& reference) {
      if (!loop.variable.empty() && reference[0] == loop.variable)
        add_member(receiver, loop.block, reference[1], all_of_instance);
      add_reference(receiver, reference, block, loop);
    });
  }

 private:
  /// Precedes the address of a value that may have a URL with a placeholder for its password.
  static constexpr std::string_view open_url = "url ";
  /// Follow the address of a block, and stand for all members of it or of one of its instances.
  static constexpr std::string_view all_of_block = ".*";
  static constexpr std::string_view all_of_instance = "[].*";

  /// The first loop over the instances of a block in a value. Its variable stands for one of them.
  struct Loop {
    std::string_view variable{};
    std::string block{};
  };

  /// @param all What to add if the member has no name.
  void add_member(const std::string& receiver, std::string_view block, std::string_view name,
                  std::string_view all) {
    if (name.empty()) return add_flow(receiver, joined({block, all}));
    add_flow(receiver, joined({block.starts_with("module.") ? grammar::output_block.name : block,
                               ".", name}));
  }

  void add_reference(const std::string& receiver, const WrittenReference& names,
                     const std::string& block, Loop& loop) {
    const std::string_view root = names[0];
    if (names.is_call() && root.find("file") != std::string_view::npos)
      return add_source(receiver, any_file);
    if (root == "each" && names[1] != "key") return add_flow(receiver, "for_each." + block);
    if (root == "self") return add_member(receiver, block, names[1], all_of_block);
    if (names[1].empty()) return;
    if (root == "var" || root == "local") return add_flow(receiver, joined({root, ".", names[1]}));
    const bool is_data = root == grammar::data_block.name;
    const std::size_t first = is_data || root == grammar::ephemeral_block.name ? 3 : 2;
    const std::string address =
        joined({root, ".", names[1], first == 3 ? "." : "", first == 3 ? names[2] : ""});
    // The first step is a member, or the key of an instance.
    add_member(receiver, address, names[first], all_of_block);
    if (loop.variable.empty() && names.size() == first && !names.loop_variable().empty()) {
      loop = {names.loop_variable(), address};
    } else {
      add_member(receiver, address, names[first + 1], all_of_instance);
    }
    if (is_data && reads_local_file(names[1])) add_source(receiver, any_file);
    if (!is_data || names[1] != grammar::remote_state_type) return;
    // The other root may be in the same project.
    const std::string_view output = names[names[3] == grammar::remote_state_outputs ? 4 : 5];
    add_flow(receiver, joined({"output.", output.empty() ? "*" : output}));
  }

  /// Returns whether an argument passes a value on. Of the meta-arguments, only `for_each` does.
  static bool passes_value(const BlockView& block, const ArgumentView& argument) {
    return argument.name == "for_each" ||
           grammar::find_argument(block.row(), argument.name) == nullptr;
  }

  static std::string all_members_of(const BlockView& block) {
    const bool repeats = block.get("count") || block.get("for_each");
    return joined({block.address(), repeats ? all_of_instance : all_of_block});
  }

  void add_declaration(const BlockView& block) {
    const std::string address = block.address();
    if (may_be_true(block.get("sensitive")) || may_be_true(block.get("ephemeral"))) {
      mark(address);
    } else {
      others_.insert(address);
    }
    if (const ValueReader usual = block.get("default")) {
      add_source(address, joined({"default.", block.label(0)}));
      add_urls(address, usual);
    }
    if (const ValueReader value = block.get("value")) {
      add_sources(address, value.json());
      add_flow("output.*", address);
    }
  }

  void add_call(const BlockView& call) {
    const std::string address = call.address();
    add_flow(all_members_of(call), "output.*");
    for (const ArgumentView& argument : call.arguments()) {
      if (!passes_value(call, argument)) continue;
      const std::string variable =
          argument.name == "for_each" ? "for_each." + address : joined({"var.", argument.name});
      const std::string value = argument.value.json();
      add_sources(variable, value, address);
      if (names_credential(argument.name)) add_sources({}, value, address);
      if (has_literal(value))
        add_source(names_credential(argument.name) ? std::string() : variable, address);
    }
  }

  void add_sensitive(const BlockView& block, const SensitiveArguments& schemas) {
    schemas.for_each_in(
        block, [&](std::string_view member, std::string_view name, const ValueReader& given) {
          const std::string address = block.address();
          const std::string value = given.json();
          add_sources({}, value, address);
          for (const std::string_view part : {std::string_view(), member})
            sensitive_.insert(joined({address, ".", part, ".", name}));
          sensitive_.insert(address);
          sensitive_.emplace(name);
          if (has_literal(value)) mark(joined({"argument.", name}));
        });
  }

  /// Adds what the arguments of any other block come from.
  void add_object(const BlockView& block) {
    const std::string address = block.address();
    const std::string all = all_members_of(block);
    const auto declare = [&](std::string_view name) {
      std::string member = joined({address, ".", name});
      add_source(member, joined({"argument.", name}));
      add_flow(all, member);
      return member;
    };
    for (const ArgumentView& argument : block.arguments()) {
      if (!passes_value(block, argument)) continue;
      const std::string member = declare(argument.name);
      add_urls(member, argument.value);
      add_argument(member, block, address, argument);
    }
    for (const BlockView& nested : block.blocks()) {
      const bool is_dynamic = nested.row() == grammar::dynamic_block;
      add_nested(declare(is_dynamic ? nested.label(0) : nested.type()), block, address, nested);
    }
    add_flow("for_each." + address, address + ".for_each");
    if (block.row() == grammar::data_block && reads_local_file(block.label(0)) &&
        block.label(0).find("sensitive") != std::string_view::npos)
      mark(any_file);
    if (block.label(0) == grammar::data_resource_type)
      add_flow(joined({address, ".", grammar::data_resource_output}),
               joined({address, ".", grammar::data_resource_input}));
  }

  /// Returns whether a credential in `body` may come from an iterator.
  bool add_nested(const std::string& member, const BlockView& block, const std::string& address,
                  const BlockView& body) {
    bool iterates = false;
    for (const ArgumentView& argument : body.arguments()) {
      add_source(member, joined({"argument.", argument.name}));
      iterates = add_argument(member, block, address, argument) || iterates;
    }
    for (const BlockView& nested : body.blocks())
      iterates = add_nested(member, block, address, nested) || iterates;
    if (iterates) add_iterated(body, address);
    return iterates;
  }

  /// Returns whether it is a credential that may come from an iterator.
  bool add_argument(const std::string& member, const BlockView& block, const std::string& address,
                    const ArgumentView& argument) {
    const ValueReader& given = argument.value;
    if (!given.is_expr() && !given.is_list() && !given.is_object()) return false;
    const std::string value = given.json();
    add_sources(member, value, address);
    const bool is_provider = block.row() == grammar::provider_block;
    const bool has_backend =
        block.row() == grammar::terraform_block || block.label(0) == grammar::remote_state_type;
    const auto is_credential = [&](std::string_view name) {
      if (is_provider) return names_provider_credential(name);
      return has_backend ? names_credential(name)
                         : grammar::has_word(grammar::connection_credentials, name);
    };
    if (!is_credential(argument.name) &&
        ((!is_provider && !has_backend) ||
         end_of_name(value, is_credential, /*is_assigned=*/true) == 0))
      return false;
    add_sources({}, value, address);
    return may_iterate(value);
  }

  static bool may_iterate(std::string_view value) noexcept {
    return value.find(".value") != std::string_view::npos;
  }

  void add_iterated(const BlockView& body, const std::string& address) {
    const ValueReader each = body.get("for_each");
    if (!each) return;
    add_sources({}, each.json(), address);
    mark("for_each." + address);
  }

  void add_urls(const std::string& address, const ValueReader& value) {
    if (value.node().may_hold_text("://")) add_urls_in(address, value.json());
  }
  void add_urls_in(const std::string& address, std::string_view value) {
    for (std::string_view found; !(found = password_in_url(value)).empty();) {
      const std::string_view password = found.substr(found.find(':') + 1);
      if (password.find("${") == std::string_view::npos ||
          password.find('%') != std::string_view::npos)
        return mark(joined({open_url, address}));
      value.remove_prefix(static_cast<std::size_t>(found.data() - value.data()));
    }
  }

  /// Returns whether there is any.
  bool add_passwords(std::string_view source) {
    bool has_setting = false;
    for (std::string_view rest = source; !(rest = password_in_settings(rest)).empty();
         has_setting = true)
      add_sources({}, rest.substr(0, rest.find_first_of(";=\n")));
    for (std::size_t at = 0, from = 0; (at = source.find("@tcp(", from)) != std::string_view::npos;
         from = at + 1) {
      const std::string_view before = source.substr(from, at - from);
      add_sources({}, before.substr(before.rfind(':') + 1));
    }
    const std::size_t size = source.size();
    for (std::string_view found; !(found = password_in_url(source)).empty();) {
      add_sources({}, found.substr(found.find(':') + 1));
      source.remove_prefix(static_cast<std::size_t>(found.data() - source.data()));
    }
    return has_setting || source.size() != size;
  }

  /// Adds what the calls of `sensitive` and the URLs in `body` get their secrets from. Returns
  /// whether one may come from an iterator.
  bool add_marks(const BlockView& body, const std::string& address) {
    bool iterates = false;
    for (const ArgumentView& argument : body.arguments()) {
      const std::string value = argument.value.json();
      const bool has_password = add_passwords(value);
      if (!add_marked(value) && !has_password) continue;
      // The variable of a loop hides where the secret comes from.
      if (value.find("for ") != std::string::npos || value.find("self.") != std::string::npos)
        add_sources({}, value, address);
      iterates = iterates || may_iterate(value);
    }
    for (const BlockView& nested : body.blocks()) iterates = add_marks(nested, address) || iterates;
    if (iterates) add_iterated(body, address);
    return iterates;
  }

  void mark(std::string address) {
    std::set<std::string> pending;
    for (pending.insert(std::move(address)); !pending.empty();) {
      const auto [marked, is_new] = addresses_.insert(*pending.begin());
      pending.erase(pending.begin());
      if (!is_new) continue;
      // A whole block is no reader by itself.
      if (marked->starts_with(open_url) && !marked->ends_with('*'))
        pending.insert(marked->substr(open_url.size()));
      const std::string start = *marked + '\0';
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

  /// Notes that `receiver` reads `source`.
  void add_flow(const std::string& receiver, std::string source) {
    if (!receiver.empty()) add_source(joined({open_url, source}), joined({open_url, receiver}));
    add_source(receiver, std::move(source));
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

  std::set<std::string> addresses_{};
  std::set<std::string> others_{};
  /// Whether a local value is a secret by its name or by a call of `sensitive`.
  bool has_secret_local_ = false;
  /// For each argument that schemas call sensitive: its name, the address of its block, and that
  /// address with the name, once with the member that has it between them and once without.
  std::set<std::string, std::less<>> sensitive_{};
  /// Each address that is not secret so far, a zero, and one thing that is passed to it.
  std::set<std::string> sources_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
