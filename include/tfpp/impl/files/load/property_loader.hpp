// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/load/body_check.hpp>
#include <tfpp/impl/files/load/collecting_report.hpp>
#include <tfpp/impl/files/load/foreign_document.hpp>
#include <tfpp/impl/files/load/reserved_block_check.hpp>
#include <tfpp/impl/files/load/value_loader.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The second level of the loader: asks the grammar what each property of a body is, and loads
/// arguments and comments.
class PropertyLoader : public ValueLoader {
 public:
  using ValueLoader::ValueLoader;

 protected:
  /// Starts a property of the innermost body and determines its type.
  void start_property(std::string_view name) {
    const std::uint32_t hash = text::hash(name);
    property().token = token();
    property().value_token = no_token;
    property().listed = nullptr;
    // Most properties are arguments that a provider defines.
    if (!bodies().top().is_open || Name::is_listed(hash) || name == comment_property) [[unlikely]]
      return start_other_property(name, hash);
    property().is_open = property().is_usual = true;
    start_argument(name, hash, grammar::Reading::expression);
  }

  /// Starts a property that native syntax spells as an argument.
  void start_native_argument(std::string_view name) {
    const grammar::BlockType& row = *bodies().top().row;
    const std::uint32_t hash = text::hash(name);
    const bool is_closed = row.content == grammar::Content::closed;
    const bool may_be_listed = is_closed || Name::is_listed(hash);
    const grammar::Argument* listed = may_be_listed ? grammar::find_argument(row, name) : nullptr;
    if (listed != nullptr && !context().has(listed->since)) listed = nullptr;
    property().token = token();
    property().listed = listed;
    start_argument(name, hash, listed != nullptr ? listed->reading : row.rest);
    add_flag(tape().at(property().at), never_blocks);
    if (listed != nullptr) return;
    if (may_be_listed && (is_closed || grammar::is_reserved(row, name) ||
                          grammar::find_nested_block(row, name) != nullptr))
      return reporter().unknown_property(row, name, token(), Tag::argument);
    if (row.rest_name == grammar::NameKind::provider_local_name)
      body_check().check_argument_name(name);
  }

  /// Marks the start of the value of an argument or comment.
  void begin_property_value() {
    property().value_token = token();
    if (property().type == PropertyType::comment) [[unlikely]] {
      property().at = tape().size();
      tape().append(Node{Tag::comment, verbatim, 0, 0});
    }
    property().value = tape().size();
  }

  /// Checks an argument, or stores a comment, once its value is complete.
  void finish_property() {
    if (!property().is_usual || conflict_.token != no_token) [[unlikely]]
      return finish_other_property();
    property().type = PropertyType::none;
  }

  BodyCheck body_check() noexcept { return {*this, reporter()}; }
  /// Returns the name of the most recent unknown top-level property.
  [[nodiscard]] std::string_view unknown_type() const noexcept { return unknown_type_; }
  [[nodiscard]] const ForeignDocument& foreign_document() const noexcept { return foreign_; }

  [[nodiscard]] const grammar::BlockType* find_known_block(const grammar::BlockType& row,
                                                           std::string_view name) const {
    if (const grammar::NestedBlock* nested = grammar::find_nested_block(row, name))
      return context().has(grammar::since_of(*nested)) ? nested->type : nullptr;
    return grammar::find_block(row, name);
  }

 private:
  [[gnu::noinline]] void start_other_property(std::string_view name, std::uint32_t hash) {
    const grammar::BlockType& row = *bodies().top().row;
    if (reporter().is_muted() && bodies().size() == 1) reporter().set_muted(false);
    property().is_open = property().is_usual = false;
    if (name == comment_property) {
      property().type = PropertyType::comment;
      property().form = LoadedForm::raw;
      return;
    }
    grammar::Reading reading = row.rest;
    if (row.content == grammar::Content::closed || Name::is_listed(hash)) {
      const grammar::Argument* listed = grammar::find_argument(row, name);
      if (listed != nullptr && context().has(listed->since)) {
        property().listed = listed;
        reading = listed->reading;
      } else if (const grammar::BlockType* block = find_known_block(row, name)) {
        // An attribute called `dynamic` takes precedence over such blocks.
        if (block == &grammar::dynamic_block && bodies().top().schema &&
            start_provider_item(name, hash))
          return;
        property().type = PropertyType::block;
        property().row = block;
        return;
      } else if (row.content == grammar::Content::closed || grammar::is_reserved(row, name)) {
        return start_unknown(row, name, hash);
      }
    }
    if (bodies().top().schema && start_provider_item(name, hash)) [[unlikely]]
      return;
    start_argument(name, hash, reading);
    if (property().listed != nullptr) return;
    property().is_open =
        row.content == grammar::Content::provider_schema || row.content == grammar::Content::open;
    if (row.rest_name != grammar::NameKind::text) body_check().check_argument_name(name);
  }

  [[gnu::noinline]] void finish_other_property() {
    if (std::exchange(property().type, PropertyType::none) == PropertyType::comment)
      return finish_comment();
    if (conflict_.token != no_token) [[unlikely]]
      check_conflict();
    if (property().reading != grammar::Reading::expression && needs_reading_check())
      check_reading();
    if (property().listed != nullptr && !property().listed->excludes.empty())
      body_check().check_excluded_arguments();
    if (bodies().size() == 1) move_to_header();
  }

