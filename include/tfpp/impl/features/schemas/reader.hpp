// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/schema/schemas.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/features/schemas/properties.hpp>
#include <tfpp/impl/language/syntax/version_constraint.hpp>
#include <tfpp/impl/load/schema/image_builder.hpp>
#include <tfpp/impl/load/schema/provider_source.hpp>

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Turns the tokens of a schema document into an image, in one pass and without a JSON tree.
///
/// Each key determines what the next value means. Finished records wait on a stack until the
/// bracket of their parent closes. After an error, all further tokens must be withheld.
class SchemaReader {
 public:
  /// Each bracket adds at most two levels to the image.
  static constexpr std::size_t max_open_brackets = max_schema_depth / 2 - 4;
  static constexpr bool rejects_tokens = true;

  void begin_object() {
    if (next_.field > Field::attribute_types) return reject();
    open(/*is_array=*/false);
  }

  void begin_array() {
    // Some tools print an empty section as `[]`.
    const bool is_allowed = next_.field == Field::ignored || next_.field == Field::section ||
                            (next_.field >= Field::parameters && next_.field <= Field::type);
    if (!is_allowed) return reject();
    open(/*is_array=*/true);
    expect_element();
  }

  void end_object() { close(); }
  void end_array() { close(); }

  void name(std::string_view key) {
    switch (frames_.back().field) {
      case Field::item:
      case Field::variadic_parameter:
      case Field::block:
      case Field::nested_type:
        next_ = schema_property(key);
        // Terraform reads nested blocks only inside "block".
        if (next_.field == Field::block_types && frames_.back().field != Field::block) next_ = {};
        return;
      case Field::attributes:
      case Field::block_types:
      case Field::section:
        return expect(Field::item, key);
      case Field::attribute_types:
        return expect(Field::type, key);
      case Field::providers:
        return expect(Field::provider, ProviderSource::parse(key).short_text());
      case Field::versions:
        return expect(Field::provider_version, ProviderSource::parse(key).short_text());
      case Field::document:
        return expect_in_document(key);
      case Field::provider:
        return expect_in_provider(key);
      default:
        next_ = {};
    }
  }

  void text(std::string_view text) {
    if (!take_text(text)) return reject();
    expect_element();
  }

  void number(std::string_view digits) {
    if (next_.field == Field::ignored) return;
    std::uint64_t value = 0;
    const char* end = digits.data() + digits.size();
    if (next_.field != Field::number || std::from_chars(digits.data(), end, value).ptr != end)
      return reject();
    draft().notes[next_.detail] =
        static_cast<SchemaWord>(std::min<std::uint64_t>(value, UINT32_MAX));
  }

  void boolean(bool value) {
    if (next_.field == Field::ignored) return;
    if (next_.field != Field::flag) return reject();
    if (value) draft().flags |= next_.detail;
  }

  /// A null property counts as absent.
  void null() {
    if (next_.field != Field::ignored && (frames_.empty() || frames_.back().is_array)) reject();
  }

  /// Returns a sentence about the last token if it was invalid, and an empty string otherwise.
  [[nodiscard]] const std::string& error() const noexcept { return error_; }
  [[nodiscard]] bool must_stop() const noexcept { return !error_.empty(); }

  /// Returns the schemas of a complete, valid document.
  [[nodiscard]] Schemas finish() {
    std::vector<SchemaWord> items;
    for (const auto& [source, type] : providers_) {
      ImageBuilder::Notes notes{};
      notes[SchemaRecord::summary] = versions_[source];
      items.push_back(image_.item(source, type, 0, notes));
    }
    const SchemaWord root = image_.object(items);
    return schemas_in(image_.image(), root);
  }

 private:
  using Field = SchemaField;
  using Kind = SchemaRecord::Kind;

  /// An open bracket.
  struct Frame {
    Field field = Field::ignored;
    bool is_array = false;
    /// For a type: its kind, and the number of elements that have been started.
    Kind kind = Kind::any;
    std::uint8_t elements = 0;
    SchemaWord name = 0;
    /// The size of `finished_` when the bracket opened.
    std::size_t first = 0;
  };

  /// An item whose properties are being read.
  struct Draft {
    SchemaWord name = 0;
    SchemaWord flags = 0;
    std::optional<SchemaWord> type{};
    /// `object`, or the collection that the nesting mode wraps around the object.
    Kind nesting = Kind::object;
    SchemaWord variadic = 0;
    ImageBuilder::Notes notes{};
  };

  Draft& draft() noexcept { return drafts_.back(); }

  // What comes next.

