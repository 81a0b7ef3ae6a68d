// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/grammar/built_ins.hpp>
#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/document/model/generated_content.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/language/grammar/provider_habits.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>
#include <tfpp/impl/meaning/secrets/guessed_secrets.hpp>
#include <tfpp/impl/meaning/secrets/secret_expressions.hpp>
#include <tfpp/impl/meaning/secrets/secret_nodes.hpp>
#include <tfpp/impl/meaning/secrets/sensitive_arguments.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the secrets of some documents in one pass; docs/reference/redaction.md states the rule. A
/// name such as `var.password` counts in all the documents, whichever module each belongs to.
///
///     Secrets secrets;
///     const Secrets::Candidates own = secrets.add(main_file);
///     secrets.add(other_file);
///     secrets.among(own).are_in(block.node())
class Secrets {
 public:
  /// A value or a comment of a document, which is secret if `part` is.
  struct Candidate {
    NodeRef node;
    SecretGraph::Part part;
    /// The top-level block around it, or null in a file of values.
    BlockRef block;
    bool is_comment;
    /// For a comment, the innermost block around it.
    BlockRef body{};
    /// Whether this stands only for the passwords in a text.
    bool is_for_passwords = false;
    /// The literal or object that this stands for, if the node is an expression.
    SyntaxIndex piece = no_node;
    bool is_object_piece = false;
  };
  /// They are valid as long as their document is. This object does not refer to the document.
  using Candidates = PlainArray<Candidate>;

  /// What a value or a key is computed from.
  struct Trace {
    SecretGraph::Part result = 0;
    SecretExpressions::Selectors selectors{};
  };
  using TraceSink = FunctionRef<void(NodeRef, const Trace&)>;

  /// @param keeps_strings Whether `strings` will be called.
  explicit Secrets(bool keeps_strings = false) : keeps_strings_(keeps_strings) {
    graph_.mark(always_);
  }
  /// @param traces Is called for each value. It must outlive this object.
  explicit Secrets(const TraceSink* traces) : Secrets() { traces_ = traces; }
  Secrets(const Secrets&) = delete;
  Secrets& operator=(const Secrets&) = delete;

  /// @param schemas If null, those that the document was loaded or conformed with.
  Candidates add(const Document& document, const SensitiveArguments* schemas = nullptr,
                 const SecretExpressions::TemplateTest* is_secret_template = nullptr) {
    const Source& source = DocumentAccess::source(document);
    if (schemas == nullptr) schemas = SensitiveArguments::of(source);
    for (const BlockView& block : document.blocks()) {
      start_block(block.node(), is_secret_template);
      if (schemas != nullptr)
        schemas->for_each_in(block,
                             [&](const ValueReader& value) { sensitive_.insert(value.node()); });
      context_.guessed_names = usually_sensitive_names(block);
      if (may_store_secret(block) && (schemas == nullptr || !schemas->has_schema(block)))
        stored_ = stored_in(block.address());
      add_block(block);
      // A declaration that has not loaded whole may have lost its flag.
      if (block.row() == grammar::variable_block && !source.has_errors)
        declared_.insert(block.address());
      finish_block();
    }
    start_block({}, nullptr);
    for (const ArgumentView& value : DocumentAccess::header(document).arguments())
      add_candidate(value.value.node(), add_input(value, /*is_declared_here=*/true));
    for (const CommentRef comment : document.header().items().comments()) add_comment(comment);
    document.tree().for_each(
        [&](std::size_t at) { add_comment(document.tape().cursor<ItemRef>(at)); },
        [](std::uint32_t /*entry*/) {});
    if (holds_values(document.kind())) graph_.mark(comments_);
    finish_block();
    return std::exchange(candidates_, {});
  }

  /// Adds a value that a program gives to a variable.
  void add_given(const ArgumentView& value) {
    start_block({}, nullptr);
    add_input(value, /*is_declared_here=*/false);
    candidates_ = {};
  }

  [[nodiscard]] const SecretGraph& graph() const noexcept { return graph_; }

  /// Makes the values secret that files and calls of local modules give to undeclared variables.
  /// Their declarations may be sensitive. Call it once all modules within reach are added.
  void hide_undeclared_inputs() {
    for (const std::string& address : inputs_)
      if (!declared_.contains(address)) graph_.mark(expressions_.named(address));
    inputs_.clear();
  }

