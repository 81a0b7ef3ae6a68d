// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/compare/secrets/guessed_secrets.hpp>
#include <tfpp/impl/compare/secrets/secret_comments.hpp>
#include <tfpp/impl/compare/secrets/secret_expressions.hpp>
#include <tfpp/impl/document/model/generated_content.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/language/grammar/provider_habits.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>
#include <tfpp/impl/load/schema/sensitive_arguments.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Parses a string or an expression. The indexes in `SecretNodes::pieces` are those of this tree.
inline ParsedSyntax parse_for_secrets(ValueRef node) {
  const bool is_template = node.is_text() || node.is_template();
  return is_template ? parse_template(node.text()) : parse_expression(node.text());
}

/// What besides its own text may make the values of a document secret.
struct SecretSources {
  /// See `SecretExpressions::TemplateTest`. It may be empty.
  std::function<bool(const std::string&)> is_secret_template{};
  /// If null, those that the document was loaded or conformed with.
  const SensitiveArguments* schemas = nullptr;
  /// Whether the guesses for blocks without a schema also apply to those that have one.
  bool keeps_guesses = false;
  /// Takes the source of a module that is not local, and the name of an input. It may be empty.
  /// It returns nothing if the input must be hidden because the module cannot be read.
  std::function<std::optional<bool>(std::string_view, std::string_view)> is_secret_input{};
};

/// Puts documents into a `SecretGraph`, and marks the secrets; see docs/reference/reports.md. A
/// name such as `var.password` counts in all the documents, whichever module each belongs to. Other
/// code asks `SecretIndex`.
class SecretWalk {
 public:
  /// A value of a document, which is secret if `part` is.
  struct Candidate {
    enum class Kind : std::uint8_t {
      literal,
      /// An object inside an expression.
      object,
      /// A password in a text whose lines can be hidden singly.
      password,
    };

    NodeRef node{};
    SecretGraph::Part part = 0;
    Kind kind = Kind::literal;
    /// The literal or object that this stands for, if the node is an expression.
    SyntaxIndex piece = no_node;
  };

  /// What a document may have to hide. It is valid as long as the document is.
  struct Candidates {
    struct Range {
      std::size_t begin = 0;
      std::size_t end = 0;
      /// False if more than the block's own text has decided its candidates, or if it has comments.
      bool may_be_shared = false;
    };

    const Document* document = nullptr;
    PlainArray<Candidate> values{};
    LeanVector<SecretComments::Comment> comments{};
    /// The `values` of each block, by its entry in the document.
    PlainArray<Range> of_block{};
  };

  /// What a value or a key is computed from.
  struct Trace {
    SecretGraph::Part result = 0;
    SecretExpressions::Selectors selectors{};
  };
  using TraceSink = std::function<void(NodeRef, const Trace&)>;

  /// @param traces If not null, it is called for each value.
  explicit SecretWalk(TraceSink traces = nullptr) : traces_(std::move(traces)) {
    graph_.mark(always_);
  }
  SecretWalk(const SecretWalk&) = delete;
  SecretWalk& operator=(const SecretWalk&) = delete;

