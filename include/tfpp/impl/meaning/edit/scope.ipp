// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/meaning/edit/document_editor.hpp>
#include <tfpp/impl/meaning/edit/rewriter.hpp>
#include <tfpp/scope.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {

TFPP_INLINE std::string Scope::name(std::string_view local_name) const {
  return detail::joined({prefix_, local_name});
}

TFPP_INLINE Expr Scope::resolve(const Expr& e) const {
  return detail::replace_references(e, [&](const Reference& used) { return find(used.address); });
}

TFPP_INLINE Scope::Scope(Document& document, Scope* parent, std::string_view name)
    : document_(document),
      parent_(parent),
      prefix_(
          detail::joined({parent == nullptr ? "" : std::string_view(parent->prefix_), name, "_"})) {
  if (!detail::text::is_identifier(name))
    detail::fail({"\"", name, "\" cannot name a scope: it is not an identifier"});
}

TFPP_INLINE const std::string* Scope::find(const Address& address) const {
  if (const auto found = declared_.find(address); found != declared_.end()) return &found->second;
  return parent_ == nullptr ? nullptr : parent_->find(address);
}

TFPP_INLINE detail::BodyStore Scope::add_block(const detail::BodyStore& block) {
  const detail::BodyStore renamed = with_prefix(block);
  std::map<Address, std::string> own;
  for (Address& address : declared_by(block)) {
    Address prefixed = address;
    prefixed.name = name(address.name);
    own.emplace(std::move(address), prefixed.text());
  }
  std::vector<Address> unresolved;
  detail::BodyStore result = rewritten(renamed, [&](const Address& address) {
    const auto is_own = own.find(address);
    const std::string* text = is_own != own.end() ? &is_own->second : find(address);
    if (!declared_.contains(address)) unresolved.push_back(address);
    return text;
  });
  document_.add(detail::typed_block<Block>(result));
  const Use use{static_cast<std::uint32_t>(document_.size() - 1),
                detail::describe_block(result.node())};
  for (const Address& address : unresolved) {
    if (!own.contains(address)) note_use(address, use);
  }
  for (auto& [address, text] : own) declare(address, std::move(text));
  return result;
}

TFPP_INLINE void Scope::add_part(const Document& part) {
  using detail::DocumentAccess;
  if (&part == &document_) return add_part(Document(part));
  Document renamed = DocumentAccess::make(part.kind());
  for (const BlockView& block : part.blocks()) {
    // An import is identified by its target, which has no prefix yet.
    if (&block.row() != &grammar::import_block)
      renamed.add(detail::typed_block<Block>(with_prefix(block.store())));
  }
  DocumentAccess::check_addition(document_, renamed);
  DocumentAccess::append(document_, part,
                         [this](const detail::BodyStore& block) { add_block(block); });
}

TFPP_INLINE detail::BodyStore Scope::with_prefix(const detail::BodyStore& block) const {
  const BlockView view(block);
  if (&block.row() == &grammar::locals_block) {
    Locals locals(block.where());
    for (const std::string& comment : view.comments()) locals.comment(comment);
    for (const ArgumentView& local : view.arguments())
      locals.set(name(local.name), local.value, block.items().argument(local.name).where());
    return locals;
  }
  if (!block.is_block() || view.label_count() == 0 || &block.row() == &grammar::provider_block)
    return block;
  std::vector<std::string_view> labels = view.labels();
  const std::string last = name(labels.back());
  labels.back() = last;
  return rewritten(
      block, [](const Address&) -> const std::string* { return nullptr; }, &labels);
}

TFPP_INLINE std::vector<Address> Scope::declared_by(const detail::BodyStore& block) {
  std::vector<Address> addresses;
  if (&block.row() == &grammar::locals_block) {
    for (const ArgumentView& local : BlockView(block).arguments())
      addresses.push_back({AddressKind::local, "", std::string(local.name)});
  } else if (block.is_block()) {
    if (auto address = detail::BlockAddress::of(block.node()).reference())
      addresses.push_back(*std::move(address));
  }
  return addresses;
}

TFPP_INLINE detail::BodyStore Scope::rewritten(
    const detail::BodyStore& block,
    const std::function<const std::string*(const Address&)>& replacement,
    const std::vector<std::string_view>* labels) {
  if (!block.is_block()) throw Error("cannot add a moved-from block");
  const auto replace = [&](std::string_view text, detail::TextRole role,
                           std::span<const std::string_view> iterators) {
    std::optional<std::string> out;
    std::size_t done = 0;
    for (const Reference& used : detail::references_in(text, role, iterators)) {
      const std::string* const address = replacement(used.address);
      if (address == nullptr) continue;
      (out ? *out : out.emplace()).append(text, done, used.begin - done).append(*address);
      done = used.end;
    }
    if (out) out->append(text.substr(done));
    return out;
  };
  detail::Tape tape;
  detail::BlockRewriter(tape, replace).write(block.node(), {labels});
  return detail::BodyStore::copy_of(tape.cursor<detail::BlockRef>());
}

TFPP_INLINE void Scope::note_use(const Address& address, const Use& use) {
  for (Scope* scope = this; scope != nullptr && !scope->declared_.contains(address);
       scope = scope->parent_)
    scope->uses_[address].push_back(use);
}

TFPP_INLINE void Scope::declare(const Address& address, std::string text) {
  // Until now, the uses referred to the name in an enclosing scope, if there is one.
  const std::string* const outer = find(address);
  const std::string before = outer == nullptr ? address.text() : *outer;
  const std::string& now = declared_.emplace(address, std::move(text)).first->second;
  const auto uses = uses_.extract(address);
  if (!uses) return;
  detail::DocumentEditor editor(document_);
  for (const Use& use : uses.mapped()) {
    if (use.entry >= document_.size() ||
        detail::describe_block(editor.block(use.entry)) != use.block)
      detail::fail(
          {"cannot update the reference to ", before, " in ", use.block,
           ": the document was rearranged; finish the scope before you erase or rename blocks"});
    editor.replace(use.entry,
                   rewritten(BlockView(editor.block(use.entry)).store(), [&](const Address& used) {
                     return used.text() == before ? &now : nullptr;
                   }));
  }
}

}  // namespace v1
}  // namespace tfpp
