// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/block.hpp>
#include <tfpp/body.hpp>
#include <tfpp/impl/document/model/block_place.hpp>

#include <concepts>
#include <string_view>
#include <utility>

/// Converts an untyped block to a block class. Block classes add functions but no data, so any
/// block of the right type can be moved into one.
namespace tfpp::detail {

template <class B>
concept TakesTwoStrings = std::constructible_from<B, std::string_view, std::string_view>;
template <class B>
concept TakesOneString = std::constructible_from<B, std::string_view>;
template <class B>
concept TakesNoArguments = std::default_initializable<B>;

template <class B>
concept TakesBlank =
    requires { B::tfpp_required; } && std::constructible_from<B, Blank, std::string_view>;

/// Constructs a placeholder `B` with the same labels as `store`.
template <class B>
B block_of_class(const BodyStore& store) {
  static_assert(TakesBlank<B> || TakesTwoStrings<B> || TakesOneString<B> || TakesNoArguments<B>,
                "the block class must be constructible from its labels or from its last label");
  // Classes for unlabeled blocks, such as Moved, take addresses instead of labels.
  constexpr std::string_view some_address = "type.name";
  const int labels = store.is_block() ? static_cast<int>(store.node().label_count()) : 0;
  if constexpr (TakesBlank<B>) {
    return B(Blank(), labels == 0 ? some_address : store.label(labels - 1));
  } else if constexpr (TakesTwoStrings<B>) {
    return labels == 2 ? B(store.label(0), store.label(1)) : B(some_address, some_address);
  } else if constexpr (TakesNoArguments<B>) {
    return B();
  } else {
    return labels == 0 ? B(some_address) : B(store.label(labels - 1));
  }
}

/// Returns `store` as a `B`.
/// @throws Error if the block's type does not match `B`.
template <class B>
B typed_block(BodyStore store) {
  static_assert(std::derived_from<B, BodyStore> && sizeof(B) == sizeof(BodyStore),
                "the class must derive from a tfpp block class and must not add data members");
  if constexpr (std::same_as<B, Body>) {
    Body body;
    static_cast<BodyStore&>(body) = std::move(store);
    return body;
  } else if constexpr (std::same_as<B, Block>) {
    Block block("terraform", {});
    static_cast<BodyStore&>(block) = std::move(store);
    return block;
  } else {
    const auto reject = [&](std::string_view requested) {
      fail({store.is_block() ? describe_with_place(store.node()) : "body",
            " does not have the requested block type", requested});
    };
    B block = [&] {
      try {
        return block_of_class<B>(store);
      } catch (const Error&) {
        reject("");
        throw;
      }
    }();
    // A generated class may hide the members of its base.
    BodyStore& target = block;
    const BlockRef requested = target.node();
    if (!store.is_block() || !same_labels(requested, store.node()))
      reject(joined(
          {", ", TakesBlank<B> ? describe_block(requested) : std::string(requested.type())}));
    target = std::move(store);
    return block;
  }
}

}  // namespace tfpp::detail