  /// @param earlier The result for another version of the file, or null. Blocks that have not
  ///   changed share its parts, and are not read again.
  Candidates add(const Document& document, const SecretSources& sources,
                 const Candidates* earlier = nullptr) {
    candidates_.document = &document;
    candidates_.of_block = {tree_of(document).entries().size(), Candidates::Range{}};
    const SecretExpressions::TemplateTest test(sources.is_secret_template);
    const Source& source = DocumentAccess::source(document);
    const SensitiveArguments* const schemas =
        sources.schemas != nullptr ? sources.schemas : SensitiveArguments::of(source);
    for (const BlockView& block : document.blocks()) {
      start_block(node_of(block), sources.is_secret_template ? &test : nullptr);
      if (schemas != nullptr)
        schemas->for_each_in(
            block, [&](const ValueReader& value) { sensitive_[node_of(value)] = Copies::hidden; });
      if (block.label(0) == data_resource_type)
        if (const ValueReader kept = block.static_block("store").argument("input"); kept.exists())
          sensitive_[node_of(kept)] = Copies::hidden;
      if (block.row() == grammar::module_block && sources.is_secret_input) {
        for (const ArgumentView& input : block.arguments()) {
          if (grammar::find_argument(block.row(), input.name) != nullptr) continue;
          const std::optional<bool> is_secret =
              sources.is_secret_input(text_of(block.argument("source")), input.name);
          if (is_secret.value_or(true))
            sensitive_[node_of(input.value)] = is_secret ? Copies::hidden : Copies::shown;
          lacks_declaration_ = lacks_declaration_ || !is_secret;
        }
      }
      context_.guessed_names = usually_sensitive_names(block);
      if (may_store_secret(block) || grammar::has_word(context_.guessed_names, "manifest"))
        context_.guessed_copies = Copies::shown;
      stores_secret_ = may_store_secret(block) &&
                       (sources.keeps_guesses || schemas == nullptr || !schemas->has_schema(block));
      around_ = {.block = block_, .stores_secret = stores_secret_};
      add_or_share(block, earlier);
      // A declaration that has not loaded whole may have lost its flag.
      if (block.row() == grammar::variable_block && !source.has_errors)
        declared_.insert(block.address());
      has_marks_ = has_marks_ || context_.has_marks;
    }
    start_block({}, nullptr);
    SecretComments::Body file{.holds_values = holds_values(document.kind())};
    const bool is_backend = document.kind() == FileKind::backend;
    if (is_backend) context_.scope = CredentialScope::login;
    // A file such as backend.tfvars may set variables too.
    const bool has_inputs = !is_backend || file_kind(source.name) == FileKind::variables;
    for (const ArgumentView& value : DocumentAccess::header(document).arguments()) {
      const Part part = has_inputs ? add_input(value, /*is_declared_here=*/!is_backend)
                                   : add_value(value.name, value.value);
      if (is_backend) expressions_.add_member(graph_.add(), value.name, part, {}, context_);
      add_candidate(node_of(value.value), part);
      file.values.push_back(part);
    }
    has_marks_ = has_marks_ || context_.has_marks;
    LeanVector<NodeRef> run;
    for (const CommentRef comment : header_of(document).items().comments()) run.push_back(comment);
    add_comments(std::exchange(run, {}), file);
    tree_of(document).for_each(
        [&](std::size_t at) { run.push_back(tape_of(document).cursor<ItemRef>(at)); },
        [&](std::uint32_t /*entry*/) { add_comments(std::exchange(run, {}), file); });
    add_comments(run, file);
    return std::exchange(candidates_, {});
  }

  void add_given(const ArgumentView& value) {
    start_block({}, nullptr);
    add_input(value, /*is_declared_here=*/false);
    candidates_ = {};
  }

  /// Adds the passwords in a file that Terraform does not load, such as a script.
  void add_text(std::string_view text) {
    start_block({}, nullptr);
    expressions_.add_literal(text, context_);
  }

  [[nodiscard]] const SecretGraph& graph() const noexcept { return graph_; }

  /// Returns whether a reference yields a secret. Call it once all documents are added.
  [[nodiscard]] bool reads_secret(const SyntaxNode& reference, SecretGraph::Harmless& harmless) {
    std::string_view last;
    for (const SyntaxNode step : reference) last = step.text();
    SecretExpressions::Context context;
    return names_credential(last) || reference.text() == "random_password" ||
           graph_.has_secret_source(expressions_.add(reference, context), {}, harmless);
  }

  /// Makes the values secret that files and calls of local modules give to undeclared variables.
  /// Their declarations may be sensitive. Call it once all modules within reach are added.
  void hide_undeclared_inputs() {
    for (const std::string& address : std::exchange(inputs_, {})) {
      if (declared_.contains(address)) continue;
      graph_.mark(expressions_.named(address), Copies::shown);
      lacks_declaration_ = true;
    }
  }
  /// Returns whether any input is secret because its declaration is missing.
  [[nodiscard]] bool lacks_declaration() const noexcept { return lacks_declaration_; }

  /// Returns whether any block marks a value, even one that is not a literal.
  [[nodiscard]] bool has_marks() const noexcept { return has_marks_; }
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
  using Copies = SecretGraph::Copies;

  /// A description is hidden where it is written, but not in its sources or its copies.
  enum class Stored : std::uint8_t { nothing, description, secret };

