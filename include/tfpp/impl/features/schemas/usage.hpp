// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/api/features/schemas/change.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace tfpp::detail {

/// An index of the parts of the schemas that a module sets, reads or calls.
class SchemaUsage {
 public:
  /// The document must outlive this object.
  SchemaUsage(const Document& module, const Schemas& schemas)
      : schemas_(module, &schemas, {}, ModuleSchemas::Versions::ignored) {
    for_each_provider_block(module, [this](const BlockView& block) { add_block(block); });
    visit_values(module, [this](const ValuePosition& position) { add_value(position); });
  }

  /// Returns the sorted addresses of the blocks that a change affects.
  /// @param after the item after the change
  [[nodiscard]] std::vector<std::string> affected_by(const SchemaChange& change,
                                                     SchemaItem after) const {
    std::set<std::string> out;
    if (!change.kind && change.path.empty()) {
      for (const auto& [key, use] : uses_)
        if (std::get<0>(key) == change.provider) collect(use, change, after, out);
    } else if (const auto found = uses_.find({change.provider, change.kind, change.name});
               found != uses_.end()) {
      collect(found->second, change, after, out);
    }
    return {out.begin(), out.end()};
  }

 private:
  using Aspect = SchemaChange::Aspect;
  using Path = std::span<const std::string>;

  /// A reference, reduced to the names after the resource.
  struct Read {
    BlockView from{};
    std::vector<std::string> path{};
  };

  /// The uses of one resource type, function or provider configuration.
  struct Use {
    std::vector<BlockView> blocks{};
    std::vector<Read> reads{};
  };

  // Building the index.

  Use& use_of(std::string_view local_name, std::optional<SchemaKind> kind, std::string_view name) {
    const ProviderSchema* provider = schemas_.provider(local_name);
    return uses_[{std::string(provider == nullptr ? "" : provider->source()), kind,
                  std::string(name)}];
  }

  void add_block(const BlockView& block) {
    const std::optional<SchemaKind> kind = schema_kind_of(block.row());
    Use& use = use_of(schemas_.local_name(block), kind, kind ? block.label(0) : "");
    use.blocks.push_back(block);
    if (kind)
      declared_[joined({schema_address(*kind, block.label(0)), ".", block.label(1)})] = &use;
  }

  void add_value(const ValuePosition& position) {
    const ValuePlace& place = place_of(position.value);
    const bool is_relative = place.reading == grammar::Reading::all_or_relative_traversals;
    const bool is_read = is_live(place.reading) || place.role() == grammar::Role::replace_triggers;
    const TextRole role = role_at(position);
    if (!is_relative && (!is_read || role == TextRole::data)) return;
    const std::string_view text = text_in(position.value);
    const ParsedSyntax parsed =
        role == TextRole::template_text ? parse_template(text) : parse_expression(text);
    if (!parsed.ok()) return;
    visit(parsed.tree().root(), [&](const SyntaxNode& node) {
      if (node.kind() == SyntaxKind::call) add_call(position.block, node.text());
      if (node.kind() == SyntaxKind::reference || node.kind() == SyntaxKind::postfix)
        add_steps(position.block, node, is_relative);
    });
  }

  void add_call(const BlockView& from, std::string_view name) {
    constexpr std::string_view prefix = "provider::";
    if (!name.starts_with(prefix)) return;
    name.remove_prefix(prefix.size());
    use_of(name.substr(0, name.find(':')), SchemaKind::function, name.substr(name.rfind(':') + 1))
        .blocks.push_back(from);
  }

