// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/write_options.hpp>

#include <source_location>
#include <span>
#include <string_view>

/// The mistakes in building a document that would give a valid file with the wrong meaning, such as
/// the string `"web-${var.env}"`. Writing throws for them, and `check` reports them as errors.
/// Comparing ignores them.
namespace tfpp::detail {

struct Mistake {
  /// The id of the rule, which a comment `tfpp:ignore` may name.
  std::string_view rule;
  /// The top-level block, and the place in it.
  BlockRef block;
  NodeRef node;
  /// Sentences that say what is wrong, and what to write.
  std::string_view detail;
};

/// The files of one module.
using ModuleDocuments = std::span<const Document* const>;
using MistakeSink = FunctionRef<void(const Document&, const Mistake&)>;

struct LeadingNames;
/// Returns whether a file of the module that the program does not build declares an object.
using OtherFiles = FunctionRef<bool(const LeadingNames&)>;

/// Calls `found` for each mistake in `module` that no comment silences.
/// @param others null unless the whole module is known
void find_mistakes(ModuleDocuments module, MistakeSink found, const OtherFiles* others = nullptr);

using MistakeFinder = void (*)(ModuleDocuments, MistakeSink);
/// Finds the mistakes that concern a `Scope`. The first scope sets it, so that programs without one
/// do not compile that search. Use `TFPP_ATOMIC_LOAD` and `TFPP_ATOMIC_STORE`.
TFPP_VISIBLE inline constinit MistakeFinder scope_mistake_finder = nullptr;

/// Returns the C++ line of the innermost argument or block around `node` that the program built.
/// Returns `no_location` if the program built none of them, as in a loaded file.
std::source_location line_around(ItemRef item, NodeRef node) noexcept;

/// Throws `Error` for the first mistake in `module`.
void reject_mistakes(ModuleDocuments module, const OtherFiles* others);
/// Throws `Error` if `document` is incomplete, or has a mistake or a marked name; see marks.hpp.
void check_writable(const Document& document);
/// Throws `Error` for a mistake in the values of a variable file, which are in no block.
void check_values_of(const Document& file, ModuleDocuments module, const OtherFiles* others);
/// Throws `Error` if `schemas` show that a call has left an attribute without blocks. The functions
/// above know only the attributes of the built-in table.
void reject_emptied(const Document& document, const SchemasOption& schemas);
/// Like `check_writable` for a top-level block, without knowing what its module declares.
void check_writable(BlockRef block);
/// Throws `Error` for a mistake in a string or expression of `document`. Call it before evaluating
/// them, because the results no longer show which text came from C++.
void reject_suspects(const Document& document);
/// Throws `Error` if a string in `values` has a reference. `call` receives them for `model`.
void reject_references_in_text(std::string_view call, ValueRef values, const Document& model);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/mistakes.ipp>
#endif
