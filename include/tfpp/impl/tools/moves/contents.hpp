// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>
#include <tfpp/impl/tools/moves/folder_entries.hpp>
#include <tfpp/impl/tools/moves/root_version.hpp>
#include <tfpp/impl/tools/moves/single_generators.hpp>
#include <tfpp/impl/tools/moves/symbols.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Ignores the differences that type conversion removes.
/// @param may_be_blocks whether a list of one object is the same as that object
inline std::string text_of_value(const EvaluatedValue& value, bool may_be_blocks = false) {
  if (!value.has_content()) return value.is_null() ? "" : "?";
  if (value.kind() == EvaluatedKind::boolean) return value.as_bool() ? "true" : "false";
  if (value.kind() == EvaluatedKind::number) return value.as_number().text();
  if (value.kind() == EvaluatedKind::string) return value.as_string();
  const bool is_list = value.type().is_sequence();
  if (may_be_blocks && is_list && value.size() == 1 &&
      grammar::has_keys(value.elements()[0].kind()))
    return text_of_value(value.elements()[0], may_be_blocks);
  std::string out = is_list ? "[" : "{";
  for (std::size_t i = 0; i < value.size(); ++i) {
    if (!is_list && value.elements()[i].is_null()) continue;
    out += joined({is_list ? "" : std::string_view(value.key(i)), "\x03",
                   text_of_value(value.elements()[i], may_be_blocks), "\x04"});
  }
  return out + (is_list ? "]" : "}");
}

/// Calls `visit` with each innermost value of a description, after the keys that lead to it. The
/// key of an element is empty.
inline void for_each_leaf(
    std::string_view description,
    FunctionRef<void(const std::vector<std::string_view>&, std::string_view)> visit) {
  std::vector<std::string_view> keys;
  bool follows_key = false;
  for (std::size_t end = 0; (end = description.find_first_of("\x03\x04")) != std::string::npos;) {
    const bool is_key = description[end] == '\x03';
    // The first key of an object follows its brace.
    const std::size_t start = is_key && (description[0] == '{' || description[0] == '[') ? 1 : 0;
    const std::string_view text = description.substr(start, end - start);
    if (is_key) keys.push_back(text);
    if (!is_key && follows_key) visit(keys, text);
    if (!is_key && !keys.empty()) keys.pop_back();
    follows_key = is_key;
    description.remove_prefix(end + 1);
  }
}

/// A root module and those that it calls.
struct VersionFolders {
  explicit VersionFolders(const RootVersion& version)
      : root_module(version.module ? version.module
                                   : std::make_shared<const CheckedModule>(
                                         checked_module(*version.directory, version.target))),
        root_folders(*root_module, {}) {}

  std::shared_ptr<const CheckedModule> root_module;
  ModuleFolders root_folders;
};

/// Describes blocks independently of how they are written: variables, local values, module outputs
/// and `each` are replaced with their values, and everything else with a `ValueSymbol`.
class BlockContents : private VersionFolders, protected InstanceTree {
 protected:
  /// Fetches the files that an expression reads.
  class Scope final : public InstanceScope {
   public:
    Scope(BlockContents& tree, const Site& at) : InstanceScope(tree, at), contents_(tree) {}

    ReferencedValue value_of(const SyntaxNode& reference) override {
      if (site().owner != nullptr && !site().owner->list.is_known &&
          reference.text() == root_word(AddressKind::each) &&
          ReferenceSteps(reference)[1] == "value")
        return {contents_.any_element(*site().owner, ReferenceSteps(reference)[2]), 1};
      if (!is_workspace(reference) || contents_.workspace().empty())
        return InstanceScope::value_of(reference);
      contents_.reads_workspace_ = true;
      return {EvaluatedValue::string(contents_.workspace()), 1};
    }
    ReferencedFile file_at(std::string_view path) override {
      if (contents_.version_.fetch) contents_.version_.fetch(path);
      if (contents_.is_recorded() && is_unknown_in_digests(path)) return {};
      return InstanceScope::file_at(path);
    }
    std::optional<std::vector<DirectoryEntry>> files_in(std::string_view path) override {
      if (contents_.version_.fetch) contents_.version_.fetch(path);
      auto entries = InstanceScope::files_in(path);
      if (!entries || !contents_.is_recorded()) return entries;
      if (is_unknown_in_digests(path) && !path.starts_with(default_data_directory))
        return std::nullopt;
      for (DirectoryEntry& entry : *entries)
        if (entry.kind == ReferencedFile::Kind::file && is_unknown_in_digests(entry.name))
          entry.kind = ReferencedFile::Kind::unknown;
      return entries;
    }

