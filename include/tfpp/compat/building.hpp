// SPDX-License-Identifier: BSL-1.0
#pragma once

// The names that <tfpp/tfpp.hpp> had in release 0.1.

#include <tfpp/compat/macros.hpp>
#include <tfpp/save.hpp>
#include <tfpp/tfpp.hpp>

namespace tfpp {
inline namespace v1 {

TFPP_DEPRECATED("module") inline Expr module_call(std::string_view name) { return (module(name)); }

// A template, so that a program's own `save` is preferred, and so that the call, not this header,
// decides whether write_hcl.hpp has been included.
template <class Hcl = detail::HclHeader, bool HasHcl = (requires { sizeof(Hcl); })>
TFPP_DEPRECATED("Document::save")
bool save(const Document& document, const PathText& path, const SaveOptions& options = {}) {
  return document.save<detail::SaveHeader, Hcl, HasHcl>(path, options);
}

template <std::invocable<const char*, std::size_t> Write>
TFPP_DEPRECATED("write_chunks")
void write_pieces(const Document& document, Write&& write, const WriteOptions& options = {}) {
  write_chunks(document, write, options);
}

namespace grammar {

TFPP_DEPRECATED("is_rejected")
constexpr bool is_refused(const Label& label, std::string_view value, Target target) {
  return is_rejected(label, value, target);
}

}  // namespace grammar

}  // namespace v1
}  // namespace tfpp

// Programs for later releases may use these words themselves.
#ifdef TFPP_API_0_1
#include <tfpp/impl/base/similar_names.hpp>

namespace tfpp {

namespace text = detail::text;

template <class Derived>
using Repetition = WithCountAndForEach<Derived>;
template <class Derived>
using Dependencies = WithDependsOn<Derived>;
template <class Derived>
using ProviderChoice = WithProvider<Derived>;
template <class Derived>
using Preconditions = WithPreconditions<Derived>;
template <class T>
concept NamesProvider = ProviderLike<T>;

inline namespace v1 {
namespace grammar {

using tfpp::detail::edit_distance;
inline constexpr const auto& refused_provisioners = rejected_provisioners;
inline constexpr const auto& refused_variable_names = rejected_variable_names;

}  // namespace grammar
}  // namespace v1
}  // namespace tfpp
#endif
