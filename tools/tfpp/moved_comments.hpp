// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>

#include <string>
#include <vector>

namespace tfpp_command {

/// Describes each comment that is in the same block of both documents, but beside another item. The
/// descriptions leave out its text, which may be secret. Only native syntax has such places.
std::vector<std::string> moved_comments(const tfpp::Document& before, const tfpp::Document& after);

/// Returns a copy in which each comment from native syntax belongs to its block instead of its
/// item.
tfpp::Document with_comments_on_blocks(tfpp::Document document);

}  // namespace tfpp_command
