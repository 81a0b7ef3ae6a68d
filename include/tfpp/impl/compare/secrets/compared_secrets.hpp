// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/compare/secrets/filtered_values.hpp>
#include <tfpp/impl/compare/secrets/secret_index.hpp>
#include <tfpp/impl/document/view/block_address.hpp>

#include <utility>

namespace tfpp::detail {

/// Adds what the comparison of two versions must hide, although neither version marks it.
class ComparedSecrets {
 public:
  /// Adds both versions of a file. They must outlive this object.
  void add(const Document& before, const Document& after) { files_.push_back({&before, &after}); }

  /// @param index Must show all the added files, and outlive the result.
  [[nodiscard]] SecretNodes nodes(SecretIndex& index) {
    SecretNodes secret = index.nodes();
    secret.reads_secret = [&index, harmless = SecretGraph::Harmless()](const auto& name) mutable {
      return index.all().reads_secret(name, harmless);
    };
    const SecretFilter& spreading = index.all().graph().spreading_texts();
    if (secret.nodes.empty() && secret.texts.empty() && spreading.empty()) return secret;
    for (const Versions& file : files_) {
      add_items(*file.before, before_);
      add_items(*file.after, after_);
    }
    for (const auto& [from, to] : {std::pair(&before_, &after_), std::pair(&after_, &before_)}) {
      hide_former_secrets(*from, *to, secret);
      hide_renamed_locals(*from, *to, secret);
    }
    LeanMap<std::string, LeanVector<NodeRef>> by_address;
    for (const Items* const version : {&before_, &after_})
      for (const auto& [address, item] : *version) by_address[address].push_back(item);
    for (const auto& [address, items] : by_address) {
      if (before_.contains(address) && after_.contains(address)) {
        hide_copies_in_changed(items, secret);
      } else {
        FilteredValues::hide_copies_within(items, secret);
      }
      if (spreading.empty()) continue;
      for (const NodeRef item : items) FilteredValues::hide_copies_of(spreading, item, secret);
    }
    return secret;
  }

 private:
  struct Versions {
    const Document* before;
    const Document* after;
  };
  /// The blocks, the local values and the values of variables, by their addresses.
  using Items = LeanMultimap<std::string, NodeRef>;

  static void add_items(const Document& file, Items& items) {
    for (const BlockView& block : file.blocks())
      if (block.row() != grammar::locals_block) items.emplace(block.address(), node_of(block));
    for (const ArgumentView& local : file.locals())
      items.emplace(BlockAddress::of_local(local.name).text(), node_of(local.value));
    for (const ArgumentView& value : DocumentAccess::header(file).arguments())
      items.emplace(joined({"var.", value.name}), node_of(value.value));
  }

  /// A weak password such as `postgres` counts only within its own argument, so that it does not
  /// hide every later change of `image = "postgres:15"`.
  static void hide_copies_in_changed(const LeanVector<NodeRef>& versions, SecretNodes& secret) {
    LeanMap<std::string_view, LeanVector<NodeRef>> by_name;
    for (const NodeRef version : versions) {
      const BlockRef block = version.as_block();
      if (!block) {
        by_name[{}].push_back(version);
        continue;
      }
      for (const ArgumentRef argument : block.items().arguments())
        by_name[argument.name()].push_back(argument.value());
      for (const BlockRef nested : block.items().blocks()) by_name[nested.type()].push_back(nested);
    }
    FilteredValues::hide_copies_within(versions, secret, /*with_weak_secrets=*/false);
    for (const auto& [name, items] : by_name) FilteredValues::hide_copies_within(items, secret);
  }

  static void for_each_string(const Items& items, FunctionRef<void(ValueRef)> found) {
    for (const auto& [address, item] : items) {
      FilteredValues::for_each_value(item, [&](ValueRef value) {
        if (value.is_text()) found(value);
      });
    }
  }

  /// Hides the strings of `to` that equal a secret which only `from` has. A password may have moved
  /// out of a sensitive variable and into a plain local value, for example.
  static void hide_former_secrets(const Items& from, const Items& to, SecretNodes& secret) {
    SecretFilter kept;
    for_each_string(to, [&](ValueRef string) {
      if (secret.is_wholly_secret(string)) kept.add(string.text());
    });
    SecretFilter former;
    for_each_string(from, [&](ValueRef string) {
      if (secret.is_wholly_secret(string) && !kept.is_copy(string.text()))
        former.add(string.text());
    });
    for_each_string(to, [&](ValueRef string) {
      if (former.is_copy(string.text())) secret.hide_wholly(string);
    });
  }

  /// If a secret local value of `from` is missing in `to`, hides those that are new there. One of
  /// them may be the secret under a new name that nothing reads yet.
  static void hide_renamed_locals(const Items& from, const Items& to, SecretNodes& secret) {
    const auto is_lone_local = [](const std::string& address, const Items& other) {
      return (address.starts_with("local.") || address.starts_with("local[")) &&
             !other.contains(address);
    };
    bool is_missing = false;
    for (const auto& [address, value] : from)
      is_missing = is_missing || (is_lone_local(address, to) && secret.nodes.contains(value));
    for (const auto& [address, value] : to)
      if (is_missing && is_lone_local(address, from)) secret.hide_wholly(value);
  }

  PlainArray<Versions> files_{};
  /// They stay empty if there is no secret.
  Items before_{};
  Items after_{};
};

}  // namespace tfpp::detail
