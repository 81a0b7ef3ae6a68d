// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

#include <cstddef>
#include <utility>

namespace tfpp::detail {

TFPP_INLINE BlockAddress BlockAddress::of_local(std::string_view name) {
  return {.type = "locals", .local = std::string(name)};
}

TFPP_INLINE BlockAddress BlockAddress::of_provider(std::string_view name, std::string_view alias) {
  return {.type = "provider", .labels = {std::string(name)}, .identity = std::string(alias)};
}

TFPP_INLINE const grammar::BlockType* find_top_level(std::string_view type) noexcept {
  for (const grammar::BlockType* file :
       {&grammar::module_file, &grammar::test_file, &grammar::mock_file, &grammar::query_file}) {
    if (const grammar::BlockType* row = grammar::find_block(*file, type)) return row;
  }
  return nullptr;
}

TFPP_INLINE std::string_view argument_text_of(BlockRef block, std::string_view name) noexcept {
  return scalar_text(block.items().value(name));
}

TFPP_INLINE std::vector<std::string_view> names_of(BlockRef block) {
  std::vector<std::string_view> names;
  for (const ValueRef label : block.labels()) names.push_back(label.text());
  if (block.type() == grammar::provider_block.name) names.push_back(alias_of(block));
  return names;
}

/// Returns a reference in canonical form, or an empty string if it does not parse.
inline std::string canonical_reference(std::string_view reference) {
  // Most references consist only of names and dots, and need no parsing.
  constexpr std::string_view plain = "abcdefghijklmnopqrstuvwxyz_.0123456789";
  constexpr std::size_t too_long_to_parse = std::size_t{1} << 30U;
  if (reference.find_first_not_of(plain) == std::string_view::npos ||
      reference.size() >= too_long_to_parse)
    return std::string(reference);
  const ParsedSyntax parsed = parse_expression(reference);
  if (!parsed.ok()) return {};
  // Printing to ShortText reuses the only instantiation of the printer.
  text::ShortText canonical;
  SyntaxPrinter<text::ShortText>(canonical, parsed.tree()).print();
  return std::string(canonical.view());
}

TFPP_INLINE std::string identity_of(const grammar::BlockType& row, Items items) {
  if (row.identity.empty()) return {};
  const std::string_view value = scalar_text(items.value(row.identity));
  return row.labels.empty() ? canonical_reference(value) : std::string(value);
}

[[noreturn]] inline void fail_malformed_address(std::string_view address) {
  fail({"\"", address,
        "\" is not a block address; expected a form such as aws_instance.web or var.env"});
}

/// Splits an address into its names, of which there is at least one.
inline std::vector<std::string> split_address(std::string_view address) {
  std::vector<std::string> names;
  StepScanner steps(address);
  do {
    const std::string_view block = steps.scanned();
    const TextStep step = steps.next();
    if (step.kind == TextStep::Kind::name) {
      names.emplace_back(step.text);
    } else {
      std::optional<std::string> label = unquoted_key(step);
      // A label is bracketed only if it cannot follow a dot. Anything else is an instance key.
      if (!label || text::is_identifier(*label))
        fail({address, " names an instance; use the address of the whole block, ", block});
      names.push_back(std::move(*label));
    }
    if (!step.is_well_formed()) fail_malformed_address(address);
  } while (!steps.at_end());
  return names;
}

TFPP_INLINE BlockAddress BlockAddress::of(BlockRef block, Items items) {
  BlockAddress address{.type = std::string(block.type()),
                       .identity = identity_of(block.row(), items)};
  address.labels.reserve(block.label_count());
  for (const ValueRef label : block.labels()) address.labels.emplace_back(label.text());
  return address;
}

TFPP_INLINE BlockAddress BlockAddress::parse(std::string_view address) {
  const std::string_view word = first_name(address);
  const std::string_view rest = address.substr(word.size());
  const grammar::BlockType* row = root_kind(word) == AddressKind::variable && !rest.empty()
                                      ? &grammar::variable_block
                                      : find_top_level(word);
  if (row != nullptr && row->labels.empty() && !row->identity.empty() && rest.starts_with('.')) {
    std::string subject = canonical_reference(rest.substr(1));
    if (subject.empty()) fail_malformed_address(address);
    return {.type = std::string(word), .identity = std::move(subject)};
  }

  std::vector<std::string> names = split_address(address);
  if (row == nullptr && names.size() == 2) {
    if (root_kind(word) == AddressKind::local) return of_local(names[1]);
    return {.type = "resource", .labels = std::move(names)};
  }
  BlockAddress parsed{.type = names.front(), .labels = {names.begin() + 1, names.end()}};
  if (row == nullptr) return parsed;

  parsed.type = row->name;
  const std::size_t expected = row->labels.size();
  if (!row->identity.empty() && parsed.labels.size() == expected + 1) {
    parsed.identity = std::move(parsed.labels.back());
    parsed.labels.pop_back();
  }
  if (parsed.labels.size() != expected) {
    fail({"\"", address, "\" is not a block address: ", row->name, " blocks have ",
          std::to_string(expected), expected == 1 ? " label" : " labels"});
  }
  return parsed;
}

TFPP_INLINE std::string BlockAddress::text() const {
  std::string out;
  if (local) {
    out = root_word(AddressKind::local);
    append_step(out, *local);
    return out;
  }
  const bool is_type_implied = type == grammar::resource_block.name && labels.size() == 2 &&
                               find_address_root(labels[0]) == nullptr &&
                               find_top_level(labels[0]) == nullptr;
  if (type == grammar::variable_block.name) {
    out = root_word(AddressKind::variable);
  } else if (!is_type_implied) {
    append_step(out, type);
  }
  for (const std::string& label : labels) append_step(out, label);
  if (identity.empty()) return out;
  if (labels.empty()) return joined({out, ".", identity});
  append_step(out, identity);
  return out;
}

TFPP_INLINE std::optional<Address> BlockAddress::reference() const {
  if (local) return Address{AddressKind::local, "", *local};
  // In an expression, `run.x` parses as a resource of type `run`.
  if (type == grammar::run_block.name) return Address{AddressKind::resource, type, labels[0]};
  const grammar::BlockType* row = find_top_level(type);
  const AddressRoot* root = row == nullptr ? nullptr : find_address_root(*row);
  if (root == nullptr || labels.size() != root->names) return std::nullopt;
  return Address{root->kind, labels.size() == 2 ? labels.front() : "", labels.back()};
}

}  // namespace tfpp::detail