  /// Says that a report may print all of this block. If the block has no schema, and its type
  /// suggests that it stores a secret, all its values are then guessed to be secret.
  void expect_whole_block(const std::string& address) { graph_.guess(stored_in(address)); }

  /// Adds the candidates that are secret to `found`.
  [[nodiscard]] SecretNodes among(const Candidates& candidates, SecretNodes found = {},
                                  SecretGraph::Marks marks = SecretGraph::Marks::certain) const {
    for (const Candidate& one : candidates) {
      // One secret member does not make the keys of its object secret, and neither does a guess.
      const bool is_compound =
          one.is_object_piece || (!one.is_comment && one.node.as_value().is_compound());
      if (!(is_compound ? graph_.is_secret(one.part) : graph_.is_reached(one.part, marks)))
        continue;
      if (one.is_object_piece) {
        found.pieces.emplace(one.node, one.piece);
      } else if (!one.is_for_passwords) {
        found.hide_wholly(one.node, one.piece);
      } else if (found.nodes.insert(one.node).second) {
        found.with_password.insert(one.node);
      }
    }
    for (const Candidate& one : candidates) {
      if (!one.is_comment || (!found.nodes.contains(one.node) && !found.are_in(one.body))) continue;
      add_secret_comment(one.node, found);
      found.commented.insert(one.block ? BlockView(one.block).address() : std::string());
    }
    return found;
  }

  /// Returns the strings that are secret as a whole. They are valid until the next `add`.
  [[nodiscard]] std::vector<std::string_view> strings() const {
    std::vector<std::string_view> out;
    for (const auto& [part, text] : strings_)
      if (graph_.is_reached(part)) out.emplace_back(text);
    return out;
  }

  /// Returns whether any block marks a value, even one that is not a literal.
  [[nodiscard]] bool has_marks() const { return graph_.is_secret(quoting_comments_); }
  /// Returns whether a data file flows into a secret, as in `token = file("token.txt")`.
  [[nodiscard]] bool has_secret_file() const { return graph_.is_reached(expressions_.files()); }
  [[nodiscard]] bool has_secret_variable(std::string_view name) const {
    const auto found = expressions_.addresses().find(joined({"var.", name}));
    return found != expressions_.addresses().end() && graph_.is_reached(found->second);
  }
  /// Returns whether a secret reads an undeclared local value. Any other may be meant, then.
  [[nodiscard]] bool lacks_local() const {
    for (const auto& [address, part] : expressions_.addresses())
      if (address.starts_with("local.") && graph_.is_reached(part) && !graph_.has_links(part))
        return true;
    return false;
  }

 private:
  using Part = SecretGraph::Part;
  using Role = SecretGraph::Role;

  static void add_secret_comment(NodeRef comment, SecretNodes& found) {
    found.nodes.insert(comment);
    CommentLines lines;
    if (comment.as_comment()) {
      lines.add_item(comment.as_comment());
    } else {
      lines.add_value(comment.as_value());
    }
    for (const CommentLines::Line& line : lines.lines()) {
      if (line.value) found.nodes.insert(line.value);
      if (!line.text.empty()) found.comment_lines.emplace(line.text);
    }
  }

  void start_block(BlockRef block, const SecretExpressions::TemplateTest* is_secret_template) {
    block_ = body_ = block;
    context_ = {.is_secret_template = is_secret_template,
                .strings = keeps_strings_ ? &strings_ : nullptr,
                .selectors = traces_ != nullptr ? &selectors_ : nullptr};
    comments_ = graph_.add();
    sensitive_.clear();
    stored_.reset();
  }

  /// Returns the part that leads to what a block stores, if its type suggests a secret.
  Part stored_in(const std::string& address) { return expressions_.named("stored in " + address); }

  /// Notes that the block may store this argument or nested block, and so all that flows into it.
  void link_stored(const BlockView& body, std::string_view name, Part value) {
    if (stored_ && body.node() == block_ && !describes_secret(name))
      graph_.link(*stored_, Role::operand, value);
  }

  void finish_block() {
    if (!context_.has_marks) return;
    graph_.mark(comments_);
    graph_.mark(quoting_comments_);
  }