  void add_or_share(const BlockView& block, const Candidates* earlier) {
    const bool depends_only_on_text = sensitive_.empty() && !stores_secret_;
    if (depends_only_on_text && earlier != nullptr && share(*earlier)) return;
    const std::size_t begin = candidates_.values.size();
    add_block(block);
    const std::uint32_t entry = entry_in(*candidates_.document);
    if (depends_only_on_text && comments_.empty() && entry != BlockTree::none &&
        block_of(*candidates_.document, entry) == block_)
      candidates_.of_block[entry] = {begin, candidates_.values.size(), true};
    add_comments(std::exchange(comments_, {}), around_);
  }

  /// Returns the entry of the block that has the address of the current one.
  [[nodiscard]] std::uint32_t entry_in(const Document& document) const {
    if (block_.label_count() == 0) return BlockTree::none;
    return tree_of(document).find_equal(tape_of(document), block_);
  }

  /// If `earlier` has a copy of the current block, adds its candidates and returns true.
  bool share(const Candidates& earlier) {
    const std::uint32_t entry = entry_in(*earlier.document);
    if (entry == BlockTree::none) return false;
    const auto [begin, end, may_be_shared] = earlier.of_block[entry];
    const Items copy = block_of(*earlier.document, entry).items();
    if (!may_be_shared || !copy.is_copy_of(block_.items())) return false;
    for (std::size_t at = begin; at != end; ++at) {
      Candidate own = earlier.values[at];
      own.node = block_.items().counterpart(copy, own.node);
      candidates_.values.push_back(own);
    }
    return true;
  }

  void start_block(BlockRef block, const SecretExpressions::TemplateTest* is_secret_template) {
    block_ = block;
    context_ = {.is_secret_template = is_secret_template,
                .selectors = traces_ != nullptr ? &selectors_ : nullptr};
    sensitive_.clear();
    comments_.clear();
    stores_secret_ = false;
  }

  /// Adds an argument or a nested block. In a block whose type suggests a secret, each one is
  /// guessed to hold the secret, unless its name says that it only describes it.
  Part add_item(const BlockView& body, std::string_view name, FunctionRef<Part()> add) {
    if (!stores_secret_ || node_of(body) != block_ || is_public_in_secret(name)) return add();
    stored_ = describes_secret(body.label(0), name) ? Stored::description : Stored::secret;
    const Part part = add();
    if (std::exchange(stored_, Stored::nothing) == Stored::secret)
      graph_.guess(part, Copies::shown);
    return part;
  }

  void add_candidate(NodeRef node, Part part) { candidates_.values.push_back({node, part}); }

  /// No error quotes a comment, so the graph for errors has none.
  void add_comments(const LeanVector<NodeRef>& comments, const SecretComments::Body& body) {
    if (traces_ == nullptr && !comments.empty())
      SecretComments(graph_, expressions_, context_).add(comments, body, candidates_.comments);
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
    if (block.row() == grammar::terraform_block || block.label(0) == remote_state_type)
      context_.scope = CredentialScope::login;
    context_.is_shared =
        block.row() == grammar::locals_block || block.row() == grammar::variable_block;
    if (block.row() == grammar::variable_block || block.row() == grammar::output_block)
      return add_declaration(block);
    const Part self = graph_.add();
    context_.names.push_back({"self", self});
    const Part body = add_body(block, "each");
    graph_.link(self, Role::source,
                block.row() == grammar::module_block ? expressions_.outputs() : body);
    if (block.label(0) == data_resource_type)
      graph_.link(self, Role::member,
                  expressions_.wrap(Role::source, body, {std::string(data_resource_input)}),
                  {std::string(data_resource_output)});
    if (block.row() == grammar::data_block && reads_local_file(block.label(0))) {
      graph_.link(self, Role::operand, expressions_.files());
      if (block.label(0).contains("sensitive")) graph_.mark(expressions_.files());
    }
    define(block.address(),
           expressions_.wrap(block.argument("for_each").exists() ? Role::member : Role::element,
                             self, {SecretGraph::any_key}));
  }

