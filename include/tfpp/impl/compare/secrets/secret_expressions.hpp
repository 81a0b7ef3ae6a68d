// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/compare/secrets/guessed_secrets.hpp>
#include <tfpp/impl/compare/secrets/secret_graph.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Puts parsed expressions into a `SecretGraph`, and resolves their references.
class SecretExpressions {
 public:
  using Part = SecretGraph::Part;
  using Role = SecretGraph::Role;
  using Copies = SecretGraph::Copies;
  /// Returns whether the template file at a path, which is empty if it is computed, may put its
  /// variables into a secret.
  using TemplateTest = FunctionRef<bool(const std::string&)>;

  /// A node of an expression, and its part. The index is `no_node` if nothing was parsed.
  struct Piece {
    Part part;
    SyntaxIndex index;
  };

  /// The parts of an expression that only choose its result. An error may still quote them.
  struct Selectors {
    std::vector<Part> indexes{};
    /// Conditions, and the keys of `lookup`.
    std::vector<Part> others{};
  };

  /// What an expression takes from the block around it.
  struct Context {
    CredentialScope scope = CredentialScope::anywhere;
    /// May be null.
    const TemplateTest* is_secret_template = nullptr;
    /// The names `each` and `self`, iterators and loop variables. The innermost comes last.
    LeanVector<std::pair<std::string_view, Part>> names{};
    /// Gets the strings and numbers.
    PlainArray<Piece> literals{};
    /// Gets the objects, whose keys are secret if the whole object is.
    PlainArray<Piece> objects{};
    /// Gets the passwords inside strings, each with the index of its string.
    PlainArray<Piece> passwords{};
    /// The names that the block's provider probably keeps secret, with spaces between them.
    std::string guessed_names{};
    /// What becomes of the copies of their values.
    Copies guessed_copies = Copies::hidden;
    /// Whether the values are only stored for other blocks, as those of `locals` are.
    bool is_shared = false;
    /// Whether the block itself has made any value secret.
    bool has_marks = false;
    /// If not null, gets the selectors. The graph then also follows the keys of objects.
    Selectors* selectors = nullptr;
  };

  /// @param graph Must outlive this object.
  explicit SecretExpressions(SecretGraph& graph)
      : graph_(graph), files_(graph.add()), outputs_(graph.add()) {}

  /// Returns the part for an address such as `var.a`, which is the same in every module.
  Part named(const std::string& address) {
    if (!addresses_.contains(address)) addresses_[address] = graph_.add();
    return addresses_[address];
  }
  [[nodiscard]] const LeanMap<std::string, Part>& addresses() const noexcept { return addresses_; }
  /// Returns the part that stands for the contents of all data files.
  [[nodiscard]] Part files() const noexcept { return files_; }
  /// Returns the object of all outputs, which any module call or remote state may yield.
  [[nodiscard]] Part outputs() const noexcept { return outputs_; }

  /// Returns a new part that has one link.
  Part wrap(Role role, Part part, SecretGraph::Path path = {}) {
    const Part outer = graph_.add();
    graph_.link(outer, role, part, std::move(path));
    return outer;
  }

  void mark(Part part, Context& context) {
    graph_.mark(part);
    context.has_marks = true;
  }

  /// Returns a part for the keys of a collection. A set or a list is its own keys.
  Part keys_of(Part collection) { return wrap(Role::source, collection, {SecretGraph::own_keys}); }

  /// Adds a string, and notes whether it has a password.
  Part add_literal(std::string_view text, Context& context, SyntaxIndex index = no_node) {
    const Part part = graph_.add_text(text, /*is_whole=*/true);
    if (!text.empty()) context.literals.push_back({part, index});
    add_lines(part, text, index, context);
    guess_manifest(part, text, context);
    const bool is_json = trimmed(text).find_first_of("{[") == 0;
    if (is_json) {
      for (const std::string_view member : strings_under_credentials(text))
        add_suspect(member, index, context);
    }
    if (!has_password(text)) return part;
    add_password({}, index, context);
    for (const std::string_view password : passwords_in(text)) {
      add_password(password, index, context);
      // A report shows the members of JSON as values, so even a weak one counts in its block.
      if (is_json) add_suspect(password, index, context);
    }
    for (const std::string_view suspect : PasswordSettings::suspected_in(text))
      if (!SecretFilter::is_weak(suspect)) add_suspect(suspect, index, context);
    context.has_marks = true;
    graph_.note_login(part);
    return part;
  }

  /// Adds a number, or a text that is only a part of a string. A short one is no sign of a copy.
  Part add_piece(std::string_view text, SyntaxIndex index, Context& context) {
    const bool is_long = text.size() >= SecretFilter::shortest_part;
    const Part part = graph_.add_text(is_long ? text : "", /*is_whole=*/false);
    if (!text.empty()) context.literals.push_back({part, index});
    return part;
  }

