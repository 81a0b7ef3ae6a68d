// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/document/tape/content_key.hpp>
#include <tfpp/impl/features/check/module/views.hpp>
#include <tfpp/impl/features/testing/block_index.hpp>
#include <tfpp/impl/features/testing/reference_target.hpp>

#include <cstddef>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Lists what the objects of one module refer to, directly and through local values. It follows
/// each part of a local value only once, whichever object leads there.
class UsedObjects {
 public:
  /// A reference, and the way to it.
  struct Found {
    UsedObject use;
    /// The path of the value in the block that has the reference, or that leads to it.
    std::string path{};
    /// The first local value on the way, if any.
    std::string through{};
    /// Whether it is to a local value that the module does not declare.
    bool is_dead_end = false;
  };

  explicit UsedObjects(const BlockIndex& index) : index_(index) {}

  /// Returns the direct references first.
  std::vector<Found> of(const NamedObject& object) {
    found_.clear();
    if (object.local) {
      add_value(object.local.value(), {}, {{}, std::string(object.local.name())});
    } else {
      walk_block(object.block, [&](const ValuePosition& at) {
        add_text(at.value, role_at(at), at.local_names, {}, {{}, std::string(at.path)});
      });
    }
    // The list grows while it is read.
    for (std::size_t done = 0; done < found_.size(); ++done)
      if (found_[done].use.kind == AddressKind::local) follow(done);
    return std::move(found_);
  }

 private:
  /// A cycle such as `a = local.a.b` would add steps forever.
  static constexpr std::size_t most_steps = 32;

  /// `local.settings.name` reads only that member, if the local value is written as an object.
  void follow(std::size_t at) {
    const Found from = found_[at];
    const std::string_view address = from.use.address;
    ValueRef value = node_of(index_.local(address.substr(address.find('.') + 1)));
    found_[at].is_dead_end = !value;
    if (!value || !followed_.insert(from.use.text()).second) return;
    std::span<const UsedStep> rest = from.use.steps;
    for (; !rest.empty() && part_of(value, rest.front()); rest = rest.subspan(1))
      value = part_of(value, rest.front());
    add_value(value, rest.size() < most_steps ? rest : rest.first(0),
              {{}, from.path, from.through.empty() ? from.use.address : from.through});
  }

  /// Returns the member or element that `step` certainly selects, or a null cursor.
  static ValueRef part_of(ValueRef value, const UsedStep& step) {
    ValueRef found;
    if (step.kind == UsedStep::Kind::computed) return found;
    std::size_t index = 0;
    for (const ValueRef element : value.elements())
      if (std::to_string(index++) == step.text) return element;
    for (const auto [key, member] : value.members()) {
      if (constant_key(key).empty() && may_refer_to_anything(key)) return {};
      if (unmarked_text(key) == step.text) found = member;
    }
    return found;
  }

  void add_value(ValueRef value, std::span<const UsedStep> rest, const Found& way,
                 bool is_key = false) {
    if (!may_refer_to_anything(value)) return;
    if (!value.is_compound()) {
      const TextRole role = role_of(value, grammar::Reading::expression, is_key);
      return add_text(ValueReader(value, {}), role, {}, rest, way);
    }
    for (const ValueRef element : value.elements()) add_value(element, {}, way);
    for (const auto [key, member] : value.members()) {
      add_value(key, {}, way, true);
      add_value(member, {}, way);
    }
  }

  /// @param rest the steps that are applied to `value`
  void add_text(const ValueReader& value, TextRole role, std::span<const std::string_view> names,
                std::span<const UsedStep> rest, const Found& way) {
    if (role == TextRole::data) return;
    const std::string_view text = node_of(value).text();
    if (role == TextRole::provider) {
      const ProviderName provider = provider_name(text);
      found_.emplace_back(way).use = {
          BlockAddress::of_provider(provider.name, provider.alias).text()};
      for (const Reference& key : references_in(text, role, names))
        if (key.address.kind <= AddressKind::module)
          found_.emplace_back(way).use = {key.address.text(), key.address.kind};
    }
    const auto add = [&](const SyntaxNode& node, const std::vector<std::string_view>&) {
      const Reference reference = read_address(node);
      if (reference.address.kind > AddressKind::module) return;
      UsedObject use{reference.address.text(),
                     reference.address.kind,
                     {},
                     !is_native(place_of(value).reading)};
      for (const SyntaxNode step : node)
        if (step.end_offset() > reference.end) use.steps.push_back(UsedStep::of(step, text));
      const std::string_view source =
          text.substr(node.begin_offset(), node.end_offset() - node.begin_offset());
      // After a splat, a further step would apply to each element instead of the list.
      if (!rest.empty() && !source.contains('*') &&
          (text == source || text == joined({"${", source, "}"})))
        use.steps.insert(use.steps.end(), rest.begin(), rest.end());
      found_.emplace_back(way).use = std::move(use);
    };
    with_syntax_as(value, role,
                   [&](const SyntaxTree& tree) { for_each_reference(tree, names, add); });
  }

  const BlockIndex& index_;
  std::set<std::string> followed_{};
  std::vector<Found> found_{};
};

}  // namespace tfpp::detail