  void add_steps(const BlockView& from, const SyntaxNode& node, bool is_relative) {
    std::vector<std::string> names;
    if (is_relative) names.emplace_back(node.text());
    for (const SyntaxNode step : node)
      if (step.kind() == SyntaxKind::attribute) names.emplace_back(step.text());

    const AddressKind root = root_kind(node.text());
    std::string address = is_relative || root == AddressKind::self_
                              ? from.address()
                              : std::string(root == AddressKind::resource ? "" : node.text());
    auto name = names.begin();
    for (; !declared_.contains(address) && name != names.end() && name - names.begin() < 2; ++name)
      address.append(address.empty() ? "" : ".").append(*name);
    if (const auto found = declared_.find(address); found != declared_.end()) {
      found->second->reads.push_back({from, {name, names.end()}});
    } else if (root != AddressKind::variable) {
      other_names_.insert(names.begin(), names.end());
    }
  }

  // Querying it.

  void collect(const Use& use, const SchemaChange& change, SchemaItem after,
               std::set<std::string>& out) const {
    for (const BlockView& block : use.blocks) {
      const bool has_config = block.row().content == grammar::Content::closed;
      if (change.path.empty() ||
          affects(has_config ? block.static_block(grammar::config_block.name) : block, change.path,
                  change, after))
        out.insert(block.address());
    }
    if (change.path.empty() || !matters_to_readers(change.aspect)) return;
    for (const Read& read : use.reads) {
      const auto [own, other] =
          std::mismatch(read.path.begin(), read.path.end(), change.path.begin(), change.path.end());
      // An enclosing object may reach a local value or a loop, where the name is read indirectly.
      if (other == change.path.end() ||
          (own == read.path.end() && other_names_.contains(change.path.back())))
        out.insert(read.from.address());
    }
  }

  static bool matters_to_readers(Aspect aspect) noexcept {
    using enum SchemaChange::Aspect;
    return aspect == removed || aspect == type || aspect == sensitive || aspect == write_only ||
           aspect == deprecated;
  }

  /// Returns whether a change at `path` within `body` affects what the body sets or omits.
  static bool affects(const BlockView& body, Path path, const SchemaChange& change,
                      SchemaItem after) {
    const ValueReader value = body.argument(path[0]);
    const bool has_value = value.exists() && !value.is_null();
    std::vector<BlockView> nested = body.static_blocks(path[0]);
    const bool is_generated = add_generated(body, path[0], nested);
    if (path.size() > 1) {
      // The contents of an expression are unknown.
      if (nested.empty())
        return has_value && change.is_breaking && !(value.is_list() && value.empty());
      return std::any_of(nested.begin(), nested.end(), [&](const BlockView& each) {
        return affects(each, path.subspan(1), change, after);
      });
    }
    const bool is_set = value.exists() || !nested.empty();
    switch (change.aspect) {
      case Aspect::added:
      case Aspect::required:
        return change.is_breaking && !is_set;
      case Aspect::min_items:
        return change.is_breaking && (is_generated || nested.size() < after.min_items());
      case Aspect::max_items:
        return change.is_breaking && (is_generated || nested.size() > after.max_items());
      case Aspect::optional:
      case Aspect::sensitive:
        return false;
      default:
        return is_set;
    }
  }

  /// Adds the contents of the `dynamic` blocks for `type`, and returns whether there are any.
  static bool add_generated(const BlockView& body, std::string_view type,
                            std::vector<BlockView>& out) {
    const std::size_t size = out.size();
    const auto add = [&](const BlockView& dynamic) {
      out.push_back(dynamic.static_block(grammar::dynamic_content_block.name));
    };
    for (const BlockView& dynamic : body.static_blocks(grammar::dynamic_block.name)) {
      if (dynamic.label(0) == type) add(dynamic);
      // Within a block that is stored as a value, the label is one more level of objects.
      if (dynamic.label_count() != 0) continue;
      for (const BlockView& labeled : dynamic.static_blocks(type)) add(labeled);
    }
    return out.size() != size;
  }

  ModuleSchemas schemas_;
  /// By provider, kind and name.
  std::map<std::tuple<std::string, std::optional<SchemaKind>, std::string>, Use> uses_{};
  /// By the address of a block.
  std::map<std::string, Use*> declared_{};
  /// The attribute names that are read from anything but a resource or a variable.
  std::set<std::string> other_names_{};
};

}  // namespace tfpp::detail
