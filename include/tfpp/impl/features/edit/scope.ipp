// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/replaced_spans.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/model/repeated_provider_meta.hpp>
#include <tfpp/impl/document/view/document_editor.hpp>
#include <tfpp/impl/features/edit/rewriter.hpp>
#include <tfpp/impl/features/edit/scope_mistakes.hpp>
#include <tfpp/impl/language/syntax/address/instance_address.hpp>
#include <tfpp/scope.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

namespace tfpp {
namespace detail {

/// One reference, and what it names so far. Scopes are identified by the length of their prefix,
/// because an inner scope may be gone before an enclosing one declares the name. 0 is the document.
struct ScopeMention {
  /// The address as the program wrote it, and as the document has it.
  std::string written{};
  std::string text{};
  /// The innermost scope that may declare the name, and the one that does.
  std::size_t first = 0;
  std::size_t owner = 0;
  bool is_inner = false;
  /// Whether a rename or an edit has since pointed the reference elsewhere.
  bool is_redirected = false;
  /// The index of its string or expression among those of the block.
  std::size_t piece = 0;

  [[nodiscard]] bool may_move_to(const Scope& scope) const noexcept {
    return owner < scope.prefix_.size() && scope.prefix_.size() <= first;
  }
};

/// A block of the document, identified by its serial number and, as a safeguard, its description.
struct ScopeUse {
  std::size_t serial = 0;
  std::string block{};
  /// All its references, in order.
  std::vector<ScopeMention> mentions{};
  /// The block as the last update left it, and its notes. While the document still has that block,
  /// the next update need not read it again.
  BodyStore updated{};
  ScopeNotes notes{};
};

/// One call of `add`: `declare` all blocks, `bind` each, and `commit`. Without the last step, the
/// scope and its document stay as they were.
class ScopeAddition {
 public:
  explicit ScopeAddition(Scope& scope) : scope_(scope), editor_(scope.document_) {}
  ScopeAddition(const ScopeAddition&) = delete;
  ScopeAddition& operator=(const ScopeAddition&) = delete;
  ~ScopeAddition() {
    for (const std::string& address : names_) scope_.declared_.erase(address);
  }

  void declare(BlockRef block) {
    if (!block) throw Error("cannot add a moved-from block");
    for (const std::string& address : declared_by(block))
      if (scope_.declared_.insert(address).second) names_.insert(address);
  }

  /// Returns `block` with the prefix in its own names and in its references.
  BodyStore bind(const BodyStore& block) {
    ScopeUse use;
    const ScopeNotes old = notes_of(block.node());
    ScopeNotes notes;
    for (const auto& [key, address] : old) {
      const bool names_own_local = key == added_local_note || key == orphaned_local_note;
      notes.emplace(key, names_own_local ? scope_.prefixed(address) : address);
    }
    for (const auto& [address, piece] : addresses_in(block.node())) {
      ScopeMention& mention = use.mentions.emplace_back(scope_.look_up(address));
      mention.piece = piece;
      if (block.row() == grammar::moved_block || block.row() == grammar::removed_block)
        note_former_name(mention, notes);
      if (mention.is_inner) notes.emplace(inner_note, mention.text);
      // A validation has to refer to its own variable.
      if (block.row() != grammar::variable_block || address != block.view().address())
        note(notes, old, address, mention);
    }
    for (const std::string& address : declared_by(block.node())) {
      notes.emplace(address, "");
      if (scope_.resolved_.contains(address)) notes.emplace("", scope_.resolved_.at(address));
    }
    BodyStore result = rewritten(with_prefix(block).node(), use.mentions, notes);
    use.block = description(result.node());
    const std::optional<BodyStore> rest = without_repeated_provider_meta(scope_.document_, result);
    if (!may_be_joined(rest ? rest->node() : result.node()))
      added_.push_back(std::make_shared<ScopeUse>(std::move(use)));
    return result;
  }

