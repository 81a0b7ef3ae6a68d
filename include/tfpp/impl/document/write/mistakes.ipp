// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/model/emptied_blocks.hpp>
#include <tfpp/impl/document/model/ignore_comments.hpp>
#include <tfpp/impl/document/tape/yaml_doubts.hpp>
#include <tfpp/impl/document/write/hidden_iterators.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/impl/document/write/reference_rule.hpp>
#include <tfpp/impl/document/write/stray_marks.hpp>
#include <tfpp/impl/document/write/suspect_syntax.hpp>
#include <tfpp/impl/language/grammar/self_references.hpp>

#include <string>

namespace tfpp::detail {

inline constexpr std::string_view advice_on_dollar =
    "The result has a literal $ before the inserted value, because the placeholder of tmpl is {}, "
    "not ${}. Remove the $, or write as_is(tmpl(...)) if you mean it.";

/// Examines the suspect strings and expressions of one top-level block.
class SuspectSearch {
 public:
  SuspectSearch(BlockRef block, const ReferenceRule& rule, FunctionRef<void(const Mistake&)> found)
      : block_(block), rule_(rule), found_(found), iterators_(block) {}

  void search(Items items, bool has_self = false) {
    for (const ItemRef item : items) {
      has_self_ = has_self;
      if (const BlockRef nested = item.as_block())
        search(nested.items(), has_self || defines_self(nested.row()));
      if (const ArgumentRef argument = item.as_argument()) search(argument, argument.value());
    }
  }

 private:
  /// Returns whether Terraform would resolve a reference in `value`, or it looks as if it should.
  bool is_terraform(const LeadingNames& start, ValueRef value) {
    const std::string_view word = start.names[0];
    const bool is_unrepeated = is_repetition(root_kind(word)) &&
                               !block_.items().argument(word == "each" ? "for_each" : word);
    // The `for_each` of a block declares `each.key`.
    if (start.is_bare)
      return is_repetition(root_kind(word)) ? !is_unrepeated && is_built_in(start) : rule_(start);
    if (iterators_.binds(value, word)) return has_built_in_attribute("each", start.names[1]);
    if (root_kind(word) == AddressKind::self_) return has_self_;
    return !(is_unrepeated && rule_.sees_whole_module()) && rule_(start);
  }

  void search(ArgumentRef argument, ValueRef value, bool is_key = false) {
    // The keys and values of an object alternate.
    std::size_t count = 0;
    for (const ValueRef part : value.parts())
      search(argument, part, value.is_object() && count++ % 2 == 0);
    if (!value.is_text() && !value.is_expression()) return;
    if (value.is_suspected_of(Suspect::iterator)) check_iterators(value);
    if (value.is_suspected_of(Suspect::dollar)) report("stray-dollar", value, advice_on_dollar);
    if (!has_suspect_text(value)) return;
    if (argument.reading() == grammar::Reading::all_or_relative_traversals &&
        value.is_suspected_of(Suspect::text))
      return check_ignored(value);
    if (!takes_data(argument.reading())) return;
    const auto is_meant = [&](const LeadingNames& start) { return is_terraform(start, value); };
    const SoughtText sought{value.suspects(), is_key || !is_live(argument.reading())};
    if (const std::string native = expression_in_text_of(value, is_meant, sought); !native.empty())
      report("reference-in-text", value, advice_on_reference(native));
  }

  void check_ignored(ValueRef entry) const {
    const std::string advice = advice_on_dotted_key(entry.text());
    if (!advice.empty()) report("dotted-map-key", entry, advice);
  }

  void check_iterators(ValueRef value) {
    // Most expressions need no parsing.
    if (iterators_.empty() && !value.may_hold_text("=") && !value.may_hold_text("contains("))
      return;
    const ParsedSyntax parsed = syntax_of(value);
    if (!parsed.ok()) return;
    bool is_reported = false;
    for_each_node(parsed.tree(), [&](const SyntaxNode& node) {
      if (is_reported) return;
      if (node.kind() == SyntaxKind::reference && iterators_.hiding(value, node.text())) {
        report_hidden(value, node.text());
        is_reported = true;
      } else if (compares_string_key(node, block_) && !iterators_.hiding(value, "each")) {
        report(
            "string-key-compared", value,
            "for_each makes this a string, and a string never equals a number or a bool. Compare "
            "with a string, or convert it, as in fn::tonumber(each::value) or "
            "fn::tobool(each::value).");
        is_reported = true;
      }
    });
  }

