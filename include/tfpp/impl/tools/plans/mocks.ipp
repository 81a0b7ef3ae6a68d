// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/mocks.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/language/syntax/address/address_pattern.hpp>
#include <tfpp/impl/language/syntax/address/traversal.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>

namespace tfpp {

namespace detail {

inline std::string configuration_name(const BlockView& provider) {
  return joined({provider.label(0), provider.argument("alias").exists() ? "." : "",
                 text_in(provider.argument("alias"))});
}

/// Adds the mocks in a block of a test or mock file. Returns false if it is of another type.
/// @param mock holds what the enclosing block has decided
inline bool read_mocks(std::vector<Mock>& out, TestSettings& settings, const BlockView& block,
                       Mock mock = {.origin = Mock::Origin::file}) {
  using namespace grammar;
  const std::string_view type = block.type();
  if (const ValueReader during = block.argument("override_during"); during.exists()) {
    mock.applies_to_plan = text_in(during) != "apply";
    mock.is_timed = true;
  }
  if (type == mock_provider_block.name) {
    mock.origin = Mock::Origin::provider;
    mock.provider = configuration_name(block);
    settings.configurations.push_back({mock.provider, true});
    if (block.argument("source").exists()) settings.unread_sources.push_back(mock.provider);
  } else if (type == run_block.name) {
    mock.origin = Mock::Origin::run;
    settings.only_plans = text_in(block.argument("command")) == "plan";
    for (const ObjectMember& passed : if_literal(block.argument("providers")).members())
      settings.providers.push_back({std::string(passed.name), text_in(passed.value)});
    if (const ValueReader source = block.static_block(run_module_block.name).argument("source");
        source.exists())
      settings.choices.push_back({"source", text_in(source)});
    if (block.static_block(plan_options_block.name).argument("target").exists())
      settings.choices.push_back({"target"});
  } else if (type == "variables") {
    for (const ArgumentView& one : block.arguments())
      settings.variables.push_back(
          {std::string(one.name), one.value.to_value(), mock.origin == Mock::Origin::run});
    return true;
  }
  if (type == mock_provider_block.name || type == run_block.name) {
    for (const BlockView& nested : block.blocks()) read_mocks(out, settings, nested, mock);
    return true;
  }
  if (type == mock_data_block.name || type == override_data_block.name) {
    mock.kind = Mock::Kind::data;
  } else if (type == override_module_block.name) {
    mock.kind = Mock::Kind::module;
  } else if (type != mock_resource_block.name && type != override_resource_block.name) {
    return false;
  }
  mock.applies_to_plan = mock.applies_to_plan || mock.kind != Mock::Kind::resource;
  const bool is_default = type == mock_resource_block.name || type == mock_data_block.name;
  if (is_default) mock.origin = Mock::Origin::defaults;
  mock.pattern = AddressPattern::literally(
      without_wildcard_keys(is_default ? block.label(0) : text_in(block.argument("target"))));
  const std::string_view name = mock.kind == Mock::Kind::module ? "outputs" : "values";
  const ValueReader values = block.argument(is_default ? "defaults" : name);
  mock.values = values.is_null() ? Value(Object()) : values.to_value();
  mock.where = block.where();
  mock.is_from_loaded_block = !node_of(block).is_built();
  out.push_back(std::move(mock));
  return true;
}

}  // namespace detail

TFPP_INLINE Mocks::Mocks() noexcept = default;
TFPP_INLINE Mocks::Mocks(const Mocks& other) = default;
TFPP_INLINE Mocks::Mocks(Mocks&& other) noexcept = default;
TFPP_INLINE Mocks& Mocks::operator=(const Mocks& other) = default;
TFPP_INLINE Mocks& Mocks::operator=(Mocks&& other) noexcept = default;
TFPP_INLINE Mocks::~Mocks() = default;

TFPP_INLINE void Mocks::add_mock(detail::Mock mock) {
  alive_.check();
  if (mock.callable || mock.shipped != nullptr) mock.values = Object();
  all_.push_back(std::move(mock));
}

TFPP_INLINE void Mocks::make_last_optional() {
  alive_.check();
  if (all_.empty())
    throw Error("there is no mock to make optional; call optional() after adding one");
  all_.back().is_optional = true;
}

TFPP_INLINE void Mocks::add_block(const BlockView& block) {
  alive_.check();
  if (!detail::read_mocks(all_, settings_, block)) {
    detail::fail({"cannot use a \"", block.type(),
                  "\" block in an offline plan; add a mock or an override of a provider, a "
                  "resource, a data source or a module"});
  }
}

TFPP_INLINE void Mocks::add_file(const Document& file) {
  alive_.check();
  if (const detail::Source& source = detail::DocumentAccess::source(file); source.has_errors) {
    detail::fail(
        {"cannot take mocks from ",
         source.name.empty() ? "this file" : detail::text::printable(source.name),
         ", because it is missing or has errors; print the result of load_file to see why"});
  }
  if (const std::string& loss = detail::DocumentAccess::loss(file); !loss.empty())
    detail::fail({"cannot take mocks: ", loss});
  if (file.kind() != FileKind::test && file.kind() != FileKind::mock)
    throw Error("cannot take mocks from this document; it must be a test file or a mock file");
  settings_.has_mock_file = settings_.has_mock_file || file.kind() == FileKind::mock;
  settings_.has_test_file = settings_.has_test_file || file.kind() == FileKind::test;
  const std::string& path = detail::DocumentAccess::source(file).name;
  if (file.kind() == FileKind::test) settings_.folder = path.substr(0, path.rfind('/') + 1);
  detail::Mock outer;
  outer.origin =
      file.kind() == FileKind::mock ? detail::Mock::Origin::provider : detail::Mock::Origin::file;
  for (const BlockView& block : file.blocks()) {
    if (block.type() == grammar::provider_block.name)
      settings_.configurations.push_back({detail::configuration_name(block), false});
    if (block.type() == grammar::variable_block.name) {
      Object declared;
      if (const ValueReader type = block.argument("type"); type.exists())
        declared.set("type", detail::text_in(type));
      if (const ValueReader value = block.argument("default"); value.exists())
        declared.set("default", value.to_value());
      settings_.declarations.push_back({std::string(block.label(0)), declared});
    }
    if (block.type() != grammar::run_block.name) detail::read_mocks(all_, settings_, block, outer);
  }
}

}  // namespace tfpp
