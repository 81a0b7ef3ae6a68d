// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Finds the objects that changed their address between two versions of a configuration.
///
///     after.add(suggest_moves(before, after).blocks());
///     BOOST_TEST(keeps_addresses(before, after, resources("aws_db_*")));
///
/// Both functions compare two root modules. They read no state.
///
/// @see docs/refactoring.md
/// @see https://developer.hashicorp.com/terraform/language/modules/develop/refactoring

#include <tfpp/api/compare/change.hpp>
#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/api/features/testing/folder_subject.hpp>
#include <tfpp/api/tools/moves/suggestions.hpp>
#include <tfpp/api/tools/predicates/moves.hpp>
#include <tfpp/format.hpp>
#include <tfpp/load_directory.hpp>

#include <optional>

namespace tfpp {

/// Suggests the `moved` blocks that carry the state of `before` over to `after`.
///
///     std::cout << suggest_moves(load_directory("infra"), after);
///     // aws_instance.a -> module.web.aws_instance.this["a"] (same content)
///
/// Each version is a document, a loaded file or a directory. The local modules of a directory are
/// followed, and `count` and `for_each` are expanded as far as defaults and `.tfvars` files allow.
/// A document that is compared with a directory uses that directory's variable files and modules.
///
/// An object has moved if its address is gone and exactly one new object has its content, with
/// references compared by what they refer to. A nested block has the same content as the object, or
/// the list of one object, that JSON has for it. If several have, then the places that use the
/// object decide, then its instance key, and then its name. What is still undecided is refused. An
/// object that was both moved and changed is not recognized. Existing `moved`, `removed` and
/// `import` blocks are respected, also in modules. The result lists every object that is left
/// without a move, and everything that could not be compared.
/// @throws Error if a document cannot be written.
[[nodiscard]] MoveSuggestions suggest_moves(const testing::Subject& before,
                                            const testing::Subject& after,
                                            const std::optional<Target>& target = {});

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/predicates/refactor.ipp>
#endif
