// SPDX-License-Identifier: BSL-1.0
#include "class_writer.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <tuple>
#include <utility>

namespace tfpp_generate {

namespace {

using tfpp::SchemaItem;
using tfpp::SchemaType;
using Kind = SchemaType::Kind;

/// Marks the constructor that turns omitted arguments into errors. A default argument would do the
/// same, but clang instantiates it even for type traits.
constexpr std::string_view omission_comment = "  // Reports what is missing.";

/// Designators may fit two overloads, and then the one that is a template yields.
constexpr std::string_view yielding = "template <class = void>";

/// Each form of the braces is an overload. Beyond this many, the required blocks of a class are
/// either all designators, or none of them is.
constexpr int max_forms = 16;

bool contains_objects(SchemaType type) { return innermost(type).kind() == Kind::object; }

/// Returns whether a type is an object, or a collection whose elements are objects.
bool holds_objects(SchemaType type) {
  return type.kind() == Kind::object || type.element().kind() == Kind::object;
}

/// Returns the C++ spelling of a type, with `object` for its innermost object.
std::string spelling(SchemaType type, const std::string& object) {
  switch (type.kind()) {
    case Kind::boolean:
      return "tf::Bool";
    case Kind::number:
      return "tf::Number";
    case Kind::string:
      return "tf::String";
    case Kind::list:
      return joined({"tf::List<", spelling(type.element(), object), ">"});
    case Kind::set:
      return joined({"tf::Set<", spelling(type.element(), object), ">"});
    case Kind::map:
      return joined({"tf::Map<", spelling(type.element(), object), ">"});
    case Kind::tuple:
      return "tf::Tuple";
    case Kind::object:
      return object;
    default:
      return "tf::Any";
  }
}

/// Returns the sentences that a doc comment adds to an item's description.
std::string marks_of(SchemaItem item) {
  std::string out;
  if (item.is_sensitive()) out += "\nSensitive: Terraform hides the value in its output.";
  if (item.is_write_only())
    out += "\nWrite-only: the value is never stored, and references to it are null.";
  return out;
}

std::string setter_comment(SchemaItem item, bool is_required) {
  std::string facts = is_required          ? "Required."
                      : item.is_computed() ? "Optional; the provider has a default."
                                           : "";
  const auto add = [&](const std::string& sentence) {
    facts += (facts.empty() ? "" : " ") + sentence;
  };
  if (item.is_block()) add(item.max_items() == 1 ? "Sets the block." : "Adds blocks.");
  if (item.min_items() > 1) add(joined({"At least ", std::to_string(item.min_items()), "."}));
  if (item.max_items() > 1) add(joined({"At most ", std::to_string(item.max_items()), "."}));
  return joined({item.description(), facts.empty() ? "" : "\n", facts, marks_of(item)});
}

/// Returns the attribute that marks a deprecated item, or an empty string.
std::string deprecation_of(SchemaItem item) {
  if (!item.is_deprecated()) return {};
  // Older providers explain a deprecation only in the description.
  const std::string_view words =
      item.deprecation_message().empty() ? item.description() : item.deprecation_message();
  return words.empty() ? "[[deprecated]] "
                       : joined({"[[deprecated(", message_literal(words), ")]] "});
}

/// Writes the contents of one private namespace: a block class or a function, preceded by the
/// classes of its nested blocks and objects.
///
/// Every class is a template, so the compiler only skims those that a program does not use. Equal
/// nested blocks share a class, which keeps the headers of recursive schemas small.
class ClassWriter {
 public:
  /// @param scope the name of the private namespace
  ClassWriter(Code& code, std::string scope) : code_(code), scope_(std::move(scope)) {}

