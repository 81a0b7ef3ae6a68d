// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/features/check/instances/addresses.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/tools/moves/contents.hpp>
#include <tfpp/impl/tools/moves/data_files.hpp>
#include <tfpp/impl/tools/moves/key_descriptions.hpp>
#include <tfpp/impl/tools/moves/path_pattern.hpp>
#include <tfpp/type.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// What a deployment is assumed to pass to the variables of a root. Any other variable is open: it
/// may have any value.
struct Deployment {
  VariableSources values{};
  /// Text that tells the open value of a variable from that in another version.
  std::map<std::string, std::string, std::less<>> tags{};
  /// The name of the workspace, or nothing if it may be any.
  std::string_view workspace{};
  /// Whether Terraform runs in the root's directory, so that `path.cwd` names it.
  bool runs_in_root = false;
  /// Whether a manifest records the descriptions.
  bool is_recorded = false;
};

/// Describes values for a `Deployment`, so that equal descriptions prove equal values. Each has the
/// expression and all that it reads, including files, other blocks and other roots. Without a
/// deployment, this is `BlockContents`, whose descriptions only have to recognize an object.
class SymbolicContents : protected BlockContents {
 protected:
  /// @param deployment May be null, and must outlive this object.
  SymbolicContents(const RootVersion& root_version, const Deployment* deployment)
      : BlockContents(root_version), deployment_(deployment) {}

  /// Returns whether the variables and the workspace may be others than the files give.
  [[nodiscard]] bool is_open() const noexcept { return deployment_ != nullptr; }
  [[nodiscard]] std::string_view workspace() const noexcept final {
    return is_open() ? deployment_->workspace : default_workspace;
  }
  [[nodiscard]] bool is_recorded() const noexcept final {
    return is_open() && deployment_->is_recorded;
  }
  /// Returns the root variables that have been read.
  [[nodiscard]] const std::set<std::string>& variables() const noexcept { return variables_; }

  /// Returns whether a file has been read whose path is not wholly known.
  [[nodiscard]] bool has_computed_path() const noexcept { return files_.has_computed_path(); }
  /// Returns `RootVersion::offered_paths`.
  virtual const std::set<std::string>& offered_paths() = 0;

  /// Describes what decides the keys of a block.
  std::string keys_of(ModuleInstance& module, const BlockView& block) {
    if (!is_open()) return repetition_of(module, block);
    return text_of_value(remembered(instances(module, block), "[keys]", [this, &module, block] {
      Scope scope(*this, module.site(block));
      const BlockView leader = leader_of(module, block);
      if (const ValueReader each = block.argument("for_each"); each.exists() && !leader) {
        const EvaluatedValue all = value_of(each, scope);
        if (!is_recorded() || keys_.has(all)) return ValueSymbol::of_text(keys_.of(all));
      }
      return ValueSymbol::of_text(leader
                                      ? (block.argument("count").exists() ? "length " : "keys ") +
                                            keys_of(module, leader)
                                      : repetition_of(module, block));
    }));
  }

  /// The keys of a block say nothing about its values, which may decide a trigger or the instances
  /// in a module. A recorded description has the whole `for_each` already.
  EvaluatedValue any_element(BlockInstances& block, std::string_view member) final {
    if (!is_open() || is_recorded()) return {};
    return remembered(
        block, joined({"[value]", member}), [this, &block, name = std::string(member)] {
          Scope scope(*this, block.module.site(block.block));
          return ValueSymbol::described(
              "one of " +
              keys_.members_of(value_of(block.block.argument("for_each"), scope), name));
        });
  }

  EvaluatedValue value_of(const ValueReader& value, Scope& scope) override {
    if (!is_open() || !value.exists()) return BlockContents::value_of(value, scope);
    if (value.is_list() || value.is_object()) {
      const EvaluatedValue all = BlockContents::value_of(value, scope);
      return has_mark(marks_of(all), ValueSymbol::mark) ? ValueSymbol::described(text_of_value(all))
                                                        : all;
    }
    SymbolScope unknowns(scope, cache(), /*hides_symbols=*/true);
    const EvaluatedArgument result = evaluate_value(value, unknowns);
    if (result.ok() && result.value.is_wholly_known()) return result.value;
    SymbolScope symbols(scope, cache());
    EvaluatedValue same;
    std::string files;
    with_syntax_of(value, false, [&](const SyntaxTree& tree) {
      same = referenced(tree.root(), symbols);
      visit(tree.root(), [&](const SyntaxNode& node) {
        files += files_read_by(node, scope);
        if (node.text() == "cwd" || node.text() == "abspath") files += version().path_in_project;
      });
    });
    if (same.is_wholly_known()) return same;
    const EvaluatedValue out = completed(result.ok() ? result.value : EvaluatedValue(),
                                         text_of_value(described(value, symbols)) + files);
    if (!is_recorded()) keys_.add_source(out, value, scope.site());
    return out;
  }

