// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/load/schema/built_in.hpp>
#include <tfpp/impl/load/schema/image_builder.hpp>
#include <tfpp/impl/load/schema/provider_source.hpp>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
namespace detail {

class BuiltInSchema {
 public:
  /// @param has_store whether `terraform_data` has the `store` block
  Schemas build(bool has_store) && {
    const std::string source = ProviderSource::implied(detail::built_in_provider).short_text();
    SchemaWord provider =
        body(source,
             {
                 body(provider_property, {}),
                 section(SchemaKind::resource, {terraform_data(has_store)}),
                 section(SchemaKind::identity,
                         {body("terraform_data", {attribute("id", string, required)})}),
                 section(SchemaKind::data_source, {remote_state()}),
                 section(SchemaKind::function, {function("decode_tfvars", "src", string, any),
                                                function("encode_expr", "value", any, string),
                                                function("encode_tfvars", "value", any, string)}),
             });
    const SchemaWord root = image_.object({&provider, 1});
    return schemas_in(image_.image(), root);
  }

 private:
  using Kind = SchemaRecord::Kind;
  using enum SchemaRecord::Kind;
  using enum SchemaRecord::Flag;

  SchemaWord terraform_data(bool has_store) {
    std::vector items = {attribute("id", string, computed), attribute("input", any, optional),
                         attribute("output", any, computed),
                         attribute("triggers_replace", any, optional)};
    if (has_store) items.push_back(store());
    return body("terraform_data", items);
  }

  SchemaWord store() {
    return body("store",
                {attribute("input", any, optional | write_only), attribute("output", any, computed),
                 attribute("replace", boolean, optional), attribute("sensitive", boolean, optional),
                 attribute("sensitive_output", any, computed | sensitive),
                 attribute("version", any, optional)},
                block);
  }

  SchemaWord remote_state() {
    return body("terraform_remote_state",
                {attribute("backend", string, required), attribute("config", any, optional),
                 attribute("defaults", any, optional), attribute("outputs", any, computed),
                 attribute("workspace", string, optional)});
  }

  SchemaWord attribute(std::string_view name, Kind kind, SchemaWord flags = 0) {
    return image_.item(image_.text(name), image_.type(kind), flags);
  }
  SchemaWord body(std::string_view name, std::vector<SchemaWord> items, SchemaWord flags = 0) {
    return image_.item(image_.text(name), image_.object(items), flags);
  }
  SchemaWord section(SchemaKind kind, std::vector<SchemaWord> items) {
    return body(row_of(kind).property, std::move(items));
  }
  SchemaWord function(std::string_view name, std::string_view parameter, Kind from, Kind to) {
    const SchemaWord items[] = {attribute("", to), attribute(parameter, from)};
    return image_.item(image_.text(name), image_.type(signature, items));
  }

  ImageBuilder image_{};
};

TFPP_HIDDEN inline const Schemas& built_in_schemas(bool has_store) {
  static const Schemas older = BuiltInSchema().build(/*has_store=*/false);
  static const Schemas newer = BuiltInSchema().build(/*has_store=*/true);
  return has_store ? newer : older;
}

}  // namespace detail

TFPP_INLINE const ProviderSchema& detail::built_in_schema(const Target& target) {
  return detail::built_in_schemas(grammar::available(grammar::data_store_since, target))
      .providers()
      .front();
}

}  // namespace tfpp