  WrittenClass write_block(const BlockClass& block) {
    const Role role = block.kind.row == tfpp::grammar::backend_block ? Role::backend : Role::block;
    Members members = members_of(block.inputs.type(), block.kind.row);
    const Members getters = members_of(block.outputs.type(), block.kind.row);
    add_builders(members, role);
    // Designators for a block that requires nothing are a slip, which an overload explains best.
    for (Member& member : members) {
      if (!member.item.is_block() || member.braces != nullptr) continue;
      write_braces(member.builder, members_of(innermost(member.item.type())), /*is_nested=*/true);
      member.braces = &braces_.at(member.builder);
    }
    const std::string name = claim_class(block.name, members);
    if (role != Role::backend) write_braces(name, members, /*is_nested=*/false);
    std::string base =
        joined({"tf::", block.kind.base, "<", name, "<Lazy>, tfpp::", block.kind.untyped});
    if (block.outputs) {
      // The qualified name cannot be hidden by a nested class.
      const std::string mixin =
          joined({scope_, "::", write_getters(block.name, getters, /*documents_all=*/true)});
      base = joined({mixin, "<", base, ", ", mixin, "<>>"});
    }
    code_.blank();
    code_.line({"template <class Lazy = void>"});
    code_.line({"struct ", name});
    code_.open({"    : ", base, "> {"});
    if (role != Role::backend) code_.line({"using Base = ", base, ">;"});
    if (!block.type.empty())
      code_.line({"static constexpr char tfpp_type[] = ", string_literal(block.type), ";"});
    if (!block.source.empty())
      code_.line({"static constexpr char tfpp_source[] = ", string_literal(block.source), ";"});
    const std::string usage = usage_of(name, block.name, block.kind.is_named);
    write_declarations(name, members, usage);
    if (role != Role::backend) write_block_constructors(name, members, block);
    write_setters(members, role, getters);
    code_.close("};");
    return {name, usage};
  }

  void write_function(SchemaItem function, const std::string& full_name,
                      const std::string& documentation) {
    NameScope names;
    Members parameters;
    for (const SchemaItem item : function.parameters()) {
      // A parameter has no nested class of its own, but takes braces or an `Object`.
      const std::string builder = contains_objects(item.type()) ? builder_of(item) + "<>" : "";
      parameters.push_back(
          {item, names.claim(snake_case(item.name())), /*is_required=*/true, builder});
    }
    const std::string result = reference_type("result", function.return_type());
    write_names(parameters);
    std::string comment = documentation;
    std::string declared;
    std::string passed = string_literal(full_name);
    for (const Member& each : parameters) {
      const bool is_variadic = each.item.is_variadic();
      if (!each.item.description().empty())
        comment += joined({"\n@param ", each.name, " ", each.item.description()});
      declared += joined({declared.empty() ? "" : ",", "\n    const ",
                          is_variadic ? "auto&... " : parameter_of(each) + "& ", each.name});
      passed += is_variadic
                    ? joined({", tf::variadic<", parameter_of(each), ">(", each.name, ")..."})
                    : joined({", ", each.name, ".value()"});
    }
    code_.blank();
    code_.comment(comment);
    code_.open({deprecation_of(function), "inline tf::RefTo<", result, "> ", scope_, "(", declared,
                ") {"});
    code_.line({"return tf::RefTo<", result, ">(tfpp::call(", passed, "));"});
    code_.close("}");
  }

 private:
  /// The kinds of classes that an object type can have.
  enum class Role {
    block,         ///< Builds a body.
    backend,       ///< Builds a body that `terraform init` may complete, so nothing is required.
    object,        ///< Builds a nested attribute.
    plain_object,  ///< Builds an object whose attributes default to null.
    getters,       ///< Refers to the attributes.
  };

  /// The template that lists the designators of a class.
  struct Braces {
    std::string name{};
    /// The number of its forms: the ways to give the required blocks as designators or otherwise.
    int forms = 1;
    /// The required arguments as a call shows them: `{.size = ...}`.
    std::string usage{};
  };

  struct Member {
    SchemaItem item;
    std::string name{};
    bool is_required = false;
    /// The name of the nested class and the template that it stands for, if there is one.
    std::string alias{};
    std::string builder{};
    /// The designators of the nested class, if it has required arguments.
    const Braces* braces = nullptr;
  };
  using Members = std::vector<Member>;

  // Members and their types

  static Members members_of(SchemaType object, const tfpp::grammar::BlockType* row = nullptr) {
    Members members;
    std::vector<std::string> names = member_names(object, row);
    for (const SchemaItem item : object.attributes())
      members.push_back({item, std::move(names[members.size()])});
    return members;
  }