  void expect(Field field, std::string_view name) {
    next_ = {field};
    name_ = image_.text(name);
  }

  void expect_in_document(std::string_view key) {
    expect_in_provider(key);
    if (key == "provider_schemas") next_ = {Field::providers};
    if (key == "provider_versions") next_ = {Field::versions};
    if (key == "format_version") next_ = {Field::format_version};
    has_schemas_ = has_schemas_ || next_.field == Field::providers || next_.field == Field::section;
    // For a module without providers, Terraform prints nothing but the format version.
    is_only_version_ = ++document_keys_ == 1 && next_.field == Field::format_version;
  }

  void expect_in_provider(std::string_view key) {
    next_ = {};
    if (key == provider_property) expect(Field::item, key);
    for (const SchemaKind kind : schema_kinds)
      if (key == row_of(kind).property) expect(Field::section, key);
  }

  /// In an array, determines the meaning of the next element.
  void expect_element() {
    if (frames_.empty() || !frames_.back().is_array) return;
    name_ = 0;
    next_ = {next_element(frames_.back())};
  }

  static Field next_element(Frame& array) noexcept {
    if (array.field == Field::parameters) return Field::item;
    if (array.field == Field::element_types) return Field::type;
    if (array.field == Field::optional_names) return Field::optional_name;
    if (array.field != Field::type || array.elements == 3) return Field::ignored;
    if (++array.elements == 1) return Field::type_keyword;
    if (array.kind == Kind::object)
      return array.elements == 2 ? Field::attribute_types : Field::optional_names;
    if (array.elements == 3) return Field::ignored;
    return array.kind == Kind::tuple ? Field::element_types : Field::type;
  }

  // Strings.

  bool take_text(std::string_view text) {
    switch (next_.field) {
      case Field::description_kind:
        if (text == "markdown") draft().flags |= SchemaRecord::markdown;
        return true;
      case Field::type:
        return take_primitive(schema_type_kind(text).value_or(Kind::list));
      case Field::type_keyword:
        frames_.back().kind = schema_type_kind(text).value_or(Kind::any);
        return frames_.back().kind >= Kind::list;
      case Field::note:
        draft().notes[next_.detail] = image_.text(text);
        return true;
      case Field::nesting_mode:
        return take_nesting(text);
      case Field::name:
        if (draft().name == 0) draft().name = image_.text(text);
        return true;
      case Field::optional_name:
        optional_names_.insert(image_.text(text));
        return true;
      case Field::provider_version:
        if (is_version(text)) versions_[name_] = image_.text(text);
        return true;
      case Field::format_version:
        return parse_version(text).numbers[0] <= 1;
      default:
        return next_.field == Field::ignored;
    }
  }

  bool take_primitive(Kind kind) {
    if (kind >= Kind::list) return false;
    add_type(name_, primitives_[static_cast<std::size_t>(kind)]);
    return true;
  }

  bool take_nesting(std::string_view mode) {
    if (mode == "group") draft().flags |= SchemaRecord::group;
    if (mode == "single" || mode == "group") return true;
    draft().nesting = schema_type_kind(mode).value_or(Kind::any);
    return draft().nesting >= Kind::list && draft().nesting <= Kind::map;
  }

  // Brackets.

  void open(bool is_array) {
    const Field field = next_.field;
    if (field == Field::item) {
      drafts_.push_back(
          {name_, frames_.back().field == Field::block_types ? SchemaRecord::block : 0U});
    } else if (field == Field::variadic_parameter) {
      drafts_.push_back({0, SchemaRecord::variadic});
    } else if (field == Field::nested_type) {
      draft().flags |= SchemaRecord::nested;
    }
    frames_.push_back(
        {.field = field, .is_array = is_array, .name = name_, .first = finished_.size()});
  }

  void close() {
    const Frame frame = frames_.back();
    frames_.pop_back();
    switch (frame.field) {
      case Field::item:
      case Field::variadic_parameter:
        close_item(frame);
        break;
      case Field::type:
        close_type(frame);
        break;
      case Field::section:
        finished_.push_back(image_.item(frame.name, collect(frame, Kind::object)));
        break;
      case Field::provider:
        providers_.emplace_back(frame.name, collect_sections(frame));
        break;
      case Field::document:
        close_document(frame);
        break;
      default:
        break;
    }
    expect_element();
  }

  /// Replaces the records that were finished inside `frame` with a type that contains them.
  SchemaWord collect(const Frame& frame, Kind kind) {
    const std::span children = std::span(finished_).subspan(frame.first);
    const SchemaWord type =
        kind == Kind::object ? image_.object(children) : image_.type(kind, children);
    finished_.resize(frame.first);
    return type;
  }