  void add_candidate(NodeRef node, Part part) {
    candidates_.push_back({node, part, block_, false});
  }

  /// People comment out an old secret, or note it beside the new one.
  void add_comment(NodeRef comment) {
    const Part part = graph_.add();
    candidates_.push_back({comment, part, block_, true, body_});
    graph_.link(comments_, Role::operand, part);
    const CommentRef own = comment.as_comment();
    const ValueRef value = own ? own.value() : comment.as_value();
    const std::string_view text = !value ? own.own_text() : value.is_text() ? value.text() : "";
    const bool has_string = text.find('"', text.find_first_of("=[(")) != std::string_view::npos ||
                            trimmed(text).starts_with('"');
    if (has_string) graph_.link(quoting_comments_, Role::operand, part);
    if (has_string ? mentions_secret(text) : has_password(text)) graph_.mark(part);
  }

  /// Says that `value` is one of the values that `address` may have.
  Part define(const std::string& address, Part value) {
    const Part name = expressions_.named(address);
    graph_.link(name, Role::source, value);
    return name;
  }

  /// Adds a value for a variable, from a call, a test or a variable file.
  /// @param is_declared_here Whether the variable belongs to a module that tfpp should find.
  Part add_input(const ArgumentView& input, bool is_declared_here) {
    const Part value = add_value(input.name, input.value);
    define(joined({"var.", input.name}), value);
    if (is_declared_here) inputs_.insert(joined({"var.", input.name}));
    if (names_credential(input.name)) expressions_.mark(value, context_);
    expressions_.guess_by_name(input.name, value, context_);
    return value;
  }

  void add_block(const BlockView& block) {
    if (block.type() == grammar::provider_block.name) context_.scope = CredentialScope::provider;
    if (block.row() == grammar::terraform_block || block.label(0) == grammar::remote_state_type)
      context_.scope = CredentialScope::login;
    if (block.row() == grammar::variable_block || block.row() == grammar::output_block)
      return add_declaration(block);
    const Part self = graph_.add();
    context_.names.emplace_back("self", self);
    const Part body = add_body(block, "each");
    graph_.link(self, Role::source,
                block.row() == grammar::module_block ? expressions_.outputs() : body);
    if (block.label(0) == grammar::data_resource_type)
      graph_.link(
          self, Role::member,
          expressions_.wrap(Role::source, body, {std::string(grammar::data_resource_input)}),
          {std::string(grammar::data_resource_output)});
    if (block.row() == grammar::data_block && reads_local_file(block.label(0))) {
      graph_.link(self, Role::operand, expressions_.files());
      if (block.label(0).find("sensitive") != std::string_view::npos)
        graph_.mark(expressions_.files());
    }
    define(block.address(), expressions_.wrap(block.get("for_each") ? Role::member : Role::element,
                                              self, {SecretGraph::any_key}));
  }

  /// Adds a variable or an output.
  void add_declaration(const BlockView& block) {
    const bool is_output = block.row() == grammar::output_block;
    const Part body = add_body(block, {});
    const Part name = define(
        block.address(), expressions_.wrap(Role::source, body, {is_output ? "value" : "default"}));
    if (is_output)
      graph_.link(expressions_.outputs(), Role::member, name, {std::string(block.label(0))});
    const auto may_be_true = [](const ValueReader& flag) {
      return flag && !flag.is_null() && flag.try_as<bool>() != false &&
             flag.try_as<std::string>() != "false";
    };
    const bool is_flagged =
        may_be_true(block.get("sensitive")) || may_be_true(block.get("ephemeral"));
    if (is_flagged || names_credential(block.label(0))) expressions_.mark(name, context_);
    if (is_flagged && block.get("default")) add_candidate(block.get("default").node(), name);
    // A type may have defaults too, as in `object({ pin = optional(string, "1234") })`.
    if (const ValueReader type = block.get("type");
        type && (type.node().is_text() || type.node().is_expression())) {
      const Part defaults = add_parsed(type.node(), parse_expression(type.node().text()));
      if (graph_.is_secret(name)) graph_.mark(defaults);
    }
  }

