// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/block.hpp>
#include <tfpp/blocks/mock_provider.hpp>
#include <tfpp/blocks/overrides.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/run.hpp>
#include <tfpp/blocks/variable.hpp>
#include <tfpp/document.hpp>

#include <concepts>
#include <type_traits>

/// Test files and mock data files for `terraform test`. Not included by <tfpp/tfpp.hpp>.
namespace tfpp {

namespace detail {

/// `B` is, or derives from, one of `Classes` or the generic `Block`.
template <class B, class... Classes>
concept BlockOf = (std::derived_from<B, Classes> || ...) || std::derived_from<B, Block>;

}  // namespace detail

/// A block class that is allowed in test files.
template <class B>
concept TestFileBlock = detail::BlockOf<B, Run, Variables, Variable, Provider, MockProvider,
                                        OverrideResource, OverrideData, OverrideModule, Test>;

/// A test file for `terraform test` (Terraform and OpenTofu 1.6).
///
///     TestFile tests;
///     tests.add(Variables({{"env", "dev"}}));
///     tests.add(Run("passes_env").assert_(output("env") == "dev", "Wrong environment."));
///     tests.save("main.tftest.json");
///
/// This is a `Document` of kind `FileKind::test`, so it can be compared with a loaded test file.
///
/// @see https://developer.hashicorp.com/terraform/language/tests
class TestFile : public Document {
 public:
  TestFile() : Document(FileKind::test) {}

  /// Like `Document::add`, but does not compile for blocks that are not allowed in test files.
  template <class Self, class... Blocks>
    requires(sizeof...(Blocks) > 0 && (TestFileBlock<std::remove_cvref_t<Blocks>> && ...))
  Self add(this Self&& me, Blocks&&... blocks) {
    detail::changeable<Document>(me).add(blocks...);
    return me;
  }

  /// @cond
  TFPP_USAGE("expected add(blocks...) with the blocks of a test file, such as a Run")
  void add(...) const TFPP_REFUSED;
  /// @endcond
};

/// A block class that is allowed in mock data files.
template <class B>
concept MockFileBlock = detail::BlockOf<B, MockResource, MockData, MockEphemeral, OverrideResource,
                                        OverrideData, OverrideEphemeral>;

/// A mock data file, read from the directory set with `MockProvider::source` (Terraform 1.7).
///
///     MockFile mocks;
///     mocks.add(MockResource("aws_instance").defaults({{"id", "i-1"}}));
///     mocks.save("mocks/aws.tfmock.json");
///
/// @see https://developer.hashicorp.com/terraform/language/tests/mocking
class MockFile : public Document {
 public:
  MockFile() : Document(FileKind::mock) {}

  /// Like `Document::add`, but does not compile for blocks that are not allowed in mock data files.
  template <class Self, class... Blocks>
    requires(sizeof...(Blocks) > 0 && (MockFileBlock<std::remove_cvref_t<Blocks>> && ...))
  Self add(this Self&& me, Blocks&&... blocks) {
    detail::changeable<Document>(me).add(blocks...);
    return me;
  }

  /// @cond
  TFPP_USAGE("expected add(blocks...) with the blocks of a mock file, such as a MockResource")
  void add(...) const TFPP_REFUSED;
  /// @endcond
};

}  // namespace tfpp
