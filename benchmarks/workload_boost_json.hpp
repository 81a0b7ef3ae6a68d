// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "boost_json_pretty.hpp"
#include "workload.hpp"
#include "workload_boost_naive.hpp"
#include "workload_tree.hpp"

#include <boost/json/monotonic_resource.hpp>
#include <boost/json/serialize.hpp>

#include <cstddef>
#include <memory>
#include <string>

/// The workload as a Boost.JSON tree, in each combination of builder and printer.
namespace bench {

inline std::string workload_boost_naive(std::size_t n, Style style) {
  const boost::json::value root = naive::build(n);
  return style == Style::pretty ? pretty_plain(root) : boost::json::serialize(root);
}

/// Creates Boost.JSON's containers in one memory resource.
struct BoostContainers {
  using Object = boost::json::object;
  using Array = boost::json::array;

  Object object(std::size_t size) const { return {size, storage}; }
  Array array(std::size_t size) const {
    Array out(storage);
    out.reserve(size);
    return out;
  }

  boost::json::storage_ptr storage;
};

/// A tree and its memory resource.
struct BoostTree {
  explicit BoostTree(std::size_t n) : root(TreeBuilder(BoostContainers{&memory}).build(n)) {}

  boost::json::monotonic_resource memory;
  boost::json::value root;
};

inline std::unique_ptr<BoostTree> build_boost_tuned(std::size_t n) {
  return std::make_unique<BoostTree>(n);
}

inline std::string print_boost_tuned(const std::unique_ptr<BoostTree>& tree, Style style) {
  return style == Style::pretty ? pretty_good(tree->root) : boost::json::serialize(tree->root);
}

/// The tuned tree with the plain printer.
inline std::string workload_boost_tuned_plain(std::size_t n, Style style) {
  const auto tree = build_boost_tuned(n);
  return style == Style::pretty ? pretty_plain(tree->root) : boost::json::serialize(tree->root);
}

/// The tuned tree with the good printer.
inline std::string workload_boost_tuned(std::size_t n, Style style) {
  return print_boost_tuned(build_boost_tuned(n), style);
}

}  // namespace bench