  /// Updates the earlier references to the new names, and calls `add` to add the bound blocks.
  void commit(FunctionRef<void()> add) {
    std::vector<Update> updates;
    std::set<const ScopeUse*> seen;
    for (const std::string& address : names_)
      for (const std::shared_ptr<ScopeUse>& use : scope_.uses_[address])
        if (seen.insert(use.get()).second) plan_update(use, updates);
    auto entry = static_cast<std::uint32_t>(tree_of(scope_.document_).entries().size());
    Checkpoint::change_or_restore(scope_.document_, [&](const Watch&) {
      for (const Update& update : updates)
        editor_.replace(editor_.entry_of(update.use->serial), update.after);
      add();
      for (const Update& update : updates) check_move(editor_.entry_of(update.use->serial));
      for (std::uint32_t added = entry; added < scope_.document_.size(); ++added) check_move(added);
    });
    for (const std::shared_ptr<ScopeUse>& use : added_) {
      while (may_be_joined(editor_.block(entry))) ++entry;
      use->serial = tree_of(scope_.document_).entry(entry++).serial;
    }
    if (Checkpoint::innermost(scope_.document_) != nullptr) prepare_undo(updates);
    for (Update& update : updates) {
      update.use->mentions = std::move(update.mentions);
      update.use->updated = std::move(update.after);
      update.use->notes = std::move(update.notes);
    }
    for (const std::string& address : std::exchange(names_, {})) scope_.uses_.erase(address);
    for (const std::shared_ptr<ScopeUse>& use : added_)
      for (const ScopeMention& mention : use->mentions)
        for (Scope* scope = &scope_; scope != nullptr; scope = scope->parent_)
          if (mention.may_move_to(*scope)) scope->uses_[mention.written].push_back(use);
  }

 private:
  /// The addresses that a block refers to, each with its `ScopeMention::piece`.
  using Addresses = std::vector<std::pair<std::string, std::size_t>>;

  struct Update {
    std::shared_ptr<ScopeUse> use;
    std::vector<ScopeMention> mentions;
    BodyStore after;
    ScopeNotes notes;
  };

  /// Throws if the block is a `moved` block, and an earlier one moves the same address elsewhere.
  void check_move(std::uint32_t entry) const {
    const BlockRef move = editor_.block(entry);
    if (move.row() != grammar::moved_block) return;
    const std::uint32_t first =
        DocumentAccess::declarations(scope_.document_).find(move_name(move));
    if (first == BlockTree::none) return;
    const BlockRef earlier = editor_.block(first);
    const std::string_view to = argument_text_of(move, "to");
    const std::string_view earlier_to = argument_text_of(earlier, "to");
    if (InstanceAddress::parse(to) == InstanceAddress::parse(earlier_to)) return;
    fail({"cannot move ", argument_text_of(move, "from"), " both to ", earlier_to, ", at ",
          block_place(earlier), ", and to ", to, ", at ", block_place(move),
          ": a scope does not prefix a former name; remove the moved block from the part that you "
          "add repeatedly, and add a Moved block to the document for each object that has moved"});
  }

  /// Makes the scope forget this addition if an edit in progress takes back its blocks.
  void prepare_undo(const std::vector<Update>& updates) const {
    std::vector<std::pair<std::shared_ptr<ScopeUse>, std::vector<ScopeMention>>> mentions;
    mentions.reserve(updates.size() + added_.size());
    for (const Update& update : updates) mentions.emplace_back(update.use, update.use->mentions);
    for (const std::shared_ptr<ScopeUse>& use : added_) mentions.push_back({use, {}});
    decltype(scope_.uses_) uses;
    for (const std::string& address : names_) uses.emplace(address, scope_.uses_[address]);
    const auto undo = [mentions, uses, alive = std::weak_ptr(scope_.self_)] {
      for (const auto& [use, before] : mentions) {
        use->mentions = before;
        use->updated = BodyStore();
      }
      const std::shared_ptr<Scope*> scope = alive.lock();
      if (scope == nullptr) return;
      for (const auto& [address, before] : uses) {
        (*scope)->declared_.erase(address);
        (*scope)->uses_[address] = before;
      }
    };
    Checkpoint::record(scope_.document_, {.undo = undo});
  }

  [[nodiscard]] bool moves(const ScopeMention& mention) const {
    return mention.may_move_to(scope_) && names_.contains(mention.written);
  }

