// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/selector.hpp>
#include <tfpp/api/features/testing/subject.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/tape/loaded_file.hpp>
#include <tfpp/impl/document/view/label_pattern.hpp>
#include <tfpp/impl/features/edit/rewriter.hpp>
#include <tfpp/impl/features/testing/block_index.hpp>
#include <tfpp/impl/features/testing/block_search.hpp>
#include <tfpp/impl/features/testing/guard_check.hpp>
#include <tfpp/impl/features/testing/module_tree.hpp>
#include <tfpp/impl/features/testing/narrowing.hpp>
#include <tfpp/impl/features/testing/subject_secrets.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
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
    search.leave_out(left_out_);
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
    if (type != "local" && find_top_level(type) == nullptr) {
      return Judgment::cannot_tell(text::printable(
          joined({"cannot tell, because there is no block type \"", type,
                  "\"; use resources for a resource type, and a path for a nested block"})));
    }
    std::vector<const NameIndex*> present;
    for (std::size_t i = 0; i < indexes_.size() && type != "local"; ++i)
      present.push_back(&indexes_[i]->names(type));
    return check_.conclude_empty(
        std::move(passed), present, tests_values,
        tests_values && has_type(grammar::data_block) && !has_type(grammar::resource_block));
  }

  /// A value may be secret because of what a called module does with it.
  const SubjectSecrets& secrets() {
    if (secrets_ != nullptr) return *secrets_;
    if (trees_ == nullptr && Access::directory(subject_) != nullptr)
      trees_ = subject_.read_modules_(subject_);
    SubjectSecrets::Files files;
    if (trees_ == nullptr) {
      files.emplace_back(&subject_.document(), "");
    } else {
      for (const auto& tree : trees_->all)
        for (const ModuleTree::TreeNode& node : tree->nodes)
          files.emplace_back(node.scope.document, node.directory->path() + "/main.tf");
    }
    // The templates are searched only if no earlier predicate has found the secrets.
    SourcesByPath templates;
    const auto sources = [&](const std::string& path) {
      if (!templates) templates = trees_->templates();
      return templates(path);
    };
    return *(secrets_ = SubjectSecrets::of(files, sources, indexes_.front()->secrets()));
  }

  [[nodiscard]] bool has_type(const grammar::BlockType& row) const {
    const std::string start = joined({row.name, ".", check_.type});
    return std::ranges::any_of(
        indexes_, [&](const auto& index) { return !index->starting_with(start).empty(); });
  }

  [[nodiscard]] std::string unsearched_modules() const {
    std::string uncalled =
        Access::held(subject_) == nullptr ? "" : Access::held(subject_)->uncalled_modules();
    if (calls_ == 0 ||
        (Access::held(subject_) == nullptr && Access::directory(subject_) == nullptr) ||
        Access::enters_modules(selector_))
      return uncalled;
    return joined({"\n  not searched, because the selector does not enter modules: ", named_calls(),
                   uncalled});
  }

  [[nodiscard]] std::string named_calls() const {
    return first_call_ + (calls_ == 1 ? "" : " and the other module calls");
  }

  void choose_schemas() {
    check_.attribute = Access::attribute(selector_);
    check_.body.row = find_top_level(Access::block_type(selector_));
    if (check_.body.row != nullptr) check_.kind = schema_kind_of(*check_.body.row);
    const std::vector<std::string>& parts = Access::parts(selector_);
    const bool has_type = check_.kind || parts.size() > 1;
    check_.type = has_type ? parts.front() : "";
    if (!has_type || parts.size() > 1) check_.name = parts.back();
    check_.schemas = Access::held(subject_) != nullptr ? Access::held(subject_)->schemas()
                                                       : supplied_schemas(subject_.document());
    // Other kinds of files have other blocks of the same names.
    if (subject_.document().kind() != FileKind::configuration) check_.body.row = nullptr;
  }

  /// @param reads_modules whether to read the called modules even if the selector stays outside
  void select(bool reads_modules) {
    if (const HeldSubject* held = Access::held(subject_)) {
      trees_ = subject_.read_modules_(subject_);
      for (const auto& tree : trees_->all) select_in(*tree, HeldSubject::in_folder(tree->root()));
      for (const std::string& name : held->files().missing_states) {
        if (!Access::selects(selector_, grammar::data_block.name, remote_state_type, name))
          continue;
        left_out_ = joined({"data.terraform_remote_state.", name,
                            " was left out: add both roots to a Project, and test that"});
      }
    } else if (Access::directory(subject_) != nullptr &&
               (Access::enters_modules(selector_) || reads_modules)) {
      trees_ = subject_.read_modules_(subject_);
      select_in(*trees_->all.front(), {});
    } else {
      scope_.document = &subject_.document();
      select_in(scope_);
      if (calls_ != 0 && Access::enters_modules(selector_))
        left_out_ =
            joined({text::printable(named_calls()), calls_ == 1 ? " was" : " were",
                    " left out: test the directory or the Project to cover local modules\n  ",
                    advice_on_modules});
    }
    keep_types_with(Access::attribute(selector_), found_);
  }

  void select_in(const ModuleTree& tree, std::string_view folder) {
    for (const ModuleTree::TreeNode& node : tree.nodes) {
      std::size_t first = found_.size();
      for (select_in(node.scope); first < found_.size(); ++first) {
        Candidate& found = found_[first];
        found.address.insert(0, node.prefix);
        found.calls = node.calls;
        if (node.calls > 1)
          found.origin += joined({" (in ", std::to_string(node.calls), " module calls)"});
        found.origin += folder;
      }
      if (!Access::enters_modules(selector_)) return;
    }
    if (left_out_.empty()) left_out_ = tree.left_out;
  }

  void select_in(const TestedModule& module) {
    const Document& document = *module.document;
    const BlockIndex& index = *indexes_.emplace_back(BlockIndex::of(document));
    const BlockIndex::Blocks& calls = index.starting_with(grammar::module_block.name);
    if (calls_ == 0 && !calls.empty()) first_call_ = calls.front().address();
    calls_ += calls.size();
    if (Access::block_type(selector_) == "local") return select_locals(document);
    std::string key = Access::block_type(selector_);
    const BlockIndex::Blocks& any = index.starting_with(key);
    const std::vector<std::string>& parts = Access::parts(selector_);
    for (std::size_t i = 0; !any.empty() && i < any.front().label_count() && i < parts.size() &&
                            parts[i].find_first_of("*?") == std::string::npos;
         ++i)
      key.append(".").append(parts[i]);
    for (const BlockView& block : index.starting_with(key)) {
      if (!Access::selects(selector_, names_of(block))) continue;
      Candidate& found = found_.emplace_back(Candidate{
          block.address(), {}, TestedValue(block, schema_of(block, document), &module, &nulls_)});
      if (block.row() == grammar::module_block) {
        const auto child = module.called.find(block.label(0));
        called_.insert(child == module.called.end() ? nullptr : child->second->document);
      }
      if (check_.kind || block.row() == grammar::provider_block) found.type = block.label(0);
      if (node_of(block).is_built() || !from_settings(node_of(block)).empty())
        found.origin = joined({" (", block_place(node_of(block)), ")"});
      // The template may have this block under another address.
      if (const char* const file =
              is_rendered(node_of(block)) ? loaded_file_of(node_of(block)) : nullptr;
          file != nullptr && *file != '\0')
        found.origin = joined({" (", text::printable(block_place(node_of(block))), ")"});
    }
  }

  void select_locals(const Document& document) {
    const auto add = [&](std::string_view name, const ValueReader& value) {
      if (value.exists() && Access::selects(selector_, std::vector{name}))
        found_.push_back({BlockAddress::of_local(name).text(),
                          {},
                          TestedValue(node_of(value), place_of(value).reading)});
    };
    const std::string& name = Access::parts(selector_).front();
    if (name.find_first_of("*?") == std::string::npos) return add(name, document.local(name));
    for (const ArgumentView& local : document.locals()) add(local.name, local.value);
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
    everything.select_in(own);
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
  std::string left_out_{};
  /// The modules of the selected calls. Null stands for those that were not read.
  std::set<const Document*> called_{};
  /// The module calls in the searched modules.
  std::size_t calls_ = 0;
  std::string first_call_{};

  // The storage that the candidates refer to.
  std::shared_ptr<const ModuleTrees> trees_{};
  std::shared_ptr<const SubjectSecrets> secrets_{};
  TestedModule scope_{};
  NullSearch nulls_{};
  std::vector<std::shared_ptr<const BlockIndex>> indexes_{};
};

}  // namespace tfpp::detail