  /// Writes the nested classes that the setters of `members` take.
  void add_builders(Members& members, Role role) {
    NameScope aliases(own_members);
    for (Member& member : members) {
      const SchemaItem item = member.item;
      member.is_required =
          item.is_required() && role != Role::plain_object && role != Role::backend;
      if (item.is_read_only() || !contains_objects(item.type())) continue;
      member.alias = aliases.claim(pascal_case(item.name()));
      member.builder = builder_of(item);
      if (const auto found = braces_.find(member.builder); found != braces_.end())
        member.braces = &found->second;
    }
  }

  /// @param owner the class of the `Required` struct, or empty for the parameter of a setter
  static std::string parameter_of(const Member& member, const std::string& owner = {}) {
    const SchemaItem item = member.item;
    const std::string end = owner.empty() ? ">" : joined({", ", owner, ">"});
    std::string flags;
    const auto add = [&](bool is_set, std::string_view flag) {
      if (is_set) flags.append(flags.empty() ? ", tf::" : " | tf::").append(flag);
    };
    add(member.is_required, "required");
    add(owner.empty() ? item.is_block() && takes_designators(member)
                      : is_bare_block(member) && !item.is_block(),
        "overloaded");
    add(member.is_required && item.is_nullable(), "nullable");
    if (!item.is_block()) {
      const std::string type = spelling(item.type(), joined({"tf::Object<", member.alias, ">"}));
      return joined({"tf::Argument<names::", member.name, ", ", type, flags, end});
    }
    const bool is_map = item.type().kind() == Kind::map;
    add(is_map, "labeled");
    add(!is_map && item.max_items() == 1, "single");
    return joined({"tf::Blocks<names::", member.name, ", ", member.alias, flags, end});
  }

  /// Returns whether the setter without a key takes the required arguments of one nested object.
  static bool takes_designators(const Member& member) {
    const SchemaType type = member.item.type();
    return member.braces != nullptr &&
           (type.kind() == Kind::object ||
            (type.kind() != Kind::map && type.element().kind() == Kind::object));
  }

  /// Returns whether the constructor takes them too.
  static bool is_bare_block(const Member& member) {
    return member.is_required && takes_designators(member) && !member.braces->usage.empty();
  }

  /// C++ does not let a class have the name of one of its members.
  std::string claim_class(const std::string& name, const Members& members) {
    std::string claimed = classes_.claim(name);
    while (std::ranges::count(members, claimed, &Member::alias) != 0)
      claimed = classes_.claim(name);
    return claimed;
  }

  // References

  std::string reference_type(std::string_view name, SchemaType type) {
    if (!contains_objects(type)) return spelling(type, {});
    const SchemaType object = innermost(type);
    std::string& getters =
        written_[{Role::getters, name, tfpp::detail::Access::record(object).identity()}];
    if (getters.empty()) getters = write_getters(name, members_of(object), /*documents_all=*/false);
    return spelling(type, joined({"tf::Attributes<", getters, "<>>"}));
  }

  /// @param documents_all whether to repeat the descriptions that the setters have
  std::string write_getters(std::string_view name, const Members& members, bool documents_all) {
    std::vector<std::string> types;
    types.reserve(members.size());
    for (const Member& member : members)
      types.push_back(reference_type(member.item.name(), member.item.type()));
    std::string claimed = classes_.claim(pascal_case(name) + "Attributes");
    code_.blank();
    code_.line({"template <class Base = tf::ObjectRef<>>"});
    code_.open({"struct ", claimed, " : Base {"});
    code_.line({"using Base::Base;"});
    if (!members.empty()) code_.blank();
    for (std::size_t i = 0; i < members.size(); ++i) {
      const SchemaItem item = members[i].item;
      code_.comment(
          joined({documents_all || item.is_read_only() ? item.description() : "", marks_of(item)}));
      for (const std::string& getter : function_names(members[i].name))
        code_.function(joined({deprecation_of(item), "auto ", getter, "() const"}),
                       joined({needs_lookup(item.name(), members[i].name) ? "return tf::look_up<"
                                                                          : "return tf::refer<",
                               types[i], ">(*this, ", string_literal(item.name()), ");"}));
    }
    code_.close("};");
    return claimed;
  }

