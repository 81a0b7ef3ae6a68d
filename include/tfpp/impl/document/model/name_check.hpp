// SPDX-License-Identifier: BSL-1.0
#pragma once

// Validates the names and labels that a program passes to a block.

#include <tfpp/error.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/document/model/block_node.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// The version assumed without a target. Labels that only later versions reject are accepted.
inline constexpr grammar::Version newest_common_version{1, 11};

/// Throws an error that explains why `row` has no argument or block (`what`) with this name.
[[noreturn]] inline void fail_unknown(const grammar::BlockType& row, std::string_view what,
                                      std::string_view name) {
  if (row == grammar::moved_from_row)
    fail({"cannot add the ", what, " \"", name, "\" to a moved-from block"});
  if (grammar::find_argument(row, name) != nullptr) {
    fail({"\"", name, "\" is an argument here, not a block; set it"});
  }
  if (grammar::find_block(row, name) != nullptr) {
    fail({"\"", name, "\" is a nested block here, not an argument; add it with block()"});
  }
  const bool reserved = grammar::is_reserved(row, name);
  const std::string message = reserved ? joined({"Terraform reserves the name \"", name, "\" here"})
                                       : joined({"there is no ", what, " \"", name, "\" here"});
  if (const std::string_view nearby = grammar::nearest_name(row, name); !nearby.empty()) {
    fail({message, "; did you mean \"", nearby, "\"?"});
  }
  fail({message, reserved ? "" : "; use raw() for an argument that tfpp does not know yet"});
}

inline bool is_valid_name(grammar::NameKind kind, std::string_view name) {
  if (kind == grammar::NameKind::identifier) return text::is_identifier(name);
  return kind == grammar::NameKind::text || text::is_provider_local_name(name);
}

/// Explains why `name` is not a valid name of this kind.
inline std::string invalid_name_text(grammar::NameKind kind, std::string_view name) {
  return joined({"\"", name,
                 kind == grammar::NameKind::identifier
                     ? "\" is not an identifier; it must start with a letter or _ and contain only "
                       "letters, digits, _ and -"
                     : "\" is not a provider's local name; use only lowercase letters and digits, "
                       "optionally separated by single dashes"});
}

inline void check_name_kind(grammar::NameKind kind, std::string_view name) {
  if (!is_valid_name(kind, name)) fail({invalid_name_text(kind, name)});
}

inline void check_label(grammar::NameKind kind, std::string_view label) {
  if (is_valid_name(kind, label)) return;
  fail({invalid_name_text(kind, label), kind == grammar::NameKind::identifier
                                            ? "; identifier(text) makes a label of any text"
                                            : ""});
}

/// Checks the name of an argument or nested block. `is_identifier` is true for a string literal,
/// which the compiler has already checked.
inline void check_name(const grammar::BlockType& row, std::string_view name, bool is_identifier) {
  if (row.rest_name == grammar::NameKind::provider_local_name) {
    check_name_kind(row.rest_name, name);
  } else if (!is_identifier) {
    check_name_kind(grammar::NameKind::identifier, name);
  }
}

inline void check_labels(const grammar::BlockType& row, std::string_view type, Labels labels) {
  if (labels.size() > max_labels) {
    fail({"a block cannot have more than ", std::to_string(max_labels), " labels"});
  }
  if (labels.size() != row.labels.size()) {
    if (row == grammar::provider_nested_block || row == grammar::encryption_nested_block) return;
    fail({"a \"", type, "\" block takes ", std::to_string(row.labels.size()), " labels, not ",
          std::to_string(labels.size())});
  }
  for (std::size_t i = 0; i < labels.size(); ++i) {
    const grammar::Label& label = row.labels[i];
    if (label.kind != grammar::NameKind::identifier || !text::is_ascii_identifier(labels[i]))
      check_label(label.kind, labels[i]);
    for (const grammar::Word& word : label.rejected) {
      if (word.text == labels[i] && word.since.terraform <= newest_common_version) {
        fail({"Terraform does not allow the ", label.name, " \"", labels[i], "\" here"});
      }
    }
  }
}

}  // namespace tfpp::detail