  /// What the object or block around a member says about it.
  struct Holder {
    /// The argument, key or block type.
    std::string_view name{};
    /// Whether another member names a credential, as in `{ name = "API_KEY", value = "x" }`.
    bool is_credential_pair = false;
    /// Whether it has `kind = "Secret"`.
    bool is_kubernetes_secret = false;
  };

  /// Links a member to its object, and marks it if it is a credential.
  void add_member(Part object, std::string_view key, Part value, const Holder& holder,
                  Context& context) {
    graph_.link(object, Role::member, value, {std::string(key)});
    mark_environment(key, value, context);
    guess_by_name(key, value, context);
    if (holder.is_kubernetes_secret && (key == "data" || key == "stringData"))
      graph_.guess(value, Copies::shown);
    if (!is_among(harmless_members_of(holder.name), key) &&
        (is_pair_value(key) ? holder.is_credential_pair : is_credential(key, context.scope)))
      mark(value, context);
  }

  void guess_by_name(std::string_view name, Part value, const Context& context) {
    if (name.starts_with("sensitive_")) graph_.guess(value);
    if (grammar::has_word(context.guessed_names, name)) graph_.guess(value, context.guessed_copies);
  }

  /// Marks the `env` of a login command, if `value` is one.
  void mark_environment(std::string_view name, Part value, const Context& context) {
    if (name == "exec" && context.scope != CredentialScope::anywhere)
      graph_.mark(wrap(Role::source, value, {"env"}));
  }

  Part add(const SyntaxNode& node, Context& context) {
    switch (node.kind()) {
      case SyntaxKind::text:
        return add_literal(node.text(), context, node.index());
      case SyntaxKind::number:
        return add_piece(node.text(), node.index(), context);
      case SyntaxKind::reference:
        return with_steps(add_reference(node, context), node, context);
      case SyntaxKind::postfix:
        return with_steps(
            wrap(Role::source, add(*node.begin(), context), path_of(++node.begin(), node.end())),
            node, context);
      case SyntaxKind::call:
        return add_call(node, context);
      case SyntaxKind::object:
        return add_object(node, context);
      case SyntaxKind::template_text:
        return add_concatenation(node, context);
      case SyntaxKind::for_tuple:
      case SyntaxKind::for_object:
      case SyntaxKind::template_for:
        return add_loop(node, context);
      default:
        return add_operation(node, context);
    }
  }

 private:
  /// In a resource, the name of the argument says whether a text is a manifest.
  void guess_manifest(Part part, std::string_view text, const Context& context) {
    if (context.is_shared && spells_secret_with_data(text)) graph_.guess(part, Copies::shown);
  }

  /// Lets the lines of a key or a certificate count as copies one by one.
  void add_lines(Part whole, std::string_view text, SyntaxIndex index, Context& context) {
    if (!text::without_newline(text).contains('\n')) return;
    for (const std::string_view padded : text::lines_of(text)) {
      const std::string_view line = trimmed(padded);
      if (line.size() >= SecretFilter::shortest_part && !line.contains(' '))
        graph_.link(whole, Role::operand, add_piece(line, index, context));
    }
  }

  /// Notes that the string at `index` has a password. Without a text, it only notes that.
  void add_password(std::string_view password, SyntaxIndex index, Context& context) {
    const auto add_form = [&](std::string_view form) {
      const bool is_telling =
          form.size() >= SecretFilter::shortest_part && !SecretFilter::is_weak(form);
      context.passwords.push_back(
          {graph_.add_text(is_telling ? form : "", /*is_whole=*/true), index});
      graph_.mark(context.passwords.back().part);
    };
    if (password.empty()) add_form({});
    for_each_form(password, add_form);
  }

  /// Adds a part of the string at `index` that only a report hides, with its copies in the block.
  void add_suspect(std::string_view text, SyntaxIndex index, Context& context) {
    for_each_form(text, [&](std::string_view form) {
      context.passwords.push_back({graph_.add_text(form, /*is_whole=*/false), index});
      graph_.guess(context.passwords.back().part);
    });
  }

  static std::string key_of(const SyntaxNode& key) {
    return key.kind() == SyntaxKind::text ? std::string(key.text()) : SecretGraph::any_key;
  }

  static SecretGraph::Path path_of(SyntaxNode::Iterator at, SyntaxNode::Iterator end) {
    SecretGraph::Path path;
    for (; at != end; ++at) {
      const SyntaxNode step = *at;
      if (step.kind() == SyntaxKind::attribute) path.emplace_back(step.text());
      if (step.kind() == SyntaxKind::index && (*step.begin()).kind() != SyntaxKind::number)
        path.push_back(key_of(*step.begin()));
    }
    return path;
  }