  /// Lets `iterator.value` stand for the elements of a `for_each`, until the caller pops that name.
  void bind(std::string_view iterator, const ValueReader& for_each) {
    const Part collection = add_value({}, for_each);
    const Part element = expressions_.wrap(Role::source, collection, {SecretGraph::any_key});
    const Part pair = expressions_.wrap(Role::member, element, {"value"});
    if (traces_ != nullptr)
      graph_.link(pair, Role::member, expressions_.keys_of(collection), {"key"});
    context_.names.emplace_back(iterator, pair);
  }

  Part add_body(const BlockView& body, std::string_view iterator) {
    const Part part = graph_.add();
    const bool repeats =
        body.get("for_each") && grammar::find_argument(body.row(), "for_each") != nullptr;
    if (repeats) bind(iterator, body.get("for_each"));
    const bool is_call = body.row() == grammar::module_block;
    // Terraform rejects the source "..", but its author meant "../", so hide those inputs too.
    const bool is_local_call =
        is_call && is_local_source(joined({text_of(body.get("source")), "/"}));
    const SecretExpressions::Holder holder{
        body.type(), is_credential_pair([&](std::string_view label) { return body.get(label); })};
    for (const ArgumentView& argument : body.arguments()) {
      if (repeats && argument.name == "for_each") continue;
      if (is_call ? grammar::find_argument(body.row(), argument.name) == nullptr
                  : body.type() == "variables") {
        add_input(argument, is_local_call);
        continue;
      }
      const Part value = add_value(argument.name, argument.value);
      expressions_.add_member(part, argument.name, value, holder, context_);
      link_stored(body, argument.name, value);
      if (body.row() == grammar::locals_block) define(joined({"local.", argument.name}), value);
    }
    for (const BlockView& nested : body.blocks()) {
      const bool is_dynamic = nested.row() == grammar::dynamic_block;
      Part own = add_nested(nested, is_dynamic ? iterator_of(nested.node()) : "each");
      if (is_dynamic)
        own = expressions_.wrap(Role::source, own,
                                {std::string(grammar::dynamic_content_block.name)});
      const std::string type(is_dynamic ? nested.label(0) : nested.type());
      graph_.link(part, Role::member, expressions_.wrap(Role::element, own), {type});
      expressions_.mark_environment(type, own, context_);
      link_stored(body, type, own);
      // As in `secret { name = "db"  value = "x" }`.
      if (names_credential(type)) graph_.guess(expressions_.wrap(Role::source, own, {"value"}));
      if (names_credential_block(type, context_.scope)) expressions_.mark(own, context_);
    }
    for (const CommentRef comment : body.node().items().comments()) add_comment(comment);
    if (repeats) context_.names.pop_back();
    return part;
  }

  /// Adds a nested block. A secret outside it does not hide its comments.
  Part add_nested(const BlockView& nested, std::string_view iterator) {
    const BlockRef outer = std::exchange(body_, nested.node());
    const Part outer_comments = std::exchange(comments_, graph_.add());
    const bool had_marks = std::exchange(context_.has_marks, false);
    const Part part = add_body(nested, iterator);
    finish_block();
    body_ = outer;
    comments_ = outer_comments;
    context_.has_marks |= had_marks;
    return part;
  }

  static std::string_view text_of(const ValueReader& value) noexcept {
    return value && value.node().is_text() ? value.node().text() : std::string_view();
  }

  /// @param member Returns a member of an object or a block by its name.
  template <class Member>
  [[nodiscard]] bool is_credential_pair(const Member& member) const {
    if (!member("value") && !member("Value")) return false;
    for (const std::string_view label : pair_labels) {
      // The source of a template ends as its result does.
      const ValueReader name = member(label);
      if (name && names_credential(name.node().is_template() ? name.node().text() : text_of(name),
                                   context_.scope))
        return true;
    }
    return false;
  }

  /// @param name The argument or key that has the value.
  Part add_value(std::string_view name, const ValueReader& value) {
    const Part part = value.node().is_compound() ? add_compound(name, value) : add_scalar(value);
    if (sensitive_.contains(value.node())) expressions_.mark(part, context_);
    if (traces_ != nullptr) (*traces_)(value.node(), Trace{part, std::exchange(selectors_, {})});
    return part;
  }

