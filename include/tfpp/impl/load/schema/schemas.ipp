// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/schema/schemas.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/syntax/version_matching.hpp>
#include <tfpp/impl/load/schema/provider_source.hpp>

#include <algorithm>
#include <cstddef>

namespace tfpp {

TFPP_INLINE const ProviderSchema* Schemas::find_provider(std::string_view source) const {
  alive_.check();
  const std::string wanted = detail::ProviderSource::parse(source).short_text();
  const auto found = position_of(wanted);
  return found != providers_.end() && found->source() == wanted ? &*found : nullptr;
}

TFPP_INLINE SchemaItem Schemas::find(SchemaKind kind, std::string_view name) const noexcept {
  alive_.check();
  for (const ProviderSchema& provider : providers_)
    if (const SchemaItem found = provider.find(kind, name)) return found;
  return {};
}

TFPP_INLINE void Schemas::add_provider(const ProviderSchema& provider) {
  alive_.check();
  const auto found = providers_.begin() + (position_of(provider.source()) - providers_.cbegin());
  if (found == providers_.end() || found->source() != provider.source()) {
    providers_.insert(found, provider);
  } else if (supersedes(provider, *found)) {
    *found = provider;
  }
}

TFPP_INLINE void Schemas::record_version(std::string_view source, std::string_view number) {
  alive_.check();
  const ProviderSchema* found = find_provider(source);
  if (found == nullptr)
    detail::fail(
        {"cannot set the version of ", source, ": the schemas do not contain this provider"});
  if (!detail::is_version(number))
    detail::fail(
        {"\"", number, "\" is not a valid version; expected a version such as \"6.47.0\""});
  providers_[static_cast<std::size_t>(found - providers_.data())].version_ = number;
}

TFPP_INLINE std::vector<ProviderSchema>::const_iterator Schemas::position_of(
    std::string_view source) const {
  return std::ranges::lower_bound(providers_, source, {}, &ProviderSchema::source);
}

TFPP_INLINE bool Schemas::supersedes(const ProviderSchema& a, const ProviderSchema& b) {
  if (!a.version().empty() && !b.version().empty() && a.version() != b.version())
    return detail::compare_versions(detail::parse_version(a.version()),
                                    detail::parse_version(b.version())) > 0;
  const auto size = [](const ProviderSchema& provider) {
    return provider.all(SchemaKind::resource).size() + provider.all(SchemaKind::data_source).size();
  };
  return size(a) > size(b);
}

namespace detail {

TFPP_INLINE Schemas schemas_in(const std::shared_ptr<const void>& storage, SchemaRecord root) {
  Schemas out;
  for (const SchemaItem provider : SchemaType(root).attributes()) out.add({storage, provider});
  return out;
}

TFPP_INLINE Schemas schemas_in(std::vector<SchemaWord> image, SchemaWord root) {
  const auto storage = std::make_shared<const std::vector<SchemaWord>>(std::move(image));
  return schemas_in(storage, {storage->data(), root});
}

}  // namespace detail
}  // namespace tfpp