  void report_hidden(ValueRef value, std::string_view name) {
    const BlockRef hiding = iterators_.hiding(value, name).as_block();
    const bool has_line = hiding && is_known(hiding.where());
    report("shadowed-iterator", value,
           joined({iterators_.is_each(name)
                       ? "The block and a dynamic block in it both have the iterator "
                       : "Two nested dynamic blocks have the iterator ",
                   name, ", so this means the inner one",
                   has_line ? joined({" (", to_text(hiding.where()), ")"}) : "",
                   ". Give it another name with iterator(\"...\")."}));
  }

  void report(std::string_view rule, NodeRef node, std::string_view detail) const {
    found_({rule, block_, node, detail});
  }

  BlockRef block_;
  const ReferenceRule& rule_;
  FunctionRef<void(const Mistake&)> found_;
  HiddenIterators iterators_;
  bool has_self_ = false;
};

inline bool is_silenced(const Mistake& mistake) {
  bool is_named = false;
  for_each_ignored_rule(
      mistake.block, [&](std::string_view rule) { is_named = is_named || rule == mistake.rule; });
  return is_named;
}

/// Finds the attributes that a call has left without blocks; see emptied_blocks.hpp.
inline void find_emptied_in(BlockRef block, FunctionRef<void(const Mistake&)> found) {
  if (const auto find = TFPP_ATOMIC_LOAD(emptied_finder))
    find(block,
         [&](std::string_view detail) { found({"emptied-attribute", block, block, detail}); });
}

/// Finds the parts of YAML files that may not mean what they would be written as.
inline void find_yaml_doubts(BlockRef block, FunctionRef<void(const Mistake&)> found,
                             BlockRef inner = {}) {
  for (const ItemRef item : (inner ? inner : block).items()) {
    if (item.as_block()) find_yaml_doubts(block, found, item.as_block());
    if (const ValueRef part =
            item.as_argument() ? doubtful_yaml_in(item.as_argument().value()) : ValueRef())
      found({"invalid-setting", block, part, yaml_doubt(part)});
  }
}

inline void find_suspects(const ReferenceRule& rule, const Document& file,
                          FunctionRef<void(const Mistake&)> found) {
  for (const BlockTree::Entry& entry : tree_of(file).entries()) {
    const BlockRef block = block_of(file, entry);
    if (block.items().may_hold_marks_or_suspects())
      SuspectSearch(block, rule, found).search(block.items());
  }
}

/// @param has_suspects false if the caller knows that there are none
inline void find_mistakes(ModuleDocuments module, MistakeSink found, const OtherFiles* others,
                          bool has_suspects) {
  const ReferenceRule rule(module, others);
  const auto unless_silenced = [&](const Document& file, const Mistake& mistake) {
    if (!is_silenced(mistake)) found(file, mistake);
  };
  for (const Document* const file : has_suspects ? module : ModuleDocuments())
    find_suspects(rule, *file, [&](const Mistake& mistake) { unless_silenced(*file, mistake); });
  for (const Document* const file : TFPP_ATOMIC_LOAD(emptied_finder) ? module : ModuleDocuments()) {
    const auto in_file = [&](const Mistake& mistake) { unless_silenced(*file, mistake); };
    for (const BlockTree::Entry& entry : tree_of(*file).entries())
      find_emptied_in(block_of(*file, entry), in_file);
  }
  for (const Document* const file : TFPP_ATOMIC_LOAD(yaml_explainer) ? module : ModuleDocuments())
    for (const BlockTree::Entry& entry : tree_of(*file).entries())
      find_yaml_doubts(block_of(*file, entry),
                       [&](const Mistake& mistake) { unless_silenced(*file, mistake); });
  if (const auto in_scopes = TFPP_ATOMIC_LOAD(scope_mistake_finder))
    in_scopes(module, unless_silenced);
}

TFPP_INLINE void find_mistakes(ModuleDocuments module, MistakeSink found,
                               const OtherFiles* others) {
  find_mistakes(module, found, others, /*has_suspects=*/true);
}

TFPP_INLINE std::source_location line_around(ItemRef item, NodeRef node) noexcept {
  std::source_location line = no_location;
  for (; item && !item.as_comment(); item = item_holding(item.as_block(), node)) {
    const std::source_location own =
        item.as_block() ? item.as_block().where() : item.as_argument().where();
    if (is_known(own)) line = own;
  }
  return line;
}

[[noreturn]] inline void fail_mistake(const Mistake& mistake) {
  std::string place = describe_block(mistake.block);
  std::string_view separator = ", ";
  for (ItemRef item = mistake.block; (item = item_holding(item.as_block(), mistake.node));
       separator = ".")
    (place += separator) += item.name();
  const std::source_location line = line_around(mistake.block, mistake.node);
  fail({place, " (",
        is_known(line) ? to_text(line) + from_settings(mistake.block) : block_place(mistake.block),
        "): ", mistake.detail});
}

[[noreturn]] inline void fail_in_file(const Document& /*file*/, const Mistake& mistake) {
  fail_mistake(mistake);
}

/// @param may_be_name see `SoughtText`
inline void reject_references(std::string_view call, ValueRef values, const ReferenceRule& rule,
                              bool may_be_name) {
  std::size_t count = 0;
  for (const ValueRef part : values.parts())
    reject_references(call, part, rule, may_be_name || (values.is_object() && count++ % 2 == 0));
  if (!values.is_text() && !values.is_expression()) return;
  if (values.is_suspected_of(Suspect::dollar)) fail({call, ": ", advice_on_dollar});
  if (!has_suspect_text(values)) return;
  const SoughtText sought{values.suspects(), may_be_name};
  if (const std::string native = expression_in_text_of(values, rule, sought); !native.empty())
    fail({call, ": ", advice_on_reference(native)});
}

TFPP_INLINE void check_values_of(const Document& file, ModuleDocuments module,
                                 const OtherFiles* others) {
  const ReferenceRule rule(module, others);
  for (const ArgumentRef value : header_of(file).items().arguments()) {
    const std::string call =
        joined({"the value of ", value.name(), " (", to_text(value.where()), ")"});
    reject_references(call, value.value(), rule, /*may_be_name=*/true);
    if (const ValueRef part = doubtful_yaml_in(value.value())) fail({call, ": ", yaml_doubt(part)});
  }
}

TFPP_INLINE void reject_mistakes(ModuleDocuments module, const OtherFiles* others) {
  find_mistakes(module, &fail_in_file, others);
  for (const Document* const file : module) check_values_of(*file, module, others);
}

TFPP_INLINE void check_writable(const Document& document) {
  if (const std::string& loss = DocumentAccess::loss(document); !loss.empty())
    fail({"cannot write the document: ", loss});
  const Document* const module[] = {&document};
  find_mistakes(module, &fail_in_file, nullptr, /*has_suspects=*/check_unmarked(document));
  check_values_of(document, module, nullptr);
}

inline void fail_unless_silenced(const Mistake& mistake) {
  if (!is_silenced(mistake)) fail_mistake(mistake);
}

TFPP_INLINE void reject_emptied(const Document& document, const SchemasOption& schemas) {
  if (schemas.get() == nullptr || !TFPP_ATOMIC_LOAD(emptied_finder) ||
      !tape_of(document).items().may_hold_text(emptied_note))
    return;
  Access::with(schemas, document, [](const Document& conformed) {
    for (const BlockTree::Entry& entry : tree_of(conformed).entries())
      find_emptied_in(block_of(conformed, entry), &fail_unless_silenced);
  });
}

TFPP_INLINE void check_writable(BlockRef block) {
  check_unmarked(block);
  const auto reject = &fail_unless_silenced;
  find_emptied_in(block, reject);
  if (TFPP_ATOMIC_LOAD(yaml_explainer)) find_yaml_doubts(block, reject);
  if (!block.items().may_hold_marks_or_suspects()) return;
  const ReferenceRule rule({});
  rule.add_provider_of(block);
  SuspectSearch(block, rule, reject).search(block.items());
}

TFPP_INLINE void reject_suspects(const Document& document) {
  const Document* const module[] = {&document};
  const auto reject = &fail_unless_silenced;
  find_suspects(ReferenceRule(module), document, reject);
}

TFPP_INLINE void reject_references_in_text(std::string_view call, ValueRef values,
                                           const Document& model) {
  const Document* const module[] = {&model};
  reject_references(call, values, ReferenceRule(module), /*may_be_name=*/false);
}

}  // namespace tfpp::detail
