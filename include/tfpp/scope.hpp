// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/edit.hpp>

#include <concepts>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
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
  /// Adds `parts`: documents, blocks, and ranges of either. Fails like `Document::add`.
  ///
  ///     blue.add(server());  // server() returns a Document
  template <class... Parts>
  requires(!(detail::AnyBlock<Parts> && ...)) void add(const Parts&... parts) {
    (detail::for_each_part(parts, [this](const auto& part) { this->add_part(part); }), ...);
  }

  /// Returns a name with this scope's prefix: `blue.name("web")` is `blue_web`.
  [[nodiscard]] std::string name(std::string_view local_name) const;

  /// Returns an expression from inside the scope as code outside it must write it.
  ///
  ///     blue.resolve(local("port"))  // local.blue_port
  [[nodiscard]] Expr resolve(const Expr& e) const;

 private:
  Scope(Document& document, Scope* parent, std::string_view name);

  /// Returns the prefixed address if this scope or an enclosing one declares `address`.
  [[nodiscard]] const std::string* find(const Address& address) const;

  detail::BodyStore add_block(const detail::BodyStore& block);
  void add_part(const detail::BodyStore& block) { add_block(block); }
  void add_part(const Document& part);

  [[nodiscard]] detail::BodyStore with_prefix(const detail::BodyStore& block) const;

  static std::vector<Address> declared_by(const detail::BodyStore& block);

  /// Returns a copy in which `replacement(const Address&)`, unless null, replaces each reference.
  static detail::BodyStore rewritten(
      const detail::BodyStore& block,
      const std::function<const std::string*(const Address&)>& replacement,
      const std::vector<std::string_view>* labels = nullptr);

  // Forward references. A block may use a name that its scope declares only later.

  /// A block of the document, identified by its position and, as a safeguard, its labels.
  struct Use {
    std::uint32_t entry = 0;
    std::string block{};
  };

  /// Records the use in each scope that could still declare the name.
  void note_use(const Address& address, const Use& use);

  void declare(const Address& address, std::string text);

  Document& document_;
  Scope* parent_;
  std::string prefix_;
  /// The prefixed address of each declared name.
  std::map<Address, std::string> declared_{};
  std::map<Address, std::vector<Use>> uses_{};
};

}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/meaning/edit/scope.ipp>
#endif