  /// Adds a variable or an output.
  void add_declaration(const BlockView& block) {
    const bool is_output = block.row() == grammar::output_block;
    const Part body = add_body(block, {}, expressions_.named(block.address()));
    const Part name = define(
        block.address(), expressions_.wrap(Role::source, body, {is_output ? "value" : "default"}));
    if (is_output)
      graph_.link(expressions_.outputs(), Role::member, name, {std::string(block.label(0))});
    const auto may_be_true = [](const ValueReader& flag) {
      return flag.exists() && !flag.is_null() && flag.try_as<bool>() != false &&
             flag.try_as<std::string>() != "false";
    };
    const bool is_flagged =
        may_be_true(block.argument("sensitive")) || may_be_true(block.argument("ephemeral"));
    if (is_flagged || names_credential(block.label(0))) expressions_.mark(name, context_);
    if (is_flagged && block.argument("default").exists())
      add_candidate(node_of(block.argument("default")), name);
    // A type may have defaults too, as in `object({ pin = optional(string, "1234") })`.
    if (const ValueReader type = block.argument("type");
        type.exists() && (node_of(type).is_text() || node_of(type).is_expression())) {
      const Part defaults = add_parsed(node_of(type), parse_expression(node_of(type).text()));
      graph_.link(name, Role::operand, defaults);
    }
  }

  /// Lets `iterator.value` stand for the elements of a `for_each`, until the caller pops that name.
  void bind(std::string_view iterator, const ValueReader& for_each) {
    const Part collection = add_value({}, for_each);
    const Part element = expressions_.wrap(Role::source, collection, {SecretGraph::any_key});
    const Part pair = expressions_.wrap(Role::member, element, {"value"});
    if (traces_ != nullptr || stores_secret_)
      graph_.link(pair, Role::member, expressions_.keys_of(collection), {"key"});
    context_.names.push_back({iterator, pair});
  }

  /// @param declared The variable or the output that the body declares.
  Part add_body(const BlockView& body, std::string_view iterator,
                std::optional<Part> declared = std::nullopt) {
    const Part part = graph_.add();
    around_.values.push_back(declared.value_or(part));
    const bool repeats = body.argument("for_each").exists() &&
                         grammar::find_argument(body.row(), "for_each") != nullptr;
    if (repeats) bind(iterator, body.argument("for_each"));
    const bool is_call = body.row() == grammar::module_block;
    // Terraform rejects the source "..", but its author meant "../", so hide those inputs too.
    const bool is_local_call =
        is_call && is_local_source(joined({text_of(body.argument("source")), "/"}));
    const SecretExpressions::Holder holder{
        body.type(),
        is_credential_pair([&](std::string_view label) { return body.argument(label); })};
    for (const ArgumentView& argument : body.arguments()) {
      if (repeats && argument.name == "for_each") continue;
      const bool is_input = is_call ? grammar::find_argument(body.row(), argument.name) == nullptr
                                    : body.type() == "variables";
      const Part value = add_item(body, argument.name, [&] {
        return is_input ? add_input(argument, is_local_call)
                        : add_value(argument.name, argument.value);
      });
      around_.values.push_back(value);
      if (is_input) continue;
      expressions_.add_member(part, argument.name, value, holder, context_);
      if (body.row() == grammar::locals_block) define(joined({"local.", argument.name}), value);
    }
    for (const BlockView& nested : body.blocks()) {
      const bool is_dynamic = nested.row() == grammar::dynamic_block;
      const std::string type(is_dynamic ? nested.label(0) : nested.type());
      Part own = add_item(body, type, [&] {
        return add_body(nested, is_dynamic ? iterator_of(node_of(nested)) : "each");
      });
      if (is_dynamic)
        own = expressions_.wrap(Role::source, own,
                                {std::string(grammar::dynamic_content_block.name)});
      graph_.link(part, Role::member, expressions_.wrap(Role::element, own), {type});
      expressions_.mark_environment(type, own, context_);
      // As in `secret { name = "db"  value = "x" }`.
      if (names_credential(type)) graph_.guess(expressions_.wrap(Role::source, own, {"value"}));
      if (names_credential_block(type, context_.scope)) expressions_.mark(own, context_);
    }
    for (const CommentRef comment : node_of(body).items().comments()) comments_.push_back(comment);
    if (repeats) context_.names.pop_back();
    return part;
  }

  static std::string_view text_of(const ValueReader& value) noexcept {
    return value.exists() && node_of(value).is_text() ? node_of(value).text() : std::string_view();
  }

