// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/compare/change_listener.hpp>
#include <tfpp/impl/meaning/compare/document_comparison.hpp>
#include <tfpp/impl/meaning/compare/report/block_renames.hpp>
#include <tfpp/impl/meaning/compare/report/comment_changes.hpp>
#include <tfpp/impl/meaning/compare/report/report_sections.hpp>
#include <tfpp/impl/meaning/compare/report/reported_nodes.hpp>
#include <tfpp/impl/meaning/compare/report/secret_copies.hpp>

#include <cstddef>
#include <map>
#include <source_location>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A comparison listener that writes the report which `Difference::text` returns.
class ReportWriter final : public ChangeListener {
 public:
  /// @param with_locations whether to name the C++ line that built each block of `after`
  static std::string report(const Document& before, const Document& after,
                            const SecretNodes& secret, bool with_comments, bool with_locations) {
    ReportWriter writer(secret, with_comments);
    DocumentComparison<ChangeListener>(with_comments, writer).documents(before, after);
    writer.renamed_.pair(after);
    for (ReportSection& section : writer.sections_.all())
      if (section.block != BlockRenames::none) writer.print_block(section);
    if (with_locations) writer.add_locations(after);
    return writer.sections_.text();
  }

  /// `ValueChanges` pairs the elements of a list better than the comparison does.
  [[nodiscard]] bool is_opaque(ValueRef value) const override {
    return value.is_list() || secret_.nodes.contains(value) || path_ends_in_comment();
  }
  [[nodiscard]] bool pairs_alike_blocks() const override { return true; }

  void moved(std::size_t old_index) override {
    const Change change = here(ChangeKind::changed);
    ReportText& out = sections_.below(change.address);
    const std::size_t from = out.size();
    out.add({indentation, joined({"~ ", change.path, ":"})},
            joined({"moved from [", std::to_string(old_index), "]"}));
    name_sibling(change, from);
  }

 private:
  static constexpr std::size_t indentation = ReportSections::indentation;

  /// @param in_rename If not null, the writer compares a renamed block with its old version.
  ReportWriter(const SecretNodes& secret, bool with_comments,
               const BlockRenames* in_rename = nullptr)
      : secret_(secret),
        with_comments_(with_comments),
        is_in_rename_(in_rename != nullptr),
        old_nodes_(secret, with_comments, in_rename),
        new_nodes_(secret, with_comments) {}

  [[nodiscard]] bool path_ends_in_comment() const noexcept {
    return path().ends_with(comment_property);
  }

  void found_complete(Change change) override { sections_.add(change); }

  void found(Change change, const Fragment* before, const Fragment* after) override {
    const Fragment& any = after != nullptr ? *after : *before;
    // The path of a block can end in the same way, if its type or its label does.
    if (path_ends_in_comment() && !is_block(before) && !is_block(after))
      return print_comments(change, before, after);
    if (any.kind == Fragment::Kind::block && change.path.empty()) {
      sections_.start(change.address).block =
          renamed_.add(change.address, any.at.as_block(), after != nullptr);
      return;
    }
    ReportedValue old_value = value_of(before, old_nodes_);
    ReportedValue new_value = value_of(after, new_nodes_);
    if (is_in_data()) {
      mark_as_data(old_value);
      mark_as_data(new_value);
    }
    if (is_in_rename_ && change.kind == ChangeKind::changed && old_value.hash == new_value.hash)
      return;
    SecretCopies::hide(old_value, new_value);
    const std::size_t from = sibling() ? sections_.below(change.address).size() : 0;
    sections_.add_value(change, old_value, new_value, reads_sets(any.reading));
    name_sibling(change, from);
  }

  static void mark_as_data(ReportedValue& value) noexcept {
    value.is_data = true;
    for (ReportedValue& part : value.parts) mark_as_data(part);
  }

  static bool is_block(const Fragment* fragment) noexcept {
    return fragment != nullptr && fragment->at.as_block();
  }

  static ReportedValue value_of(const Fragment* fragment, const ReportedNodes& nodes) {
    if (fragment == nullptr) return {};
    if (fragment->kind == Fragment::Kind::value)
      return nodes.value(fragment->at.as_value(), fragment->reading);
    if (fragment->kind == Fragment::Kind::block) return nodes.body(fragment->at.as_block());
    ReportedValue labeled{.kind = ReportedValue::Kind::object};
    labeled.parts.push_back(nodes.body(fragment->at.as_block()));
    set_key(labeled.parts.back(), fragment->at.as_block().label(0));
    return labeled;
  }

  /// An index does not tell the reader which of several nested blocks has changed, but a name does.
  /// @param from where the line of the change starts
  void name_sibling(const Change& change, std::size_t from) {
    if (!sibling() || std::exchange(named_sibling_, sibling()) == sibling()) return;
    const BlockRef nested = sibling().as_block();
    const std::string identity =
        identity_of(nested ? new_nodes_.body(nested)
                           : new_nodes_.value(sibling().as_value(), grammar::Reading::expression));
    if (!change.path.ends_with(joined({"].", identity.substr(0, identity.find(' '))})))
      sections_.below(change.address).add_note(from, identity);
  }