  void plan_update(const std::shared_ptr<ScopeUse>& shared, std::vector<Update>& updates) const {
    const ScopeUse& use = *shared;
    const auto moved = std::ranges::find_if(
        use.mentions, [this](const ScopeMention& mention) { return moves(mention); });
    if (moved == use.mentions.end()) return;
    const std::uint32_t entry = editor_.entry_of(use.serial);
    if (entry == BlockTree::none || description(editor_.block(entry)) != use.block)
      fail_update(use, moved->text);
    const BlockRef block = editor_.block(entry);
    const BodyStore updated = std::exchange(shared->updated, BodyStore());
    const bool is_unedited = updated.is_block() && block.items().is_copy_of(updated.items()) &&
                             block.notes().is_copy_of(updated.node().notes());
    ScopeNotes notes = is_unedited ? std::move(shared->notes) : notes_of(block);
    std::vector<ScopeMention> mentions = is_unedited ? use.mentions : current_mentions(use, block);
    std::vector<ScopeMention*> moving;
    ScopeNotes old;
    for (ScopeMention& mention : mentions) {
      if (!moves(mention)) continue;
      moving.push_back(&mention);
      // `note` needs the earlier notes about this address, and changes `notes`.
      old.insert(notes.lower_bound({mention.text, ""}),
                 notes.lower_bound({mention.text + '\0', ""}));
    }
    std::set<std::size_t> pieces;
    for (ScopeMention* mention : moving) {
      mention->owner = scope_.prefix_.size();
      if (mention->is_redirected) {
        notes.emplace(mention->text, scope_.prefixed(mention->written));
        continue;
      }
      pieces.insert(mention->piece);
      const std::string before = std::exchange(mention->text, scope_.prefixed(mention->written));
      note(notes, old, before, *mention);
    }
    BodyStore after = rewritten(block, mentions, notes, &pieces);
    updates.push_back({shared, std::move(mentions), std::move(after), std::move(notes)});
  }

  /// Matches the references that `block` has now, perhaps after edits, with those that it had.
  static std::vector<ScopeMention> current_mentions(const ScopeUse& use, BlockRef block) {
    struct Namesakes {
      std::vector<const ScopeMention*> before{};
      std::vector<std::size_t> now{};
    };
    std::map<std::string, Namesakes> by_text;
    std::vector<ScopeMention> out;
    for (const ScopeMention& mention : use.mentions)
      by_text[mention.text].before.push_back(&mention);
    const Addresses addresses = addresses_in(block);
    for (const auto& [address, piece] : addresses) {
      by_text[address].now.push_back(out.size());
      out.push_back({address, address});
    }
    for (const auto& [text, same] : by_text) {
      const bool is_edited = same.before.size() != same.now.size();
      for (std::size_t i = 0; i < same.now.size() && !same.before.empty(); ++i) {
        out[same.now[i]] = *same.before[is_edited ? 0 : i];
        if (is_edited) out[same.now[i]].is_inner = false;
      }
      for (const ScopeMention* mention : same.before) {
        if (is_edited && !same.now.empty() &&
            (mention->written != same.before[0]->written ||
             mention->first != same.before[0]->first))
          fail_update(use, text);
        if (!same.now.empty() || out.size() != use.mentions.size()) continue;
        ScopeMention& renamed = out[static_cast<std::size_t>(mention - use.mentions.data())];
        if (renamed.first == 0)
          renamed = {mention->written, renamed.text,      mention->first,
                     mention->owner,   mention->is_inner, true};
      }
    }
    for (std::size_t i = 0; i < out.size(); ++i) out[i].piece = addresses[i].second;
    return out;
  }

  [[noreturn]] static void fail_update(const ScopeUse& use, std::string_view address) {
    fail({"cannot update the reference to ", address, " in ", use.block,
          ": the document was rearranged; finish the scope before you edit, erase or "
          "rename that block"});
  }

  /// A former name is declared nowhere, so only `inner` can say that it had the prefix.
  void note_former_name(const ScopeMention& mention, ScopeNotes& notes) const {
    if (mention.may_move_to(scope_) &&
        !mention.text.substr(mention.text.rfind('.') + 1).starts_with(scope_.prefix_))
      notes.emplace(former_name_note, mention.text);
  }

  /// Notes what else a reference may mean, now that it has changed from `before`.
  void note(ScopeNotes& notes, const ScopeNotes& old, const std::string& before,
            const ScopeMention& mention) const {
    // Another `Scope` object with the same prefix may declare the name.
    for (const Scope* scope = &scope_; scope != nullptr; scope = scope->parent_)
      if (mention.may_move_to(*scope))
        notes.emplace(mention.text, scope->prefixed(mention.written));
    if (mention.is_inner || mention.owner == 0) return;
    std::vector<std::string> others{mention.written};
    for (auto each = old.upper_bound({before, ""}); each != old.end() && each->first == before;
         ++each)
      others.push_back(each->second);
    for (const std::string& other : others) {
      notes.emplace(mention.text, other);
      for (const Scope* scope = &scope_; scope != nullptr; scope = scope->parent_)
        if (scope->prefix_.size() <= mention.owner)
          notes.emplace(mention.text, scope->prefixed(other));
    }
    notes.erase({mention.text, mention.text});
  }