  // Builders

  const std::string& builder_of(SchemaItem item) {
    const Role role = item.is_block()              ? Role::block
                      : item.is_nested_attribute() ? Role::object
                                                   : Role::plain_object;
    const SchemaType object = innermost(item.type());
    std::string& name =
        written_[{role, item.name(), tfpp::detail::Access::record(object).identity()}];
    if (!name.empty()) return name;
    Members members = members_of(object);
    add_builders(members, role);
    name = claim_class(pascal_case(item.name()), members);
    if (std::ranges::any_of(members, &Member::is_required))
      write_braces(name, members, /*is_nested=*/true);
    code_.blank();
    code_.line({"template <class Lazy = void>"});
    code_.open({"struct ", name, role == Role::block ? " : tf::TypedBody<" : " : tf::NestedObject<",
                name, "<Lazy>> {"});
    write_declarations(name, members, usage_of(name, pascal_case(item.name()), /*is_named=*/false));
    if (!braces_.contains(name)) write_advice(item, members);
    write_nested_constructors(name, members, role);
    write_setters(members, role);
    code_.close("};");
    return name;
  }

  /// Writes the struct that has a designator for each argument of the class `name`. It is a
  /// template of its own, so that a setter can name it without instantiating the class.
  ///
  /// `Form` has a digit for each required block that takes designators: the form of its braces, or
  /// their number if the block is given otherwise. `Owner` is the class whose call an error shows.
  void write_braces(const std::string& name, const Members& members, bool is_nested) {
    Braces& braces = braces_[name] = {classes_.claim(name + "Braces")};
    for (const Member& member : members)
      if (is_bare_block(member) && braces.forms <= max_forms)
        braces.forms *= member.braces->forms + 1;
    const bool mixes = braces.forms <= max_forms;
    if (!mixes) braces.forms = 2;

    code_.blank();
    const bool has_required = std::ranges::any_of(members, &Member::is_required);
    code_.line({"template <class Base, int Form = 0, class Owner = Base>"});
    code_.open({"struct ", braces.name, " {"});
    code_.line({"tf::ByName tfpp{};"});
    std::string values;
    int unit = 1;
    for (const Member& member : members) {
      if (!member.is_required) continue;
      const std::string type = joined({"decltype(Base::Required::", member.name, ")"});
      values.append(values.empty() ? "" : ", ").append(member.name);
      braces.usage += joined({braces.usage.empty() ? "{." : ", .", member.name, " = ",
                              is_bare_block(member) ? member.braces->usage : "..."});
      if (!is_bare_block(member)) {
        code_.line({"typename ", type, "::template OwnedBy<Owner> ", member.name, ";"});
        continue;
      }
      const std::string given = std::to_string(member.braces->forms);
      const std::string digit = mixes ? joined({"Form / ", std::to_string(unit), " % ",
                                                std::to_string(member.braces->forms + 1)})
                                      : "Form * " + given;
      if (mixes) unit *= member.braces->forms + 1;
      code_.line({"::std::conditional_t<", digit, " == ", given, ", tf::Given<", type, ">,"});
      code_.line({"    ", scope_, "::", member.braces->name, "<typename Base::", member.alias, ", ",
                  digit, ", Owner>> ", member.name, ";"});
      values += joined({".template tfpp_as<", type, ">(tfpp_where)"});
    }
    write_optional(members);
    if (!has_required) return code_.close("};");
    braces.usage += '}';
    if (is_nested || braces.forms > 1)
      code_.function("auto tfpp_required([[maybe_unused]] tf::Location tfpp_where) const",
                     joined({"return typename Base::Required{", values, "};"}));
    if (is_nested) {
      code_.line({"template <class Pending>"});
      code_.function("Pending tfpp_as(tf::Location tfpp_where) const",
                     "return Pending(Base(tfpp_required(tfpp_where)), tfpp_where);");
    }
    code_.close("};");
  }

