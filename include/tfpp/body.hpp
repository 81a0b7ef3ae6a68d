// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/included.hpp>
#include <tfpp/expr/reference.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/fwd.hpp>
#include <tfpp/model/body_store.hpp>

#include <concepts>
#include <initializer_list>
#include <source_location>
#include <string>
#include <string_view>
#include <type_traits>

namespace tfpp {
inline namespace v1 {

class Body;
class Dynamic;

namespace detail {

/// A function that fills a body: `[](Body& body) { ... }`.
template <class F>
concept BodyFunction = std::invocable<F, Body&> && !std::derived_from<F, BodyStore>;

/// What `auto&` takes, and `auto` does not.
template <class B>
struct NotCopied : B {
  NotCopied(const NotCopied&) = delete;
  NotCopied& operator=(const NotCopied&) = delete;
};

/// Whether a function takes a copy of the object that it is to change, so that nothing changes.
template <class F, class B, class... More>
consteval bool takes_copy() {
  // What takes an object that is going away takes no reference to one that stays.
  if constexpr (!std::invocable<F, B, More...>) {
    return false;
  } else if constexpr (!std::is_class_v<F> || requires { &F::operator(); } || std::is_final_v<B>) {
    return true;
  } else {
    return !std::invocable<F, NotCopied<B>&, More...>;
  }
}

/// Values that stand for nested blocks: objects, maps, lists of these. What is no object is refused
/// when it is added.
template <class T>
concept BlockObjects = !std::derived_from<T, BodyStore> && Viewable<T, true> && !TextLike<T> &&
                       (EmitsValue<T> || Range<T>);

/// Ranges of bodies: `std::vector<Body>`.
template <class T>
concept Bodies =
    !std::derived_from<T, BodyStore> && Range<T> && std::derived_from<ElementOf<T>, BodyStore>;

/// What else is given for the body of a nested block; what cannot be one is refused with a message.
template <class T>
concept BlockValues = !BodyFunction<T> && !std::derived_from<T, BodyStore>;

}  // namespace detail

/// The setters that every body and block has. `Derived` is the class they return, so that calls
/// chain.
///
/// Setters return a reference to the object itself, also on a temporary one: keep what they built
/// by value (`const Resource web = Resource("aws_instance", "web").set("ami", "ami-1");`), which is
/// one allocation. `const auto& web = Resource(...).set(...)` would refer to an object that is
/// gone; clang warns about it (-Wdangling).
template <class Derived>
class FluentBody : public detail::BodyStore {
 public:
  using BodyStore::BodyStore;

  /// Sets an argument; the grammar says how Terraform reads it. Setting it again keeps its place,
  /// an empty optional removes it. Constant time on average, plus the size of the value.
  ///
  ///     .set("ami", "ami-1").set("tags", {{"Name", tmpl("web-{}", env)}})
  ///
  ///     "ami": "ami-1",
  ///     "tags": { "Name": "web-${var.env}" }
  ///
  /// @throws Error naming block and argument for text that is not UTF-8, a name that is not known
  /// or is a block here,
  ///   an expression where Terraform reads literally, duplicate keys, NaN and infinity.
  Derived& set(const Name& name, const ValueView& value) TFPP_LIFETIMEBOUND {
    BodyStore::set(name, value);
    return self();
  }

  /// Adds a nested block of the given type; its body in braces holds arguments only.
  ///
  ///     .block("ebs_block_device", {{"device_name", "/dev/sdb"}})     "ebs_block_device": {
  ///     "device_name": "/dev/sdb" }
  ///
  /// Blocks of one type become an array, in order.
  /// @throws Error naming the block when the enclosing one does not take it.
  Derived& block(const Name& type, std::initializer_list<MemberView> arguments,
                 const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND;
  /// Adds a nested block with the items of `body`.
  Derived& block(const Name& type, const Body& body,
                 const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block(type, {}, body, where);
  }
  /// Adds a nested block whose body `fill` sets: `.block("timeouts", [](Body& body) {
  /// body.set("create", "5m"); })`.
  template <detail::BodyFunction F>
  Derived& block(const Name& type, const F& fill,
                 const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND;

  /// Adds a nested block for an `Object` or a map, whose members are the arguments, or one for each
  /// element of a range of bodies, objects or maps.
  ///
  ///     .block("disk", std::vector{Body{{"size", 1}}, Body{{"size", 2}}})
  ///
  ///     "disk": [ { "size": 1 }, { "size": 2 } ]
  ///
  /// @throws Error for other values, and for keys that are no identifiers.
  template <detail::BlockValues X>
  Derived& block(const Name& type, const X& bodies,
                 const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block(type, {}, bodies, where);
  }

  /// Adds an element to an attribute that Terraform lets be written like blocks ("attributes as
  /// blocks": `ingress` of a security group, `route` of a route table). In JSON such an attribute
  /// is a list even when it has one element, and each element must name all members that the
  /// provider's schema lists, `null` where they are not set. An empty list is set with `set(name,
  /// List{})`.
  ///
  ///     .block_in_list("ingress", {{"from_port", 80}, {"to_port", 80}, {"protocol", "tcp"}})
  ///
  ///     "ingress": [ { "from_port": 80, "to_port": 80, "protocol": "tcp" } ]
  ///
  /// https://developer.hashicorp.com/terraform/language/attr-as-blocks
  /// @throws Error when the argument is set to what is no object or list of objects, and where
  ///   nested blocks of that name were added by `block`.
  Derived& block_in_list(const Name& name,
                         std::initializer_list<MemberView> members) TFPP_LIFETIMEBOUND;
  Derived& block_in_list(const Name& name, const Body& body) TFPP_LIFETIMEBOUND;
  template <detail::BodyFunction F>
  Derived& block_in_list(const Name& name, const F& fill) TFPP_LIFETIMEBOUND;

  /// Adds a nested block with labels: `.block("setting", {"name"}, {{"value", 1}})` gives
  /// `"setting": {"name": {...}}`.
  Derived& block(const Name& type, std::initializer_list<std::string_view> labels,
                 std::initializer_list<MemberView> arguments,
                 const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND;
  Derived& block(const Name& type, std::initializer_list<std::string_view> labels, const Body& body,
                 const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND;
  template <detail::BodyFunction F>
  Derived& block(const Name& type, std::initializer_list<std::string_view> labels, const F& fill,
                 const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND;
  template <detail::BlockValues X>
  Derived& block(const Name& type, std::initializer_list<std::string_view> labels, const X& bodies,
                 const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND;

  /// Adds a block that was built by itself: `Lifecycle`, `Provisioner`, `Dynamic`, ...
  template <class B>
  requires(std::derived_from<B, BodyStore> &&
           !std::same_as<B, Body>) Derived& block(const B& block) TFPP_LIFETIMEBOUND {
    add_block(block);
    return self();
  }

  /// Adds `dynamic` blocks: nested blocks generated from a collection.
  Derived& dynamic(const Dynamic& blocks) TFPP_LIFETIMEBOUND;

  /// Removes an argument, if it is set.
  Derived& erase(const Name& name) TFPP_LIFETIMEBOUND {
    BodyStore::erase(name);
    return self();
  }

  /// Sets one member of an argument that is an object: `.set_in("tags.Name", "web")`. Defined in
  /// edit.hpp.
  template <detail::Included = detail::EditHeader>
  Derived& set_in(std::string_view path, const ValueView& value) TFPP_LIFETIMEBOUND;
  /// Removes or changes the nested blocks of a type. Defined in edit.hpp.
  template <detail::Included = detail::EditHeader>
  Derived& erase_blocks(std::string_view type) TFPP_LIFETIMEBOUND;
  template <detail::BodyFunction F, detail::Included = detail::EditHeader>
  Derived& edit_blocks(std::string_view type, const F& edit) TFPP_LIFETIMEBOUND;

  /// Adds a comment to this body. It is written first, as `"//"`; several lines become an array of
  /// strings.
  ///
  ///     .comment("Runs the backups.")        "//": "Runs the backups."
  ///
  /// @throws Error unless `text` is UTF-8.
  Derived& comment(std::string_view text) TFPP_LIFETIMEBOUND {
    BodyStore::comment(text);
    return self();
  }

 protected:
  Derived& self() noexcept TFPP_LIFETIMEBOUND { return static_cast<Derived&>(*this); }
};

/// The body of a nested block: arguments, blocks and comments in order.
///
///     .block("root_block_device", Body().comment("grown in May").set("volume_size", 100))
class Body : public FluentBody<Body> {
 public:
  Body() = default;
  Body(std::initializer_list<MemberView> arguments) {
    for (const MemberView& argument : arguments) {
      set_once(argument);
    }
  }
  /// Does not compile: braces that are not arguments.
  template <class T = detail::NotAMember>
  Body(std::initializer_list<detail::NotAMemberOf<Body>> /*parts*/) {
    detail::reject_braces<T>();
  }
};

namespace detail {

/// A block, of a file or nested; a `Body` is none.
template <class B>
concept AnyBlock = std::derived_from<B, BodyStore> && !std::same_as<B, Body>;

/// `std::vector<Resource>` and the like.
template <class R>
concept BlockRange = !std::derived_from<R, BodyStore> && Range<R> && AnyBlock<ElementOf<R>>;

/// The row that a block follows in a file whose row does not list its own.
[[gnu::noinline]] inline const grammar::BlockType& other_top_level_row(FileKind kind,
                                                                       const BodyStore& block) {
  if (!block.is_block()) throw Error("cannot add a moved-from block");
  const FileRow& file = file_row(kind);
  const auto refuse = [&](std::initializer_list<std::string_view> why) {
    fail({describe_with_place(block.tape().data()), ": ", joined(why)});
  };
  // A type that the grammar does not know.
  if (&block.row() == &grammar::provider_nested_block && !file.row->blocks.empty())
    return block.row();
  if (!grammar::is_top_level(block.row()))
    refuse({"this block stands inside others only, not at the top of a file"});
  const std::string_view type = text_of(type_of_block(block.tape().data()));
  const grammar::NestedBlock* place = grammar::find_nested_block(*file.row, type);
  if (place != nullptr) return *place->type;
  for (const FileRow& other : file_rows) {
    if (grammar::find_nested_block(*other.row, type) == nullptr) continue;
    refuse({file.name, " (*", file.ending, ") takes no such block; it stands in ", other.name,
            " (*", other.ending, ")"});
  }
  refuse({file.name, " (*", file.ending, ") takes no blocks"});
  return block.row();
}

/// The row that a block follows at the top of a file. @throws Error where it cannot stand.
inline const grammar::BlockType& top_level_row(FileKind kind, const BodyStore& block) {
  for (const grammar::NestedBlock& place : file_row(kind).row->blocks) {
    if (place.type == &block.row()) return block.row();
  }
  return other_top_level_row(kind, block);
}

/// Appends a copy of a block as a file holds it: complete, and read as the row says.
inline void append_top_level(Tape& tape, const BodyStore& block, const grammar::BlockType& row) {
  const std::size_t at = tape.size();
  tape.append(block.tape().data(), block.tape().size());
  Node node = read_node(tape.at(at));
  node.size = node_size(block.tape().size() - sizeof node);
  write_node(tape.at(at), node);
  if (&row == &block.row()) return;
  try {
    adopt_row(tape.at(at), row);
  } catch (const Error& error) {
    fail({describe_with_place(block.tape().data()), ": ", error.what()});
  }
}

}  // namespace detail

template <class Derived>
Derived& FluentBody<Derived>::block(const Name& type, std::initializer_list<MemberView> arguments,
                                    const std::source_location& where) {
  return block(type, {}, arguments, where);
}

template <class Derived>
template <detail::BodyFunction F>
Derived& FluentBody<Derived>::block(const Name& type, const F& fill,
                                    const std::source_location& where) {
  return block(type, {}, fill, where);
}

template <class Derived>
Derived& FluentBody<Derived>::block(const Name& type,
                                    std::initializer_list<std::string_view> labels,
                                    std::initializer_list<MemberView> arguments,
                                    const std::source_location& where) {
  add_block(type, {labels.begin(), labels.size()}, arguments, where);
  return self();
}

template <class Derived>
Derived& FluentBody<Derived>::block(const Name& type,
                                    std::initializer_list<std::string_view> labels,
                                    const Body& body, const std::source_location& where) {
  add_block(type, {labels.begin(), labels.size()}, body, where);
  return self();
}

template <class Derived>
template <detail::BodyFunction F>
Derived& FluentBody<Derived>::block(const Name& type,
                                    std::initializer_list<std::string_view> labels, const F& fill,
                                    const std::source_location& where) {
  static_assert(!detail::takes_copy<F, Body>(),
                "take the body by reference: [](Body& body) { ... }");
  Body body;
  fill(body);
  return block(type, labels, body, where);
}

template <class Derived>
template <detail::BlockValues X>
Derived& FluentBody<Derived>::block(const Name& type,
                                    std::initializer_list<std::string_view> labels, const X& bodies,
                                    const std::source_location& where) {
  static_assert(!detail::Function<X>, "take the body by reference: [](Body& body) { ... }");
  static_assert(
      detail::Function<X> || detail::Bodies<X> || detail::BlockObjects<X>,
      "a nested block is made of arguments, {{\"key\", value}}, a Body, an Object, a map, "
      "or a function [](Body& body) { ... }; a single value is set with .set(...)");
  if constexpr (detail::Bodies<X>) {
    for (const Body& body : bodies) block(type, labels, body, where);
  } else if constexpr (detail::BlockObjects<X>) {
    const Value value(bodies);
    add_blocks(type, {labels.begin(), labels.size()}, value.node(), where);
  }
  return self();
}

template <class Derived>
Derived& FluentBody<Derived>::block_in_list(const Name& name,
                                            std::initializer_list<MemberView> members) {
  return block_in_list(name, Body(members));
}

template <class Derived>
Derived& FluentBody<Derived>::block_in_list(const Name& name, const Body& body) {
  add_block_to_list(name, body);
  return self();
}

template <class Derived>
template <detail::BodyFunction F>
Derived& FluentBody<Derived>::block_in_list(const Name& name, const F& fill) {
  static_assert(!detail::takes_copy<F, Body>(),
                "take the body by reference: [](Body& body) { ... }");
  Body body;
  fill(body);
  return block_in_list(name, body);
}

namespace detail {

/// The names of iterators of this thread whose content is being filled, from the inside out.
class OpenIterator {
 public:
  explicit OpenIterator(std::string_view name) noexcept : name_(name), outer_(innermost) {
    innermost = this;
  }
  OpenIterator(const OpenIterator&) = delete;
  OpenIterator& operator=(const OpenIterator&) = delete;
  ~OpenIterator() { innermost = outer_; }

  /// Whether an iterator around has that name.
  static bool is_open(std::string_view name) noexcept {
    for (const OpenIterator* open = innermost; open != nullptr; open = open->outer_) {
      if (open->name_ == name) return true;
    }
    return false;
  }
  /// Whether an iterator of that name would hide something: another iterator, or what references
  /// of Terraform begin with.
  static bool hides(std::string_view name) noexcept {
    constexpr std::string_view roots =
        "var local module data ephemeral path terraform each count self resource";
    return is_open(name) || grammar::has_word(roots, name);
  }

 private:
  static inline constinit thread_local const OpenIterator* innermost = nullptr;

  std::string_view name_;
  const OpenIterator* outer_;
};

}  // namespace detail

/// Nested blocks generated from a collection, for every body that a provider's schema describes.
///
///     .dynamic(Dynamic("setting").for_each(var("settings")).content([](Body& body, const Iterator&
///     setting) {
///       body.set("name", setting.key).set("value", setting.value);
///     }))
///
///     "dynamic": { "setting": { "for_each": "${var.settings}",
///                               "content": { "name": "${setting.key}", "value": "${setting.value}"
///                               } } }
class Dynamic : public FluentBody<Dynamic> {
 public:
  /// @param type the type of the blocks to generate; also the iterator's name unless `iterator`
  /// says otherwise
  explicit Dynamic(std::string_view type,
                   const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::dynamic_block, "dynamic", {&type, 1}, where) {}

  /// The collection: a list, set, map or object.
  Dynamic& for_each(const ValueView& collection) TFPP_LIFETIMEBOUND {
    return set("for_each", collection);
  }
  /// The name under which the content sees the current element. Call it before `content`.
  /// @throws Error when a function has filled the content already, with another name in it.
  Dynamic& iterator(std::string_view name) TFPP_LIFETIMEBOUND { return set("iterator", name); }
  /// As for other blocks; `iterator` before `content`.
  Dynamic& set(const Name& name, const ValueView& value) TFPP_LIFETIMEBOUND {
    if (name.view() == "iterator") check_iterator(value);
    return FluentBody::set(name, value);
  }
  /// The labels of the generated blocks: a list of expressions, for block types that have labels.
  Dynamic& labels(const ValueView& labels) TFPP_LIFETIMEBOUND { return set("labels", labels); }
  /// The body of each generated block.
  Dynamic& content(std::initializer_list<MemberView> arguments,
                   const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("content", arguments, where);
  }
  Dynamic& content(const Body& body, const std::source_location& where =
                                         std::source_location::current()) TFPP_LIFETIMEBOUND {
    return block("content", body, where);
  }
  /// The body of each generated block, set by `fill(Body&, const Iterator&)`. Call `iterator`
  /// before. Where the type of the blocks would hide the iterator of a `dynamic` block around this
  /// one, or something else that references begin with, the iterator gets a name of its own:
  /// `rule2`, ...
  /// @throws Error when the name that `iterator` gave would hide one around it.
  /// A function that needs no iterator may take the body alone.
  template <class F>
  requires(std::invocable<F, Body&, const Iterator&> || detail::BodyFunction<F> ||
           detail::Function<F>) Dynamic& content(const F& fill, const std::source_location& where =
                                                                    std::source_location::current())
      TFPP_LIFETIMEBOUND {
    constexpr bool takes_iterator = std::invocable<F, Body&, const Iterator&>;
    static_assert(takes_iterator ? !detail::takes_copy<F, Body, const Iterator&>()
                                 : detail::BodyFunction<F> && !detail::takes_copy<F, Body>(),
                  "take the body by reference: [](Body& body, const Iterator& it) { ... }");
    const std::string name = choose_iterator();
    Body body;
    {
      const detail::OpenIterator open(name);
      if constexpr (takes_iterator) {
        fill(body, Iterator(name));
      } else if constexpr (detail::BodyFunction<F>) {
        fill(body);
      }
    }
    block("content", body, where);
    mark_block("content", detail::names_iterator);
    return *this;
  }

 private:
  /// The name of the iterator; sets it where the type does not do.
  std::string choose_iterator() {
    const char* named = find_value("iterator");
    std::string name(named != nullptr ? detail::text_of(named) : label(0));
    const bool hides =
        named != nullptr ? detail::OpenIterator::is_open(name) : detail::OpenIterator::hides(name);
    if (!hides) return name;
    if (named != nullptr) {
      detail::fail({describe(), " (", detail::to_text(where()), "): the iterator \"", name,
                    "\" would hide the one of that name around it; choose another name"});
    }
    const std::string stem = name;
    for (int number = 2; detail::OpenIterator::hides(name); ++number)
      name = stem + std::to_string(number);
    iterator(name);
    return name;
  }
  void check_iterator(const ValueView& name) const {
    const char* before = find_value("iterator");
    const std::string_view used = before != nullptr ? detail::text_of(before) : label(0);
    const std::string_view* now = name.as_text();
    if (!has_marked_block("content", detail::names_iterator) || (now != nullptr && *now == used))
      return;
    detail::fail({describe(), " (", detail::to_text(where()),
                  "): the content names the iterator \"", used,
                  "\" already; call iterator before content"});
  }
};

template <class Derived>
Derived& FluentBody<Derived>::dynamic(const Dynamic& blocks) {
  add_block(blocks);
  return self();
}

}  // namespace v1
}  // namespace tfpp