  /// @param member Returns a member of an object or a block by its name.
  template <class Member>
  [[nodiscard]] bool is_credential_pair(const Member& member) const {
    if (!member("value").exists() && !member("Value").exists()) return false;
    for (const std::string_view label : pair_labels) {
      // The source of a template ends as its result does.
      const ValueReader name = member(label);
      if (name.exists() &&
          names_credential(node_of(name).is_template() ? node_of(name).text() : text_of(name),
                           context_.scope))
        return true;
    }
    return false;
  }

  /// @param name The argument or key that has the value.
  Part add_value(std::string_view name, const ValueReader& value) {
    const Part part = node_of(value).is_compound() ? add_compound(name, value) : add_scalar(value);
    if (const auto marked = sensitive_.find(node_of(value)); marked != sensitive_.end()) {
      graph_.mark(part, marked->second);
      context_.has_marks = true;
    }
    if (traces_ != nullptr) traces_(node_of(value), Trace{part, std::exchange(selectors_, {})});
    return part;
  }

  Part add_compound(std::string_view name, const ValueReader& value) {
    const Part part = graph_.add();
    bool follows_flag = false;
    for (const ValueReader element : if_literal(value)) {
      const Part own = add_value(name, element);
      graph_.link(part, Role::element, own);
      if (std::exchange(follows_flag, is_credential_flag(text_of(element), context_.scope)))
        expressions_.mark(own, context_);
    }
    if (!value.is_object() || value.empty()) return part;
    add_candidate(node_of(value), part);
    // JSON that was loaded without schemas stores a nested `dynamic` block as an object.
    const bool repeats =
        value["for_each"].exists() && value[grammar::dynamic_content_block.name].exists();
    if (repeats) bind(iterator_of(node_of(value), name), value["for_each"]);
    const SecretExpressions::Holder holder{
        name, is_credential_pair([&](std::string_view label) { return value[label]; }),
        text_of(value["kind"]) == "Secret"};
    for (const ObjectMember& member : value.members()) {
      if (member.name == comment_property) comments_.push_back(node_of(member.value));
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
    const ValueRef node = node_of(value);
    if (value.is_expr()) return add_parsed(node, parse_for_secrets(node));
    const bool is_number = value.kind() == ValueKind::number;
    return with_literals(node, /*is_text=*/true,
                         is_number ? expressions_.add_piece(node.text(), no_node, context_)
                                   : expressions_.add_literal(text_of(value), context_));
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
  /// @param is_text Whether its lines are those of its value, so that they can be hidden singly.
  Part with_literals(ValueRef node, bool is_text, Part part) {
    using Kind = Candidate::Kind;
    for (const auto& [password, index] : context_.passwords)
      candidates_.values.push_back(
          {node, password, is_text ? Kind::password : Kind::literal, index});
    for (const auto& [literal, index] : context_.literals) {
      candidates_.values.push_back(
          {node, stored_ == Stored::description ? always_ : literal, Kind::literal, index});
      // A condition does not flow into its result, but may compare with the secret.
      if (stored_ == Stored::secret) graph_.guess(literal, Copies::shown);
    }
    for (const auto& [object, index] : context_.objects)
      candidates_.values.push_back({node, object, Kind::object, index});
    context_.passwords.clear();
    context_.literals.clear();
    context_.objects.clear();
    return part;
  }

  SecretGraph graph_{};
  SecretExpressions expressions_{graph_};
  /// A part that is secret from the start.
  Part always_ = graph_.add();
  bool has_marks_ = false;
  bool lacks_declaration_ = false;
  /// The addresses of the declared variables, and of those that get a value and should be declared.
  LeanSet<std::string> declared_{};
  LeanSet<std::string> inputs_{};

  // The document and the top-level block that `add` is reading.
  Candidates candidates_{};
  BlockRef block_{};
  SecretExpressions::Context context_{};
  /// Its comments at any depth, also the `"//"` members in its values.
  LeanVector<NodeRef> comments_{};
  SecretComments::Body around_{};
  /// The values of the block that its schema or its module calls sensitive.
  LeanMap<NodeRef, Copies> sensitive_{};
  /// Whether the block's type suggests a secret, and what the current item may hold of that.
  bool stores_secret_ = false;
  Stored stored_ = Stored::nothing;
  /// May be null.
  TraceSink traces_;
  /// Those of the value that is being read.
  SecretExpressions::Selectors selectors_{};
};

}  // namespace tfpp::detail