  /// Returns whether `block` only requires providers. It then refers to nothing, and may become a
  /// part of an earlier block.
  static bool may_be_joined(BlockRef block) {
    if (block.type() != grammar::terraform_block.name) return false;
    for (const ItemRef item : block.items())
      if (!item.as_comment() && item.name() != grammar::required_providers_block.name) return false;
    return true;
  }

  static std::string description(BlockRef block) {
    return block.label_count() == 0 ? describe_with_place(block) : describe_block(block);
  }

  [[nodiscard]] BodyStore with_prefix(const BodyStore& block) const {
    const BlockView view(block);
    if (block.row() == grammar::locals_block) return locals_with_prefix(view);
    if (view.label_count() == 0 || block.row() == grammar::provider_block) return block;
    std::vector<std::string_view> labels = view.labels();
    const std::string last = scope_.name(labels.back());
    labels.back() = last;
    return copy(block.node(), {&labels}, [](auto...) { return Text(); });
  }

  [[nodiscard]] BodyStore locals_with_prefix(const BlockView& block) const {
    Tape items;
    for (Items rest = Access::items(block); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      if (const ArgumentRef local = next.item.as_argument()) {
        Locals one;
        one.set(scope_.name(local.name()), Stored{local.value()}, local.where());
        append_commented(items, detail::store_of(one).items().front().as_argument(),
                         comments_of(next));
      } else {
        items.append(next.items);
      }
    }
    return Access::store(block).with_items(items.items());
  }

  using Text = std::optional<std::string>;
  using Replace = FunctionRef<Text(std::string_view, TextRole, std::span<const std::string_view>)>;

  static BodyStore copy(BlockRef block, const NewNames& names, Replace replace) {
    Tape tape;
    BlockRewriter(tape, replace).write(block, names);
    return BodyStore::copy_of(tape.cursor<BlockRef>());
  }

  /// Lists the references in the order in which `rewritten` finds them.
  static Addresses addresses_in(BlockRef block) {
    Addresses out;
    std::size_t piece = 0;
    const ScopeNotes none;
    copy(block, {.notes = &none}, [&](auto... text) {
      for (const Reference& used : references_in(text...))
        out.emplace_back(used.address.text(), piece);
      ++piece;
      return Text();
    });
    return out;
  }

  /// @param pieces If given, all other strings and expressions stay as they are.
  [[nodiscard]] BodyStore rewritten(BlockRef block, const std::vector<ScopeMention>& mentions,
                                    const ScopeNotes& notes,
                                    const std::set<std::size_t>* pieces = nullptr) const {
    std::size_t next = 0;
    std::size_t count = 0;
    return copy(block, {.notes = &notes}, [&](std::string_view text, auto... context) {
      const std::size_t piece = count++;
      if (pieces != nullptr && !pieces->contains(piece)) return Text();
      while (next < mentions.size() && mentions[next].piece < piece) ++next;
      detail::text::ReplacedSpans edits(text);
      for (const Reference& used : references_in(text, context...)) {
        const std::string& address = mentions.at(next++).text;
        if (address != used.address.text()) edits.replace(used.begin, used.end, address);
      }
      std::string out = std::move(edits).result().value_or(std::string(text));
      erase_marks(out);
      return out == text ? Text() : Text(std::move(out));
    });
  }

  /// Unmarks what only looked like a reference, such as the attribute of an iterator.
  void erase_marks(std::string& text) const {
    if (!text.contains(scope_mark)) return;
    for (const Scope* scope = &scope_; scope != nullptr; scope = scope->parent_)
      for (const std::string& mark : {scope->mark(true), scope->mark(false)})
        for (std::size_t at = 0; (at = text.find(mark, at)) != std::string::npos;)
          text.erase(at, mark.size());
  }

