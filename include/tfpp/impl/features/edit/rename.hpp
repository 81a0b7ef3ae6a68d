// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/edit/rename_options.hpp>
#include <tfpp/blocks/changes.hpp>
#include <tfpp/impl/base/text/replaced_spans.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/model/name_check.hpp>
#include <tfpp/impl/document/view/document_editor.hpp>
#include <tfpp/impl/features/edit/rewriter.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

/// Implements `Document::rename`.
namespace tfpp::detail {

/// Returns whether `block` refers to the object or provider configuration at `address`.
inline bool mentions(BlockRef block, const BlockAddress& address) {
  const std::optional<Address> reference = address.reference();
  bool is_found = false;
  const auto search = [&](std::string_view text, TextRole role,
                          std::span<const std::string_view> names) {
    if (role == TextRole::provider && !address.identity.empty()) {
      const ProviderName provider = provider_name(text);
      if (provider.name == address.labels[0] && provider.alias == address.identity) is_found = true;
    } else if (reference) {
      for (const Reference& used : references_in(text, role, names))
        if (used.address == *reference) is_found = true;
    }
    return std::optional<std::string>();
  };
  const ScopeNotes none;
  Tape copy;
  BlockRewriter(copy, search).write(block, {.notes = &none});
  return is_found;
}

/// Validates and performs a single rename.
class Renamer {
 public:
  Renamer(Document& document, std::string_view from, std::string_view to,
          const RenameOptions& options)
      : document_(document),
        from_text_(from),
        to_text_(to),
        from_(BlockAddress::parse(from)),
        to_(BlockAddress::parse(to)),
        new_labels_(to_.labels.begin(), to_.labels.end()),
        options_(options) {}

  void run() {
    DocumentEditor editor(document_);
    if (!is_declared_elsewhere()) entry_ = BlockFinder(document_).require(from_text_).front().entry;
    check();
    const bool is_move = is_moved_ && from_.text() != to_.text();
    const bool adds_move = is_move && entry_ != BlockTree::none &&
                           !FileName(DocumentAccess::source(document_).name).is_override();
    const std::string successor = is_move ? earlier_successor() : std::string();
    reference_ = from_.reference();
    bool has_replaced = false;
    const auto replace = [&](std::string_view text, TextRole role,
                             std::span<const std::string_view> names) {
      std::optional<std::string> out = replacement(text, role, names);
      has_replaced = has_replaced || out;
      return out;
    };
    editor.rebuild([&](BlockRef block, std::uint32_t entry, Tape& tape) {
      if (!successor.empty() && block.row() == grammar::moved_block)
        return bypass_new_name(block, successor, tape);
      if (entry != entry_ && !may_mention(block)) return DocumentEditor::Fate::kept;
      const std::size_t at = tape.size();
      NewNames names;
      if (entry == entry_) {
        names.labels = &new_labels_;
        if (from_.local) {
          names.argument = last_name(from_);
          names.new_argument = last_name(to_);
        }
      }
      has_replaced = false;
      BlockRewriter(tape, replace).write(block, names);
      // The copy may have other bytes, which an edit in progress would take for a change.
      if (entry != entry_ && !has_replaced) {
        tape.truncate(at);
        return DocumentEditor::Fate::kept;
      }
      if (entry == entry_ && !from_.identity.empty()) set_alias(tape, at);
      return DocumentEditor::Fate::rewritten;
    });
    if (adds_move) document_.add(Moved(from_text_, to_text_, options_.where));
  }

 private:
  [[noreturn]] void reject(std::initializer_list<std::string_view> reason) const {
    fail({"cannot rename ", from_text_, " to ", to_text_, ": ", joined(reason)});
  }

  static bool is_history(BlockRef block) noexcept {
    return block.row() == grammar::moved_block || block.row() == grammar::removed_block;
  }

  /// The `from` of a `moved` or `removed` block is an address that the module no longer has.
  static bool refers_to(BlockRef block, const BlockAddress& address) {
    if (!is_history(block)) return mentions(block, address);
    const ArgumentRef old_address = block.items().argument(block.row().identity);
    Tape items;
    for (const ItemRef item : block.items())
      if (item != old_address) items.append(item);
    return mentions(BodyStore::copy_of(block.row(), block, items.items()).node(), address);
  }

