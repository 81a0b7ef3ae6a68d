// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/edit.hpp>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <source_location>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Name prefixes that let a reusable component add its blocks to one document several times.
namespace tfpp {
inline namespace v1 {

/// Adds blocks to a document under prefixed names, so that a component can be used more than once.
///
///     Scope blue(doc, "blue");
///     const auto web = Resource("aws_instance", "web");
///     blue.add(web, Output("ip").value(web.attr("public_ip")));
///     // "aws_instance": {"blue_web": {}}, "output": {"blue_ip": {"value": "${aws_instance.blue_web.public_ip}"}}
///
/// Resources, data sources, ephemeral resources, modules, variables, outputs, checks and local
/// values get the prefix. A reference follows if the scope or an enclosing scope declares its name,
/// before or after the reference is added. Other references stay as they are.
///
/// A scope refers to its document and its parent, which must outlive it.
class Scope {
 public:
  /// Creates a scope that adds blocks to `document`, with `name` and an underscore as the prefix.
  /// @throws Error if `name` is not an identifier.
  Scope(Document& document, std::string_view name) : Scope(document, nullptr, name) {}
  /// Creates a scope inside `parent`: `Scope(blue, "db")` turns `main` into `blue_db_main`.
  /// @throws Error if `name` is not an identifier.
  Scope(Scope& parent, std::string_view name) : Scope(parent.document_, &parent, name) {}
  Scope(const Scope&) = delete;
  Scope& operator=(const Scope&) = delete;
  ~Scope() = default;

  /// Adds a block and returns it as it was added, so that code outside the scope can refer to it.
  ///
  ///     blue.add(Resource("aws_instance", "web")).attr("id")  // aws_instance.blue_web.id
  ///
  /// @throws Error if the prefixed name is taken. The message names the C++ lines of both blocks.
  template <detail::AnyBlock B>
  B add(const B& block) {
    return detail::typed_block<B>(add_block(block));
  }
  /// Adds several blocks, and fails like the overload above.
  template <detail::AnyBlock... Blocks>
  requires(sizeof...(Blocks) > 1) void add(const Blocks&... blocks) { (add_block(blocks), ...); }

  /// Returns a name with this scope's prefix: `blue.name("web")` is `blue_web`.
  [[nodiscard]] std::string name(std::string_view local_name) const {
    return detail::joined({prefix_, local_name});
  }

  /// Returns an expression from inside the scope as code outside it must write it.
  ///
  ///     blue.resolve(local("port"))  // local.blue_port
  [[nodiscard]] Expr resolve(const Expr& e) const {
    return detail::replace_references(e, [&](const Reference& used) { return find(used.address); });
  }

 private:
  Scope(Document& document, Scope* parent, std::string_view name)
      : document_(document),
        parent_(parent),
        prefix_(detail::joined(
            {parent == nullptr ? "" : std::string_view(parent->prefix_), name, "_"})) {
    if (!detail::text::is_identifier(name))
      detail::fail({"\"", name, "\" cannot name a scope: it is not an identifier"});
  }

  /// Returns the prefixed address if this scope or an enclosing one declares `address`.
  [[nodiscard]] const std::string* find(const Address& address) const {
    if (const auto found = declared_.find(address); found != declared_.end()) return &found->second;
    return parent_ == nullptr ? nullptr : parent_->find(address);
  }

  detail::BodyStore add_block(const detail::BodyStore& block) {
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
                  detail::describe_block(result.tape().data())};
    for (const Address& address : unresolved) {
      if (!own.contains(address)) note_use(address, use);
    }
    for (auto& [address, text] : own) declare(address, std::move(text));
    return result;
  }

  [[nodiscard]] detail::BodyStore with_prefix(const detail::BodyStore& block) const {
    const BlockView view(block);
    if (&block.row() == &grammar::locals_block) {
      Locals locals(block.where());
      for (const std::string& comment : view.comments()) locals.comment(comment);
      for (const ArgumentView& local : view.arguments()) {
        const char* const item = detail::find_argument_item(
            block.tape().at(block.items()), block.tape().at(block.tape().size()), local.name);
        locals.set(name(local.name), local.value, detail::location_of_argument(item));
      }
      return locals;
    }
    if (!block.is_block() || view.label_count() == 0 || &block.row() == &grammar::provider_block)
      return block;
    std::vector<std::string_view> labels = view.labels();
    const std::string last = name(labels.back());
    labels.back() = last;
    return rewritten(block, [](const Address&) -> const std::string* { return nullptr; },
                     {&labels});
  }

  static std::vector<Address> declared_by(const detail::BodyStore& block) {
    std::vector<Address> addresses;
    if (&block.row() == &grammar::locals_block) {
      for (const ArgumentView& local : BlockView(block).arguments())
        addresses.push_back({AddressKind::local, "", std::string(local.name)});
    } else if (block.is_block()) {
      const detail::Tape& tape = block.tape();
      if (auto address = detail::BlockAddress::of(tape.data(), tape.at(tape.size())).reference())
        addresses.push_back(*std::move(address));
    }
    return addresses;
  }

  /// Returns a copy in which `replacement(const Address&)`, unless null, replaces each reference.
  template <class Replacement>
  static detail::BodyStore rewritten(const detail::BodyStore& block, const Replacement& replacement,
                                     const detail::NewNames& names = {}) {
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
    detail::Tape before;
    detail::DocumentEditor::append_block(before, block);
    detail::Tape after;
    detail::BlockRewriter(after, replace).write(before.data(), names);
    return detail::BodyStore::copy_of(after.data(), after.at(after.size()));
  }

  // Forward references. A block may use a name that its scope declares only later.

  /// A block of the document, identified by its position and, as a safeguard, its labels.
  struct Use {
    std::uint32_t entry = 0;
    std::string block{};
  };

  /// Records the use in each scope that could still declare the name.
  void note_use(const Address& address, const Use& use) {
    for (Scope* scope = this; scope != nullptr && !scope->declared_.contains(address);
         scope = scope->parent_)
      scope->uses_[address].push_back(use);
  }

  void declare(const Address& address, std::string text) {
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
      editor.replace(use.entry, rewritten(BlockView(editor.block(use.entry)).store(),
                                          [&](const Address& used) {
                                            return used.text() == before ? &now : nullptr;
                                          }));
    }
  }

  Document& document_;
  Scope* parent_;
  std::string prefix_;
  /// The prefixed address of each declared name.
  std::map<Address, std::string> declared_{};
  std::map<Address, std::vector<Use>> uses_{};
};

}  // namespace v1
}  // namespace tfpp
