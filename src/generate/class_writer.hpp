// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "code.hpp"
#include <tfpp/schema/item.hpp>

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

  struct Member {
    tfpp::SchemaItem item;
    std::string name{};
    bool is_required = false;
    /// The name of the nested class and the template that it stands for, if there is one.
    std::string alias{};
    std::string builder{};
    /// The template that lists the designators of the nested class, if it has required arguments.
    std::string braces{};
  };
  using Members = std::vector<Member>;

  static Members members_of(tfpp::SchemaType object, const tfpp::grammar::BlockType* row = nullptr);
  static std::string parameter_of(const Member& member);

  void add_builders(Members& members, Role role);
  std::string claim_class(const std::string& name, const Members& members);
  const std::string& builder_of(tfpp::SchemaItem item);
  std::string reference_type(std::string_view name, tfpp::SchemaType type);
  std::string write_getters(std::string_view name, const Members& members, bool documents_all);

  void write_declarations(const Members& members);
  void write_braces(const std::string& name, const Members& members, bool is_nested);
  void write_names(const Members& members);
  void write_nested_constructors(const std::string& name, const Members& members, Role role);
  void write_block_constructors(const std::string& name, const Members& members,
                                const BlockClass& block);
  void write_stores(const Members& members);
  void write_setters(const std::string& name, const Members& members, Role role,
                     const Members& getters = {});
  void write_setter(const std::string& start, const Member& member, const std::string& parameter,
                    bool has_key);
  void write_misuse(const std::string& name, bool is_named);

  Code& code_;
  std::string scope_;
  NameScope classes_{own_members};
  /// The classes written so far, by role, name and object type.
  std::map<std::tuple<Role, std::string_view, const void*>, std::string> written_{};
  /// For each class that has a constructor of its own, the template that lists its designators.
  std::map<std::string, std::string> braces_{};
};

}  // namespace tfpp_generate