  /// Adds the indexes among the steps of `node` to the selectors, and returns `part`.
  Part with_steps(Part part, const SyntaxNode& node, Context& context) {
    if (context.selectors == nullptr) return part;
    bool is_credential = false;
    for (const SyntaxNode step : node) {
      if (step.kind() == SyntaxKind::index)
        context.selectors->indexes.push_back(add(*step.begin(), context));
      is_credential = step.kind() == SyntaxKind::attribute && names_credential(step.text());
    }
    // The member may come from a default in a type, which the graph does not follow.
    if (is_credential) graph_.mark(part);
    return part;
  }

  void add_selector(const SyntaxNode& node, Context& context) {
    if (context.selectors != nullptr) context.selectors->others.push_back(add(node, context));
  }

  void add_key(Part object, const SyntaxNode& key, Context& context) {
    if (context.selectors != nullptr && key.kind() != SyntaxKind::text)
      graph_.link(object, Role::member, add(key, context), {SecretGraph::own_keys});
  }

  Part add_reference(const SyntaxNode& node, Context& context) {
    for (std::size_t i = context.names.size(); i-- > 0;)
      if (context.names[i].first == node.text())
        return wrap(Role::source, context.names[i].second, path_of(node.begin(), node.end()));
    // A lone word, unless it is a type, is a string that has lost its quotes.
    if (node.empty())
      return add_piece(grammar::has_word("any bool number string", node.text()) ? "" : node.text(),
                       node.index(), context);
    std::string address(node.text());
    SyntaxNode::Iterator step = node.begin();
    const bool has_mode =
        address == grammar::data_block.name || address == grammar::ephemeral_block.name;
    for (int labels = has_mode ? 2 : 1; labels != 0 && step != node.end(); --labels, ++step)
      address.append(".").append((*step).text());
    const bool reads_output = node.text() == grammar::module_block.name && step != node.end() &&
                              (*step).kind() == SyntaxKind::attribute;
    Part block = reads_output ? outputs_ : named(address);
    if (has_mode && (*node.begin()).text() == remote_state_type) {
      // The state may be that of another root in the folder, and its reader may have keys.
      const std::string name(remote_state_outputs);
      block = wrap(Role::member, outputs_, {name});
      graph_.link(block, Role::member, wrap(Role::member, outputs_, {name}),
                  {SecretGraph::any_key});
    }
    return wrap(Role::source, block, path_of(step, node.end()));
  }

  /// Adds a tuple, a conditional or an operator. A condition only chooses, so it does not flow on.
  Part add_operation(SyntaxNode node, Context& context) {
    const Part part = graph_.add();
    // A chain such as `a || b || c` may be too long to recurse.
    for (; node.kind() == SyntaxKind::binary && (*node.begin()).kind() == SyntaxKind::binary;
         node = *node.begin())
      graph_.link(part, Role::operand, add(*++node.begin(), context));
    bool is_condition =
        node.kind() == SyntaxKind::conditional || node.kind() == SyntaxKind::template_if;
    bool follows_flag = false;
    for (const SyntaxNode child : node) {
      const Part own = add(child, context);
      if (follows_flag) mark(own, context);
      follows_flag = node.kind() == SyntaxKind::tuple && child.kind() == SyntaxKind::text &&
                     is_credential_flag(child.text(), context.scope);
      if (is_condition && context.selectors != nullptr) context.selectors->others.push_back(own);
      if (!std::exchange(is_condition, false))
        graph_.link(part, node.kind() == SyntaxKind::tuple ? Role::element : Role::source, own);
    }
    return part;
  }

  Part add_object(const SyntaxNode& node, Context& context) {
    const Part part = graph_.add();
    if (!node.empty()) context.objects.push_back({part, node.index()});
    Holder holder;
    for (SyntaxNode::Iterator at = node.begin(); at != node.end(); ++at) {
      const std::string key = key_of(*at);
      const SyntaxNode value = *++at;
      if (key == "kind" && value.text() == "Secret") holder.is_kubernetes_secret = true;
      if (!is_pair_label(key)) continue;
      std::string_view ending = value.text();
      if (value.kind() == SyntaxKind::template_text)
        for (const SyntaxNode piece : value) ending = piece.text();
      if (names_credential(ending, context.scope)) holder.is_credential_pair = true;
    }
    for (SyntaxNode::Iterator at = node.begin(); at != node.end(); ++at) {
      const std::string key = key_of(*at);
      add_key(part, *at, context);
      add_member(part, key, add(*++at, context), holder, context);
    }
    return part;
  }

