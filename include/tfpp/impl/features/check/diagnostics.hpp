// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/compare/secrets/secret_excerpts.hpp>
#include <tfpp/impl/compare/secrets/secret_index.hpp>
#include <tfpp/impl/compare/secrets/secret_templates.hpp>
#include <tfpp/impl/document/model/ignore_comments.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/features/check/module/document_index.hpp>
#include <tfpp/impl/features/check/module/report.hpp>
#include <tfpp/impl/features/functions/evaluator/value_evaluator.hpp>
#include <tfpp/impl/language/credentials/secret_wording.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/load/places/document_places.hpp>
#include <tfpp/impl/load/summaries.hpp>
#include <tfpp/rules.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The phases in which Terraform validates an expression or block body. It stops after the first
/// phase that finds errors.
enum class CheckPhase : std::uint8_t {
  /// The problem is reported regardless of other errors.
  any,
  /// References to resources and modules are looked up.
  objects,
  /// All other references are looked up.
  references,
  /// Expressions are evaluated.
  evaluation,
};

inline CheckPhase phase_of(const Finding& finding) noexcept {
  if (finding.violates(rules::missing_instance_key, rules::scoped_resource,
                       rules::self_out_of_place, rules::undeclared_module,
                       rules::undeclared_resource, rules::unexpected_instance_key,
                       rules::attribute_path))
    return CheckPhase::objects;
  if (finding.violates(rules::count_out_of_place, rules::each_out_of_place, rules::invalid_count,
                       rules::invalid_each, rules::invalid_instance_key, rules::invalid_path,
                       rules::invalid_reference, rules::invalid_terraform, rules::reserved_symbol,
                       rules::undeclared_local, rules::undeclared_variable))
    return CheckPhase::references;
  if (finding.rule->stage == RuleStage::evaluation ||
      finding.violates(rules::unknown_output, rules::argument_type))
    return CheckPhase::evaluation;
  return CheckPhase::any;
}

inline Diagnostic too_many_problems() {
  return to_diagnostic({rules::too_many_problems,
                        "The module has more problems than one check reports, so a file without "
                        "findings may be wrong too. Check the whole directory, fix its problems "
                        "or disable their rule, and check again."});
}

/// Converts problems to diagnostics: filters, locates and sorts them.
class CheckDiagnostics {
 public:
  /// @param schemas May be null, and must outlive this object.
  CheckDiagnostics(const std::vector<const Document*>& documents, const SensitiveArguments* schemas)
      : unread_(documents), schemas_(schemas) {
    for (const Document* document : documents) documents_.add(*document);
  }

  /// Returns the diagnostics sorted by file and position. Within a block, those that Terraform
  /// would report come first. Linear in the size of the affected documents, plus the size of the
  /// enclosing block for each problem.
  /// @pre Either all problems are notes, or none is.
  [[nodiscard]] Diagnostics report(std::vector<CheckProblem>& problems) {
    std::vector<Found> found;
    found.reserve(problems.size());
    for (CheckProblem& problem : problems) {
      const Found one = found_at(problem);
      if (!one.block || !is_silenced(one.block, problem.rule->id)) found.push_back(one);
    }
    const bool is_too_long = found.size() > most;
    std::ranges::stable_sort(found, {}, &Found::place);
    if (is_too_long) found.resize(most);
    mark_late(found);
    for (Found& one : found) one.diagnostic = report(*one.problem);
    std::ranges::stable_sort(found, {}, &Found::order);
    Diagnostics out;
    for (Found& one : found) out.add(std::move(one.diagnostic));
    if (is_too_long && out.notes().empty()) out.add(too_many_problems());
    return out;
  }

  /// Returns whether the block has a `tfpp:ignore RULE...` comment that names the rule.
  bool is_silenced(BlockRef block, std::string_view rule) {
    const auto [known, is_new] = silenced_.try_emplace(block);
    std::vector<std::string>& rules = known->second;
    if (is_new) for_each_ignored_rule(block, [&](std::string_view id) { rules.emplace_back(id); });
    return std::ranges::contains(rules, rule);
  }

 private:
  static constexpr std::size_t most = 1000;

  /// A problem together with its sort keys.
  struct Found {
    CheckProblem* problem = nullptr;
    std::string_view file{};
    /// The enclosing top-level block.
    BlockRef block{};
    std::uint32_t entry = 0;
    /// Identifies the values that Terraform evaluates together.
    NodeRef group{};
    CheckPhase phase = CheckPhase::any;
    /// Whether Terraform would stop at an earlier problem.
    bool is_late = false;
    Diagnostic diagnostic{};

