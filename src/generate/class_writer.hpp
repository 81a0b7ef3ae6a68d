// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "code.hpp"
#include <tfpp/api/load/schema/item.hpp>

#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

namespace tfpp_generate {

/// How a kind of top-level block maps to the classes of <tfpp/typed.hpp>.
struct BlockKind {
  /// The base class template in `tfpp::typed`, and the class in `tfpp` that it extends.
  std::string_view base;
  std::string_view untyped;
  /// The row whose meta-arguments are reserved names.
  const tfpp::grammar::BlockType* row;
  /// Whether the constructor takes the block's name.
  bool is_named = true;
};

/// A top-level block for which to generate a class.
struct BlockClass {
  BlockKind kind;
  /// The name of the C++ class.
  std::string name{};
  /// The resource type, provider or backend. Empty for a module.
  std::string type{};
  /// What can be set, and what can be referred to. The latter may be absent.
  tfpp::SchemaItem inputs{};
  tfpp::SchemaItem outputs{};
  /// Statements that the constructor runs first.
  std::vector<std::string> preamble{};
  /// The `source` of a module call.
  std::string source{};
};

/// Writes the contents of one private namespace: a block class or a function, preceded by the
/// classes of its nested blocks and objects.
///
/// Every class is a template, so the compiler only skims those that a program does not use. Equal
/// nested blocks share a class, which keeps the headers of recursive schemas small.
class ClassWriter {
 public:
  /// @param scope the name of the private namespace
  ClassWriter(Code& code, std::string scope) : code_(code), scope_(std::move(scope)) {}

  /// Returns the name of the class template.
  std::string write_block(const BlockClass& block);

  /// Returns a call of the constructor of the class template `name`, with the required arguments
  /// in their order. It is empty if there are none.
  [[nodiscard]] std::string usage_of(const std::string& name, std::string_view shown_name,
                                     bool is_named) const;

  /// Writes the function `scope`, which calls `full_name` in Terraform.
  void write_function(tfpp::SchemaItem function, const std::string& full_name,
                      const std::string& documentation);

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
    tfpp::SchemaItem item;
    std::string name{};
    bool is_required = false;
    /// The name of the nested class and the template that it stands for, if there is one.
    std::string alias{};
    std::string builder{};
    /// The designators of the nested class, if it has required arguments.
    const Braces* braces = nullptr;
  };
  using Members = std::vector<Member>;

  static Members members_of(tfpp::SchemaType object, const tfpp::grammar::BlockType* row = nullptr);
  /// @param owner the class of the `Required` struct, or empty for the parameter of a setter
  static std::string parameter_of(const Member& member, const std::string& owner = {});
  static bool takes_designators(const Member& member);
  static bool is_bare_block(const Member& member);

  void add_builders(Members& members, Role role);
  std::string claim_class(const std::string& name, const Members& members);
  const std::string& builder_of(tfpp::SchemaItem item);
  std::string reference_type(std::string_view name, tfpp::SchemaType type);
  std::string write_getters(std::string_view name, const Members& members, bool documents_all);

  void write_declarations(const std::string& name, const Members& members,
                          const std::string& usage);
  void write_braces(const std::string& name, const Members& members, bool is_nested);
  std::string form_of(const Braces& braces, const std::string& owner, int form) const;
  void write_optional(const Members& members);
  void write_advice(tfpp::SchemaItem item, const Members& members);
  void write_other_braces(const std::string& setter, const Member& member);
  void write_names(const Members& members);
  void write_nested_constructors(const std::string& name, const Members& members, Role role);
  void write_block_constructors(const std::string& name, const Members& members,
                                const BlockClass& block);
  void write_stores(const Members& members);
  void write_setters(const Members& members, Role role, const Members& getters = {});
  void write_setters_of(const Member& member, const std::string& setter, Role role);
  void write_setter(const std::string& setter, const Member& member, const std::string& parameter,
                    bool has_key);
  void write_other_forms(const std::string& name, const Members& members, bool is_named,
                         bool has_location);

  Code& code_;
  std::string scope_;
  NameScope classes_{own_members};
  /// The classes written so far, by role, name and object type.
  std::map<std::tuple<Role, std::string_view, const void*>, std::string> written_{};
  /// For each class that has a constructor of its own, the template that lists its designators.
  std::map<std::string, Braces> braces_{};
};

}  // namespace tfpp_generate