  Part add_compound(std::string_view name, const ValueReader& value) {
    const Part part = graph_.add();
    bool follows_flag = false;
    for (const ValueReader element : value) {
      const Part own = add_value(name, element);
      graph_.link(part, Role::element, own);
      if (std::exchange(follows_flag, is_credential_flag(text_of(element), context_.scope)))
        expressions_.mark(own, context_);
    }
    if (!value.is_object() || value.empty()) return part;
    add_candidate(value.node(), part);
    // JSON that was loaded without schemas stores a nested `dynamic` block as an object.
    const bool repeats = value["for_each"] && value[grammar::dynamic_content_block.name];
    if (repeats) bind(iterator_of(value.node(), name), value["for_each"]);
    const SecretExpressions::Holder holder{
        name, is_credential_pair([&](std::string_view label) { return value[label]; })};
    for (const ObjectMember& member : value.members()) {
      if (member.name == comment_property) add_comment(member.value.node());
      if (repeats && member.name == "for_each") continue;
      expressions_.add_member(part, member.key.is_expr() ? SecretGraph::any_key : member.name,
                              add_value(member.name, member.value), holder, context_);
      if (traces_ != nullptr && member.key.is_expr())
        graph_.link(part, Role::member, add_value({}, member.key), {SecretGraph::own_keys});
      if (has_password(member.name)) expressions_.mark(part, context_);
    }
    if (repeats) context_.names.pop_back();
    return part;
  }

  Part add_scalar(const ValueReader& value) {
    const ValueRef node = value.node();
    if (value.is_expr())
      return add_parsed(node, node.is_text() || node.is_template() ? parse_template(node.text())
                                                                   : parse_expression(node.text()));
    return with_literals(node, /*is_text=*/true,
                         expressions_.add_literal(
                             value.kind() == ValueKind::number ? "0" : text_of(value), context_));
  }

  Part add_parsed(ValueRef node, const ParsedSyntax& parsed) {
    if (!parsed.ok() && mentions_secret(node.text())) add_candidate(node, always_);
    if (!parsed.ok())
      return with_literals(node, /*is_text=*/false,
                           expressions_.add_literal(node.text(), context_));
    const SyntaxNode root = parsed.tree().root();
    const bool is_text =
        root.kind() == SyntaxKind::text || root.kind() == SyntaxKind::template_text;
    return with_literals(node, is_text, expressions_.add(root, context_));
  }

  /// Notes that the literals since the last call are written in `node`, and returns `part`.
  /// `JsonSecrets` relies on the order of the candidates: passwords first, then literals as
  /// written.
  /// @param is_text Whether its lines are those of its value, so that they can be hidden singly.
  Part with_literals(ValueRef node, bool is_text, Part part) {
    for (const SyntaxIndex index : context_.passwords)
      candidates_.push_back({node, always_, block_, false, {}, is_text, index});
    for (const SecretExpressions::Piece& literal : context_.literals) {
      candidates_.push_back({node, literal.part, block_, false, {}, false, literal.index});
      if (stored_) graph_.link(*stored_, Role::operand, literal.part);
    }
    for (const SecretExpressions::Piece& object : context_.objects)
      candidates_.push_back({node, object.part, block_, false, {}, false, object.index, true});
    context_.passwords.clear();
    context_.literals.clear();
    context_.objects.clear();
    return part;
  }

  bool keeps_strings_;
  std::vector<std::pair<Part, std::string>> strings_{};
  SecretGraph graph_{};
  SecretExpressions expressions_{graph_};
  /// A part that is secret from the start.
  Part always_ = graph_.add();
  /// Leads to the comments that look like code with a string, such as `# pin = "1234"`.
  Part quoting_comments_ = graph_.add();
  /// The addresses of the declared variables, and of those that get a value and should be declared.
  std::set<std::string> declared_{};
  std::set<std::string> inputs_{};

  // The document and the top-level block that `add` is reading.
  Candidates candidates_{};
  BlockRef block_{};
  /// That block, or the nested one that is being read.
  BlockRef body_{};
  SecretExpressions::Context context_{};
  /// Leads to the comments of `body_`.
  Part comments_ = 0;
  /// The values of the block that its schema calls sensitive.
  std::set<NodeRef> sensitive_{};
  /// See `stored_in`. It is empty for other blocks.
  std::optional<Part> stored_{};
  /// May be null.
  const TraceSink* traces_ = nullptr;
  /// Those of the value that is being read.
  SecretExpressions::Selectors selectors_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
