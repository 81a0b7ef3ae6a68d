// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/check/testing/candidate.hpp>
#include <tfpp/impl/check/testing/place.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/testing/selector.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace testing {

TFPP_INLINE Selector::Selector(std::string_view type, std::string_view root, std::string_view noun,
                               std::string_view name)
    : type_(type), noun_(noun), name_(name) {
  for (std::string_view rest = name;;) {
    const std::size_t end = rest.find('.');
    parts_.emplace_back(rest.substr(0, end));
    if (end == std::string_view::npos) break;
    rest.remove_prefix(end + 1);
  }
  if (parts_.size() > 1 && parts_.front() == root) parts_.erase(parts_.begin());
}

TFPP_INLINE std::string Selector::description() const {
  return name_ == "*" ? noun_ : detail::joined({noun_, " \"", name_, "\""});
}

TFPP_INLINE std::vector<detail::Candidate> Selector::find(const Document& document) const {
  return find(document, parts_);
}

TFPP_INLINE std::vector<detail::Candidate> Selector::find_others(const Document& document) const {
  return find(document, {});
}

TFPP_INLINE bool Selector::selects(std::string_view block_type, std::string_view kind,
                                   std::string_view name) const {
  const bool is_module = block_type == grammar::module_block.name;
  return block_type == type_ &&
         matches(is_module ? std::vector{name} : std::vector{kind, name}, parts_);
}

TFPP_INLINE std::string Selector::problem() const {
  detail::SimilarNames similar(type_);
  for (const detail::FileRow& file : detail::file_rows)
    for (const grammar::NestedBlock& nested : file.row->blocks) similar.consider(nested.type->name);
  if (type_ != "local" && !similar.best().empty() && similar.best() != type_) {
    return detail::joined({"cannot tell, because there is no block type \"", type_,
                           "\"; did you mean ", similar.best(), "?"});
  }
  if (!enters_modules() || parts_.size() < 3 || parts_.front() != "module") return {};
  return detail::joined({"cannot tell, because the name \"", name_,
                         "\" has a module path; omit it, and test the directory of that module"});
}

TFPP_INLINE std::string Selector::wanted() const {
  std::string out;
  for (const std::string& part : parts_) out.append(out.empty() ? "" : ".").append(part);
  return out;
}

TFPP_INLINE std::vector<detail::Candidate> Selector::find(
    const Document& document, const std::vector<std::string>& parts) const {
  std::vector<detail::Candidate> out;
  if (type_ == "local") return find_locals(document, parts);
  for (const BlockView& block : document.blocks(type_)) {
    if (!matches(block, parts)) continue;
    detail::Candidate found{block.address(), {}, detail::Place(block)};
    if (block.where().line() != 0)
      found.origin = detail::joined({" (", detail::to_text(block.where()), ")"});
    out.push_back(std::move(found));
  }
  return out;
}

TFPP_INLINE std::vector<detail::Candidate> Selector::find_locals(
    const Document& document, const std::vector<std::string>& parts) {
  std::vector<detail::Candidate> out;
  for (const ArgumentView& local : document.locals()) {
    if (!matches({local.name}, parts)) continue;
    out.push_back({detail::BlockAddress::of_local(local.name).text(),
                   {},
                   detail::Place(local.value.node(), local.value.place().reading)});
  }
  return out;
}

TFPP_INLINE bool Selector::matches(const BlockView& block, const std::vector<std::string>& parts) {
  std::vector<std::string_view> names = block.labels();
  if (&block.row() == &grammar::provider_block && parts.size() > names.size())
    names.push_back(detail::alias_of(block.node()));
  return matches(names, parts);
}

TFPP_INLINE bool Selector::matches(const std::vector<std::string_view>& names,
                                   const std::vector<std::string>& parts) {
  if (parts.size() == 1 && parts.front() == "*") return true;
  if (parts.size() > names.size()) return false;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (!detail::matches_glob(parts[i], names[i])) return false;
  }
  return true;
}

TFPP_INLINE Selector blocks(std::string_view type, std::string_view name) {
  return {type, type, detail::joined({type, " block"}), name};
}

}  // namespace testing
}  // namespace v1
}  // namespace tfpp