 private:
  /// Returns the resource in `for_each = RESOURCE` or `count = length(RESOURCE)` of a resource.
  static BlockView leader_of(const ModuleInstance& module, const BlockView& block) {
    BlockView leader;
    const ValueReader source =
        block.argument("count").exists() ? block.argument("count") : block.argument("for_each");
    if (!source.exists() || block.row() != grammar::resource_block) return leader;
    with_syntax_of(source, false, [&](const SyntaxTree& tree) {
      SyntaxNode node = tree.root();
      if (node.kind() == SyntaxKind::call && node.text() == "length" && !node.empty())
        node = *node.begin();
      if (node.kind() != SyntaxKind::reference) return;
      if (const ReferenceSteps steps(node); steps.is_whole() && steps.size() == 2)
        leader = module.facts.module.find(grammar::resource_block.name, {steps[0], steps[1]});
    });
    return leader;
  }

  /// Returns the value of `node` if it is a plain reference, and an unknown value otherwise.
  static EvaluatedValue referenced(const SyntaxNode& node, SymbolScope& symbols) {
    if (node.kind() != SyntaxKind::reference) return {};
    const ReferenceSteps steps(node);
    const ReferencedValue found = symbols.value_of(node);
    return steps.is_whole() && found.steps + 1 == steps.size() ? found.value : EvaluatedValue();
  }

  /// Returns the text of `node`, with `*` for each part that is not known. Follows local values and
  /// the inputs of modules.
  std::string pattern_of(const SyntaxNode& node, Scope& scope, PathPattern& pattern) {
    return pattern.of(node, [&](const SyntaxNode& reference) {
      SymbolScope symbols(scope, cache());
      const EvaluatedValue value = referenced(reference, symbols);
      if (value.has_content() && !ValueSymbol::is(value)) return text_of_value(value);
      std::string out = "*";
      const auto follow = [&](const ValueReader& source, const Site& site) {
        Scope there(*this, site);
        with_syntax_of(source, false, [&](const SyntaxTree& tree) {
          out = pattern_of(tree.root(), there, pattern);
        });
      };
      const ReferenceSteps steps(reference);
      if (!steps.is_whole()) return one_of(scope.value_of(reference).value, pattern);
      if (steps.size() != 2) return out;
      if (steps.starts_with(AddressKind::path) && steps[1] == "cwd" && deployment_->runs_in_root)
        out = ".";
      ModuleInstance& module = scope.module();
      if (steps.starts_with(AddressKind::local))
        follow(module.facts.scope.local_source(steps[1]), module.site({}));
      if (steps.starts_with(AddressKind::variable) && module.call != nullptr)
        follow(module.call->block.argument(steps[1]), module.call->site(module.index));
      return out;
    });
  }

  /// Returns one of the texts in a collection, or `*` unless it is known.
  static std::string one_of(const EvaluatedValue& all, PathPattern& pattern) {
    if (!all.is_wholly_known() || has_mark(deep_marks_of(all), ValueSymbol::mark) || all.is_null())
      return "*";
    if (all.type().is_primitive()) return text_of_value(all);
    const std::optional<std::size_t> chosen = pattern.choose(all.size());
    return chosen ? one_of(all.elements()[*chosen], pattern) : "*";
  }

  std::string files_read_by(const SyntaxNode& call, Scope& scope) {
    if (call.kind() != SyntaxKind::call || call.empty() || !call.text().contains("file")) return {};
    std::string out;
    for (const std::string& pattern :
         PathPattern::all([&](PathPattern& parts) { return pattern_read_by(call, scope, parts); }))
      out += files_.digest_of(pattern);
    return out;
  }

  std::string pattern_read_by(const SyntaxNode& call, Scope& scope, PathPattern& parts) {
    std::string pattern = pattern_of(*call.begin(), scope, parts);
    if (call.text() == "fileset" && ++call.begin() != call.end()) {
      const std::string names = pattern_of(*++call.begin(), scope, parts);
      const std::size_t wildcard = names.find_first_of("*?[{\\");
      pattern += '/' + names.substr(0, wildcard);
      if (wildcard != std::string::npos)
        pattern += '*' + names.substr(names.find_last_of("*?]}/\\") + 1);
    }
    return pattern;
  }

  /// Returns the type of a variable without its layout and comments.
  [[nodiscard]] std::string type_of(const BlockView& variable) const {
    const std::string_view written = text_in(variable.argument("type"));
    const ParsedType parsed = parse_type(written);
    return std::string(parsed.ok() && !is_recorded() ? parsed.type().text() : written);
  }