   private:
    BlockContents& contents_;
  };

  explicit BlockContents(const RootVersion& root_version)
      : VersionFolders(root_version),
        InstanceTree(*root_module, root_folders, root_module->folder()),
        version_(root_version) {}

  [[nodiscard]] const RootVersion& version() const noexcept { return version_; }
  /// Returns the workspace that is assumed, or nothing if it may be any.
  [[nodiscard]] virtual std::string_view workspace() const noexcept = 0;
  /// Returns `each.value` in a block whose instances are unknown.
  /// @param member The only attribute of it that is read, or nothing.
  virtual EvaluatedValue any_element(BlockInstances& block, std::string_view member) = 0;
  /// Returns whether a description so far has needed that workspace.
  [[nodiscard]] bool reads_workspace() const noexcept { return reads_workspace_; }

  /// Returns whether `block` calls a module that can be read, in all its instances.
  static bool is_entered(const BlockInstances& block) noexcept {
    return block.called != nullptr && (block.children.empty() || block.children.back() != nullptr);
  }

  /// Returns `compute()`, which runs once for each block and topic; see `OnDemand`.
  template <class Compute>
  EvaluatedValue remembered(BlockInstances& block, std::string_view topic, const Compute& compute) {
    return once(block.collections[joined({" ", topic})], block.site(),
                [compute] { return Traced{compute()}; })
        .value;
  }

  /// Returns an object with the output `name`, or with all outputs if there is no such output.
  EvaluatedValue outputs_of(ModuleInstance& module, std::string_view name) {
    const BlockView only = module.facts.module.find(grammar::output_block.name, {name});
    std::vector<EvaluatedValue::Member> members;
    for (const BlockView& block : only ? std::vector{only} : module.facts.module.merged().outputs())
      members.push_back({std::string(block.label(0)), output(module, block).value});
    return EvaluatedValue::object(std::move(members));
  }

  /// Returns the body of a resource, a data source or a module call, with its providers.
  std::string content_of(const BlockView& block, Scope& scope) {
    std::string text = text_of_body(block, scope);
    if (block.row() != grammar::module_block) {
      const std::string_view named = text_in(block.argument("provider"));
      const std::string_view type = block.label(0);
      return text + provider_of(named.empty() ? type.substr(0, type.find('_')) : named, scope);
    }
    std::set<std::string> passed;
    for (const ObjectMember& member : if_literal(block.argument("providers")).members())
      passed.insert(joined({member.name, "=", provider_of(text_in(member.value), scope)}));
    for (const std::string& provider : passed) text += provider;
    return text;
  }

  /// Every value is known here: what cannot be computed becomes a symbol that describes it.
  virtual EvaluatedValue value_of(const ValueReader& value, Scope& scope) {
    if (!value.exists()) return EvaluatedValue::null();
    if (value.is_list() || value.is_object()) {
      const EvaluatedValue all =
          node_of(value).depth() > deepest_part ? EvaluatedValue() : collection_of(value, scope);
      return all.is_known() ? all : ValueSymbol::described(fingerprint(value.json()));
    }
    SymbolScope symbols(scope, cache_);
    symbols.apply_splats();
    EvaluatedArgument result = evaluate_value(value, symbols);
    if (!result.ok() && symbols.has_met_symbols()) {
      // A loop variable that is a symbol has no attributes, but the keys may still be known.
      SymbolScope unknowns(scope, cache_, /*hides_symbols=*/true);
      result = evaluate_value(value, unknowns);
    }
    if (!result.ok() || !result.value.is_known()) return described(value, symbols);
    if (!result.value.is_wholly_known())
      result.value = completed(result.value, text_of_value(described(value, symbols)));
    // These functions hide the errors that come from a symbol's being a string.
    if (symbols.has_met_symbols() && !has_mark(deep_marks_of(result.value), ValueSymbol::mark) &&
        (text_in(value).contains("try(") || text_in(value).contains("can(")))
      result.value = with_marks(result.value, ValueSymbol::mark);
    if (has_mark(marks_of(result.value), ValueSymbol::mark) &&
        decides_instances(scope.site(), value))
      return described(value, symbols);
    return result.value;
  }

