// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <type_traits>

/// Turns a missing `#include` into a compiler error that names the header.
///
/// Some member functions are defined in a different header than their class, so that programs that
/// never call them do not compile them. Such a member is declared as
///
///     template <detail::Included = detail::EditHeader>
///     Document& erase(std::string_view address);
///
/// and the header that defines it also completes the tag type.
namespace tfpp::detail {

struct AccessHeader;      ///< Completed by access.hpp.
struct ViewHeader;        ///< Completed by view/block_view.hpp, which access.hpp includes.
struct BoostJsonHeader;   ///< Completed by json.hpp.
struct DiagnosticHeader;  ///< Completed by diagnostic.hpp.
struct EditHeader;        ///< Completed by edit.hpp.
struct HclHeader;         ///< Completed by write_hcl.hpp.
struct LoadHeader;        ///< Completed by load.hpp.
struct RewriteHeader;     ///< Completed by rewrite.hpp.
struct SaveHeader;        ///< Completed by save.hpp.
struct SchemaHeader;      ///< Completed by schema.hpp.
struct SourceMapHeader;   ///< Completed by source_map.hpp.
struct StructsHeader;     ///< Completed by structs.hpp.
struct TerraformHeader;   ///< Completed by terraform.hpp.
struct TestingHeader;     ///< Completed by testing/folder_subject.hpp, which testing.hpp includes.
struct TypedHeader;       ///< Completed by expr/typed.hpp, which expr.hpp includes.

/// A class is instantiated during overload resolution, so its message comes before any error about
/// an incomplete return type.
template <class Header>
struct IncludeCheck : std::true_type {
  static constexpr bool is_complete = requires { sizeof(Header); };
  template <class Tag>
  static constexpr bool lacks = !is_complete && std::is_same_v<Header, Tag>;

  static_assert(!lacks<AccessHeader> && !lacks<ViewHeader>,
                "include <tfpp/access.hpp> to read documents and blocks");
  static_assert(!lacks<BoostJsonHeader>, "include <tfpp/json.hpp> to convert to Boost.JSON");
  static_assert(!lacks<DiagnosticHeader>, "include <tfpp/diagnostic.hpp> to read diagnostics");
  static_assert(!lacks<EditHeader>, "include <tfpp/edit.hpp> to edit documents and blocks");
  static_assert(!lacks<LoadHeader>, "include <tfpp/load.hpp> to load a document");
  static_assert(!lacks<RewriteHeader>, "include <tfpp/rewrite.hpp> to use Layout::as_loaded");
  static_assert(!lacks<SaveHeader>, "include <tfpp/save.hpp> to save a document");
  static_assert(!lacks<SchemaHeader>, "include <tfpp/schema.hpp> to use provider schemas");
  static_assert(!lacks<SourceMapHeader>, "include <tfpp/source_map.hpp> to write a source map");
  static_assert(!lacks<StructsHeader>, "include <tfpp/structs.hpp> to read a file with as<T>()");
  static_assert(!lacks<TerraformHeader>, "include <tfpp/terraform.hpp> to run Terraform");
  static_assert(!lacks<TestingHeader>, "include <tfpp/testing.hpp> to test a path or a project");
  static_assert(!lacks<TypedHeader>, "include <tfpp/expr.hpp> to give an expression a type");
};

/// Satisfied if the header has been included; a compile error otherwise.
template <class Header>
concept Included = IncludeCheck<Header>::value;

}  // namespace tfpp::detail