  std::optional<Traced> root_value(const Site& site) override {
    if (!is_open()) return BlockContents::root_value(site);
    const std::string_view name = site.block.label(0);
    variables_.emplace(name);
    if (const auto given = deployment_->values.find(name);
        given != deployment_->values.end() && given->second.exists())
      return evaluate(site, given->second);
    const auto tag = deployment_->tags.find(name);
    const std::string type = type_of(site.block);
    const bool has_tag = tag != deployment_->tags.end();
    const EvaluatedValue open =
        ValueSymbol::described(joined({"var.", name, " ", type, has_tag ? tag->second : ""}));
    if (!has_tag && type.starts_with("map(")) keys_.add(open, joined({"keys of var.", name}));
    return Traced{open};
  }

  /// The declaration of a variable can add defaults to an open value, or change its keys.
  Traced accepted(const Site& site, Traced given) override {
    const BlockView& block = site.block;
    std::string changes;
    const std::string type = is_open() ? type_of(block) : "";
    if (type.contains("optional") || type.contains("set")) changes = type;
    if (const EvaluatedValue null = EvaluatedValue::null();
        binding_of(block, &null) == Binding::by_default)
      changes += block.argument("default").json();
    if (!is_open() || changes.empty() || !has_mark(deep_marks_of(given.value), ValueSymbol::mark))
      return BlockContents::accepted(site, std::move(given));
    const TypeConstraint& constraint = site.module->facts.constraint(block);
    const EvaluatedValue after =
        completed(constraint.convert(SymbolScope::hidden(given.value)).value,
                  text_of_value(given.value) + changes);
    // The optional attributes of a map's elements do not change its keys.
    if (changes == type && changes.starts_with("map(") && keys_.has(given.value))
      keys_.add(after, keys_.of(given.value));
    return with_flags(after, block);
  }

  std::optional<Traced> stand_in(BlockInstances& block, const SyntaxNode& reference) override {
    if (!is_open() || (is_entered(block) && block.list.is_known))
      return BlockContents::stand_in(block, reference);
    if (block.state != OnDemand::State::done) return Traced();
    const ReferenceSteps steps(reference);
    const std::string name(is_state(block) ? steps[steps.skip_key(3) + 1]
                                           : first_attribute(reference));
    return Traced{
        remembered(block, name, [this, &block, name] { return described_block(block, name); })};
  }

  static bool is_state(const BlockInstances& block) {
    return block.block.row() == grammar::data_block && reads_root_outputs(block.block.label(0));
  }

  EvaluatedValue described_block(BlockInstances& block, std::string_view name) {
    std::string more = block.list.is_known ? "" : repetition_of(block.module, block.block);
    if (is_entered(block))
      return completed({}, more + text_of_value(outputs_of(*block.children.front(), name)));
    if (is_state(block)) {
      const bool may_be_generated =
          block.module.call == nullptr && block.block.label(0) == remote_state_type;
      const std::string state(may_be_generated ? block.block.label(1) : "");
      more += version().remote_output ? version().remote_output(state, name)
                                      : std::string{ValueSymbol::unseen};
    }
    const auto one = [&](std::size_t i) {
      Scope scope(*this, block.site(i));
      return completed({}, source_of(block.block, name, scope) + more);
    };
    return block.list.is_known ? block.list.collect(one) : one(0);
  }

  /// Describes what decides an attribute of an object. An empty `name` stands for all.
  std::string source_of(const BlockView& block, std::string_view name, Scope& scope) {
    if (block.row() == grammar::data_block) {
      const EvaluatedValue file = value_of(block.argument("filename"), scope);
      return joined({block.label(0), content_of(block, scope),
                     file.is_null()
                         ? ""
                         : files_.digest_of(ValueSymbol::is(file) ? "*" : text_of_value(file))});
    }
    const std::string address = address_after(scope.module().prefix, block);
    std::string out = ValueSymbol::of_object(block_address_of(address)).as_string();
    if (block.row() == grammar::module_block && version().ignores_remote_inputs &&
        !is_local_source(text_in(block.argument("source"))))
      return out;
    if (block.row() != grammar::resource_block)
      return joined({out, text_in(block.argument("version")), content_of(block, scope)});
    if (block.argument(name).exists())
      return out + text_of_value(value_of(block.argument(name), scope));
    // A computed value may change whenever the object does. Only a provider knows more.
    out += text_of_value(
        value_of(block.static_block("lifecycle").argument("replace_triggered_by"), scope));
    const bool is_built_in_id = block.label(0) == data_resource_type && name == "id";
    return out + (is_built_in_id
                      ? text_of_value(value_of(block.argument(replacement_trigger), scope))
                      : content_of(block, scope));
  }

  const Deployment* deployment_;
  std::set<std::string> variables_{};
  KeyDescriptions keys_{[this](const ValueReader& value, const Site& site) {
    Scope scope(*this, site);
    return value_of(value, scope);
  }};
  DataFiles files_{version(), [this]() -> const std::set<std::string>& { return offered_paths(); }};
};

}  // namespace tfpp::detail
