// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/edit.hpp>

#include <concepts>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

/// Name prefixes that let a reusable component add its blocks to one document several times.
namespace tfpp {
namespace detail {
class ScopeAddition;
struct ScopeMention;
struct ScopeUse;
}  // namespace detail

/// Adds blocks to a document under prefixed names, so that a component can be used more than once.
///
///     Scope blue(doc, "blue");
///     const auto web = Resource("aws_instance", "web");
///     blue.add(web, Output("ip").value(web.attr("public_ip")));
///     // "aws_instance": {"blue_web": {}}, "output": {"blue_ip": {"value": "${aws_instance.blue_web.public_ip}"}}
///
/// Resources, data sources, ephemeral resources, modules, variables, outputs, checks and local
/// values get the prefix. A reference follows if the scope or an enclosing scope declares its name,
/// before or after the reference is added. Other references stay as they are. If the name is also
/// declared further out, writing the document throws until `inner` or `outer` says which is meant.
///
/// A scope refers to its document and its parent, which must outlive it. An `add` that throws
/// changes nothing. A name stays the scope's if its block is later erased or moved to another file.
class Scope {  // Write ::Scope for a type of your own.
 public:
  /// Creates a scope that adds blocks to `document`, with `name` and an underscore as the prefix.
  /// @throws Error if `name` is not an identifier.
  Scope(Document& document, std::string_view name) : Scope(document, nullptr, name) {}
  /// Creates a scope that adds blocks to `main.tf.json` of `folder`, a `Root` or a `LocalModule`.
  /// @throws Error if `name` is not an identifier.
  template <class Folder>
    requires requires(Folder& folder) {
      { folder.document() } -> std::same_as<Document&>;
    }
  Scope(Folder& folder, std::string_view name) : Scope(folder.document(), nullptr, name) {}
  /// Creates a scope inside `parent`: `Scope(blue, "db")` turns `main` into `blue_db_main`.
  /// @throws Error if `name` is not an identifier.
  Scope(Scope& parent, std::string_view name) : Scope(parent.document_, &parent, name) {}
  Scope(const Scope&) = delete;
  Scope& operator=(const Scope&) = delete;
  ~Scope() = default;

  /// Adds a block and returns it as it was added, so that code outside the scope can refer to it.
  /// Changing the original or the result afterward throws `Error`.
  ///
  ///     blue.add(Resource("aws_instance", "web")).attr("id")  // aws_instance.blue_web.id
  ///
  /// @throws Error if the prefixed name is taken. The message names the C++ lines of both blocks.
  ///   Also if an earlier block that refers to this one has been renamed, moved or erased since,
  ///   or if a `moved` block has the same `from` as an earlier one, but a different `to`.
  template <detail::GivenBlock B>
  std::remove_cvref_t<B> add(B&& block) {
    auto added = detail::typed_block<std::remove_cvref_t<B>>(add_block(block));
    detail::mark_added(block, {});
    detail::mark_added(added, {});
    return added;
  }
  /// Adds several blocks, and fails like the overload above.
  template <detail::GivenBlock... Blocks>
    requires(sizeof...(Blocks) > 1)
  void add(Blocks&&... blocks) {
    add_part(detail::DocumentAccess::make(document_.kind()).add(std::as_const(blocks)...));
    (detail::mark_added(blocks, {&document_}), ...);
  }
  /// Adds `parts`: documents, blocks, and ranges of either. If one fails, none is added.
  ///
  ///     blue.add(server());  // server() returns a Document
  template <class... Parts>
    requires(!(detail::GivenBlock<Parts> && ...))
  void add(Parts&&... parts) {
    add_part(detail::DocumentAccess::make(document_.kind()).add(std::as_const(parts)...));
    (detail::mark_added(parts, {&document_}), ...);
  }

  /// Returns a name with this scope's prefix: `blue.name("web")` is `blue_web`.
  [[nodiscard]] std::string name(std::string_view local_name) const;

  /// Returns an expression from inside the scope as code outside it must write it. Add the blocks
  /// that it refers to first.
  ///
  ///     blue.resolve(local("port"))  // local.blue_port
  [[nodiscard]] Expr resolve(const Expr& e) const;

  /// Says that the references in `value` mean blocks outside this scope, even if the scope declares
  /// the same names. Use the result in blocks for this scope or one inside it, or in `resolve`.
  /// Anywhere else, writing the document throws `Error`.
  ///
  ///     db.add(Output("o").value(db.outer(var("name"))));  // var.name
  [[nodiscard]] Expr outer(const ValueView& value) const { return marked(value, false); }
  /// Like `outer`, but says that the references mean this scope's blocks. They all get the prefix.
  ///
  ///     db.add(Variable("name"), Output("o").value(db.inner(var("name"))));  // var.db_name
  [[nodiscard]] Expr inner(const ValueView& value) const { return marked(value, true); }
  /// Returns a copy of `component` for `add`, in which the references to its own blocks mean this
  /// scope's, as do the former names in its `moved` and `removed` blocks. The results of `outer`
  /// keep their meaning. `component` then counts as added, so changing it throws.
  ///
  ///     db.add(db.inner(service(db.outer(lb.attr("id")))));
  template <class D>
    requires std::derived_from<std::remove_cvref_t<D>, Document>
  [[nodiscard]] Document inner(D&& component) const {
    Document result = marked(component);
    detail::mark_added(component, {&document_});
    return result;
  }

 private:
  friend class detail::ScopeAddition;
  friend struct detail::ScopeMention;

  Scope(Document& document, Scope* parent, std::string_view name);

  detail::BodyStore add_block(const detail::BodyStore& block);
  void add_part(const Document& part);

  [[nodiscard]] std::string mark(bool is_inner) const;
  [[nodiscard]] Expr marked(const ValueView& value, bool is_inner) const;
  [[nodiscard]] Document marked(const Document& component) const;
  [[nodiscard]] std::string prefixed(std::string address) const;
  [[nodiscard]] detail::ScopeMention look_up(std::string address) const;

  Document& document_;
  Scope* parent_;
  std::string prefix_;
  // The keys of these three are addresses without the prefix.
  std::set<std::string> declared_{};
  /// The blocks that refer to a name that this scope could still declare.
  std::map<std::string, std::vector<std::shared_ptr<detail::ScopeUse>>> uses_{};
  /// What `resolve` returned for such a name.
  mutable std::map<std::string, std::string> resolved_{};
  /// Tells an edit that is undone whether the scope still exists.
  std::shared_ptr<Scope*> self_ = std::make_shared<Scope*>(this);
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/scope.ipp>
#endif