  /// Describes what decides the instances of a block.
  std::string repetition_of(ModuleInstance& module, const BlockView& block) {
    Scope scope(*this, module.site(block));
    return joined(
        {text_of_value(value_of(block.argument("count"), scope)), "\x03",
         text_of_value(value_of(block.argument("for_each"), scope)), "\x03",
         text_of_value(value_of(block.static_block("lifecycle").argument("enabled"), scope))});
  }

  [[nodiscard]] SymbolScope::Cache& cache() noexcept { return cache_; }

  static constexpr std::size_t longest_description = 1U << 14U;

  /// JSON spells a nested block as an object or as a list of one, and `diff` accepts both. Only the
  /// inputs of modules and of built-in types can have either as data.
  std::string text_of_body(const BlockView& block, Scope& scope) {
    const bool may_be_blocks = !is_recorded() &&
                               block.row().content == grammar::Content::provider_schema &&
                               find_built_in_resource(block.row(), block.label(0)) == nullptr;
    const EvaluatedValue body = body_value(block, scope);
    return text_of_value(may_be_blocks && may_generate_once(block) ? with_plain_blocks(body) : body,
                         may_be_blocks);
  }

  /// The search covers a whole `for_each`, so it must not run for each instance.
  bool may_generate_once(const BlockView& block) {
    const auto [known, is_new] = may_generate_once_.try_emplace(node_of(block));
    if (is_new) known->second = node_of(block) && node_of(block).may_hold_text("once");
    return known->second;
  }

  /// Leaves out the meta-arguments, which do not describe the object.
  EvaluatedValue body_value(const BlockView& body, Scope& scope) {
    const bool is_dynamic = body.row() == grammar::dynamic_block;
    std::vector<EvaluatedValue::Member> members;
    for (const ArgumentView& argument : body.arguments()) {
      if (is_dynamic || grammar::find_argument(body.row(), argument.name) == nullptr)
        members.push_back({std::string(argument.name), value_of(argument.value, scope)});
    }
    BodiesByName blocks;
    std::map<std::string, BodiesByName> labeled;
    for (const BlockView& nested : body.blocks()) {
      if (!is_dynamic && grammar::find_nested_block(body.row(), nested.type()) != nullptr) continue;
      EvaluatedValue own = body_value(nested, scope);
      if (is_recorded() || nested.label_count() == 0) {
        blocks[joined({nested.type(), nested.label(0)})].push_back(std::move(own));
      } else {
        // JSON has the label as a key, also for a `dynamic` block.
        labeled[std::string(nested.type())][std::string(nested.label(0))].push_back(std::move(own));
      }
    }
    for (auto& [type, by_label] : labeled) blocks[type].push_back(with_bodies({}, by_label));
    return with_bodies(std::move(members), blocks);
  }

  using BodiesByName = std::map<std::string, std::vector<EvaluatedValue>>;

  /// Returns an object with `members`, and with the body or the list of bodies for each name.
  static EvaluatedValue with_bodies(std::vector<EvaluatedValue::Member> members,
                                    const BodiesByName& bodies) {
    for (const auto& [name, all] : bodies)
      members.push_back({name, all.size() == 1 ? all[0] : EvaluatedValue::tuple(all)});
    return EvaluatedValue::object(std::move(members));
  }

  EvaluatedValue collection_of(const ValueReader& value, Scope& scope) {
    std::vector<EvaluatedValue> elements;
    for (const ValueReader element : if_literal(value))
      elements.push_back(value_of(element, scope));
    if (value.is_list()) return EvaluatedValue::tuple(std::move(elements));
    std::vector<EvaluatedValue::Member> members;
    EvaluatedMarks marks = EvaluatedMarks::none;
    for (const ObjectMember& member : if_literal(value).members()) {
      if (member.name == comment_property) continue;
      const EvaluatedValue key = value_of(member.key, scope);
      marks = marks | marks_of(key);
      members.push_back({text_of_value(key), value_of(member.value, scope)});
    }
    return with_marks(EvaluatedValue::object(std::move(members)), marks);
  }

  static constexpr char spacing_mark = '\x07';