  Scope& scope_;
  DocumentEditor editor_;
  /// The addresses that this call declares, without the prefix.
  std::set<std::string> names_{};
  std::vector<std::shared_ptr<ScopeUse>> added_{};
};

}  // namespace detail

TFPP_INLINE std::string Scope::name(std::string_view local_name) const {
  return detail::joined({prefix_, local_name});
}

TFPP_INLINE Scope::Scope(Document& document, Scope* parent, std::string_view name)
    : document_(document),
      parent_(parent),
      prefix_(
          detail::joined({parent == nullptr ? "" : std::string_view(parent->prefix_), name, "_"})) {
  if (!detail::text::is_identifier(name))
    detail::fail({"\"", name, "\" cannot name a scope: it is not an identifier"});
  TFPP_ATOMIC_STORE(detail::scope_mistake_finder, &detail::ScopeMistakes::find);
}

TFPP_INLINE std::string Scope::mark(bool is_inner) const {
  return detail::joined({detail::scope_mark, prefix_, is_inner ? "_inner" : "_outer"});
}

TFPP_INLINE Expr Scope::marked(const ValueView& value, bool is_inner) const {
  std::string text;
  return detail::replace_references(to_expr(value), [&](const Reference& used) {
    text = used.address.text() + mark(is_inner);
    const bool is_marked = used.address.name.contains(detail::scope_mark);
    return used.address.kind > AddressKind::module || is_marked ? nullptr : &text;
  });
}

TFPP_INLINE Document Scope::marked(const Document& component) const {
  using namespace detail;
  std::set<std::string> own;
  for (const BlockTree::Entry& entry : tree_of(component).entries())
    for (std::string& address : declared_by(block_of(component, entry)))
      own.insert(std::move(address));
  Document out = component;
  DocumentEditor(out).rebuild([&](BlockRef block, std::uint32_t, Tape& tape) {
    // A former name is not declared, and it is the component's own all the same.
    const bool has_former_name =
        block.row() == grammar::moved_block || block.row() == grammar::removed_block;
    const ValueRef from = has_former_name ? block.items().value("from") : ValueRef();
    const auto replace = [&](std::string_view text, auto... context) -> std::optional<std::string> {
      const bool is_former = from && !from.is_compound() && text.data() == from.text().data();
      detail::text::ReplacedSpans edits(text);
      for (const Reference& used : references_in(text, context...)) {
        const std::string address = used.address.text();
        if (is_former ? address.contains(scope_mark) : !own.contains(address)) continue;
        edits.replace(used.begin, used.end, detail::joined({address, mark(/*is_inner=*/true)}));
      }
      return std::move(edits).result();
    };
    const ScopeNotes notes = notes_of(block);
    BlockRewriter(tape, replace).write(block, {.notes = &notes});
    return DocumentEditor::Fate::rewritten;
  });
  return out;
}

TFPP_INLINE std::string Scope::prefixed(std::string address) const {
  return address.insert(address.rfind('.') + 1, prefix_);
}

TFPP_INLINE detail::ScopeMention Scope::look_up(std::string address) const {
  const Scope* first = this;
  bool is_inner = false;
  const std::size_t end = address.find(detail::scope_mark);
  for (const Scope* scope = this; scope != nullptr && end < address.size();
       scope = scope->parent_) {
    is_inner = address.ends_with(scope->mark(true));
    if (!is_inner && !address.ends_with(scope->mark(false))) continue;
    first = is_inner ? scope : scope->parent_;
    address.resize(end);
  }
  const Scope* owner = first;
  while (!is_inner && owner != nullptr && !owner->declared_.contains(address))
    owner = owner->parent_;
  const auto id = [](const Scope* scope) { return scope == nullptr ? 0 : scope->prefix_.size(); };
  return {address, owner == nullptr ? address : owner->prefixed(address), id(first), id(owner),
          is_inner};
}

TFPP_INLINE Expr Scope::resolve(const Expr& e) const {
  detail::ScopeMention found;
  return detail::replace_references(e, [&](const Reference& used) {
    found = look_up(used.address.text());
    for (const Scope* scope = this; scope != nullptr; scope = scope->parent_)
      if (found.may_move_to(*scope)) scope->resolved_.emplace(found.written, found.text);
    return found.text == used.address.text() ? nullptr : &found.text;
  });
}

TFPP_INLINE detail::BodyStore Scope::add_block(const detail::BodyStore& block) {
  detail::ScopeAddition addition(*this);
  addition.declare(block.node());
  detail::BodyStore result = addition.bind(block);
  addition.commit([&] { document_.add(detail::typed_block<Block>(result)); });
  return result;
}

TFPP_INLINE void Scope::add_part(const Document& part) {
  detail::ScopeAddition addition(*this);
  for (const BlockView& block : part.blocks()) addition.declare(detail::node_of(block));
  Document bound = detail::DocumentAccess::make(part.kind());
  detail::DocumentAccess::append(bound, part, [&](const detail::BodyStore& block) {
    bound.add(detail::typed_block<Block>(addition.bind(block)));
  });
  addition.commit([&] { document_.add(bound); });
}

}  // namespace tfpp