  [[nodiscard]] bool any_block(FunctionRef<bool(BlockRef)> condition) const {
    return std::ranges::any_of(tree_of(document_).entries(), [&](const BlockTree::Entry& entry) {
      return condition(block_of(document_, entry));
    });
  }

  [[nodiscard]] bool is_test() const {
    return document_.kind() == FileKind::test || document_.kind() == FileKind::mock;
  }

  /// Returns whether the address belongs to another file of the module, or to the module under
  /// test.
  [[nodiscard]] bool is_declared_elsewhere() const {
    if (BlockFinder(document_).find(from_) != BlockTree::none) return false;
    if (!is_test()) return any_block([&](BlockRef block) { return refers_to(block, from_); });
    if (from_.type == grammar::variable_block.name || from_.type == grammar::output_block.name)
      reject(
          {"the module under test declares it, and a test file also names it in other ways; "
           "change the run blocks with edit<Run>"});
    return from_.type != grammar::run_block.name && from_.reference();
  }

  /// Returns whether `block` is a run whose references are to a module of its own choice.
  static bool tests_other_module(BlockRef block) {
    if (block.row() != grammar::run_block) return false;
    const auto modules = BlockView(block).static_blocks(grammar::module_block.name);
    if (modules.empty()) return false;
    const std::string_view source = argument_text_of(node_of(modules[0]), "source");
    return source != "./" && source != ".";
  }

  void check() const {
    const BlockFinder finder(document_);
    const bool same_kind = from_.type == to_.type && from_.labels.size() == to_.labels.size() &&
                           from_.local.has_value() == to_.local.has_value() &&
                           from_.identity.empty() == to_.identity.empty();
    const bool is_provider = from_.type == grammar::provider_block.name;
    // Only the last name may change.
    const std::size_t fixed = from_.local   ? 0
                              : is_provider ? from_.labels.size()
                                            : from_.labels.size() - 1;
    if (from_.labels.empty() && !from_.local) reject({"blocks of this type have no name"});
    if (!same_kind) reject({"the addresses name different kinds of objects"});
    for (std::size_t i = 0; i < fixed; ++i) {
      if (from_.labels[i] == to_.labels[i]) continue;
      reject({is_provider ? "a provider's local name determines its source; only the alias of a "
                            "configuration can be renamed"
                          : "the type must stay the same; only the name can change"});
    }
    if (is_provider && from_.identity.empty())
      reject({"the default configuration is used implicitly; only aliases can be renamed"});
    const std::string_view name = last_name(to_);
    if (!text::is_identifier(name)) reject({"\"", name, "\" is not a valid identifier"});
    if (entry_ == BlockTree::none && is_test()) return;
    if (entry_ != BlockTree::none && !from_.local && from_.identity.empty())
      check_labels(finder.block(entry_).row(), from_.type,
                   {new_labels_.data(), new_labels_.size()});
    std::uint32_t existing = finder.find(to_);
    // The name may also be taken by a data source inside a `check` block.
    if (existing == BlockTree::none && from_.type == grammar::data_block.name)
      existing = DocumentAccess::declarations(document_).find(
          joined({"data \"", to_.labels[0], "\" \"", to_.labels[1], "\""}));
    if (existing != BlockTree::none && from_text_ != to_text_) {
      reject({"that name is already used by the block at ", block_place(finder.block(existing))});
    }
    const auto uses_new_name = [&](BlockRef block) {
      return block.row() != grammar::moved_block && mentions(block, to_);
    };
    if (entry_ == BlockTree::none && from_text_ != to_text_ && any_block(uses_new_name))
      reject({"this file refers to both, so the new name seems to be in use"});
    const bool has_objects =
        from_.type == grammar::resource_block.name || from_.type == grammar::module_block.name;
    if (is_moved_ && !has_objects)
      reject({"moved blocks apply to resources and modules only; do not set RenameOptions::moved"});
    if (has_objects && !options_.moved.has_value() && from_.text() != to_.text())
      reject(
          {"Terraform would destroy what is deployed at the old address. Pass {.moved = true} "
           "to keep it with a moved block, or {.moved = false} if nothing is deployed there"});
  }

