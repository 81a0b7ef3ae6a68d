// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/check/testing/place.hpp>
#include <tfpp/impl/meaning/compare/difference_recorder.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

/// How messages show a place.
namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE std::string shortened(std::string text) {
  constexpr std::size_t longest = 200;
  if (text.size() <= longest) return text;
  std::size_t end = longest;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;
  text.resize(end);
  return text += "...";
}

TFPP_INLINE bool Place::is_declared_sensitive(const BlockView& block) {
  return (&block.row() == &grammar::variable_block || &block.row() == &grammar::output_block) &&
         block.get("sensitive").try_as<bool>().value_or(false);
}

TFPP_INLINE bool Place::has_sensitive_part() const {
  if (is_sensitive_ || marks_ == nullptr || !value_) return is_sensitive_;
  const auto next = std::lower_bound(marks_->sensitive.begin(), marks_->sensitive.end(), value_);
  return next != marks_->sensitive.end() && value_.contains(*next);
}

TFPP_INLINE std::string Place::text() const {
  if (!value_ && blocks_.empty()) return form_ == Found::unknown ? doubt_ : "nothing";
  if (is_in_plan() && is_expression()) return "an unknown value";
  if (is_sensitive_) return std::string(sensitive_text);
  if (has_sensitive_part()) return shortened(text_of_parts());
  if (value_)
    return shortened(
        CompactText::of({.kind = Fragment::Kind::value, .reading = reading_, .at = value_}));
  std::string out;
  for (const BlockView& block : blocks_) {
    out += out.empty() ? "" : ", ";
    out += is_declared_sensitive(block)
               ? std::string(sensitive_text)
               : CompactText::of({.kind = Fragment::Kind::block, .at = block.node()});
    if (out.size() > 200) break;
  }
  return shortened(blocks_.size() == 1 ? out : joined({"[", out, "]"}));
}

TFPP_INLINE std::string Place::text_of_parts() const {
  constexpr std::size_t enough = 200;
  std::string out;
  if (value_.is_list()) {
    for (const Place& one : elements())
      if (out.size() <= enough) out.append(out.empty() ? "" : ",").append(one.text());
    return joined({"[", out, "]"});
  }
  for (const Member& one : members()) {
    if (out.size() > enough) break;
    text::append_quoted(out.append(out.empty() ? "" : ","), one.name);
    out.append(":").append(one.place.text());
  }
  return joined({"{", out, "}"});
}

TFPP_INLINE std::string Place::nearest_name(std::string_view name) const {
  std::string nearest;
  if (is_sensitive_) return nearest;
  SimilarNames similar(name);
  for (const Member& one : members())
    if (similar.consider(one.name)) nearest = one.name;
  if (nearest.empty() && blocks_.size() == 1)
    nearest = grammar::nearest_name(blocks_.front().row(), name);
  // A name that is spelled correctly but not set needs no suggestion.
  return nearest == name ? std::string() : nearest;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
