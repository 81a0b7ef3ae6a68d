// SPDX-License-Identifier: BSL-1.0
#pragma once

// The model of a module that all rules share.
//
// In: the loaded files of one module, their merged document and the target version.
// Out: answers to the rules' questions, such as where a name is declared, which file overrides an
// argument, and what a reference evaluates to.
//
// This layer does not know which rules run or how their findings are presented.
//
// See docs/architecture/features.md and
// https://developer.hashicorp.com/terraform/language/files

#include <tfpp/access.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/features/check/module/document_index.hpp>
#include <tfpp/impl/features/check/module/views.hpp>
#include <tfpp/impl/features/functions/evaluator/type_constraint.hpp>
#include <tfpp/impl/language/syntax/address/provider_name.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/load.hpp>

#include <cstddef>
#include <initializer_list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace tfpp::detail {

/// Identifies a provider configuration within a module.
struct ProviderKey {
  std::string source;
  std::string alias;

  friend auto operator<=>(const ProviderKey&, const ProviderKey&) = default;
};

/// Returns whether two grammar rows have the same block type name, wherever they are nested.
inline bool is_row_named(const grammar::BlockType& row, const grammar::BlockType& like) noexcept {
  return row.name == like.name;
}

/// Returns whether a row is that of a top-level resource of any mode, or of a module call.
inline bool is_resource_or_call(const grammar::BlockType& row) noexcept {
  return row == grammar::resource_block || row == grammar::data_block ||
         row == grammar::ephemeral_block || row == grammar::module_block;
}

/// Returns whether `provisioner` is a destroy-time provisioner.
bool runs_on_destroy(const BlockView& provisioner);

/// Returns a variable's type constraint, or `any` if the type is missing or invalid. The loader has
/// already reported invalid types.
TypeConstraint constraint_of(const ValueReader& type);

/// One file of the module being checked.
struct CheckedFile {
  /// The file as loaded, without overrides applied.
  const Document* document = nullptr;
  /// Whether this is an override file.
  bool is_override = false;
};

/// The module being checked: its files and an index of their declarations.
class CheckedModule {
 public:
  /// Indexes the module in linear time. `merged` and the files' documents must outlive this object.
  /// @param merged the module as Terraform sees it, with overrides applied
  /// @param folder the module's directory; empty for documents in memory
  /// @param is_whole whether `files` contains the entire module
  CheckedModule(const Document& merged, std::vector<CheckedFile> files,
                std::optional<Target> target, std::string folder = {}, bool is_whole = true);

  [[nodiscard]] const Document& merged() const noexcept { return merged_; }
  [[nodiscard]] const std::vector<CheckedFile>& files() const noexcept { return files_; }
  [[nodiscard]] std::vector<CheckedFile> files(FileKind kind) const;
  /// Returns the file and the top-level block that contain `part`. Logarithmic.
  [[nodiscard]] DocumentIndex::Found around(const DocumentPart& part) const {
    return documents_.find(part.node);
  }
  /// Returns the schemas with which the module was loaded, and that of the built-in provider.
  [[nodiscard]] const ModuleSchemas& schemas() const noexcept { return *schemas_; }
  /// Returns the product and version to check against, if any.
  [[nodiscard]] const std::optional<Target>& target() const noexcept { return target_; }
  /// Returns whether the target supports a feature. Always true without a target.
  [[nodiscard]] bool has(grammar::Since since) const noexcept {
    return !target_ || grammar::available(since, *target_);
  }
  [[nodiscard]] bool is_for_opentofu() const noexcept {
    return target_ && target_->product == Product::opentofu;
  }
  /// Returns whether the target is a version of Terraform. False without a target.
  [[nodiscard]] bool is_for_terraform() const noexcept {
    return target_ && target_->product == Product::terraform;
  }
  /// Returns whether the target evaluates the expressions in a value with this reading.
  [[nodiscard]] bool evaluates(grammar::Reading reading) const noexcept {
    return is_live(reading) && has(grammar::expression_since(reading));
  }
  /// Returns the module's directory, or "" for documents in memory.
  [[nodiscard]] const std::string& folder() const noexcept { return folder_; }

  /// Returns whether all declarations are known, which is false if some files were not read.
  [[nodiscard]] bool is_whole() const noexcept { return is_whole_; }

  /// Returns the first block with this type and these labels. Constant time on average.
  [[nodiscard]] BlockView find(std::string_view type,
                               std::initializer_list<std::string_view> labels) const {
    return finder_.view(finder_.find(type, labels));
  }
  [[nodiscard]] bool has_local(std::string_view name) const {
    return finder_.find_local(name) != BlockTree::none;
  }
  /// Returns the source addresses of the required providers, by local name.
  [[nodiscard]] const std::map<std::string, std::string>& provider_sources() const noexcept {
    return provider_sources_;
  }
  [[nodiscard]] ProviderKey provider_key(const ProviderName& provider) const;
  /// Returns the `provider` block with that key, if there is one.
  [[nodiscard]] BlockView find_provider(const ProviderKey& key) const;
  [[nodiscard]] BlockView find_provider(const ProviderName& provider) const {
    return find_provider(provider_key(provider));
  }
  /// Returns the reference that a `call` of this module passes for a configuration, or nothing.
  [[nodiscard]] std::string_view passed_provider(const BlockView& call,
                                                 const ProviderKey& key) const;

