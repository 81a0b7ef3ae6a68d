// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/load/body_check.hpp>
#include <tfpp/impl/load/collecting_report.hpp>
#include <tfpp/impl/load/foreign_document.hpp>
#include <tfpp/impl/load/node_encoder.hpp>
#include <tfpp/impl/load/reserved_block_check.hpp>
#include <tfpp/impl/load/string_encoder.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Asks the grammar what each property of a body is, and loads arguments and comments except for
/// their values. Call a `start` function, and unless that finds a block, `begin_value` and
/// `finish`.
class PropertyLoader {
 public:
  /// @param source The text being loaded.
  PropertyLoader(LoadState& state, LoadReporter& reporter, std::string_view source) noexcept
      : state_(state), reporter_(reporter), strings_(state.tape(), source) {}

  /// Starts a JSON property of the innermost body and determines its type.
  void start_json_property(std::string_view name) {
    const std::uint32_t hash = text::hash(name);
    OpenProperty& property = state_.property();
    property.token = state_.token();
    property.value_token = no_token;
    property.listed = nullptr;
    // Most properties are arguments that a provider defines.
    if (!state_.bodies().top().is_open || Name::is_listed(hash) || name == comment_property)
        [[unlikely]]
      return start_other_property(name, hash);
    property.is_open = property.is_usual = true;
    start_argument(name, hash, grammar::Reading::expression);
  }

  /// Starts a value that is the whole text. It has no name and no body, so nothing is checked.
  void start_lone_value(grammar::Reading reading) noexcept {
    state_.property() = {
        .type = PropertyType::argument, .form = loaded_form(reading), .is_usual = true};
  }

  /// Starts a property that native syntax spells as an argument.
  void start_native_argument(std::string_view name) {
    OpenProperty& property = state_.property();
    const std::uint32_t hash = text::hash(name);
    property.token = state_.token();
    property.listed = nullptr;
    property.is_usual = state_.bodies().top().is_open && !Name::is_listed(hash);
    if (property.is_usual)
      return start_argument(name, hash, grammar::Reading::expression, ArgumentFlag::never_blocks);
    const grammar::BlockType& row = *state_.bodies().top().row;
    const bool is_closed = row.content == grammar::Content::closed;
    const bool may_be_listed = is_closed || Name::is_listed(hash);
    const grammar::Argument* listed = may_be_listed ? grammar::find_argument(row, name) : nullptr;
    if (listed != nullptr && !state_.context().has(listed->since)) listed = nullptr;
    property.listed = listed;
    start_argument(name, hash, listed != nullptr ? listed->reading : row.rest,
                   ArgumentFlag::never_blocks);
    if (listed != nullptr) return;
    if (may_be_listed && (is_closed || grammar::is_reserved(row, name) ||
                          grammar::find_nested_block(row, name) != nullptr))
      return reporter_.unknown_property(row, name, state_.token(), Tag::argument);
    if (row.rest_name == grammar::NameKind::provider_local_name)
      BodyCheck(state_, reporter_).check_argument_name(name);
  }

  /// Marks the start of the value of an argument or comment.
  void begin_value() {
    OpenProperty& property = state_.property();
    property.value_token = state_.token();
    if (property.type == PropertyType::comment) [[unlikely]]
      property.at = NodeEncoder(state_.tape()).open_comment(Attachment::block, CommentOrigin::json);
    property.value = state_.tape().size();
  }

  /// Checks an argument, or stores a comment, once its value is complete.
  void finish() {
    if (!state_.property().is_usual || conflict_.token != no_token) [[unlikely]]
      return finish_other_property();
    state_.property().type = PropertyType::none;
  }

  /// Ends the last property of the file, and reports a file that is not a configuration at all.
  void end_file() {
    reporter_.set_muted(false);
    if (!reporter_.findings().empty()) foreign_.report(reporter_);
  }

  /// Returns whether a comment may have a line `path: text`.
  [[nodiscard]] bool has_paths() const noexcept { return has_paths_; }
  /// Returns whether a body has two properties of one name.
  [[nodiscard]] bool has_repeated_name() const noexcept { return has_repeated_name_; }

  /// Returns the name of the most recent unknown top-level property.
  [[nodiscard]] std::string_view unknown_type() const noexcept { return unknown_type_; }

 private:
  TFPP_NOINLINE void start_other_property(std::string_view name, std::uint32_t hash) {
    OpenProperty& property = state_.property();
    const grammar::BlockType& row = *state_.bodies().top().row;
    if (reporter_.is_muted() && state_.bodies().size() == 1) reporter_.set_muted(false);
    property.is_open = property.is_usual = false;
    if (name == comment_property) {
      property.type = PropertyType::comment;
      property.form = LoadedForm::raw;
      return;
    }
    grammar::Reading reading = row.rest;
    if (row.content == grammar::Content::closed || Name::is_listed(hash)) {
      const grammar::Argument* listed = grammar::find_argument(row, name);
      if (listed != nullptr && state_.context().has(listed->since)) {
        property.listed = listed;
        reading = listed->reading;
      } else if (const grammar::BlockType* block = state_.context().find_block(row, name)) {
        // An attribute called `dynamic` takes precedence over such blocks.
        if (block == grammar::dynamic_block && state_.bodies().top().schema &&
            start_provider_item(name, hash))
          return;
        property.type = PropertyType::block;
        property.row = block;
        return;
      } else if (row.content == grammar::Content::closed || grammar::is_reserved(row, name)) {
        return start_unknown(row, name, hash);
      }
    }
    if (state_.bodies().top().schema && start_provider_item(name, hash)) return;
    start_argument(name, hash, reading);
    if (property.listed != nullptr) return;
    property.is_open =
        row.content == grammar::Content::provider_schema || row.content == grammar::Content::open;
    if (row.rest_name != grammar::NameKind::text)
      BodyCheck(state_, reporter_).check_argument_name(name);
  }