    [[nodiscard]] std::tuple<std::string_view, std::uint32_t, NodeRef> place() const noexcept {
      return {file, entry, problem->part.node};
    }
    [[nodiscard]] std::tuple<std::string_view, std::uint32_t, bool, std::size_t> order()
        const noexcept {
      return {file, entry, is_late, diagnostic.range.start.offset};
    }
  };

  [[nodiscard]] Found found_at(CheckProblem& problem) const {
    Found out{.problem = &problem};
    const DocumentIndex::Found around = documents_.find(problem.part.node);
    if (around.document != nullptr) out.file = DocumentAccess::source(*around.document).name;
    if (around.entry == BlockTree::none) return out;
    out.entry = around.entry + 1;
    out.block = node_of(around.block());
    if (problem.part.node != out.block) out.phase = phase_of(problem);
    return out;
  }

  static void mark_late(std::vector<Found>& found) {
    std::unordered_map<NodeRef, CheckPhase, NodeHash> first;
    for (Found& one : found) {
      if (one.phase == CheckPhase::any || one.problem->severity != Severity::error) continue;
      one.group = group_of(one.block, one.problem->part.node);
      const auto [at, is_new] = first.try_emplace(one.group, one.phase);
      if (!is_new && one.phase < at->second) at->second = one.phase;
    }
    for (Found& one : found) one.is_late = one.group && first.at(one.group) < one.phase;
  }

  /// Returns a node that identifies the group of values Terraform evaluates together with `node`.
  static NodeRef group_of(BlockRef block, NodeRef node) {
    for (const ItemRef item : block.items())
      if (node < item || item.contains(node)) return group_of_item(block, item, node);
    return node;
  }
  static NodeRef group_of_item(BlockRef block, ItemRef item, NodeRef node) {
    if (item.as_comment()) return node;
    if (item.as_argument()) {
      const bool is_for_provider = block.row().content == grammar::Content::provider_schema &&
                                   grammar::find_argument(block.row(), item.name()) == nullptr;
      return is_for_provider ? block : item;
    }
    const grammar::BlockType& nested = item.as_block().row();
    if (nested == grammar::validation_block || nested.content == grammar::Content::open ||
        nested.content == grammar::Content::provider_schema)
      return block;
    return nested.name == grammar::provisioner_block.name ? item : node;
  }

  [[nodiscard]] Diagnostic report(CheckProblem& problem) {
    Diagnostic diagnostic = to_diagnostic(problem);
    if (!locate(diagnostic, problem.part)) return diagnostic;
    hide_secrets(problem, diagnostic);
    if (problem.related.node) {
      Diagnostic there;
      locate(there, problem.related);
      diagnostic.related = std::move(there.range);
      diagnostic.related_note = std::move(problem.related_note);
    }
    return diagnostic;
  }

  void hide_secrets(const CheckProblem& problem, Diagnostic& diagnostic) {
    const Document* const document = documents_.find(problem.part.node).document;
    // Most notes are about whole blocks, and the search for secrets costs a tenth of a check.
    if (document == nullptr || quotes_only_header(diagnostic))
      return screen_excerpt(diagnostic, problem.hides_source);
    if (!unread_.empty()) find_secrets();
    if (quotes_secret_value(problem)) SecretWording::of(problem).hide_in(diagnostic.detail);
    const bool may_be_misnamed =
        (secrets_.all().has_marks() && problem.violates(rules::unknown_module_argument)) ||
        (lacks_local_ && problem.violates(rules::unused_local));
    const DocumentPlaces& places = places_.at(document);
    screen_excerpt(diagnostic,
                   problem.hides_source || may_be_misnamed ||
                       problem.violates(rules::sensitive_argument, rules::sensitive_literal) ||
                       quotes_secret(diagnostic, *document, places, secret_));
  }

  /// Returns whether a value that the detail of a problem quotes is secret.
  bool quotes_secret_value(const CheckProblem& problem) {
    const SecretWording wording = SecretWording::of(problem);
    if (wording.shown == wording.hidden) return false;
    const NodeRef value = problem.part.node;
    MessageSecrets& secrets = secrets_.messages();
    // A type error quotes only keys. The rule is another one if a plan reports the problem.
    if (problem.summary == rules::invalid_variable_value.summary ||
        problem.summary == rules::invalid_default.summary)
      return secrets.are_in_keys(value);
    if (secret_.are_in(value)) return true;
    if (!problem.error_message) return secrets.are_in_error(value, problem);
    // The words before the message may end in the name of a credential and a colon.
    const std::string_view message = std::string_view(wording.shown).substr(wording.hidden.size());
    return secrets.are_in_result(problem.error_message, message);
  }