  /// A data source that only one `check` may refer to.
  struct ScopedData {
    BlockView check;
    BlockView data;
  };
  [[nodiscard]] const ScopedData* find_scoped_data(std::string_view type,
                                                   std::string_view name) const;

  /// Returns the block with its overrides applied.
  [[nodiscard]] BlockView merged_block(const BlockView& block) const;

  /// Which of `count` and `for_each` a block sets.
  struct Repetition {
    bool has_count = false;
    bool has_for_each = false;
  };
  /// Constant time after the first call for a block, so rules can ask for every reference.
  [[nodiscard]] Repetition repetition_of(const BlockView& block) const;

  /// Like `constraint_of`, but parses each text only once.
  [[nodiscard]] const TypeConstraint& constraint(const ValueReader& type) const;

  /// Returns whether a word that became a keyword in some version is a resource type. Without a
  /// target, it is if the module declares such a resource. Constant time on average.
  [[nodiscard]] bool reads_as_resource_type(std::string_view type, grammar::Since keyword) const;

  /// Like `suggestion`, for candidates that this module declares. Each call reads all of them, so
  /// only the first `most_suggestions` calls give a hint.
  template <class ForEach>
  [[nodiscard]] std::string suggest(std::string_view name, const ForEach& for_each) const {
    return ++suggestions_ > most_suggestions ? std::string() : suggestion(name, for_each);
  }
  /// Suggests the name of a block of this type.
  [[nodiscard]] std::string suggest_label(const grammar::BlockType& row,
                                          std::string_view name) const;

  /// Returns ` Did you mean "env"?` for the candidate closest to `name`, or "" if no candidate is
  /// close. `for_each(consider)` supplies the candidates.
  template <class ForEach>
  static std::string suggestion(std::string_view name, const ForEach& for_each) {
    std::string nearest;
    SimilarNames similar(name);
    for_each([&](std::string_view candidate) {
      if (similar.consider(candidate)) nearest = candidate;
    });
    return nearest.empty() ? std::string() : joined({" Did you mean \"", nearest, "\"?"});
  }

 private:
  static constexpr std::size_t most_suggestions = 100;

  const Document& merged_;
  BlockFinder finder_;
  std::vector<CheckedFile> files_;
  std::optional<Target> target_;
  std::string folder_;
  bool is_whole_;
  std::unique_ptr<ModuleSchemas> schemas_;
  DocumentIndex documents_{};
  std::unordered_map<std::string, ScopedData> scoped_{};
  std::map<std::string, std::string> provider_sources_{};
  std::map<ProviderKey, BlockView> providers_{};
  mutable std::unordered_map<NodeRef, Repetition, NodeHash> repetitions_{};
  mutable std::unordered_map<std::string, TypeConstraint> constraints_{};
  mutable std::optional<std::unordered_set<std::string_view>> resource_types_{};
  mutable std::size_t suggestions_ = 0;
};

/// Returns whether a literal `true` or `false` argument is true.
inline bool is_flag_set(const BlockView& block, std::string_view flag) {
  return block.argument(flag).try_as<bool>().value_or(false);
}

/// Returns whether the value of a variable must stay out of messages.
inline bool is_secret_variable(const BlockView& variable) {
  return is_flag_set(variable, "sensitive") || is_flag_set(variable, "ephemeral");
}

/// A parsed expression or template and its position. Valid only during the call that receives it.
struct CheckedExpression {
  const ValuePosition& position;
  TextRole role = TextRole::data;
  const SyntaxTree& tree;

  [[nodiscard]] const BlockView& block() const noexcept { return position.block; }
  /// Returns the name of the enclosing argument.
  [[nodiscard]] std::string_view argument() const noexcept { return place_of(position.value).name; }
  [[nodiscard]] grammar::Role argument_role() const { return place_of(position.value).role(); }
  [[nodiscard]] grammar::Reading reading() const noexcept {
    return place_of(position.value).reading;
  }
  /// Returns whether the expression is in the argument `name` of the top-level block itself.
  [[nodiscard]] bool is_argument_of_top(std::string_view name) const noexcept {
    return position.nested.empty() && argument() == name;
  }
  /// Returns the innermost enclosing nested block whose row satisfies `matches`, or an empty view.
  template <class Matches>
  [[nodiscard]] BlockView enclosing(const Matches& matches) const {
    for (std::size_t i = position.nested.size(); i > 0; --i)
      if (matches(position.nested[i - 1].row())) return position.nested[i - 1];
    return {};
  }
  [[nodiscard]] bool is_inside(const grammar::BlockType& nested) const {
    return enclosing([&](const grammar::BlockType& row) { return row == nested; }).exists();
  }

  /// Calls `found(const SyntaxNode&)` for each reference that does not name an iterator.
  template <class Found>
  void for_each_reference(const Found& found) const {
    detail::for_each_reference(tree, position.local_names,
                               [&](const SyntaxNode& node, const auto&) { found(node); });
  }

  /// Returns the location of a byte range in the expression.
  [[nodiscard]] DocumentPart part(std::size_t begin, std::size_t end) const noexcept {
    return part_of(position.value, begin, end - begin);
  }
  [[nodiscard]] DocumentPart part(const SyntaxNode& node) const noexcept {
    return part(node.begin_offset(), node.end_offset());
  }
  /// Returns the location of the whole expression.
  [[nodiscard]] DocumentPart part() const noexcept { return part_of(position.value); }
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/module/module.ipp>
#endif