  /// Writes the designators of the optional arguments. They come last: in any order of designators,
  /// g++ then reaches one of them, and reports it before the order.
  void write_optional(const Members& members) {
    for (const Member& member : members)
      if (!member.is_required && !member.item.is_read_only())
        code_.line({"TFPP_OPTIONAL(", member.name, ");"});
  }

  /// Writes the error for designators in a class that requires nothing. Where its setter has no
  /// overload for them, the compiler drops their names, so the error lists all arguments.
  void write_advice(SchemaItem item, const Members& members) {
    const SchemaType type = item.type();
    if (!holds_objects(type)) return;
    std::string calls;
    for (const Member& member : members)
      if (!member.item.is_read_only()) calls += joined({".", member.name, "(...)"});
    const std::string advice =
        joined({item.name(), " has only optional arguments, which do not go in braces; pass ",
                type.kind() == Kind::map ? "a key and " : "", "its class or ",
                calls.empty() ? "[](auto&) {}" : joined({"[](auto& it) { it", calls, "; }"})});
    code_.open({"struct tfpp_advice {"});
    code_.line({"static_assert(!std::is_void_v<Lazy>,"});
    code_.line({"    ", string_literal(advice), ");"});
    code_.close("};");
  }

  /// Returns the parameter type for one form of the designators of the class `owner`.
  std::string form_of(const Braces& braces, const std::string& owner, int form) const {
    return joined({"const ", scope_, "::", braces.name, "<", owner,
                   form == 0 ? "" : ", " + std::to_string(form), ">&"});
  }

  /// Returns a call of the constructor of the class template `name`, with the required arguments
  /// in their order. It is empty if there are none.
  std::string usage_of(const std::string& name, std::string_view shown_name, bool is_named) const {
    const auto found = braces_.find(name);
    if (found == braces_.end() || found->second.usage.empty()) return {};
    return joined({shown_name, is_named ? "(\"name\", " : "(", found->second.usage, ")"});
  }

  /// Writes the constructors for designators that `Required` does not take. If they can only be a
  /// mistake, the constructor is a template, which yields to the real one.
  void write_other_forms(const std::string& name, const Members& members, bool is_named,
                         bool has_location) {
    const Braces& braces = braces_.at(name);
    const std::string_view label = is_named ? "std::string_view name, " : "";
    if (braces.forms == 1) {
      if (has_location || !std::ranges::all_of(members, &Member::is_required))
        code_.line({yielding, " explicit ", name, is_named ? "(std::string_view, " : "(",
                    form_of(braces, name, 0), ");"});
      return;
    }
    for (int form = 0; form < braces.forms; ++form) {
      code_.line({has_location ? "[[nodiscard]] " : "", "explicit ", name, "(", label,
                  form_of(braces, name, form), " given,"});
      code_.line({"    tf::Location where = tf::Location::current())"});
      code_.line({"    : ", name, is_named ? "(name, " : "(", "given.tfpp_required(where)",
                  has_location ? ", where" : "", ") {}"});
    }
  }

  void write_names(const Members& members) {
    if (members.empty()) return;
    code_.blank();
    code_.open({"struct names {"});
    for (const Member& member : members)
      code_.line({"static constexpr char ", member.name,
                  "[] = ", string_literal(member.item.name()), ";"});
    code_.close("};");
  }

  /// Writes the nested classes, the names and the `Required` struct.
  ///
  /// For designators in the wrong order, g++ also initializes members as if they were omitted. So
  /// all slips share one error, which shows the whole call and calls no single argument missing.
  void write_declarations(const std::string& name, const Members& members,
                          const std::string& usage) {
    for (const Member& member : members)
      if (!member.alias.empty())
        code_.line({"using ", member.alias, " = ", scope_, "::", member.builder, "<Lazy>;"});
    write_names(members);
    if (usage.empty()) return;
    code_.blank();
    code_.open({"static void tfpp_usage() {"});
    code_.line({"static_assert(!std::is_void_v<Lazy>,"});
    code_.line({"    ",
                string_literal(joined(
                    {"write ", usage,
                     " with exactly these arguments, in this order; pass each optional one to its "
                     "setter; a block with optional arguments is [](auto& it) { it.name(x); }"})),
                ");"});
    code_.close("}");
    code_.open({"struct Required {"});
    for (const Member& member : members)
      if (member.is_required) code_.line({parameter_of(member, name), " ", member.name, ";"});
    code_.close("};");
  }