  TFPP_NOINLINE void finish_other_property() {
    OpenProperty& property = state_.property();
    if (std::exchange(property.type, PropertyType::none) == PropertyType::comment)
      return finish_comment();
    if (conflict_.token != no_token) check_conflict();
    // JSON has only literal data, and the native loader reports expressions in it as it reads them.
    if (property.reading != grammar::Reading::expression &&
        property.reading != grammar::Reading::literal_data)
      check_reading();
    if (property.listed != nullptr && !property.listed->excludes.empty())
      BodyCheck(state_, reporter_).check_excluded_arguments();
    if (state_.bodies().size() == 1) move_to_header();
  }

  void start_argument(std::string_view name, std::uint32_t hash, grammar::Reading reading,
                      std::uint8_t flags = 0) {
    OpenProperty& property = state_.property();
    property.type = PropertyType::argument;
    property.reading = reading;
    property.form = loaded_form(reading);
    property.at = state_.tape().size();
    strings_.append_argument(name, hash, reading, flags);
    const SeenNames::Seen* before =
        state_.bodies().top().names.add(state_.tape(), property.at, hash, property.token);
    if (before != nullptr) [[unlikely]]
      conflict_ = *before;
  }

  /// Starts an argument or nested block that the body's schema defines. Returns false if it defines
  /// neither.
  bool start_provider_item(std::string_view name, std::uint32_t hash) {
    OpenProperty& property = state_.property();
    OpenBody& body = state_.bodies().top();
    body.nested = provider_item(*body.row, body.schema, name);
    if (!body.nested) return false;
    if (body.nested.is_block()) {
      property.type = PropertyType::block;
      property.row = body.nested.nesting() == NestingMode::map ? &grammar::provider_map_block
                                                               : &grammar::provider_nested_block;
    } else {
      start_argument(name, hash, grammar::Reading::expression,
                     body.nested.is_attribute_as_blocks() ? ArgumentFlag::is_known
                                                          : ArgumentFlag::never_blocks);
    }
    return true;
  }

  /// Starts a property that Terraform does not allow here. The document keeps it anyway: as a block
  /// at the top level, and as a raw argument elsewhere.
  void start_unknown(const grammar::BlockType& row, std::string_view name, std::uint32_t hash) {
    OpenProperty& property = state_.property();
    const bool is_root = state_.bodies().size() == 1;
    if (is_root) {
      property.type = PropertyType::block;
      property.row = &grammar::provider_nested_block;
      unknown_type_ = name;
    } else {
      start_argument(name, hash, grammar::Reading::expression);
      property.form = LoadedForm::raw;
    }
    if (is_reserved_block(row, name)) {
      property.is_reserved_block = true;
      if (!is_root) conflict_.token = property.token;
      return;
    }
    reporter_.unknown_property(row, name, state_.token());
    if (!is_root) return;
    foreign_.add_unknown(name, state_.token());
    reporter_.set_muted(true);
  }

  void check_conflict() {
    const SeenNames::Seen earlier = std::exchange(conflict_, {});
    if (std::exchange(state_.property().is_reserved_block, false)) {
      ReservedBlockCheck(state_, reporter_).run();
    } else {
      has_repeated_name_ = true;
      BodyCheck(state_, reporter_).check_repeated_argument(earlier);
    }
  }

  TFPP_NOINLINE void check_reading() {
    OpenProperty& property = state_.property();
    if (property.form == LoadedForm::raw) return;
    const std::optional<grammar::Target>& target = state_.context().target;
    const grammar::Reading reading =
        target ? grammar::reading_for(property.reading, *target) : property.reading;
    CollectingReport report(state_, reporter_);
    ReadingCheck<CollectingReport>(*state_.bodies().top().row, property.listed, report)
        .check(reading, state_.property_value());
  }

  /// Copies a top-level argument or leading comment to the document's header.
  void move_to_header() {
    DocumentAccess::header(state_.document())
        .append_items(state_.tape().items(state_.property().at));
  }

  void finish_comment() {
    OpenProperty& property = state_.property();
    if (!state_.property_value().is_object() && state_.property_value().may_hold_text(": "))
      has_paths_ = true;
    std::string lines;
    if (read_comment_lines(state_.property_value(), lines)) {
      state_.tape().truncate(property.at);
      NodeEncoder(state_.tape()).comment(lines, Attachment::block, CommentOrigin::json);
    } else {
      NodeEncoder(state_.tape()).close_comment(property.at);
    }
    if (state_.bodies().size() > 1) return;
    BlockTree& tree = DocumentAccess::tree(state_.document());
    if (tree.root().first_child != BlockTree::none)
      return tree.add_comment(state_.tape(), state_.tape().cursor<CommentRef>(property.at));
    move_to_header();
    state_.tape().truncate(property.at);
  }

  /// Joins the comment's lines. Returns false unless it is a string or a list of strings.
  static bool read_comment_lines(ValueRef value, std::string& lines) {
    std::string_view separator;
    for (const ValueRef line : value.elements_or_self()) {
      if (!line.is_text()) return false;
      lines += std::exchange(separator, "\n");
      lines += line.text();
    }
    return !separator.empty();
  }

  LoadState& state_;
  LoadReporter& reporter_;
  StringEncoder strings_;
  /// The earlier argument with the current name. `token` is also set for a reserved name, so that
  /// the hot path detects both rare cases with one test.
  SeenNames::Seen conflict_{};
  std::string unknown_type_{};
  ForeignDocument foreign_{};
  bool has_paths_ = false;
  bool has_repeated_name_ = false;
};

}  // namespace tfpp::detail
