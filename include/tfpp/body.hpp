// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/expr/call.hpp>
#include <tfpp/api/expr/reference.hpp>
#include <tfpp/api/model/commented.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/fwd.hpp>
#include <tfpp/impl/base/binary_state.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/included.hpp>
#include <tfpp/impl/document/model/body_store.hpp>
#include <tfpp/impl/language/grammar/type_keywords.hpp>

#include <concepts>
#include <initializer_list>
#include <source_location>
#include <string>
#include <string_view>
#include <type_traits>

/// Block bodies: the setters that all blocks share, standalone bodies, and `dynamic` blocks.
namespace tfpp {

class Body;
class Dynamic;

namespace detail {

/// Selects the constructor of a generated class that takes no required arguments.
struct Blank {
  explicit Blank() = default;
};

/// A class that `tfpp gen` derived from `Untyped` for one resource type or backend.
template <class B, class Untyped>
concept GeneratedFrom = std::derived_from<B, Untyped> && requires { B::tfpp_type; };

/// A function that fills a body: `[](Body& body) { ... }`.
template <class F>
concept BodyFunction =
    !std::derived_from<F, BodyStore> && requires(F& fill, Body& body) { fill(body); };

/// A non-copyable `B`, which binds to an `auto&` parameter but not to an `auto` parameter.
template <class B>
struct NotCopied : B {
  NotCopied(const NotCopied&) = delete;
  NotCopied& operator=(const NotCopied&) = delete;
};

/// Returns whether `F` takes its `B` by value, in which case its changes would be lost.
template <class F, class B, class... More>
consteval bool takes_copy() {
  // A function that rejects rvalues must take an lvalue reference.
  if constexpr (!std::invocable<F, B, More...>) {
    return false;
  } else if constexpr (!std::is_class_v<F> || requires { &F::operator(); } || std::is_final_v<B>) {
    return true;
  } else {
    return !std::invocable<F, NotCopied<B>&, More...>;
  }
}

/// A value that may represent nested blocks: an object, a map, or a list of either. Its actual
/// contents are checked at run time.
template <class T>
concept BlockObjects = !std::derived_from<T, BodyStore> && Viewable<T, true> && !AlwaysText<T> &&
                       (EmitsValue<T> || Range<T>);

/// A range of bodies, such as `std::vector<Body>`.
template <class T>
concept Bodies =
    !std::derived_from<T, BodyStore> && Range<T> && std::derived_from<ElementOf<T>, BodyStore>;

/// Any other argument given as a block body. It matches broadly so that unsuitable types reach a
/// helpful `static_assert`.
template <class T>
concept BlockValues = !BodyFunction<T> && !std::derived_from<T, BodyStore>;

/// What `block` takes as a body, other than braces and a `Body`.
template <class T>
concept BodySource = !std::convertible_to<const T&, const Body&> &&
                     (BodyFunction<T> || Bodies<T> || BlockObjects<T>);

/// A range of strings, or a JSON array.
template <class R>
concept LabelRange = Range<R> && !std::same_as<R, std::initializer_list<std::string_view>> &&
                     (TextLike<ElementOf<R>> || EmitsValue<R>);

/// The labels of a block, copied from a range of strings.
class OwnedLabels {
 public:
  template <class R>
  explicit OwnedLabels(const R& labels) : texts_(labels) {
    for (const ValueRef label : node_of(texts_).elements_or_self()) {
      if (!label.is_text()) throw Error("a label must be a string");
      views_.push_back(label.text());
    }
  }
  [[nodiscard]] Labels view() const noexcept { return {views_.begin(), views_.size()}; }

 private:
  Value texts_;
  PlainArray<std::string_view> views_{};
};

}  // namespace detail

/// The setters shared by all bodies and blocks. Each returns its object, so that calls can be
/// chained. On a variable it returns a reference, and on a temporary it returns by value.
///
///     const Resource web = Resource("aws_instance", "web").set("ami", "ami-1");
///
/// A document or a block stores a copy of what you add to it, so a setter throws `Error` once its
/// object has been added. A copy of that object can be changed. Errors thrown by a setter name the
/// block, the argument, and the C++ line that created the block.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json
template <class Derived>
class FluentBody : public detail::BodyStore {
 public:
  using BodyStore::BodyStore;

  /// Sets the argument `name` to `value`. An argument that is set again keeps its position, and an
  /// empty `std::optional` or an absent `ValueReader` removes it. Takes time linear in the size of
  /// the value for a new argument. A `dynamic` block of that name stays, because JSON writes static
  /// blocks as arguments.
  ///
  ///     .set("ami", "ami-1")                  // "ami": "ami-1"
  ///     .set("tags", {{"Env", var("env")}})   // "tags": {"Env": "${var.env}"}
  ///     .set("user_data", "echo ${HOME}")     // "user_data": "echo $${HOME}"
  ///
  /// @throws Error if the block does not allow `name`, if the value does not fit the argument (such
  ///   as an expression where Terraform requires a literal), or if it contains invalid UTF-8,
  ///   duplicate keys, NaN or infinity. The body is then unchanged.
  /// @param where the C++ line that `check` reports for this argument
  Derived& set(const Name& name, const ValueView& value,
               std::source_location where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    BodyStore::set(name, value, where);
    return self();
  }