  Part add_loop(const SyntaxNode& node, Context& context) {
    SyntaxNode::Iterator at = node.begin();
    while ((*at).kind() == SyntaxKind::name) ++at;
    const Part collection = add(*at, context);
    const std::size_t outer = context.names.size();
    for (SyntaxNode::Iterator name = node.begin(); name != at; ++name)
      context.names.push_back({(*name).text(), graph_.add()});
    graph_.link(context.names.back().second, Role::source, collection, {SecretGraph::any_key});
    const bool has_keys = node.kind() == SyntaxKind::for_object;
    if (context.selectors != nullptr && context.names.size() == outer + 2)
      graph_.link(context.names[outer].second, Role::source, keys_of(collection));
    const Part part = graph_.add();
    if (has_keys) add_key(part, *++at, context);
    const Part value = add(*++at, context);
    graph_.link(part, has_keys ? Role::member : Role::element, value, {SecretGraph::any_key});
    if (++at != node.end()) add_selector(*at, context);
    while (context.names.size() != outer) context.names.pop_back();
    return part;
  }

  /// Adds the pieces of a string, and marks those that stand where a password does. So
  /// `"pg://app:${local.a}@${local.b}"` marks only `local.a`.
  Part add_concatenation(const SyntaxNode& pieces, Context& context) {
    const Part part = graph_.add();
    std::string text;
    // For each character, the expression that yields it, or else the whole string.
    PlainArray<Part> owners;
    for (const SyntaxNode piece : pieces) {
      const bool is_text = piece.kind() == SyntaxKind::text;
      const Part own =
          is_text ? add_piece(piece.text(), piece.index(), context) : add(piece, context);
      graph_.link(part, Role::operand, own);
      text += is_text ? piece.text() : "x";
      while (owners.size() < text.size()) owners.push_back(is_text ? part : own);
    }
    guess_manifest(part, text, context);
    for (const std::string_view password : passwords_in(text)) {
      std::size_t literal_size = 0;
      for (const char& c : password) {
        const Part owner = owners[static_cast<std::size_t>(&c - text.data())];
        if (owner != part) graph_.mark(owner);
        if (owner == part) ++literal_size;
        context.has_marks = true;
      }
      if (password != "x") graph_.note_login(part);
      if (literal_size == 0) continue;
      add_password({}, pieces.index(), context);
      if (literal_size == password.size()) add_password(password, pieces.index(), context);
    }
    return part;
  }

  Part add_call(const SyntaxNode& call, Context& context) {
    const std::string_view name = call.text();
    const bool has_selectors = context.selectors != nullptr;
    if (has_selectors && (name == "keys" || name == "length") && !call.empty())
      return keys_of(add(*call.begin(), context));
    const Part part = graph_.add();
    if (grammar::has_word("format formatlist replace", name)) graph_.note_filler(part);
    // One secret file must not hide the errors about all other files.
    if (!has_selectors && grammar::has_word("file filebase64 templatefile", name))
      graph_.link(part, Role::operand, files_);
    const bool keeps_members = grammar::has_word(
        "coalesce concat flatten merge nonsensitive one tolist tomap toset try", name);
    SyntaxNode::Iterator at = call.begin();
    if (name == "lookup" && !call.empty() && ++call.begin() != call.end()) {
      const Part map = add(*at, context);
      graph_.link(part, Role::source, map, {key_of(*++at)});
      add_selector(*at, context);
      ++at;
    }
    for (; at != call.end(); ++at) {
      const bool is_joined = name == "join" && (*at).kind() == SyntaxKind::tuple;
      graph_.link(part, keeps_members ? Role::source : Role::operand,
                  is_joined ? add_concatenation(*at, context) : add(*at, context));
    }
    if (name == "sensitive" || (grammar::has_word("templatefile templatestring", name) &&
                                !call.empty() && context.is_secret_template != nullptr &&
                                (*context.is_secret_template)(path_in_module(*call.begin()))))
      mark(part, context);
    return part;
  }

  /// Returns `a.tpl` for `"a.tpl"`, `/a.tpl` for `"${path.module}/a.tpl"`, and otherwise nothing.
  static std::string path_in_module(const SyntaxNode& node) {
    if (node.kind() != SyntaxKind::template_text)
      return std::string(node.kind() == SyntaxKind::text ? node.text() : "");
    std::string path;
    for (const SyntaxNode piece : node) {
      if (piece.kind() == SyntaxKind::text)
        path += piece.text();
      else if (piece.text() != "path")
        return {};
    }
    return path;
  }

  /// Returns `names_credential`. Most blocks repeat the same few keys, so it remembers the answers.
  bool is_credential(std::string_view key, CredentialScope scope) {
    if (scope != CredentialScope::anywhere) return names_credential(key, scope);
    if (const auto known = credentials_.find(key); known != credentials_.end())
      return known->second;
    return credentials_[key] = names_credential(key);
  }

  SecretGraph& graph_;
  LeanMap<std::string, bool> credentials_{};
  LeanMap<std::string, Part> addresses_{};
  Part files_;
  Part outputs_;
};

}  // namespace tfpp::detail