  void write_stores(const Members& members) {
    for (const Member& member : members)
      if (member.is_required) code_.line({"tf::store(*this, required.", member.name, ");"});
  }

  void write_nested_constructors(const std::string& name, const Members& members, Role role) {
    std::string names;
    for (const Member& member : members)
      if (member.item.is_required())
        names.append(names.empty() ? "" : " ").append(member.item.name());
    if (names.empty()) return;
    code_.blank();
    const bool is_plain = role == Role::plain_object;
    code_.line({"static constexpr char ", is_plain ? "tfpp_nulls" : "tfpp_required",
                "[] = ", string_literal(names), ";"});
    if (is_plain) return;
    code_.line({"using tfpp_braces = ", scope_, "::", braces_.at(name).name, "<", name, ">;"});
    code_.comment("Write " + usage_of(name, name, /*is_named=*/false) + '.');
    if (braces_.at(name).forms > 1) code_.line({yielding});
    code_.open({"explicit ", name, "(const Required& required) {"});
    write_stores(members);
    code_.close("}");
    code_.line({name, "() : ", name, "(Required{}) {}", omission_comment});
    code_.line({"explicit ", name, "(tf::Blank) {}"});
    write_other_forms(name, members, /*is_named=*/false, /*has_location=*/false);
  }

  /// Writes a setter, and its overload for the required arguments of a nested class in braces.
  void write_setter(const std::string& setter, const Member& member, const std::string& parameter,
                    bool has_key) {
    const std::string head =
        joined({deprecation_of(member.item), "Self_ ", setter, "(this Self_&& me, ",
                has_key ? "std::string_view key, " : ""});
    const std::string_view store = has_key ? "tf::store(me, key, value);" : "tf::store(me, value);";
    const auto finish = [&] {
      code_.line({store});
      code_.line({"return me;"});
      code_.close("}");
    };
    if (has_key ? member.braces == nullptr : !takes_designators(member)) {
      code_.line({"template <class Self_>"});
      code_.open({head, parameter, " value) {"});
      return finish();
    }
    const bool is_empty = member.braces->usage.empty();
    const auto overload = [&](const std::string& given, const std::string& value,
                              const std::string& deduced = {}) {
      code_.line({"template <class Self_", deduced, ">"});
      code_.line({head, given, value.contains("given") ? " given," : ","});
      code_.open({"    tf::Location where = tf::Location::current()) {"});
      code_.line({parameter, " value(", value, ", where);"});
      finish();
    };
    if (member.item.is_block()) {
      // Designators may fit this overload too, which then yields because it is less specialized.
      overload("Given_&&", "::std::forward<Given_>(given)", ", class Given_ = " + parameter);
    } else {
      // An `Argument` parameter would fail on any designator, even one meant for the last overload.
      overload("const Given_&", "given", ", class Given_");
      const bool is_list = !has_key && member.item.type().kind() != Kind::object;
      overload(joined({"std::initializer_list<",
                       is_list ? joined({scope_, "::", member.braces->name, "<", member.alias, ">"})
                               : "tfpp::MemberView",
                       ">"}),
               "given");
    }
    for (int form = 0; form < member.braces->forms; ++form)
      overload(form_of(*member.braces, member.alias, form),
               joined({member.alias, is_empty ? "()" : "(given.tfpp_required(where))"}));
  }

  /// @param getters the members of the base class that the setters must not hide
  void write_setters(const Members& members, Role role, const Members& getters = {}) {
    NameSet inherited;
    for (const Member& getter : getters) inherited.insert(getter.name);
    for (const Member& member : members) {
      for (const std::string& setter : function_names(member.name)) {
        code_.blank();
        write_setters_of(member, setter, role);
        if (member.braces != nullptr) write_other_braces(setter, member);
      }
      if (inherited.contains(member.name)) code_.line({"using Base::", member.name, ";"});
    }
    if (inherited.contains("names_")) code_.line({"using Base::names;"});
  }

