// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/selector.hpp>
#include <tfpp/api/features/testing/subject.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/tape/loaded_file.hpp>
#include <tfpp/impl/features/edit/rewriter.hpp>
#include <tfpp/impl/features/testing/block_search.hpp>
#include <tfpp/impl/features/testing/guard_check.hpp>
#include <tfpp/impl/features/testing/narrowing.hpp>
#include <tfpp/impl/features/testing/searched_modules.hpp>
#include <tfpp/impl/features/testing/subject_secrets.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Presents the selected blocks of a subject to the matchers.
class SubjectSearch {
 public:
  SubjectSearch(const testing::Subject& subject, const testing::Selector& selector)
      : subject_(subject), selector_(selector) {}

  Judgment judge(Quantifier quantifier, std::size_t count,
                 const std::vector<testing::Expectation>& expected) {
    std::vector<testing::Expectation> tested = Access::conditions(selector_);
    tested.insert(tested.end(), expected.begin(), expected.end());
    const bool checks_inputs = !Access::conditions(selector_).empty() ||
                               (!expected.empty() && quantifier != Quantifier::some);
    if (std::string problem = prepare(checks_inputs); !problem.empty())
      return Judgment::cannot_tell(std::move(problem));
    const bool has_found = !found_.empty();
    BlockSearch search(selector_.description(), expected,
                       Narrowing(Access::conditions(selector_)).kept(std::move(found_)), [&] {
                         return has_found ? nothing_meets_conditions(selector_.description())
                                          : suggestion();
                       });
    search.leave_out(left_out(quantifier));
    search.hide([this]() -> const TestedSecrets& { return secrets().nodes; },
                [this](std::string_view text) { return secrets().texts.has_quoted_copy(text); });
    Judgment judgment{search.judge(quantifier, count, check_)};
    // A negated `has` is a guard too.
    if (quantifier == Quantifier::some && !has_found &&
        conclude_empty(judgment, false).verdict.undecided())
      return Judgment::cannot_tell(judgment.verdict.message());
    if (judgment.verdict.passed() && !has_found)
      judgment = conclude_empty(std::move(judgment), !tested.empty());
    if (judgment.verdict.passed() && !called_.empty() && !called_.contains(nullptr))
      judgment = GuardCheck::with_inputs_checked(std::move(judgment), tested, called_);
    if (judgment.verdict.passed() && quantifier != Quantifier::some)
      judgment.remarks = unsearched_modules();
    return judgment;
  }

  /// What the conditions of a selector say about the blocks with each address, in any module.
  struct Selection {
    /// Why they say nothing, or an empty string.
    std::string problem{};
    std::set<std::string> certain{};
    std::set<std::string> excluded{};
  };

  Selection selection() {
    Selection out{prepare(true)};
    if (!out.problem.empty()) return out;
    // A resource has two names after the path of its module, and so has a call.
    const auto own_address = [](const std::string& address) {
      return address.substr(address.rfind('.', address.rfind('.') - 1) + 1);
    };
    std::map<std::string, std::size_t> uncertain;
    for (const Candidate& one : found_) {
      out.excluded.insert(own_address(one.address));
      ++uncertain[own_address(one.address)];
    }
    for (const Candidate& one : Narrowing(Access::conditions(selector_)).kept(std::move(found_))) {
      const std::string address = own_address(one.address);
      out.excluded.erase(address);
      if (one.doubt.empty() && --uncertain[address] == 0) out.certain.insert(address);
    }
    return out;
  }

 private:
  /// Fills `found_`, or returns why the subject or the selector cannot be used.
  /// @param checks_inputs whether paths are compared with the variables of called modules
  std::string prepare(bool checks_inputs) {
    // `problem` is `noexcept`, so throw here if the document has been destroyed.
    static_cast<void>(tree_of(subject_.document()));
    if (!subject_.problem().empty()) return subject_.problem();
    if (std::string problem = Access::problem(selector_); !problem.empty()) return problem;
    choose_schemas();
    select(checks_inputs && check_.body.row == grammar::module_block);
    return Narrowing(Access::conditions(selector_)).problem(check_, found_);
  }