  void start_argument(std::string_view name, std::uint32_t hash, grammar::Reading reading) {
    property().type = PropertyType::argument;
    property().reading = reading;
    property().form = loaded_form(reading);
    property().at = tape().size();
    const auto aux =
        static_cast<std::uint16_t>(static_cast<unsigned>(reading) | (hash & 0xFFU) << 8);
    strings().append_node(Node{Tag::argument, 0, aux, node_size(name.size())}, name);
    const SeenNames::Seen* before =
        bodies().top().names.add(tape(), property().at, hash, property().token);
    if (before != nullptr) [[unlikely]]
      conflict_ = *before;
  }

  /// Starts an argument or nested block that the body's schema defines. Returns false if it defines
  /// neither.
  [[gnu::noinline]] bool start_provider_item(std::string_view name, std::uint32_t hash) {
    OpenBody& body = bodies().top();
    body.nested = provider_item(*body.row, body.schema, name);
    if (!body.nested) return false;
    if (body.nested.is_block()) {
      property().type = PropertyType::block;
      property().row = body.nested.nesting() == NestingMode::map ? &grammar::provider_map_block
                                                                 : &grammar::provider_nested_block;
    } else {
      start_argument(name, hash, grammar::Reading::expression);
      add_flag(tape().at(property().at),
               body.nested.is_attribute_as_blocks() ? known_argument : never_blocks);
    }
    return true;
  }

  /// Starts a property that Terraform does not allow here. The document keeps it anyway: as a block
  /// at the top level, and as a raw argument elsewhere.
  [[gnu::noinline]] void start_unknown(const grammar::BlockType& row, std::string_view name,
                                       std::uint32_t hash) {
    const bool is_root = bodies().size() == 1;
    if (is_root) {
      property().type = PropertyType::block;
      property().row = &grammar::provider_nested_block;
      unknown_type_ = name;
    } else {
      start_argument(name, hash, grammar::Reading::expression);
      property().form = LoadedForm::raw;
    }
    if (is_reserved_block(row, name)) {
      property().is_reserved_block = true;
      if (!is_root) conflict_.token = property().token;
      return;
    }
    reporter().unknown_property(row, name, token());
    if (!is_root) return;
    foreign_.add_unknown(name, token());
    reporter().set_muted(true);
  }

  [[gnu::noinline]] void check_conflict() {
    const SeenNames::Seen earlier = std::exchange(conflict_, {});
    if (std::exchange(property().is_reserved_block, false)) {
      ReservedBlockCheck(*this, reporter()).run();
    } else {
      body_check().check_repeated_argument(earlier);
    }
  }

  /// The fast path: returns false if the value's JSON type alone shows that it fits its reading.
  [[nodiscard]] bool needs_reading_check() noexcept {
    const Tag tag = read_node(tape().at(property().value)).tag;
    switch (property().reading) {
      case grammar::Reading::literal_string:
      case grammar::Reading::module_address:
        return tag != Tag::text;
      case grammar::Reading::literal_bool:
      case grammar::Reading::lifecycle_bool:
        return tag != Tag::boolean;
      case grammar::Reading::literal_data:
      case grammar::Reading::backend_argument:
      case grammar::Reading::mock_data:
        return false;
      default:
        return true;
    }
  }

  [[gnu::noinline]] void check_reading() {
    if (property().form == LoadedForm::raw) return;
    const std::optional<grammar::Target>& target = context().target;
    const grammar::Reading reading =
        target ? grammar::reading_for(property().reading, *target) : property().reading;
    CollectingReport report(*this, reporter());
    ReadingCheck<CollectingReport>(*bodies().top().row, property().listed, report)
        .check(reading, property_value());
  }

  /// Copies a top-level argument or leading comment to the document's header.
  [[gnu::noinline]] void move_to_header() {
    DocumentAccess::header(document())
        .append_items(tape().at(property().at), tape().size() - property().at);
  }

  [[gnu::noinline]] void finish_comment() {
    std::string lines;
    if (read_comment_lines(lines)) {
      tape().truncate(property().at);
      tape().append_scanned<text::json_escape>(Node{Tag::comment, 0, 0, node_size(lines.size())},
                                               lines);
    } else {
      Node node = read_node(tape().at(property().at));
      node.size = node_size(tape().size() - property().value);
      write_node(tape().at(property().at), node);
    }
    if (bodies().size() > 1) return;
    BlockTree& tree = DocumentAccess::tree(document());
    if (tree.root().first_child != BlockTree::none)
      return tree.add_comment(tape().data(), tape().at(property().at));
    move_to_header();
    tape().truncate(property().at);
  }

  /// Joins the comment's lines. Returns false unless it is a string or a list of strings.
  bool read_comment_lines(std::string& lines) {
    const char* value = tape().at(property().value);
    const Node node = read_node(value);
    if (node.tag == Tag::text) {
      lines = text_of(value, node);
      return true;
    }
    if (node.tag != Tag::list || node.size == 0) return false;
    const char* end = after_value(value);
    const char* first = value + sizeof node;
    for (const char* line = first; line != end; line = after_value(line)) {
      if (read_node(line).tag != Tag::text) return false;
      if (line != first) lines += '\n';
      lines += text_of(line);
    }
    return true;
  }

  /// The earlier argument with the current name. `token` is also set for a reserved name, so that
  /// the hot path detects both rare cases with one test.
  SeenNames::Seen conflict_{};
  std::string unknown_type_{};
  ForeignDocument foreign_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