  /// Writes the overload that reports designators which the nested class does not have.
  void write_other_braces(const std::string& setter, const Member& member) {
    if (!holds_objects(member.item.type())) return;
    constexpr std::string_view function = "[](auto& it) { it.name(x); }";
    const bool has_key = !takes_designators(member);
    std::string remedy = joined({"write ", setter, has_key ? "(key, " : "(", member.braces->usage,
                                 ") with exactly these arguments, or pass ", function});
    if (member.braces->usage.empty() || remedy.size() >= sizeof(tfpp::detail::Remedy))
      remedy = joined({"braces take exactly the required arguments; otherwise pass ", function});
    code_.line({"TFPP_REMEDY(", string_literal(remedy), ")"});
    // With these qualifiers, it yields to the getter.
    code_.line({"void ", setter, "(...) const volatile TFPP_REFUSED;"});
  }

  void write_setters_of(const Member& member, const std::string& setter, Role role) {
    const SchemaItem item = member.item;
    if (item.is_read_only())
      return code_.line({"void ", setter, "(tf::ReadOnly<names::", member.name, ">) const;"});
    code_.comment(setter_comment(item, item.is_required() && role != Role::plain_object));
    write_setter(setter, member, parameter_of(member), /*has_key=*/false);
    if (member.alias.empty() || item.type().kind() != Kind::map ||
        item.type().element().kind() != Kind::object)
      return;
    const std::string entry =
        item.is_block()
            ? joined({"tf::Blocks<names::", member.name, ", ", member.alias,
                      ", tf::required | tf::labeled | tf::single",
                      member.braces != nullptr ? " | tf::overloaded>" : ">"})
            : joined({"tf::Argument<names::", member.name, ", tf::Object<", member.alias, ">>"});
    code_.comment("Sets one entry of the map.");
    write_setter(setter, member, entry, /*has_key=*/true);
  }

  // Top-level blocks

  void write_block_constructors(const std::string& name, const Members& members,
                                const BlockClass& block) {
    const bool is_named = block.kind.is_named;
    const bool has_required = std::ranges::any_of(members, &Member::is_required);
    const std::string labels =
        joined({block.type.empty() ? "" : "tfpp_type, ", is_named ? "name, " : ""});
    const std::string leading = joined({is_named ? "std::string_view name, " : "",
                                        has_required ? "const Required& required, " : ""});
    code_.blank();
    if (has_required) code_.comment("Write " + usage_of(name, block.name, is_named) + '.');
    if (braces_.at(name).forms > 1) code_.line({yielding});
    code_.line({deprecation_of(block.inputs), "[[nodiscard]] explicit ", name, "("});
    code_.line({"    ", leading, "tf::Location where = tf::Location::current())"});
    code_.open({"    : Base(", labels, "where) {"});
    for (const std::string& statement : block.preamble) code_.line({statement});
    write_stores(members);
    code_.close("}");
    if (has_required)
      code_.line({"explicit ", name, is_named ? "(std::string_view name) : " : "() : ", name,
                  is_named ? "(name, " : "(", "Required{}) {}", omission_comment});
    code_.line({name, "(tf::Blank, std::string_view", is_named ? " name" : "", ") : Base(", labels,
                "tf::Location()) {}"});
    write_other_forms(name, members, is_named, /*has_location=*/true);
  }

  Code& code_;
  std::string scope_;
  NameScope classes_{own_members};
  /// The classes written so far, by role, name and object type.
  std::map<std::tuple<Role, std::string_view, const void*>, std::string> written_{};
  /// For each class that has a constructor of its own, the template that lists its designators.
  std::map<std::string, Braces> braces_{};
};

}  // namespace

WrittenClass write_class(Code& code, const std::string& scope, const BlockClass& block) {
  return ClassWriter(code, scope).write_block(block);
}

void write_function(Code& code, const std::string& scope, SchemaItem function,
                    const std::string& full_name, const std::string& documentation) {
  ClassWriter(code, scope).write_function(function, full_name, documentation);
}

}  // namespace tfpp_generate