  [[nodiscard]] Judgment conclude_empty(Judgment passed, bool tests_values) const {
    const std::string& type = Access::block_type(selector_);
    const bool is_local = type == local_value_type;
    if (!is_local && find_top_level(type) == nullptr) {
      return Judgment::cannot_tell(text::printable(
          joined({"cannot tell, because there is no block type \"", type,
                  "\"; use resources for a resource type, and a path for a nested block"})));
    }
    const FileRow& file = file_row(subject_.document().kind());
    if (grammar::find_block(*file.row, is_local ? grammar::locals_block.name : type) == nullptr) {
      return Judgment::cannot_tell(
          joined({"cannot tell, because ", file.name, " cannot have any ", selector_.description(),
                  holds_values(*file.row) ? "; read its values with VariableValues::get" : ""}));
    }
    std::vector<const NameIndex*> present;
    for (const SearchedModules::Module& module : modules_->all())
      present.push_back(&module.index->names(type));
    return check_.conclude_empty(
        std::move(passed), present, tests_values,
        tests_values && has_type(grammar::data_block) && !has_type(grammar::resource_block));
  }

  /// A value may be secret because of what a called module does with it.
  const SubjectSecrets& secrets() {
    if (secrets_ != nullptr) return *secrets_;
    const ModuleTrees* const trees = modules_->trees();
    SubjectSecrets::Files files;
    if (trees == nullptr) {
      files.emplace_back(&subject_.document(), "");
    } else {
      for (const auto& tree : trees->all)
        for (const ModuleTree::TreeNode& node : tree->nodes)
          files.emplace_back(node.scope.document, node.directory->path() + "/main.tf");
    }
    // The templates are searched only if no earlier predicate has found the secrets.
    SourcesByPath templates;
    const auto sources = [&](const std::string& path) {
      if (!templates) templates = trees->templates();
      return templates(path);
    };
    return *(secrets_ =
                 SubjectSecrets::of(files, sources, modules_->all().front().index->secrets()));
  }

  [[nodiscard]] bool has_type(const grammar::BlockType& row) const {
    return std::ranges::any_of(modules_->all(), [&](const SearchedModules::Module& module) {
      return module.index->names(row.name).by_type().contains(check_.type);
    });
  }

  [[nodiscard]] Reach reach() const {
    return Access::skips_modules(selector_) ? Reach::no_modules
                                            : reach_of(Access::block_type(selector_));
  }

  /// Returns which blocks the selector may have missed, and what to do; or an empty string.
  [[nodiscard]] std::string left_out(Quantifier quantifier) const {
    if (const HeldSubject* held = Access::held(subject_)) {
      for (const std::string& name : held->files().missing_states) {
        if (!Access::selects(selector_, grammar::data_block.name, remote_state_type, name))
          continue;
        return joined({"data.terraform_remote_state.", name,
                       " was left out: add both roots to a Project, and test that"});
      }
    }
    const ObjectPattern& pattern = Access::pattern(selector_);
    if (modules_->left_out().empty() || modules_->declares(pattern)) return {};
    std::string advice = modules_->left_out() +
                         "to test only the subject's own blocks, add .without_modules() to the "
                         "selector";
    if (quantifier != Quantifier::some ||
        !grammar::has_word("resource data module provider", pattern.type()))
      return advice;
    // `has_resource` and the like take no selector.
    const bool is_data = pattern.type() == grammar::data_block.name;
    return advice +
           text::printable(joined({", as in has(doc, ", pattern.type(), is_data ? "_source" : "",
                                   "s(\"", Access::wanted(selector_), "\").without_modules())"}));
  }

  [[nodiscard]] std::string unsearched_modules() const {
    const HeldSubject* const held = Access::held(subject_);
    std::string uncalled = held == nullptr ? "" : held->uncalled_modules();
    if ((held == nullptr && Access::directory(subject_) == nullptr) || reach() != Reach::no_modules)
      return uncalled;
    for (const SearchedModules::Module& module : modules_->all()) {
      if (module.index->calls().empty()) continue;
      return joined({"\n  not searched, because the selector does not enter modules: ",
                     named_calls(module.index->calls()), uncalled});
    }
    return uncalled;
  }

  void choose_schemas() {
    check_.attribute = Access::attribute(selector_);
    check_.body.row = find_top_level(Access::block_type(selector_));
    if (check_.body.row != nullptr) check_.kind = schema_kind_of(*check_.body.row);
    const std::vector<std::string>& parts = Access::parts(selector_);
    const bool has_type = check_.kind || parts.size() > 1;
    check_.type = has_type ? parts.front() : "";
    check_.has_name = !has_type || parts.size() > 1;
    if (check_.has_name) check_.name = parts.back();
    check_.schemas = Access::held(subject_) != nullptr ? Access::held(subject_)->schemas()
                                                       : supplied_schemas(subject_.document());
    // Other kinds of files have other blocks of the same names.
    if (subject_.document().kind() != FileKind::configuration) check_.body.row = nullptr;
  }