  /// Replaces the white space that has no meaning, up to the first template or comment.
  static void mark_spacing(std::string& source) {
    const auto is_word = [&](std::size_t at) {
      return at < source.size() &&
             (text::may_start_identifier(source[at]) || (source[at] >= '0' && source[at] <= '9'));
    };
    for (std::size_t at = 0; at < source.size(); ++at) {
      const std::string_view next = std::string_view(source).substr(at, 2);
      if (next[0] == '#' || next == "<<" || next == "//" || next == "/*") return;
      if (next[0] == '"') {
        at = source.find_first_of("\"$%\\", at + 1);
        if (at == std::string::npos || source[at] != '"') return;
      }
      const std::size_t end = (std::min)(source.find_first_not_of(" \t\r\n", at), source.size());
      if (end == at) continue;
      const bool parts_words = at != 0 && is_word(at - 1) && is_word(end);
      source.replace(at, end - at, end - at, spacing_mark);
      if (parts_words) source[at] = ' ';
      at = end - 1;
    }
  }

  /// Returns whether a manifest records the descriptions. Those have always had the commas and
  /// comments of an expression, and a type as it is written.
  [[nodiscard]] virtual bool is_recorded() const noexcept = 0;

  /// Returns the source of an expression with values in place of its references.
  EvaluatedValue described(const ValueReader& value, SymbolScope& scope) const {
    std::optional<Value> printed;
    if (!is_recorded()) {
      with_syntax_of(value, false, [&](const SyntaxTree& tree) {
        if (tree.root().kind() == SyntaxKind::text) return;
        text::ShortText out;
        SyntaxPrinter<text::ShortText>(out, tree).print(tree.root());
        printed.emplace(from_native(std::move(out), precedence_of(tree.root())));
      });
    }
    return described_as_written(printed ? ValueReader(node_of(*printed), {}) : value, scope);
  }

  static EvaluatedValue described_as_written(const ValueReader& value, SymbolScope& scope) {
    std::string source(node_of(value).text());
    bool is_native = !node_of(value).is_template() && !node_of(value).is_text();
    // JSON has to wrap an expression in a template.
    if (!is_native && source.starts_with("${") && source.ends_with('}') &&
        parse_expression(std::string_view(source).substr(2, source.size() - 3)).ok()) {
      source[0] = source[1] = source.back() = ' ';
      is_native = true;
    }
    if (is_native) mark_spacing(source);
    std::string out;
    std::size_t done = 0;
    for_each_reference_in(value, [&](const SyntaxNode& reference, const ValueReader&) {
      if (reference.begin_offset() < done) return;
      const ReferencedValue found = scope.value_of(reference);
      if (!found.value.is_known()) return;
      out.append(source, done, reference.begin_offset() - done).append(text_of_value(found.value));
      done = reference.begin_offset() + reference.text().size();
      std::size_t count = 0;
      for (const SyntaxNode step : reference)
        if (count++ < found.steps) done = step.end_offset();
    });
    std::erase(out.append(source, done), spacing_mark);
    // Each level of local values could double the size.
    if (out.size() > longest_description) out = ValueSymbol::digest_of(out);
    return out.starts_with(ValueSymbol::object_begin) ? ValueSymbol::of_text(out)
                                                      : ValueSymbol::described(out);
  }

  /// Returns `value` with symbols in place of its unknown parts.
  static EvaluatedValue completed(const EvaluatedValue& value, const std::string& description) {
    const bool is_large = description.size() * value.weight() > 16 * longest_description;
    return filled(value, is_large ? ValueSymbol::digest_of(description) : description);
  }
  static EvaluatedValue filled(const EvaluatedValue& value, const std::string& description) {
    if (!value.is_known()) return ValueSymbol::described(description);
    if (value.is_wholly_known()) return value;
    return with_elements(value, [&](std::size_t i) {
      return filled(value.elements()[i],
                    joined({description, ".",
                            value.type().is_sequence() ? std::to_string(i) : value.key(i)}));
    });
  }

  /// Returns whether `value` is a `count` or a `for_each`, which a symbol must not decide.
  static bool decides_instances(const Site& site, const ValueReader& value) {
    return site.owner == nullptr && site.block &&
           node_of(InstanceList::source_in(site.block)) == node_of(value);
  }

  // Providers.