  /// Sets each of the `members` of a map, a struct or a JSON object as an ordinary argument. Unlike
  /// `set`, it takes names from untrusted data. Objects replace loaded blocks of their name, and an
  /// unchanged block keeps its comments. The value for an attribute such as `ingress` replaces all
  /// its blocks, including built and `dynamic` ones.
  ///
  ///     .set_arguments(std::map<std::string, int>{{"size", 8}})  // "size": 8
  ///
  /// @throws Error if `members` is not an object, if `set` would throw, or if a name is a
  ///   meta-argument of this block, such as `count` or a module's `source`. A standalone `Body`
  ///   rejects the meta-arguments of all blocks. The body is then unchanged.
  Derived& set_arguments(
      const ValueView& members,
      std::source_location where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    set_ordinary(members, where);
    return self();
  }

  /// Adds a nested block of this `type` with the given `arguments`. Several blocks of one type are
  /// written as an array, in order. For an attribute that looks like a block, such as a security
  /// group's `ingress`, JSON has a `dynamic` block with one element.
  ///
  ///     .block("timeouts", {{"create", "5m"}})  // "timeouts": {"create": "5m"}
  ///
  /// @throws Error if the block is not allowed here, or if an argument is repeated or invalid.
  Derived& block(
      const Name& type, std::initializer_list<MemberView> arguments,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND;

  /// Adds a nested block with a copy of `body`, which may contain further blocks.
  ///
  ///     .block("rule", Body().block("filter", {{"days", 7}}))  // "rule": {"filter": {"days": 7}}
  Derived& block(
      const Name& type, const Body& body,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return block(type, {}, body, where);
  }

  /// @cond
  TFPP_MISTAKE("call set_arguments(object), or set(name, value) for each argument",
               Derived& set(const ValueView&));
  TFPP_MISTAKE("write block(type, {}) for an empty block", Derived& block(const char*));
  /// @endcond

  /// Adds a nested block whose body is built by `fill`.
  ///
  ///     .block("disk", [](Body& body) { body.set("size", 8); })  // "disk": {"size": 8}
  template <detail::BodyFunction F>
  Derived& block(
      const Name& type, const F& fill,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND;

  /// Adds a nested block from `bodies`: an `Object` or a map, whose members become arguments. Given
  /// a range of bodies, objects or maps, adds one block per element.
  ///
  ///     .block("disk", std::vector{Body{{"size", 1}}, Body{{"size", 2}}})
  ///     // "disk": [{"size": 1}, {"size": 2}]
  ///
  /// If the range is empty and leaves an attribute such as `ingress` unset, writing throws. Call
  /// `set(type, List{})` first to delete what is deployed, or `erase(type)` to stop managing it.
  ///
  /// @throws Error if a value is not an object or a key is not an identifier.
  template <detail::BlockValues X>
  Derived& block(
      const Name& type, const X& bodies,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return block(type, {}, bodies, where);
  }

  /// Appends an object, given as `members`, a `body` or a function `fill`, to the list `name`. For
  /// an attribute that looks like a block, such as `ingress` in a security group, prefer `block`:
  /// in a list, each object must contain every attribute in the provider's schema, with `null` for
  /// unused attributes. Use `set(name, List{})` for an empty list.
  ///
  ///     .block_in_list("ingress", {{"from_port", 80}, {"to_port", 80}, {"self", nullptr}})
  ///     // "ingress": [{"from_port": 80, "to_port": 80, "self": null}]
  ///
  /// @throws Error if the argument is already set to something other than an object or a list of
  ///   objects, or if `block` has added nested blocks with this name.
  /// @see https://developer.hashicorp.com/terraform/language/attr-as-blocks
  Derived& block_in_list(const Name& name,
                         std::initializer_list<MemberView> members) & TFPP_LIFETIMEBOUND;
  Derived& block_in_list(const Name& name, const Body& body) & TFPP_LIFETIMEBOUND;
  template <detail::BodyFunction F>
  Derived& block_in_list(const Name& name, const F& fill) & TFPP_LIFETIMEBOUND;
  /// Appends an element for each of the `bodies`, which are given as for `block`.
  template <detail::BodySource X>
    requires(!detail::BodyFunction<X>)
  Derived& block_in_list(const Name& name, const X& bodies) & TFPP_LIFETIMEBOUND;

  /// Adds a nested block with `labels`. The body can take any of the forms above.
  ///
  ///     .block("setting", {"name"}, {{"value", 1}})  // "setting": {"name": {"value": 1}}
  ///
  /// @throws Error if the block is not allowed here or has the wrong number of labels.
  Derived& block(
      const Name& type, std::initializer_list<std::string_view> labels,
      std::initializer_list<MemberView> arguments,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND;
  Derived& block(
      const Name& type, std::initializer_list<std::string_view> labels, const Body& body,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND;
  template <detail::BodyFunction F>
  Derived& block(
      const Name& type, std::initializer_list<std::string_view> labels, const F& fill,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND;
  template <detail::BlockValues X>
  Derived& block(
      const Name& type, std::initializer_list<std::string_view> labels, const X& bodies,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND;

  /// Like the overloads above, but takes the `labels` from a range of strings.
  template <detail::LabelRange R, class X = std::initializer_list<MemberView>>
    requires(!std::same_as<X, std::source_location>)
  Derived& block(
      const Name& type, const R& labels, const X& bodies,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND;

  /// Adds a copy of a separately built block, such as a `Lifecycle` or a `Provisioner`.
  ///
  ///     .block(Lifecycle().prevent_destroy(true))  // "lifecycle": {"prevent_destroy": true}
  ///
  /// @throws Error if the block is not allowed here.
  template <class B>
    requires(std::derived_from<B, BodyStore> && !std::same_as<B, Body>)
  Derived& block(const B& block) & TFPP_LIFETIMEBOUND {
    add_block(block);
    return self();
  }

  /// Adds a `dynamic` block, which generates nested blocks from a collection.
  ///
  ///     .dynamic(Dynamic("disk").for_each(var("disks")).content({{"size", 8}}))
  ///     // "dynamic": {"disk": {"for_each": "${var.disks}", "content": {"size": 8}}}
  ///
  /// @throws Error if this block does not allow `dynamic` blocks.
  Derived& dynamic(const Dynamic& blocks) & TFPP_LIFETIMEBOUND;

  /// Removes the argument `name`, or the nested blocks of that type, which JSON spells alike. Does
  /// nothing if there is neither. The name may be any key of a loaded file, such as "@scope".
  /// For an attribute such as `ingress`, this says that Terraform leaves what is deployed alone
  /// while the block has none.
  ///
  ///     .set("a", 1).set("b", 2).erase("a")  // "b": 2
  ///
  /// @throws Error if `name` is a path to an existing item, such as `tags.Name`; use `set_in` for
  /// that.
  Derived& erase(const detail::SoughtName& name) & TFPP_LIFETIMEBOUND {
    BodyStore::erase_items(name.view());
    return self();
  }

  /// Sets the member at `path`, inside an object argument, to `value`. Requires <tfpp/edit.hpp>,
  /// which has the details.
  ///
  ///     .set_in("tags.Name", "web")  // "tags": {"Name": "web"}
  template <detail::Included = detail::EditHeader>
  Derived& set_in(std::string_view path, const ValueView& value) & TFPP_LIFETIMEBOUND;

  /// Merges members into an object argument, at any depth. Requires <tfpp/edit.hpp>, which has the
  /// details.
  ///
  ///     .set("tags", {{"a", 1}}).merge("tags", {{"b", 2}})  // "tags": {"a": 1, "b": 2}
  template <detail::Included = detail::EditHeader>
  Derived& merge(const Name& name, const ValueView& members) & TFPP_LIFETIMEBOUND;

  /// Removes all nested blocks of `type`. Requires <tfpp/edit.hpp>.
  ///
  ///     web.erase_blocks("disk");
  template <detail::Included = detail::EditHeader>
  Derived& erase_blocks(std::string_view type) & TFPP_LIFETIMEBOUND;

  /// Calls `edit` on the body of each nested block of `type`. Requires <tfpp/edit.hpp>.
  ///
  ///     web.edit_blocks("disk", [](Body& disk) { disk.set("encrypted", true); });
  template <detail::BodyFunction F, detail::Included = detail::EditHeader>
  Derived& edit_blocks(std::string_view type, const F& edit) & TFPP_LIFETIMEBOUND;

  /// Adds a comment, which is written first in the body. Multiple lines become an array of strings.
  ///
  ///     .comment("Runs the backups.")  // "//": "Runs the backups."
  ///
  /// @throws Error if `text` is not valid UTF-8.
  Derived& comment(std::string_view text) & TFPP_LIFETIMEBOUND {
    BodyStore::comment(text);
    return self();
  }

  /// Removes the lines of comments that start with `start`. Requires <tfpp/edit.hpp>.
  ///
  ///     web.erase_comments("Generated");
  template <detail::Included = detail::EditHeader>
  Derived& erase_comments(std::string_view start = {}) & TFPP_LIFETIMEBOUND;

  /// Adds a comment that holds data instead of text, as some generators write for other tools.
  ///
  ///     .comment_value({{"stack", "web"}})  // "//": {"stack": "web"}
  ///
  /// @throws Error for any value that `Literal` rejects.
  Derived& comment_value(const LiteralView& value) & TFPP_LIFETIMEBOUND {
    BodyStore::comment_value(value);
    return self();
  }

  /// Adds the comment `text` above an `item` that is already set: an argument, or a part of one
  /// such as `tags.Name` or `depends_on[0]`. Use it where a setter takes no `tfpp::comment_above`.
  ///
  ///     .sensitive(true).comment_above("It is a key.", "sensitive")  // "//": "sensitive: It is a key."
  ///
  /// @throws Error if there is no such item, or if `text` is not valid UTF-8.
  Derived& comment_above(std::string_view text, std::string_view item) & TFPP_LIFETIMEBOUND {
    comment_on(item, detail::CommentPlace::above, text);
    return self();
  }

  /// Like `comment_above`, but puts `text` at the end of the line of `item`. The items `"{"` and
  /// `"}"` are the braces of the block.
  ///
  ///     .sensitive(true).comment_after("sensitive", "a key")  // sensitive = true # a key
  ///
  /// @throws Error if there is no such item, or if `text` is not valid UTF-8.
  Derived& comment_after(std::string_view item, std::string_view text) & TFPP_LIFETIMEBOUND {
    comment_on(item, detail::CommentPlace::after, text);
    return self();
  }

  /// Adds a comment that stands alone inside the braces, after the items so far.
  ///
  ///     .comment_here("checkov:skip=CKV_AWS_18:This is the log bucket.").set("bucket", "logs")
  ///
  /// @throws Error if `text` is not valid UTF-8.
  Derived& comment_here(std::string_view text) & TFPP_LIFETIMEBOUND {
    comment_at_end(text);
    return self();
  }

  /// @cond
  // Generated by scripts/generate/twins.py from the setters above. Do not edit.
  // clang-format off
  TFPP_BY_VALUE Derived set(const Name& name, const ValueView& value, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->set(name, value, where)); }
  TFPP_USAGE("expected set(Name name, ValueView value), on an object that is not const")
  Derived& set(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived set_arguments(const ValueView& members, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->set_arguments(members, where)); }
  TFPP_USAGE("expected set_arguments(ValueView members), on an object that is not const")
  Derived& set_arguments(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived block(const Name& type, std::initializer_list<MemberView> arguments,
      TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, arguments, where)); }
  TFPP_BY_VALUE Derived block(const Name& type, const Body& body, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, body, where)); }
  template <detail::MarkableAs<Body> Given>
  Derived& block(const Name& type, Given& body, TFPP_WHERE) &
    { return detail::with_marked(this->block(type, static_cast<const Given&>(body), where), body,
      type.view(), where); }
  template <detail::MarkableAs<Body> Given>
  TFPP_BY_VALUE Derived block(const Name& type, Given& body, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, body, where)); }
  template <detail::BodyFunction F>
  TFPP_BY_VALUE Derived block(const Name& type, const F& fill, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, fill, where)); }
  template <detail::BlockValues X>
  TFPP_BY_VALUE Derived block(const Name& type, const X& bodies, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, bodies, where)); }
  template <detail::Markable X> requires(detail::BlockValues<X>)
  Derived& block(const Name& type, X& bodies, TFPP_WHERE) &
    { return detail::with_marked(this->block(type, static_cast<const X&>(bodies), where), bodies,
      type.view(), where); }
  template <detail::Markable X> requires(detail::BlockValues<X>)
  TFPP_BY_VALUE Derived block(const Name& type, X& bodies, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, bodies, where)); }
  TFPP_BY_VALUE Derived block(const Name& type, std::initializer_list<std::string_view> labels,
      std::initializer_list<MemberView> arguments, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, labels, arguments, where)); }
  TFPP_BY_VALUE Derived block(const Name& type, std::initializer_list<std::string_view> labels,
      const Body& body, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, labels, body, where)); }
  template <detail::MarkableAs<Body> Given>
  Derived& block(const Name& type, std::initializer_list<std::string_view> labels, Given& body,
      TFPP_WHERE) &
    { return detail::with_marked(this->block(type, labels, static_cast<const Given&>(body), where),
      body, type.view(), where); }
  template <detail::MarkableAs<Body> Given>
  TFPP_BY_VALUE Derived block(const Name& type, std::initializer_list<std::string_view> labels,
      Given& body, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, labels, body, where)); }
  template <detail::BodyFunction F>
  TFPP_BY_VALUE Derived block(const Name& type, std::initializer_list<std::string_view> labels,
      const F& fill, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, labels, fill, where)); }
  template <detail::BlockValues X>
  TFPP_BY_VALUE Derived block(const Name& type, std::initializer_list<std::string_view> labels,
      const X& bodies, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, labels, bodies, where)); }
  template <detail::Markable X> requires(detail::BlockValues<X>)
  Derived& block(const Name& type, std::initializer_list<std::string_view> labels, X& bodies,
      TFPP_WHERE) &
    { return detail::with_marked(this->block(type, labels, static_cast<const X&>(bodies), where),
      bodies, type.view(), where); }
  template <detail::Markable X> requires(detail::BlockValues<X>)
  TFPP_BY_VALUE Derived block(const Name& type, std::initializer_list<std::string_view> labels, X&
      bodies, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, labels, bodies, where)); }
  template <detail::LabelRange R, class X = std::initializer_list<MemberView>>
      requires(!std::same_as<X, std::source_location>)
  TFPP_BY_VALUE Derived block(const Name& type, const R& labels, const X& bodies, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, labels, bodies, where)); }
  template <detail::LabelRange R, detail::Markable X> requires((!std::same_as<X,
      std::source_location>))
  Derived& block(const Name& type, const R& labels, X& bodies, TFPP_WHERE) &
    { return detail::with_marked(this->block(type, labels, static_cast<const X&>(bodies), where),
      bodies, type.view(), where); }
  template <detail::LabelRange R, detail::Markable X> requires((!std::same_as<X,
      std::source_location>))
  TFPP_BY_VALUE Derived block(const Name& type, const R& labels, X& bodies, TFPP_WHERE) &&
    { return static_cast<Derived&&>(this->block(type, labels, bodies, where)); }
  template <class B> requires(std::derived_from<B, BodyStore> && !std::same_as<B, Body>)
  TFPP_BY_VALUE Derived block(const B& block) &&
    { return static_cast<Derived&&>(this->block(block)); }
  template <detail::Markable B> requires((std::derived_from<B, BodyStore> && !std::same_as<B,
      Body>))
  Derived& block(B& block) &
    { return detail::with_marked(this->block(static_cast<const B&>(block)), block, "block"); }
  template <detail::Markable B> requires((std::derived_from<B, BodyStore> && !std::same_as<B,
      Body>))
  TFPP_BY_VALUE Derived block(B& block) && { return static_cast<Derived&&>(this->block(block)); }
  TFPP_USAGE("expected block(type, body), block(type, labels, body) or block(block), where a "
             "body is {{name, value}}, a Body, a map or a function, on an object that is not "
             "const")
  Derived& block(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived block_in_list(const Name& name, std::initializer_list<MemberView> members)
      &&
    { return static_cast<Derived&&>(this->block_in_list(name, members)); }
  TFPP_BY_VALUE Derived block_in_list(const Name& name, const Body& body) &&
    { return static_cast<Derived&&>(this->block_in_list(name, body)); }
  template <detail::MarkableAs<Body> Given>
  Derived& block_in_list(const Name& name, Given& body) &
    { return detail::with_marked(this->block_in_list(name, static_cast<const Given&>(body)), body,
      name.view()); }
  template <detail::MarkableAs<Body> Given>
  TFPP_BY_VALUE Derived block_in_list(const Name& name, Given& body) &&
    { return static_cast<Derived&&>(this->block_in_list(name, body)); }
  template <detail::BodyFunction F>
  TFPP_BY_VALUE Derived block_in_list(const Name& name, const F& fill) &&
    { return static_cast<Derived&&>(this->block_in_list(name, fill)); }
  template <detail::BodySource X> requires(!detail::BodyFunction<X>)
  TFPP_BY_VALUE Derived block_in_list(const Name& name, const X& bodies) &&
    { return static_cast<Derived&&>(this->block_in_list(name, bodies)); }
  template <detail::Markable X> requires(detail::BodySource<X> && (!detail::BodyFunction<X>))
  Derived& block_in_list(const Name& name, X& bodies) &
    { return detail::with_marked(this->block_in_list(name, static_cast<const X&>(bodies)), bodies,
      name.view()); }
  template <detail::Markable X> requires(detail::BodySource<X> && (!detail::BodyFunction<X>))
  TFPP_BY_VALUE Derived block_in_list(const Name& name, X& bodies) &&
    { return static_cast<Derived&&>(this->block_in_list(name, bodies)); }
  TFPP_USAGE("expected block_in_list(Name name, {members}) or block_in_list(Name name, Body "
             "body) or block_in_list(Name name, fill) or block_in_list(Name name, bodies), on an"
             " object that is not const")
  Derived& block_in_list(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived dynamic(const Dynamic& blocks) &&
    { return static_cast<Derived&&>(this->dynamic(blocks)); }
  template <detail::MarkableAs<Dynamic> Given>
  Derived& dynamic(Given& blocks) &
    { return detail::with_marked(this->dynamic(static_cast<const Given&>(blocks)), blocks,
      "dynamic"); }
  template <detail::MarkableAs<Dynamic> Given>
  TFPP_BY_VALUE Derived dynamic(Given& blocks) &&
    { return static_cast<Derived&&>(this->dynamic(blocks)); }
  TFPP_USAGE("expected dynamic(Dynamic blocks), on an object that is not const")
  Derived& dynamic(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived erase(const detail::SoughtName& name) &&
    { return static_cast<Derived&&>(this->erase(name)); }
  TFPP_USAGE("expected erase(SoughtName name), on an object that is not const")
  Derived& erase(...) const TFPP_REFUSED;
  template <detail::Included Header = detail::EditHeader>
  TFPP_BY_VALUE Derived set_in(std::string_view path, const ValueView& value) &&
    { return static_cast<Derived&&>(this->template set_in<Header>(path, value)); }
  TFPP_USAGE("expected set_in(string_view path, ValueView value), on an object that is not const")
  Derived& set_in(...) const TFPP_REFUSED;
  template <detail::Included Header = detail::EditHeader>
  TFPP_BY_VALUE Derived merge(const Name& name, const ValueView& members) &&
    { return static_cast<Derived&&>(this->template merge<Header>(name, members)); }
  TFPP_USAGE("expected merge(Name name, ValueView members), on an object that is not const")
  Derived& merge(...) const TFPP_REFUSED;
  template <detail::Included Header = detail::EditHeader>
  TFPP_BY_VALUE Derived erase_blocks(std::string_view type) &&
    { return static_cast<Derived&&>(this->template erase_blocks<Header>(type)); }
  TFPP_USAGE("expected erase_blocks(string_view type), on an object that is not const")
  Derived& erase_blocks(...) const TFPP_REFUSED;
  template <detail::BodyFunction F, detail::Included Header = detail::EditHeader>
  TFPP_BY_VALUE Derived edit_blocks(std::string_view type, const F& edit) &&
    { return static_cast<Derived&&>(this->template edit_blocks<F, Header>(type, edit)); }
  TFPP_USAGE("expected edit_blocks(string_view type, edit), on an object that is not const")
  Derived& edit_blocks(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived comment(std::string_view text) &&
    { return static_cast<Derived&&>(this->comment(text)); }
  TFPP_USAGE("expected comment(string_view text), on an object that is not const")
  Derived& comment(...) const TFPP_REFUSED;
  template <detail::Included Header = detail::EditHeader>
  TFPP_BY_VALUE Derived erase_comments(std::string_view start = {}) &&
    { return static_cast<Derived&&>(this->template erase_comments<Header>(start)); }
  TFPP_USAGE("expected erase_comments(string_view start), on an object that is not const")
  Derived& erase_comments(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived comment_value(const LiteralView& value) &&
    { return static_cast<Derived&&>(this->comment_value(value)); }
  TFPP_USAGE("expected comment_value(LiteralView value), on an object that is not const")
  Derived& comment_value(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived comment_above(std::string_view text, std::string_view item) &&
    { return static_cast<Derived&&>(this->comment_above(text, item)); }
  TFPP_USAGE("expected comment_above(string_view text, string_view item), on an object that is "
             "not const")
  Derived& comment_above(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived comment_after(std::string_view item, std::string_view text) &&
    { return static_cast<Derived&&>(this->comment_after(item, text)); }
  TFPP_USAGE("expected comment_after(string_view item, string_view text), on an object that is "
             "not const")
  Derived& comment_after(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived comment_here(std::string_view text) &&
    { return static_cast<Derived&&>(this->comment_here(text)); }
  TFPP_USAGE("expected comment_here(string_view text), on an object that is not const")
  Derived& comment_here(...) const TFPP_REFUSED;
  // clang-format on
  /// @endcond

 protected:
  // Code completion must not offer these. The library reaches them through `detail::store_of`.
  /// @cond
  using BodyStore::add_block;
  using BodyStore::add_block_to_list;
  using BodyStore::add_blocks;
  using BodyStore::add_items;
  using BodyStore::add_meta_block;
  using BodyStore::add_to_list;
  using BodyStore::append_items;
  using BodyStore::change_or_restore;
  using BodyStore::check_changeable;
  using BodyStore::comment_at_end;
  using BodyStore::comment_on;
  using BodyStore::copy_of;
  using BodyStore::describe;
  using BodyStore::edit_block;
  using BodyStore::erase_blocks_named;
  using BodyStore::erase_items;
  using BodyStore::find_value;
  using BodyStore::is_block;
  using BodyStore::items;
  using BodyStore::may_have_blocks;
  using BodyStore::node;
  using BodyStore::note_emptied;
  using BodyStore::referred_label;
  using BodyStore::replace_items;
  using BodyStore::row;
  using BodyStore::set_data;
  using BodyStore::set_once;
  using BodyStore::set_ordinary;
  using BodyStore::suspect_dotted_elements;
  using BodyStore::take_comments;
  using BodyStore::take_notes;
  using BodyStore::tape;
  using BodyStore::with_items;
  using BodyStore::with_moving_comments;
  /// @endcond

  Derived& self() noexcept TFPP_LIFETIMEBOUND { return static_cast<Derived&>(*this); }
};

/// A standalone block body: a sequence of arguments, nested blocks and comments. It is validated
/// against the grammar when it is added to a block.
///
///     Body().comment("Grown in May.").set("size", 100)  // {"//": "Grown in May.", "size": 100}
class Body : public FluentBody<Body> {
 public:
  Body() = default;

  /// Creates a body with the given arguments.
  ///
  ///     Body{{"size", 100}, {"type", "gp3"}}  // {"size": 100, "type": "gp3"}
  ///
  /// @throws Error if an argument is repeated or invalid.
  Body(std::initializer_list<MemberView> arguments);
  /// Gives a clear compile error for braces that do not contain `{name, value}` pairs.
  template <class T = detail::NotAMember>
  Body(std::initializer_list<detail::NotAMemberOf<Body>> /*parts*/) {
    detail::reject_braces<T>();
  }
};

namespace detail {

/// Any top-level or nested block class. `Body` is not a block.
template <class B>
concept AnyBlock = std::derived_from<B, BodyStore> && !std::derived_from<B, Body>;

/// A block, as a forwarding reference deduces it.
template <class B>
concept GivenBlock = AnyBlock<std::remove_cvref_t<B>>;

/// Passes each body that `block` would make of `bodies` to `add`.
template <class X>
void for_each_body(const X& bodies, BodySink add) {
  const BodyStore holder = Body().block("block", bodies);
  for (const BlockRef block : holder.items().blocks()) add(holder.with_items(block.items()));
}

/// Returns the grammar row for `block` at the top level of a file of this `kind`.
/// @throws Error if the block is not allowed there.
const grammar::BlockType& top_level_row(FileKind kind, const BodyStore& block);

/// Appends a copy of `block` with its final size, and validates it again if `row` is not its own.
void append_top_level(Tape& tape, const BodyStore& block, const grammar::BlockType& row);

}  // namespace detail

template <class Derived>
Derived& FluentBody<Derived>::block(const Name& type, std::initializer_list<MemberView> arguments,
                                    const std::source_location& where) & {
  return block(type, {}, arguments, where);
}

template <class Derived>
template <detail::BodyFunction F>
Derived& FluentBody<Derived>::block(const Name& type, const F& fill,
                                    const std::source_location& where) & {
  return block(type, {}, fill, where);
}

template <class Derived>
Derived& FluentBody<Derived>::block(const Name& type,
                                    std::initializer_list<std::string_view> labels,
                                    std::initializer_list<MemberView> arguments,
                                    const std::source_location& where) & {
  add_block(type, {labels.begin(), labels.size()}, arguments, where);
  return self();
}

template <class Derived>
Derived& FluentBody<Derived>::block(const Name& type,
                                    std::initializer_list<std::string_view> labels,
                                    const Body& body, const std::source_location& where) & {
  add_block(type, {labels.begin(), labels.size()}, body, where);
  return self();
}

template <class Derived>
template <detail::BodyFunction F>
Derived& FluentBody<Derived>::block(const Name& type,
                                    std::initializer_list<std::string_view> labels, const F& fill,
                                    const std::source_location& where) & {
  static_assert(!detail::takes_copy<F, Body>(),
                "take the body by reference: [](Body& body) { ... }");
  change_or_restore([&] {
    Body body;
    fill(body);
    block(type, labels, static_cast<const Body&>(body), where);
  });
  return self();
}

template <class Derived>
template <detail::BlockValues X>
Derived& FluentBody<Derived>::block(const Name& type,
                                    std::initializer_list<std::string_view> labels, const X& bodies,
                                    const std::source_location& where) & {
  static_assert(!detail::Function<X>, "take the body by reference: [](Body& body) { ... }");
  static_assert(detail::Function<X> || detail::Bodies<X> || detail::BlockObjects<X>,
                "expected the body of a nested block: {{\"key\", value}}, a Body, an Object, a "
                "map, or a function [](Body& body) { ... }; use .set(...) for a single value");
  if constexpr (detail::Bodies<X>) {
    add_blocks(type, {labels.begin(), labels.size()}, where, [&bodies](detail::BodySink add) {
      for (const Body& body : bodies) add(body);
    });
  } else if constexpr (detail::BlockObjects<X>) {
    const Value value(bodies);
    add_blocks(type, {labels.begin(), labels.size()}, value, where);
  }
  return self();
}

template <class Derived>
template <detail::LabelRange R, class X>
  requires(!std::same_as<X, std::source_location>)
Derived& FluentBody<Derived>::block(const Name& type, const R& labels, const X& bodies,
                                    const std::source_location& where) & {
  add_blocks(type, detail::OwnedLabels(labels).view(), where,
             [&](detail::BodySink add) { detail::for_each_body(bodies, add); });
  return self();
}

template <class Derived>
Derived& FluentBody<Derived>::block_in_list(const Name& name,
                                            std::initializer_list<MemberView> members) & {
  add_block_to_list(name, members);
  return self();
}

template <class Derived>
Derived& FluentBody<Derived>::block_in_list(const Name& name, const Body& body) & {
  add_block_to_list(name, body);
  return self();
}

template <class Derived>
template <detail::BodyFunction F>
Derived& FluentBody<Derived>::block_in_list(const Name& name, const F& fill) & {
  static_assert(!detail::takes_copy<F, Body>(),
                "take the body by reference: [](Body& body) { ... }");
  change_or_restore([&] {
    Body body;
    fill(body);
    add_block_to_list(name, body);
  });
  return self();
}

template <class Derived>
template <detail::BodySource X>
  requires(!detail::BodyFunction<X>)
Derived& FluentBody<Derived>::block_in_list(const Name& name, const X& bodies) & {
  change_or_restore([&] {
    detail::for_each_body(bodies, [&](const BodyStore& body) { add_block_to_list(name, body); });
    if (!find_value(name)) note_emptied(name.view());
  });
  return self();
}

namespace detail {

/// Registers a `dynamic` iterator as being in scope while its content is built. Instances form a
/// per-thread stack.
class OpenIterator {
 public:
  explicit OpenIterator(std::string_view name) noexcept;
  OpenIterator(const OpenIterator&) = delete;
  OpenIterator& operator=(const OpenIterator&) = delete;
  ~OpenIterator();

  /// Returns whether an enclosing iterator is called `name`.
  static bool is_open(std::string_view name) noexcept;
  /// Returns whether an iterator called `name` would shadow an enclosing iterator or a built-in
  /// reference root such as `var`.
  static bool shadows(std::string_view name) noexcept;
  /// Throws if a binary with its own stack has built a `dynamic` block that shadows this iterator,
  /// and is in the content `after` but not in `before`.
  /// @param owner The block to name in the message.
  void check_added(const BodyStore& owner, Items before, Items after) const;

 private:
  std::string_view name_;
  const OpenIterator* outer_;
};

}  // namespace detail

/// A `dynamic` block, which generates one nested block per element of a collection. It is allowed
/// in provider-defined bodies.
///
///     Dynamic("tag").for_each(var("tags")).content([](Body& body, const Iterator& tag) {
///       body.set("key", tag.key).set("value", tag.value);
///     })
///     // "dynamic": {"tag": {"for_each": "${var.tags}",
///     //                     "content": {"key": "${tag.key}", "value": "${tag.value}"}}}
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/dynamic-blocks
class Dynamic : public FluentBody<Dynamic> {
 public:
  /// @param type The type of the generated blocks, and the default name of the iterator.
  explicit Dynamic(std::string_view type,
                   const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::dynamic_block, "dynamic", {&type, 1}, where) {}

  /// Sets the list, set, map or object to iterate over. Required.
  ///
  ///     .for_each(List{80, 443})  // "for_each": [80, 443]
  Dynamic& for_each(
      const ValueView& collection,
      std::source_location where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return set("for_each", collection, where);
  }

  /// Sets the name by which the content refers to the current element. Call this before `content`.
  ///
  ///     .iterator("port")  // "iterator": "port"
  ///
  /// @throws Error if a function has already built the content with a different iterator name.
  Dynamic& iterator(std::string_view name) & TFPP_LIFETIMEBOUND {
    return set("iterator", name, detail::no_location);
  }
  /// Sets the argument `name` to `value` like `FluentBody::set`, but setting "iterator" fails in
  /// the same way as `iterator`.
  Dynamic& set(const Name& name, const ValueView& value,
               std::source_location where = std::source_location::current()) & TFPP_LIFETIMEBOUND;

  /// Sets the labels of the generated blocks, for block types that have labels.
  ///
  ///     .labels(List{expr("tag.key")})  // "labels": ["${tag.key}"]
  Dynamic& labels(
      const ValueView& labels,
      std::source_location where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return set("labels", labels, where);
  }

  /// Sets the body of each generated block. Required.
  ///
  ///     .content({{"key", expr("tag.key")}})  // "content": {"key": "${tag.key}"}
  ///
  /// @throws Error if there is already a `content` block.
  Dynamic& content(
      std::initializer_list<MemberView> arguments,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return block("content", arguments, where);
  }
  Dynamic& content(const Body& body, const std::source_location& where =
                                         std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return block("content", body, where);
  }
  template <detail::BodySource X>
    requires(!detail::BodyFunction<X>)
  Dynamic& content(const X& body, const std::source_location& where =
                                      std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return block("content", body, where);
  }
  /// Builds the body of each generated block by calling `fill(Body&, const Iterator&)` or
  /// `fill(Body&)` once. See the class comment for an example.
  ///
  /// If the default iterator name would shadow an enclosing iterator or a built-in name such as
  /// `var`, a number is appended: `rule2`, `rule3`, and so on. Only iterators whose `fill` is
  /// running on this thread count as enclosing. If another one is hidden, writing the document
  /// throws.
  ///
  /// @throws Error if a name set with `iterator` would shadow an enclosing iterator, or if `fill`
  ///   adds a `dynamic` block from another shared library that shadows this one's.
  template <class F>
    requires(std::invocable<F, Body&, const Iterator&> || detail::BodyFunction<F> ||
             detail::Function<F>)
  Dynamic& content(const F& fill, const std::source_location& where =
                                      std::source_location::current()) & TFPP_LIFETIMEBOUND {
    constexpr bool takes_iterator = std::invocable<F, Body&, const Iterator&>;
    static_assert(takes_iterator ? !detail::takes_copy<F, Body, const Iterator&>()
                                 : detail::BodyFunction<F> && !detail::takes_copy<F, Body>(),
                  "take the body by reference: [](Body& body, const Iterator& it) { ... }");
    fill_content(where, [&fill](Body& body, [[maybe_unused]] const Iterator& element) {
      if constexpr (takes_iterator) {
        fill(body, element);
      } else if constexpr (detail::BodyFunction<F>) {
        fill(body);
      }
    });
    return *this;
  }

  /// @cond
  // Generated by scripts/generate/twins.py from the setters above. Do not edit.
  // clang-format off
  TFPP_BY_VALUE Dynamic for_each(const ValueView& collection, TFPP_WHERE) &&
    { return static_cast<Dynamic&&>(this->for_each(collection, where)); }
  TFPP_USAGE("expected for_each(ValueView collection), on an object that is not const")
  Dynamic& for_each(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Dynamic iterator(std::string_view name) &&
    { return static_cast<Dynamic&&>(this->iterator(name)); }
  TFPP_USAGE("expected iterator(string_view name), on an object that is not const")
  Dynamic& iterator(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Dynamic set(const Name& name, const ValueView& value, TFPP_WHERE) &&
    { return static_cast<Dynamic&&>(this->set(name, value, where)); }
  TFPP_USAGE("expected set(Name name, ValueView value), on an object that is not const")
  Dynamic& set(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Dynamic labels(const ValueView& labels, TFPP_WHERE) &&
    { return static_cast<Dynamic&&>(this->labels(labels, where)); }
  TFPP_USAGE("expected labels(ValueView labels), on an object that is not const")
  Dynamic& labels(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Dynamic content(std::initializer_list<MemberView> arguments, TFPP_WHERE) &&
    { return static_cast<Dynamic&&>(this->content(arguments, where)); }
  TFPP_BY_VALUE Dynamic content(const Body& body, TFPP_WHERE) &&
    { return static_cast<Dynamic&&>(this->content(body, where)); }
  template <detail::MarkableAs<Body> Given>
  Dynamic& content(Given& body, TFPP_WHERE) &
    { return detail::with_marked(this->content(static_cast<const Given&>(body), where), body,
      "content", where); }
  template <detail::MarkableAs<Body> Given>
  TFPP_BY_VALUE Dynamic content(Given& body, TFPP_WHERE) &&
    { return static_cast<Dynamic&&>(this->content(body, where)); }
  template <detail::BodySource X> requires(!detail::BodyFunction<X>)
  TFPP_BY_VALUE Dynamic content(const X& body, TFPP_WHERE) &&
    { return static_cast<Dynamic&&>(this->content(body, where)); }
  template <detail::Markable X> requires(detail::BodySource<X> && (!detail::BodyFunction<X>))
  Dynamic& content(X& body, TFPP_WHERE) &
    { return detail::with_marked(this->content(static_cast<const X&>(body), where), body, "content",
      where); }
  template <detail::Markable X> requires(detail::BodySource<X> && (!detail::BodyFunction<X>))
  TFPP_BY_VALUE Dynamic content(X& body, TFPP_WHERE) &&
    { return static_cast<Dynamic&&>(this->content(body, where)); }
  template <class F> requires(std::invocable<F, Body&, const Iterator&> || detail::BodyFunction<F>
      || detail::Function<F>)
  TFPP_BY_VALUE Dynamic content(const F& fill, TFPP_WHERE) &&
    { return static_cast<Dynamic&&>(this->content(fill, where)); }
  TFPP_USAGE("expected content({arguments}) or content(Body body) or content(body) or "
             "content(fill), on an object that is not const")
  Dynamic& content(...) const TFPP_REFUSED;
  // clang-format on
  /// @endcond

 private:
  void fill_content(const std::source_location& where,
                    detail::FunctionRef<void(Body&, const Iterator&)> fill);
  /// Returns the iterator's name. Sets the `iterator` argument if the default would shadow a name.
  std::string choose_iterator();
  void check_iterator(const ValueView& name) const;
};

template <class Derived>
Derived& FluentBody<Derived>::dynamic(const Dynamic& blocks) & {
  add_block(blocks);
  return self();
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/model/body.ipp>
#endif