  /// @param reads_modules whether to read the called modules even if the selector stays outside
  void select(bool reads_modules) {
    modules_.emplace(subject_, reach(), reads_modules);
    for (const SearchedModules::Module& module : modules_->all()) {
      const BlockFinder finder(*module.scope->document);
      for (const NamedObject& object : finder.find_declared(Access::pattern(selector_))) {
        Candidate& found = found_.emplace_back(candidate_of(object, *module.scope));
        found.address.insert(0, module.prefix);
        found.calls = module.calls;
        if (module.calls > 1)
          found.origin += joined({" (in ", std::to_string(module.calls), " module calls)"});
        found.origin += module.folder;
      }
    }
    keep_types_with(Access::attribute(selector_), found_);
  }

  Candidate candidate_of(const NamedObject& object, const TestedModule& module) {
    if (object.local)
      return {object.address(),
              {},
              TestedValue(object.local.value(), object.local.reading(), &module, &nulls_)};
    const BlockView block(object.block, tape_of(*module.document).share());
    Candidate found{block.address(),
                    {},
                    TestedValue(block, schema_of(block, *module.document), &module, &nulls_)};
    if (block.row() == grammar::module_block) {
      const auto child = module.called.find(block.label(0));
      called_.insert(child == module.called.end() ? nullptr : child->second->document);
    }
    if (check_.kind || block.row() == grammar::provider_block) found.type = block.label(0);
    if (object.block.is_built() || !from_settings(object.block).empty())
      found.origin = joined({" (", block_place(object.block), ")"});
    // The template may have this block under another address.
    if (const char* const file = is_rendered(object.block) ? loaded_file_of(object.block) : nullptr;
        file != nullptr && *file != '\0')
      found.origin = joined({" (", text::printable(block_place(object.block)), ")"});
    return found;
  }

  [[nodiscard]] SchemaItem schema_of(const BlockView& block, const Document& document) const {
    if (check_.schemas == nullptr) return {};
    if (const ModuleSchemas* own = schemas_of(DocumentAccess::source(document)))
      return own->of(block);
    return check_.kind ? check_.schemas->find(*check_.kind, block.label(0)) : SchemaItem();
  }

  /// Returns the message for a selector that selects nothing.
  [[nodiscard]] std::string suggestion() const {
    std::string message = joined({"there is no ", selector_.description()});
    const testing::Selector any = testing::blocks(Access::block_type(selector_));
    SubjectSearch everything(subject_, any);
    const TestedModule own{&subject_.document()};
    for (const NamedObject& one : BlockFinder(*own.document).find_declared(Access::pattern(any)))
      everything.found_.push_back(everything.candidate_of(one, own));
    const std::string wanted = Access::wanted(selector_);
    const Candidate* nearest = nullptr;
    SimilarNames similar(wanted);
    std::vector<const Candidate*> others;
    for (const Candidate& other : everything.found_) {
      others.push_back(&other);
      for (const std::string_view name : spellings_of(other.address))
        if (similar.consider(name)) nearest = &other;
    }
    if (nearest != nullptr) return message += joined({"; did you mean ", nearest->address, "?"});
    return message +=
           others.empty() ? " in the configuration" : "; found " + BlockSearch::list(others);
  }

  /// Returns the ways a selector can spell `address`: in full, or without its first or last part.
  static std::vector<std::string_view> spellings_of(std::string_view address) {
    const std::string_view type = address.substr(0, address.rfind('.'));
    const std::size_t first = address.find('.');
    if (first == std::string_view::npos) return {address};
    const std::string_view rest = address.substr(first + 1);
    return {address, type, rest, rest.substr(0, rest.rfind('.'))};
  }

  const testing::Subject& subject_;
  const testing::Selector& selector_;
  GuardCheck check_{};
  std::vector<Candidate> found_{};
  /// The modules of the selected calls. Null stands for those that were not read.
  std::set<const Document*> called_{};

  // The storage that the candidates refer to.
  std::optional<SearchedModules> modules_{};
  std::shared_ptr<const SubjectSecrets> secrets_{};
  NullSearch nulls_{};
};

}  // namespace tfpp::detail