  /// Follows `providers` maps and inheritance to the configuration that `reference` ends up at.
  std::string provider_of(std::string_view reference, Scope& scope) {
    const ModuleInstance& module = scope.module();
    const ProviderName provider = provider_name(reference);
    const ModuleProviders& providers =
        providers_.try_emplace(&module.facts.module, module.facts.module).first->second;
    const std::string name = ModuleProviders::joined_name(provider.name, provider.alias);
    // Modules may have different local names for one provider.
    const std::string source = providers.source(std::string(provider.name));
    const std::string common = ModuleProviders::joined_name(
        source.empty() ? provider.name : std::string_view(source).substr(source.rfind('/') + 1),
        provider.alias);
    if (module.call == nullptr) return common + provider_key(reference, scope);
    if (providers.configured().contains(name)) {
      Scope own(*this, scope.module().site({}));
      const BlockView block = module.facts.module.find_provider(provider);
      return common + provider_key(reference, scope) + text_of_body(block, own);
    }
    Scope outer(*this, module.call->site(module.index));
    const CheckedModule& called = module.facts.module;
    const std::string_view passed =
        called.passed_provider(module.call->block, called.provider_key(provider));
    return provider_of(passed.empty() ? common : passed, outer);
  }

  /// Returns the value of the key in OpenTofu's `aws.by_region[each.key]`.
  std::string provider_key(std::string_view reference, Scope& scope) {
    if (!provider_name(reference).has_key) return {};
    const ParsedSyntax whole = parse_expression(reference);
    for (const SyntaxNode step : whole.tree().root()) {
      if (step.kind() != SyntaxKind::index) continue;
      const SyntaxNode key = *step.begin();
      const std::string_view source =
          reference.substr(key.begin_offset(), key.end_offset() - key.begin_offset());
      const ParsedSyntax parsed = parse_expression(source);
      if (!parsed.ok()) break;
      SymbolScope symbols(scope, cache_);
      const EvaluatedValue value = detail::evaluate(parsed.tree(), source, symbols).value;
      if (value.has_content()) return '\x03' + text_of_value(value);
    }
    return std::string(reference);
  }

  // What the tree leaves to this class.

  Traced evaluate(const Site& site, const ValueReader& source) override {
    Scope scope(*this, site);
    const EvaluatedValue value = value_of(source, scope);
    if (!decides_instances(site, source)) return {value};
    for (const Instance& instance : InstanceList::keyed(value).all)
      if (ValueSymbol::is(instance.index)) return {};
    return {value};
  }

  std::optional<Traced> stand_in(BlockInstances& block, const SyntaxNode& /*reference*/) override {
    if (is_entered(block)) return std::nullopt;
    const auto one = [&block](std::size_t i) {
      return ValueSymbol::of_object(block.site(i).address());
    };
    return Traced{block.list.is_known
                      ? remembered(block, {}, [&block, one] { return block.list.collect(one); })
                      : one(0)};
  }

  std::optional<Traced> root_value(const Site& site) override {
    if (version_.is_called) return missing_value(site);
    const auto given = version_.values.find(site.block.label(0));
    if (given == version_.values.end()) return std::nullopt;
    return evaluate(site, given->second);
  }

  Traced missing_value(const Site& site) override {
    return {ValueSymbol::described(site.block.address())};
  }

  /// A symbol fits every type.
  Traced accepted(const Site& site, Traced given) override {
    const Converted result = site.module->facts.constraint(site.block).convert(given.value);
    return with_flags(result.ok() ? result.value : given.value, site.block);
  }

  Traced exported(const Site& site) override {
    return BlockContents::accepted(site, evaluate(site, site.block.argument("value")));
  }

  static Traced with_flags(const EvaluatedValue& value, const BlockView& block) {
    return {with_marks(
        value, is_secret_variable(block) ? EvaluatedMarks::sensitive : EvaluatedMarks::none)};
  }

  bool admits(std::size_t count, const Site& /*site*/) override { return count <= most_instances; }

  bool enters(BlockInstances& /*call*/, std::size_t /*index*/) override {
    return modules().size() <= most_instances;
  }

  /// `init` may have run in only one of the two versions that are compared.
  const CheckedModule* module_of(BlockInstances& call) override {
    const std::string_view source = text_in(call.block.argument("source"));
    // Manifests describe a call whose source has a backslash by its inputs, like a remote call.
    if (is_recorded() && source.contains('\\')) return nullptr;
    return is_local_source(source) ? InstanceTree::module_of(call) : nullptr;
  }

 private:
  static constexpr std::size_t most_instances = 100'000;
  /// A deeper value is described by its text.
  static constexpr std::size_t deepest_part = 64;

  RootVersion version_;
  bool reads_workspace_ = false;
  SymbolScope::Cache cache_{};
  std::map<NodeRef, bool> may_generate_once_{};
  std::map<const CheckedModule*, ModuleProviders> providers_{};
};

}  // namespace tfpp::detail