  /// Returns the address that an existing `moved` block maps the new name to, if any.
  /// @throws Error if that move belongs to the history of a different object.
  [[nodiscard]] std::string earlier_successor() const {
    std::unordered_map<std::string_view, std::string_view> moves;
    for (const BlockView& move : document_.blocks(grammar::moved_block.name))
      moves.emplace(argument_text_of(node_of(move), "from"), argument_text_of(node_of(move), "to"));
    auto move = moves.extract(to_.text());
    if (!move) return {};
    const std::string_view successor = move.mapped();
    for (; move; move = moves.extract(move.mapped()))
      if (move.mapped() == from_.text()) return std::string(successor);
    reject({"a moved block already maps that name to ", successor,
            "; remove it or choose another name"});
  }

  /// Drops a move away from the new name, and redirects a move to that name to `successor`.
  DocumentEditor::Fate bypass_new_name(BlockRef move, const std::string& successor,
                                       Tape& tape) const {
    const std::string name = to_.text();
    if (argument_text_of(move, "from") == name) return DocumentEditor::Fate::dropped;
    if (argument_text_of(move, "to") != name) return DocumentEditor::Fate::kept;
    const auto redirect = [&](std::string_view text, TextRole, std::span<const std::string_view>) {
      return text == name ? std::optional(successor) : std::nullopt;
    };
    BlockRewriter(tape, redirect).write(move);
    return DocumentEditor::Fate::rewritten;
  }

  static std::string_view last_name(const BlockAddress& address) noexcept {
    if (address.local) return *address.local;
    return address.identity.empty() ? address.labels.back() : address.identity;
  }

  /// Returns whether the old name occurs in the block's bytes. This avoids parsing most blocks.
  [[nodiscard]] bool may_mention(BlockRef block) const {
    if (is_moved_ && block.row() == grammar::moved_block) return false;
    if (entry_ == BlockTree::none && tests_other_module(block)) return false;
    // An older state still has the object of such a block under that address.
    if (entry_ == BlockTree::none && is_history(block) && !refers_to(block, from_) &&
        argument_text_of(block, block.row().identity) == from_.text())
      return false;
    return block.may_hold_text(last_name(from_));
  }

  [[nodiscard]] std::optional<std::string> replacement(
      std::string_view text, TextRole role, std::span<const std::string_view> names) const {
    if (role == TextRole::provider && !from_.identity.empty()) {
      const ProviderName provider = provider_name(text);
      if (provider.name != from_.labels[0] || provider.alias != from_.identity) return std::nullopt;
      std::string out(text);
      const auto offset = static_cast<std::size_t>(provider.alias.data() - text.data());
      return out.replace(offset, provider.alias.size(), to_.identity);
    }
    if (!reference_) return std::nullopt;
    const std::string_view old_name = last_name(from_);
    detail::text::ReplacedSpans edits(text);
    for (const Reference& reference : references_in(text, role, names))
      if (reference.address == *reference_)
        edits.replace(reference.end - old_name.size(), reference.end, last_name(to_));
    return std::move(edits).result();
  }

  /// Sets the new alias on the provider configuration at the end of the tape.
  void set_alias(Tape& tape, std::size_t at) const {
    BodyStore provider = BodyStore::copy_of(tape.cursor<BlockRef>(at));
    provider.set("alias", to_.identity);
    tape.truncate(at);
    tape.append(provider.node());
  }

  Document& document_;
  std::string from_text_;
  std::string to_text_;
  BlockAddress from_;
  BlockAddress to_;
  std::vector<std::string_view> new_labels_;
  const RenameOptions& options_;
  bool is_moved_ = options_.moved.value_or(false);
  /// The block to rename, or `none` if only references change.
  std::uint32_t entry_ = BlockTree::none;
  std::optional<Address> reference_{};
};

}  // namespace tfpp::detail
