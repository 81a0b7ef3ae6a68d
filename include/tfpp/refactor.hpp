// SPDX-License-Identifier: BSL-1.0
#pragma once

/// The refactor layer: finds the objects that changed their address between two versions of a
/// configuration.
///
///     after.add(suggest_moves(before, after).blocks());
///     BOOST_TEST(keeps_addresses(before, after, resources("aws_db_*")));
///
/// In: two root modules. Out: `moved` blocks, or a verdict. It reads no state.
///
/// @see docs/architecture/project.md
/// @see https://developer.hashicorp.com/terraform/language/modules/develop/refactoring

#include <tfpp/compare/change.hpp>
#include <tfpp/expr/compare.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/refactor/suggestions.hpp>
#include <tfpp/testing/selector.hpp>
#include <tfpp/testing/subject.hpp>
#include <tfpp/testing/verdict.hpp>

#include <optional>

namespace tfpp {
inline namespace v1 {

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
/// references compared by what they refer to. If several have, then the places that use the object
/// decide, then its instance key, and then its name. What is still undecided is refused. An object
/// that was both moved and changed is not recognized. Existing `moved`, `removed` and `import`
/// blocks are respected, also in modules. The result lists every object that is left without a
/// move, and everything that could not be compared.
/// @throws Error if a document cannot be written.
[[nodiscard]] MoveSuggestions suggest_moves(const testing::Subject& before,
                                            const testing::Subject& after,
                                            const std::optional<Target>& target = {});

namespace testing {

/// Passes if every selected resource instance of `before` still exists in `after`, at the same
/// address or by way of `moved` blocks. Resources in local modules are selected by their type and
/// name. Fails if `before` has no such resource, so that a misspelled selector cannot pass.
///
/// It also fails if an address has passed to another object, if Terraform would reject the `moved`
/// blocks, and if it cannot tell: the instances of a selected resource are unknown, or a module or
/// a `.tofu` file was not read. The message names each of these.
///
///     BOOST_TEST(keeps_addresses(std::filesystem::path("deployed"), doc, resources("aws_db_*")));
///     // aws_db_instance.main would be destroyed; it seems to have moved to aws_db_instance.primary
///
/// @throws Error if a document cannot be written.
Verdict keeps_addresses(const Subject& before, const Subject& after,
                        const Selector& selector = resources());

}  // namespace testing
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/project/refactor/refactor.ipp>
#endif