  /// A provider whose configuration is omitted takes no arguments.
  SchemaWord collect_sections(const Frame& frame) {
    const SchemaWord name = image_.text(provider_property);
    finished_.push_back(image_.item(name, image_.type(Kind::object)));
    return collect(frame, Kind::object);
  }

  void close_item(const Frame& frame) {
    Draft& item = draft();
    if (item.notes[SchemaRecord::deprecation] != 0) item.flags |= SchemaRecord::deprecated;
    const SchemaWord record = image_.item(item.name, type_of(item, frame), item.flags, item.notes);
    drafts_.pop_back();
    finished_.resize(frame.first);
    if (frame.field == Field::variadic_parameter) {
      draft().variadic = record;
    } else {
      finished_.push_back(record);
    }
  }

  SchemaWord type_of(const Draft& item, const Frame& frame) {
    const Frame& parent = frames_.back();
    if (parent.field == Field::section && parent.name == functions_) {
      finished_.insert(finished_.begin() + static_cast<std::ptrdiff_t>(frame.first),
                       image_.item(0, item.type.value_or(0)));
      if (item.variadic != 0) finished_.push_back(item.variadic);
      return collect(frame, Kind::signature);
    }
    if (item.type) return *item.type;
    const SchemaWord object = collect(frame, Kind::object);
    return item.nesting == Kind::object ? object : image_.type(item.nesting, {&object, 1});
  }

  void close_type(const Frame& frame) {
    if (frame.elements != 3) {
      next_ = {Field::type};
      return reject();
    }
    if (!optional_names_.empty()) mark_optional(std::span(finished_).subspan(frame.first));
    add_type(frame.name, collect(frame, frame.kind));
  }

  void mark_optional(std::span<SchemaWord> attributes) {
    for (SchemaWord& attribute : attributes) {
      const SchemaRecord old = image_.record(attribute);
      if (optional_names_.contains(old.word(SchemaRecord::name)))
        attribute = image_.item(old.word(SchemaRecord::name), old.word(SchemaRecord::type),
                                SchemaRecord::optional);
    }
    optional_names_.clear();
  }

  /// Passes a finished type to the enclosing item or type.
  void add_type(SchemaWord name, SchemaWord type) {
    if (frames_.back().is_array) {
      finished_.push_back(type);
    } else if (frames_.back().field == Field::attribute_types) {
      finished_.push_back(image_.item(name, type, SchemaRecord::required));
    } else {
      draft().type = type;
    }
  }

  /// A document may also be a single entry of `provider_schemas`. It then describes the provider
  /// that the names of its types imply.
  void close_document(const Frame& frame) {
    if (!has_schemas_ && !is_only_version_) {
      error_ =
          "The document has no \"provider_schemas\". Expected the output of `terraform providers "
          "schema -json`.";
      return;
    }
    const SchemaWord sections = collect_sections(frame);
    for (const SchemaKind kind : schema_kinds) {
      const auto types = SchemaType(image_.record(sections))[row_of(kind).property].items();
      if (types.empty() || kind == SchemaKind::function) continue;
      const ProviderSource source = ProviderSource::implied(implied_local_name(types[0].name()));
      providers_.emplace_back(image_.text(source.short_text()), sections);
      return;
    }
  }

  TFPP_COLD void reject() {
    std::string path;
    for (const Draft& item : drafts_)
      path.append(path.empty() ? " in " : ".").append(image_.record(item.name).text());
    error_ = joined({"Expected ", expected_json(next_.field), path, "."});
  }

  ImageBuilder image_{};
  SchemaWord primitives_[4] = {0, image_.type(Kind::boolean), image_.type(Kind::number),
                               image_.type(Kind::string)};
  SchemaWord functions_ = image_.text(row_of(SchemaKind::function).property);

  /// The meaning and the name of the next value.
  SchemaProperty next_{Field::document};
  SchemaWord name_ = 0;
  std::vector<Frame> frames_{};
  std::vector<Draft> drafts_{};
  std::vector<SchemaWord> finished_{};
  std::set<SchemaWord> optional_names_{};

  /// The source address and the sections of each provider.
  std::vector<std::pair<SchemaWord, SchemaWord>> providers_{};
  std::map<SchemaWord, SchemaWord> versions_{};
  std::size_t document_keys_ = 0;
  bool has_schemas_ = false;
  bool is_only_version_ = false;
  std::string error_{};
};

}  // namespace tfpp::detail
