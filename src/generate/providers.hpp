// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "generate.hpp"
#include "library.hpp"
#include <tfpp/schema.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace tfpp_generate {

/// One class or function of a provider.
struct Entry {
  /// Absent for the provider's configuration.
  std::optional<tfpp::SchemaKind> kind{};
  tfpp::SchemaItem item{};
  std::string address{};  ///< `data.aws_s3_bucket`
  Package package{};
  std::string stem{};  ///< `s3_bucket`
  std::string name{};  ///< `S3Bucket`
  std::string header{};
};

/// A provider and the entries to generate for it.
struct Selection {
  tfpp::ProviderSchema provider;
  Package package{};
  std::vector<Entry> entries{};
  /// For `required_providers`. The source has a host if the user wrote one.
  std::string constraint{};
  std::string source{};
};

/// Names everything that a provider offers. The names do not depend on what is later selected.
[[nodiscard]] Selection offered_by(const tfpp::ProviderSchema& provider, const Package& package);

/// Returns what the options select from `schemas`.
/// @throws tfpp::Error if a pattern matches nothing, or if two providers have the same name.
[[nodiscard]] std::vector<Selection> select(const tfpp::Schemas& schemas, const Package& root,
                                            const Options& options);

/// Adds the headers of the entries, and returns their paths.
NameSet add_entries(Library& library, const Selection& selection,
                    const std::function<void(const Entry&)>& announce = {});

/// Adds the headers of the entries, their umbrella headers, and `require_used_providers`.
void add_providers(Library& library, const std::vector<Selection>& selections,
                   const Options& options);

}  // namespace tfpp_generate