  void find_secrets() {
    for (const Document* document : std::exchange(unread_, {}))
      secrets_.add(*document,
                   {templates_.test_for(DocumentAccess::source(*document).name), schemas_});
    secret_ = secrets_.nodes();
    lacks_local_ = secrets_.all().lacks_local();
  }

  static bool quotes_only_header(const Diagnostic& diagnostic) {
    const std::string& line = diagnostic.snippet;
    return diagnostic.severity == Severity::note && diagnostic.path.empty() &&
           line.ends_with('{') && line.find_first_of("={") == line.size() - 1 &&
           diagnostic.snippet_offset + line.find_first_not_of(" \t") ==
               diagnostic.range.start.offset;
  }

  /// The rules speak of JSON. These are the places where Terraform treats native syntax
  /// differently.
  static void adapt_to_native(Diagnostic& diagnostic) {
    if (diagnostic.violates(rules::unsupported_argument, rules::unknown_module_argument) ||
        diagnostic.cause == Cause::unexpected_argument)
      diagnostic.summary = native_unsupported_argument;
    if (diagnostic.violates(rules::invalid_object_key_expression))
      diagnostic.summary =
          diagnostic.cause == Cause::null_key ? "Null value as key" : "Incorrect key type";
    // The last of two equal keys wins.
    if (diagnostic.violates(rules::duplicate_object_attribute))
      diagnostic.severity = Severity::warning;
  }

  /// Returns false if the diagnostic needs no line and no snippet.
  bool locate(Diagnostic& diagnostic, const DocumentPart& part) {
    const DocumentIndex::Found around = documents_.find(part.node);
    if (around.document == nullptr) return true;
    if (const BlockView block = around.block()) {
      diagnostic.address = block.address();
      diagnostic.path = path_within(node_of(block), part.node);
    }
    // Finding a line takes longer than the whole check. Without a file, an address is enough for a
    // note, which a right configuration may have too.
    if (diagnostic.severity == Severity::note &&
        DocumentAccess::source(*around.document).name.empty())
      return false;
    const DocumentPlaces& places =
        places_.try_emplace(around.document, *around.document).first->second;
    if (places.native()) adapt_to_native(diagnostic);
    const auto span = places.find(part);
    // A repeated key is loaded as blocks, but is an unknown property to Terraform like any other.
    if (const BlockRef nested = part.node.as_block();
        span && !places.native() && nested && nested.row() == grammar::provider_nested_block &&
        diagnostic.violates(rules::unsupported_block))
      diagnostic.summary = rules::unsupported_argument.summary;
    // A file with errors may have lost the very flag that marks a secret.
    if (span && DocumentAccess::source(*around.document).has_errors) {
      places.source().locate(diagnostic, span->begin, span->end);
    } else if (span) {
      places.source().quote(diagnostic, span->begin, span->end);
    }
    return true;
  }

  /// Returns the path of a node in its block, such as `tags.Name`, or "" if it is not a value.
  /// Problems arrive grouped by block, so the paths of the latest block are cached.
  [[nodiscard]] std::string path_within(BlockRef block, NodeRef node) {
    if (block != block_) {
      block_ = block;
      paths_.clear();
      walk_block(block, [&](const ValuePosition& position) {
        paths_.emplace(node_of(position.value), position.path);
      });
    }
    const auto found = paths_.find(node);
    return found == paths_.end() ? std::string() : found->second;
  }

  DocumentIndex documents_{};
  /// The documents that `find_secrets` has not read yet.
  std::vector<const Document*> unread_;
  const SensitiveArguments* schemas_;
  SecretTemplates templates_{};
  SecretIndex secrets_{};
  /// Computed once from `secrets_`.
  SecretNodes secret_{};
  bool lacks_local_ = false;
  std::unordered_map<const Document*, DocumentPlaces> places_{};
  /// The rules that comments silence, by block.
  std::unordered_map<NodeRef, std::vector<std::string>, NodeHash> silenced_{};
  BlockRef block_{};
  std::unordered_map<NodeRef, std::string, NodeHash> paths_{};
};

}  // namespace tfpp::detail