  void print_comments(const Change& change, const Fragment* before, const Fragment* after) {
    std::string_view body_path = change.path;
    body_path.remove_suffix(comment_property.size());
    if (body_path.ends_with('.')) body_path.remove_suffix(1);
    ReportText& out = sections_.below(change.address);
    const auto is_secret = [&](const Fragment* one) {
      return one != nullptr && secret_.are_in(one->at);
    };
    if (is_secret(before) || is_secret(after)) {
      const std::string subject = comment_subject(body_path, {});
      return out.add({indentation, joined({sign_of(change.kind), " ", subject, ":"})}, hidden_text);
    }
    const auto lines_of = [](const Fragment* one) {
      CommentLines lines;
      if (one != nullptr && one->comments != nullptr) lines = *one->comments;
      if (one != nullptr && one->comments == nullptr) lines.add_value(one->at.as_value());
      return lines;
    };
    CommentChanges(out, new_nodes_, indentation, body_path)
        .print(lines_of(before), lines_of(after));
  }

  /// Prints a block that only one document has. A renamed block appears with its new version.
  void print_block(ReportSection& section) {
    const BlockRenames::Block& own = renamed_[section.block];
    if (own.partner == BlockRenames::none) {
      section.text.add({0, (own.is_added ? "+ " : "- ") + own.address});
      if (own.is_added) print_contents(section.text, own.node);
    } else if (own.is_added) {
      print_rename(section.text, renamed_[own.partner], own);
    }
  }

  void print_contents(ReportText& out, BlockRef added) const {
    constexpr std::size_t most_lines_of_value = 60;
    constexpr std::size_t most_lines = 120;
    ReportedValue body = new_nodes_.body(added);
    ReportedValue nothing;
    SecretCopies::hide(nothing, body);
    std::map<std::string, std::size_t> counts;
    for (const ReportedValue& item : body.parts) counts[item.key] += 1;
    std::map<std::string, std::size_t> next_indexes;
    const std::size_t from = out.size();
    for (std::size_t at = 0; at < body.parts.size(); ++at) {
      const ReportedValue& item = body.parts[at];
      if (item.kind == ReportedValue::Kind::comment) {
        std::string lines = item.hcl + '\n';
        while (at + 1 < body.parts.size() && body.parts[at + 1].kind == item.kind &&
               body.parts[at + 1].step == item.step)
          lines += body.parts[++at].hcl + '\n';
        print_comment_change(out, indentation, comment_subject({}, item.step), {}, lines);
        continue;
      }
      std::string path = item.step;
      if (counts[item.key] > 1)
        path += joined({"[", std::to_string(next_indexes[item.key]++), "]"});
      ValueChanges(out).print_whole("+", {indentation, path}, item, most_lines_of_value);
    }
    out.shorten(from, most_lines, {indentation});
  }

  void print_rename(ReportText& out, const BlockRenames::Block& before,
                    const BlockRenames::Block& after) {
    ReportWriter inner(secret_, with_comments_, &renamed_);
    inner.sections_.start(after.address).is_open = true;
    DocumentComparison<ChangeListener>(with_comments_, inner)
        .renamed(after.address, before.node, after.node);
    const bool is_certain = after.has_moved_block || inner.sections_.text().empty();
    out.add({0, "- " + before.address});
    const std::size_t from = out.size();
    out.add({0, "+ " + after.address});
    out.add_note(from, joined({is_certain ? "" : "probably ", "renamed from ", before.address}));
    for (const ReportSection& section : inner.sections_.all()) out.append(section.text);
  }

  void add_locations(const Document& after) {
    std::map<std::string, std::size_t> indexes;
    PlainArray<std::source_location> locations;
    const auto remember = [&](const std::string& address, const std::source_location& where) {
      if (!is_known(where) || indexes.contains(address)) return;
      indexes[address] = locations.size();
      locations.push_back(where);
    };
    for (const BlockView& view : after.blocks()) {
      remember(view.address(), view.node().where());
      if (view.row() != grammar::locals_block) continue;
      for (const ArgumentRef local : view.node().items().arguments()) {
        remember(BlockAddress::of_local(local.name()).text(),
                 local.is_built() ? local.where() : view.node().where());
      }
    }
    for (ReportSection& section : sections_.all()) {
      const bool has_block = section.block != BlockRenames::none;
      if (!indexes.contains(section.address) || (has_block && !renamed_[section.block].is_added))
        continue;
      const bool is_renamed = has_block && renamed_[section.block].partner != BlockRenames::none;
      // The line of a renamed block follows that of its old address.
      const std::size_t line = is_renamed ? section.text.str().find('\n') + 1 : 0;
      section.text.add_note(line, to_text(locations[indexes[section.address]]));
    }
  }

  const SecretNodes& secret_;
  bool with_comments_;
  bool is_in_rename_;
  ReportedNodes old_nodes_;
  ReportedNodes new_nodes_;
  ReportSections sections_{};
  BlockRenames renamed_{};
  NodeRef named_sibling_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
