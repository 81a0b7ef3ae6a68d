// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/selector.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/document/view/block_address.hpp>

namespace tfpp::testing {

TFPP_INLINE Selector::Selector(std::string_view type, std::string_view noun, std::string_view name)
    : pattern_(type, name), noun_(noun), name_(name) {}

TFPP_INLINE Selector Selector::without_modules() const {
  Selector out = *this;
  out.skips_modules_ = true;
  return out;
}

TFPP_INLINE Selector Selector::having(std::string_view attribute) const {
  Selector out = *this;
  out.attribute_ = attribute;
  return out;
}

TFPP_INLINE std::string Selector::description() const {
  return name_ == "*" ? noun_ : detail::joined({noun_, " \"", name_, "\""});
}

TFPP_INLINE bool Selector::selects(std::string_view block_type, std::string_view kind,
                                   std::string_view name) const {
  const bool is_module = block_type == grammar::module_block.name;
  return block_type == pattern_.type() &&
         selects(is_module ? std::vector{name} : std::vector{kind, name});
}

TFPP_INLINE std::string Selector::problem() const {
  if (parts().empty()) detail::fail({"cannot use a moved-from selector"});
  const std::string& type = pattern_.type();
  detail::SimilarNames similar(type);
  for (const detail::FileRow& file : detail::file_rows)
    for (const grammar::NestedBlock& nested : file.row->blocks) similar.consider(nested.type->name);
  if (type != detail::local_value_type && !similar.best().empty() && similar.best() != type) {
    return detail::joined({"cannot tell, because there is no block type \"", type,
                           "\"; did you mean ", similar.best(), "?"});
  }
  const grammar::BlockType* const row = detail::find_top_level(type);
  for (const grammar::BlockType* parent : {&grammar::resource_block, &grammar::terraform_block}) {
    if (row != nullptr || grammar::find_block(*parent, type) == nullptr) continue;
    return detail::joined({"cannot tell, because ", type, " is a nested block; select the ",
                           parent->name, " blocks, and name it in a path"});
  }
  const std::string reason = pattern_.problem(noun_);
  if (reason.empty()) return {};
  return detail::joined({"cannot tell, because the name \"", name_, "\" ", reason});
}

TFPP_INLINE std::string Selector::wanted() const {
  std::string out;
  for (const std::string& part : parts()) out.append(out.empty() ? "" : ".").append(part);
  return out;
}

TFPP_INLINE bool Selector::selects(const std::vector<std::string_view>& labels) const {
  return pattern_.matches(labels);
}

TFPP_INLINE Selector blocks(std::string_view type, std::string_view name) {
  return {type, detail::joined({type, " block"}), name};
}

}  // namespace tfpp::testing
