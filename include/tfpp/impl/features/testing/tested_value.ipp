// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/compare/change_listener.hpp>
#include <tfpp/impl/compare/secrets/filtered_values.hpp>
#include <tfpp/impl/document/model/path_step.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/evaluate/text_parts.hpp>
#include <tfpp/impl/features/check/module/null_search.hpp>
#include <tfpp/impl/features/testing/expression_search.hpp>
#include <tfpp/impl/features/testing/possible_values.hpp>
#include <tfpp/impl/features/testing/shape.hpp>
#include <tfpp/impl/features/testing/tested_secrets.hpp>
#include <tfpp/impl/features/testing/tested_value.hpp>
#include <tfpp/impl/language/credentials/secret_lines.hpp>
#include <tfpp/impl/language/grammar/default_switches.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <algorithm>
#include <set>

namespace tfpp::detail {

TFPP_INLINE std::optional<EvaluatedValue> converted_to(const EvaluatedValue& value,
                                                       SchemaType type) {
  using Kind = SchemaType::Kind;
  if (type.kind() != Kind::string && type.kind() != Kind::number && type.kind() != Kind::boolean)
    return std::nullopt;
  Converted result = convert(value, type.kind() == Kind::string   ? EvaluatedType::string()
                                    : type.kind() == Kind::number ? EvaluatedType::number()
                                                                  : EvaluatedType::boolean());
  if (!result.value.has_content()) return std::nullopt;
  return std::move(result.value);
}

// Making places.

struct TestedValue::Origin {
  TestedValue written;
  PossibleValue value;
};

TFPP_INLINE TestedValue::TestedValue(ValueRef value, grammar::Reading reading,
                                     const TestedModule* module, NullSearch* nulls)
    : module_(module),
      nulls_(nulls),
      definitions_{.module = module == nullptr ? nullptr : module->document} {
  hold(value, reading);
}

TFPP_INLINE TestedValue::TestedValue(ValueRef value, const PlanMarks& marks, SchemaItem schema)
    : type_(schema.type()),
      may_be_blocks_(marks.is_resource),
      is_element_(true),
      is_argument_(marks.is_resource),
      marks_(&marks) {
  hold(value, grammar::Reading::expression);
}

TFPP_INLINE TestedValue::TestedValue(const BlockView& block, SchemaItem schema,
                                     const TestedModule* module, NullSearch* nulls)
    : type_(schema.type()),
      is_element_(true),
      module_(module),
      nulls_(nulls),
      top_(node_of(block)),
      definitions_{.module = module == nullptr ? nullptr : module->document} {
  hold({block});
  labels_ = block.label_count();
}

TFPP_INLINE TestedValue TestedValue::part(SchemaType type, SchemaItem item) const {
  using Kind = SchemaType::Kind;
  TestedValue out;
  out.type_ = type;
  out.item_ = item;
  out.may_be_blocks_ =
      type_.kind() == Kind::any ? may_be_blocks_ : Shape::body_of(type).kind() == Kind::object;
  out.is_argument_ = is_argument_;
  out.is_sensitive_ = is_sensitive_;
  out.is_not_computed_ = is_not_computed_;
  out.harmless_members_ = harmless_members_;
  out.secrets_ = secrets_;
  out.marks_ = marks_;
  out.module_ = module_;
  out.nulls_ = nulls_;
  out.top_ = top_;
  out.definitions_ = definitions_;
  return out;
}

TFPP_INLINE TestedValue TestedValue::named_part(std::string_view name) const {
  const SchemaType body = Shape::body_of(type_);
  if (body.kind() == SchemaType::Kind::map) return part(body.element());
  return part(body[name].type(), body[name]);
}

TFPP_INLINE TestedValue TestedValue::unknown(std::string found) const {
  TestedValue out = part({});
  out.form_ = Found::unknown;
  out.doubt_ = std::move(found);
  return out;
}

TFPP_INLINE bool TestedValue::is_marked(std::vector<ValueRef> PlanMarks::* list) const {
  return marks_ != nullptr && std::ranges::binary_search(marks_->*list, value_);
}

TFPP_INLINE void TestedValue::hold(ValueRef value, grammar::Reading reading) {
  value_ = value;
  reading_ = reading;
  // A template that was filled with C++ strings alone is known.
  if (is_expression() && value.is_template()) {
    const ParsedSyntax parsed = parse_template(value.text());
    if (parsed.ok() && parsed.tree().root().kind() == SyntaxKind::text)
      primitive_ = EvaluatedValue::string(parsed.tree().root().text());
  }
  is_sensitive_ = is_sensitive_ || is_marked(&PlanMarks::sensitive) ||
                  (!is_in_plan() && item_.is_sensitive() && !is_expression());
  is_not_computed_ = is_not_computed_ || is_marked(&PlanMarks::not_computed);
  may_be_blocks_ = may_be_blocks_ && !is_marked(&PlanMarks::plain);
  if (secrets_ != nullptr) screen_value();
  const ValueReader read = reader();
  switch (read.kind()) {
    case ValueKind::null:
      form_ = Found::null;
      return;
    case ValueKind::list:
    case ValueKind::object:
      form_ = value.is_list() ? Found::list : Found::object;
      follows_generator_ = is_marked(&PlanMarks::open);
      if (follows_generator_) doubt_ = "it may have more elements, which are unknown";
      return;
    case ValueKind::boolean:
      primitive_ = EvaluatedValue::boolean(read.as_bool());
      break;
    case ValueKind::number:
      if (const auto number = EvaluatedNumber::parse(read.as_number_text()))
        primitive_ = EvaluatedValue::number(*number);
      break;
    default:
      if (!is_expression() && !primitive_.has_content())
        primitive_ =
            EvaluatedValue::string(read.try_as<std::string>().value_or(std::string(value.text())));
  }
  form_ = Found::unknown;
  if (primitive_.has_content()) hold(converted_to(primitive_, type_).value_or(primitive_));
}

TFPP_INLINE void TestedValue::hold(EvaluatedValue primitive) {
  primitive_ = std::move(primitive);
  form_ = primitive_.kind() == EvaluatedKind::string   ? Found::text
          : primitive_.kind() == EvaluatedKind::number ? Found::number
                                                       : Found::boolean;
}

TFPP_INLINE void TestedValue::hold(std::vector<BlockView> blocks) {
  blocks_ = std::move(blocks);
  may_be_blocks_ = true;
  form_ = blocks_.size() == 1 ? Found::object : Found::list;
}

TFPP_INLINE void TestedValue::hold_member(ValueRef value, grammar::Reading reading) {
  hold(value, reading);
  if (!is_argument_ && !is_marked(&PlanMarks::unset)) return;
  const bool is_empty = value.is_compound() && value.empty();
  if (form_ == Found::null) {
    blank_ = is_in_plan() && !marks_->lacks_schema ? Blank::null : Blank::open;
  } else if (is_marked(&PlanMarks::unset)) {
    blank_ = is_empty ? Blank::no_blocks : Blank::open;
    if (!is_empty) doubt_ = "it is not set, and the provider computes it";
  } else if (is_empty && item_.is_block() && type_.is_collection() &&
             (value.is_list() || !Shape::is_sequence(type_))) {
    blank_ = Blank::no_blocks;
  } else {
    return;
  }
  form_ = Found::unset;
}

TFPP_INLINE void TestedValue::leave_unset(std::string_view name, const TestedValue& parent) {
  const bool is_typed = parent.type_.kind() != SchemaType::Kind::any;
  if (!is_argument_ || (is_typed ? !item_ : !parent.may_be_blocks_)) return;
  if (!is_in_plan()) {
    blank_ = Blank::open;
    return;
  }
  if (marks_->lacks_schema && name == "id") {
    *this = unknown("nothing (without a schema, the provider may set it)");
    return;
  }
  if (is_typed) {
    blank_ = item_.is_block() && type_.is_collection() ? Blank::no_blocks : Blank::null;
  } else if (marks_->is_offline) {
    blank_ = Blank::open;
  }
  if (marks_->lacks_schema) {
    doubt_ = "without a schema, the provider may set it";
  } else if (std::ranges::count(marks_->defaults, name) != 0) {
    doubt_ = "the provider may have a default";
  }
}

TFPP_INLINE void TestedValue::note_default(const grammar::BlockType& row, std::string_view name) {
  unset_row_ = grammar::find_block(row, name);
  if (const std::optional<bool> usual = default_switch(row, name))
    primitive_ = EvaluatedValue::boolean(*usual);
}

TFPP_INLINE TestedValue TestedValue::by_default() const {
  return form_ == Found::unset && primitive_.has_content() ? TestedValue(primitive_)
                                                           : TestedValue();
}

TFPP_INLINE void TestedValue::open(NodeRef generator) {
  if (form_ == Found::unset) {
    *this = unknown("nothing (a dynamic block may generate it)");
  } else if (form_ == Found::list || form_ == Found::object) {
    form_ = Found::list;
    doubt_ = "a dynamic block may generate more";
    const NodeRef last = value_ ? NodeRef(value_) : NodeRef(node_of(blocks_.back()));
    follows_generator_ = follows_generator_ || generator < last;
  }
}

// What a place is.

TFPP_INLINE Found TestedValue::form(Wanted wanted) const {
  if (form_ == Found::object && wanted == Wanted::list && may_be_blocks_) return Found::list;
  if (form_ == Found::list && wanted == Wanted::object && doubt_.empty() && object())
    return Found::object;
  return form_;
}

TFPP_INLINE std::optional<bool> TestedValue::is_set() const {
  if (is_write_only_) return std::nullopt;
  if (form_ == Found::unset || counts_as_unset_) return false;
  if (form_ == Found::unknown && !value_) return std::nullopt;
  if (is_marked(&PlanMarks::unsure) && !item_.is_required()) return std::nullopt;
  if (!is_argument_ || is_element_ || !value_ || item_.is_required()) return true;
  // In JSON, an empty list may be a list of no blocks.
  if (value_.is_list() && value_.empty() && may_be_blocks_ && !item_ &&
      (!is_in_plan() || marks_->is_offline))
    return std::nullopt;
  if (module_ != nullptr && is_expression() && nulls_->finds(reader(), BlockView(top_), *module_))
    return std::nullopt;
  return true;
}

TFPP_INLINE std::string_view TestedValue::doubt() const noexcept {
  return form_ == Found::unknown ? std::string_view() : doubt_;
}

TFPP_INLINE EvaluatedValue TestedValue::partial_text() const {
  if (is_in_plan()) {
    const auto found = marks_->texts.find(value_);
    return found == marks_->texts.end() ? EvaluatedValue() : found->second;
  }
  TextParts parts;
  const OpenText known = open_text().value_or(OpenText());
  for (const std::string& piece : known.pieces) {
    if (&piece != known.pieces.data()) parts.add(EvaluatedValue());
    parts.add(piece);
  }
  return parts.kept_in(EvaluatedValue::unknown(EvaluatedType::string()));
}

TFPP_INLINE std::optional<OpenText> TestedValue::open_text() const {
  if (!is_in_plan()) return is_expression() ? OpenText::of(reader()) : std::nullopt;
  const EvaluatedValue text = partial_text();
  const EvaluatedValue* const parts = Access::text_parts(text);
  if (parts == nullptr) return std::nullopt;
  OpenText out;
  for (const EvaluatedValue& part : parts->elements())
    if (part.is_known()) out.pieces.push_back(part.as_string());
  return out;
}

TFPP_INLINE bool TestedValue::has_known_order() const {
  if (follows_generator_ || is_marked(&PlanMarks::unordered)) return false;
  if (type_.kind() != SchemaType::Kind::set || !value_ || !is_in_plan() || !marks_->is_offline)
    return true;
  const NodeRange<ValueRef> all = value_.elements();
  return all.size() < 2 ||
         (!all.front().is_compound() && std::ranges::none_of(all, &ValueRef::is_expression));
}

TFPP_INLINE bool TestedValue::is_repeatable() const noexcept {
  if (item_) return Shape::is_sequence(type_) && item_.max_items() != 1;
  return !is_element_ && is_argument_ && (!value_ || value_.is_list());
}

TFPP_INLINE bool TestedValue::is_provider_block() const noexcept {
  if (item_) return item_.is_block() || item_.is_attribute_as_blocks();
  return is_argument_ && !is_element_ && (is_list_of_blocks_ || !blocks_.empty());
}

// What an expression may turn out to be.

TFPP_INLINE std::vector<TestedValue> TestedValue::possible_values() const {
  constexpr std::size_t deepest = 32;
  std::vector<TestedValue> out;
  if (is_in_plan() || !is_expression() || origin_ || definitions_.depth == deepest) return out;
  Definitions inner = definitions_;
  ++inner.depth;
  if (!inner.values) inner.values = std::make_shared<PossibleValues>(inner.module, inner.secrets);
  std::vector<PossibleValue> all = inner.values->of(value_);
  for (PossibleValue& one : all) {
    // Of a value that cannot be read, the last expression says the most.
    if (one.node && !one.is_part) continue;
    one.node = one.spellings.empty() ? value_ : one.spellings.back();
    one.is_merged = false;
  }
  if (all.size() == 1 && all.front().node == value_) return out;
  out.reserve(all.size());
  for (PossibleValue& one : all) out.push_back(with_value(std::move(one), inner));
  return out;
}

TFPP_INLINE TestedValue TestedValue::with_value(PossibleValue value,
                                                const Definitions& definitions) const {
  TestedValue out = *this;
  out.definitions_ = definitions;
  out.secrets_ = definitions.secrets;
  out.is_sensitive_ =
      is_sensitive_ || value.is_secret || item_.is_sensitive() || definitions.are_sensitive;
  out.has_password_ = out.has_secret_pieces_ = false;
  out.may_be_blocks_ = may_be_blocks_ && !value.is_merged;
  if (is_element_) {
    out.hold(value.node, grammar::Reading::expression);
  } else {
    out.hold_member(value.node, grammar::Reading::expression);
  }
  out.origin_ = std::make_shared<const Origin>(Origin{*this, std::move(value)});
  return out;
}

TFPP_INLINE TestedValue TestedValue::resolved() const {
  std::vector<TestedValue> all = possible_values();
  return all.size() == 1 ? std::move(all.front()) : TestedValue(*this);
}

TFPP_INLINE const TestedValue& TestedValue::as_written() const noexcept {
  return origin_ ? origin_->written : *this;
}

TFPP_INLINE std::span<const ValueRef> TestedValue::spellings() const noexcept {
  if (!origin_) return {};
  return origin_->value.spellings;
}

TFPP_INLINE bool TestedValue::is_open_merge() const {
  return origin_ && origin_->value.is_merged && !value_.empty() &&
         is_computed((*value_.members().begin()).key);
}

TFPP_INLINE bool TestedValue::may_include(ValueRef expression) const {
  const auto is_in = [&](NodeRef whole, bool reads_locals) {
    return ExpressionSearch(definitions_.module, whole).may_have(expression, reads_locals);
  };
  if (!value_)
    return std::ranges::any_of(blocks_,
                               [&](const BlockView& one) { return is_in(node_of(one), true); });
  // What is written may use local values that this value has already replaced.
  return is_live(reading_) &&
         (is_in(value_, true) || (origin_ && is_in(as_written().value_, false)));
}

TFPP_INLINE bool TestedValue::any_expression(FunctionRef<bool(ValueRef)> condition) const {
  const ExpressionSearch search(definitions_.module, value_);
  return std::ranges::any_of(search.sources(), condition, &ExpressionSearch::Source::expression);
}

TFPP_INLINE TestedValue TestedValue::decoded(ValueRef content, grammar::Reading reading) const {
  TestedValue out(content, reading);
  out.definitions_ = definitions_;
  out.definitions_.are_sensitive = definitions_.are_sensitive || item_.is_sensitive();
  return out;
}

// The parts of a place.

TFPP_INLINE TestedValue TestedValue::at(const PathStep& step) const {
  const bool is_star = step.may_be_index && step.name == "*";
  if (form_ == Found::unknown && !value_) return *this;
  if (is_expression() && is_in_plan()) return unknown(text());
  if (is_expression()) {
    return unknown(
        joined({"the expression ", text(), ", whose ", step.is_index ? "elements are" : step.name,
                step.is_index ? "" : " is", " unknown until Terraform evaluates it"}));
  }
  if ((form_ == Found::unset || form_ == Found::null) && !is_star) {
    TestedValue out = part({});
    out.doubt_ = doubt_;
    if (unset_row_ != nullptr) out.note_default(*unset_row_, step.name);
    return out;
  }
  if (step.is_index && form(Wanted::list) == Found::list) return element(step.index);
  if (step.is_index)
    return unknown(joined({text(), ", which is ", remedy_for(Wanted::list, form_)}));
  TestedValue out = member(step.name);
  if (!step.may_be_index || (out.form_ != Found::unset && out.form_ != Found::unknown) ||
      out.value_)
    return out;
  if (is_star) return unknown("a path with *; use contains to test any element");
  if (form(Wanted::list) != Found::list) return out;
  return unknown(joined({"no member ", step.name, "; write [", step.name,
                         "] for an element, or [\"", step.name, "\"] for a key"}));
}

TFPP_INLINE TestedValue TestedValue::element(std::size_t index) const {
  std::vector<TestedValue> all = elements();
  if (!doubt_.empty() && (follows_generator_ || index >= all.size()))
    return unknown("blocks of which a dynamic block generates some; use contains");
  return index < all.size() ? std::move(all[index]) : TestedValue();
}

TFPP_INLINE std::vector<TestedValue> TestedValue::elements() const {
  const SchemaType type = type_.is_collection() ? type_.element() : type_;
  TestedValue empty = part(type.kind() == SchemaType::Kind::tuple ? SchemaType() : type);
  empty.is_element_ = true;
  empty.labels_ = labels_;
  std::vector<TestedValue> out;
  for (const BlockView& block : blocks_) out.emplace_back(empty).hold({block});
  if (value_ && value_.is_compound()) {
    for (const ValueRef one : value_.elements_or_self())
      out.emplace_back(empty).hold(one, element_reading(reading_));
  }
  return out;
}

TFPP_INLINE ValueRef TestedValue::object() const noexcept {
  if (!value_ || value_.is_object()) return value_;
  const NodeRange<ValueRef> all = value_.elements();
  const bool is_single = !all.empty() && ++all.begin() == all.end();
  return may_be_blocks_ && is_single && all.front().is_object() ? all.front() : ValueRef();
}

TFPP_INLINE TestedValue TestedValue::member(std::string_view name) const {
  if (TestedValue labeled = with_label(name); labeled.form_ != Found::unset) return labeled;
  if (form(Wanted::object) == Found::object)
    return value_ ? in_object(name) : in_body(blocks_.front(), name);
  // All blocks have another label, or a schema rules out any member.
  if ((!blocks_.empty() && doubt_.empty() && labels_ < blocks_.front().label_count()) ||
      (type_.kind() != SchemaType::Kind::any && form_ != Found::text &&
       !Shape::body_of(type_)[name]))
    return {};
  if (form_ != Found::list)
    return unknown(joined({text(), ", which is ", remedy_for(Wanted::object, form_)}));
  const std::size_t count = elements().size();
  if (count == 0 && doubt_.empty()) return {};
  return unknown(joined({count > 1 ? "several elements" : "a list", " before ", name,
                         "; select an element with an index such as [0], or use contains"}));
}

TFPP_INLINE TestedValue TestedValue::with_label(std::string_view label) const {
  std::vector<BlockView> found;
  for (const BlockView& block : blocks_)
    if (labels_ < block.label_count() && block.label(labels_) == label) found.push_back(block);
  if (found.empty()) return {};
  TestedValue out = named_part(label);
  out.hold(std::move(found));
  out.labels_ = labels_ + 1;
  out.is_element_ = true;
  return out;
}

TFPP_INLINE bool TestedValue::is_computed(ValueRef key) const {
  return constant_key(key).empty() && ValueReader(key, {.reading = reading_}).is_expr();
}

TFPP_INLINE TestedValue TestedValue::in_object(std::string_view name) const {
  const bool is_body = may_be_blocks_ && !is_in_plan();
  TestedValue out = named_part(name);
  ValueRef found;
  bool has_computed_key = false;
  for (const auto [key, value] : object().members()) {
    if (is_computed(key)) {
      has_computed_key = true;
      // Of two equal keys in native syntax, the last wins. In a JSON file, they are an error.
      if (found && !key.is_template() &&
          (module_ == nullptr || definitions_.depth != 0 ||
           DocumentAccess::source(*module_->document).syntax == Syntax::native))
        return unknown("a member that a later computed key may replace");
    } else if (unmarked_text(key) == name && !(is_body && key.text() == comment_property)) {
      if (found) return unknown(joined({"several members named ", name}));
      found = value;
    }
  }
  if (found) {
    out.hold_member(found, member_reading(reading_, name));
    out.screen_member(name, *this);
  } else if (has_computed_key) {
    return unknown("nothing (a key is an expression)");
  } else {
    out.leave_unset(name, *this);
  }
  out.is_write_only_ = is_in_plan() && out.form_ == Found::unset && !out.item_ &&
                       (found || marks_->lacks_schema) &&
                       name.ends_with(grammar::write_only_suffix);
  if (out.is_write_only_) out.doubt_ = "it is write-only, so no plan has it; test the document";
  if (!is_body) return out;
  const StepMeaning step = resolve_step(grammar::provider_nested_block, name, {}, object());
  if (step.generator) out.open(step.generator);
  return out;
}

TFPP_INLINE TestedValue TestedValue::in_body(const BlockView& body, std::string_view name) const {
  const StepMeaning step = resolve_step(body.row(), name, Access::items(body));
  const bool is_free = step.is_unlisted();
  TestedValue out = is_free ? named_part(name) : part({});
  out.is_argument_ = is_free && body.row().content == grammar::Content::provider_schema;
  std::vector<BlockView> nested;
  for (const NodeRef block : step.blocks)
    if (block.as_block()) nested.emplace_back(block.as_block(), Access::owner(body));
  const ValueReader value = body.argument(name);
  if (value.exists() && !nested.empty())
    return unknown(joined({"both an argument and blocks named ", name}));
  if (value.exists()) {
    out.is_ordered_ = step.own_argument != nullptr && step.own_argument->ordered;
    if (!out.item_) out.may_be_blocks_ = step.may_hold_blocks;
    const ArgumentRef argument = Access::items(body).argument(name);
    out.is_list_of_blocks_ = argument && argument.looks_like_blocks();
    out.is_sensitive_ =
        (name == "default" || name == "value") && !value.is_expr() && is_declared_sensitive(body);
    out.hold_member(node_of(value), place_of(value).reading);
  } else if (!nested.empty()) {
    out.hold(std::move(nested));
  } else {
    const BlockView escape = body.static_block(grammar::schema_escape_block.name);
    if (is_free && node_of(escape)) return in_body(escape, name);
    out.leave_unset(name, *this);
    out.note_default(body.row(), name);
  }
  if (step.generator) out.open(step.generator);
  return out;
}

TFPP_INLINE std::vector<TestedValue::Member> TestedValue::members() const {
  std::vector<Member> out;
  if (form(Wanted::object) != Found::object) return out;
  if (!value_) {
    const BlockView& body = blocks_.front();
    std::set<std::string_view> seen;
    for (const ArgumentView& argument : body.arguments())
      if (seen.insert(argument.name).second)
        out.push_back({argument.name, in_body(body, argument.name)});
    for (const BlockView& block : body.blocks())
      if (seen.insert(block.type()).second)
        out.push_back({block.type(), in_body(body, block.type())});
    return out;
  }
  for (const auto [key, value] : object().members()) {
    if (may_be_blocks_ && key.text() == comment_property) continue;
    const std::string_view name = unmarked_text(key);
    out.push_back({name, named_part(name), is_computed(key) ? key : ValueRef()});
    out.back().place.hold_member(value, member_reading(reading_, name));
    out.back().place.screen_member(name, *this);
  }
  return out;
}

// Messages.

TFPP_INLINE std::string shortened(std::string text) {
  // No mark or schema tells of a password in a URL or a connection string.
  text = without_passwords(text);
  if (has_password(text)) return std::string(sensitive_text);
  constexpr std::size_t longest = 200;
  if (text.size() <= longest) return text;
  std::size_t end = longest;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;
  text.resize(end);
  return text += "...";
}

TFPP_INLINE TestedValue TestedValue::screened(const TestedSecrets& secrets) const {
  TestedValue out = *this;
  out.secrets_ = &secrets;
  if (definitions_.secrets == nullptr) out.definitions_.secrets = &secrets;
  if (value_) out.screen_value();
  return out;
}

TFPP_INLINE void TestedValue::screen_value() {
  if (is_sensitive_) return;
  if (!is_in_plan()) {
    is_sensitive_ = secrets_->nodes.contains(value_);
    has_password_ = secrets_->with_password.contains(value_);
    has_secret_pieces_ = secrets_->is_wholly_secret(value_) && !item_.is_sensitive() &&
                         !secrets_->pieces.contains({value_, no_node});
  } else if (secrets_->is_wholly_secret(value_)) {
    is_sensitive_ = true;
  } else if (value_.is_text()) {
    has_password_ = has_password(value_.text());
    is_sensitive_ = has_password_ || is_encoded_secret(value_.text(), [](std::string_view plain) {
                      return has_password(plain);
                    });
  } else if (const std::optional<OpenText> known = open_text()) {
    is_sensitive_ = has_password_ = has_password(known->joined_by("x"));
  }
}

TFPP_INLINE void TestedValue::screen_member(std::string_view name, const TestedValue& object) {
  if (secrets_ == nullptr || !is_in_plan()) return;
  harmless_members_ = harmless_members_of(name);
  if (form_ == Found::unset || form_ == Found::null || form_ == Found::boolean ||
      is_among(object.harmless_members_, name))
    return;
  const auto names_one = [&](std::string_view member) {
    const TestedValue label = object.member(member);
    return names_credential(label.form_ == Found::text
                                ? label.primitive_.as_string()
                                : label.open_text().value_or(OpenText()).joined_by("x"));
  };
  const bool is_credential = is_pair_value(name) ? std::ranges::any_of(pair_labels, names_one)
                             : item_.is_block()
                                 ? names_credential_block(name, CredentialScope::anywhere)
                                 : names_credential(name);
  const auto is_secure_string = [&] {
    const TestedValue type = object.member("type");
    return type.form_ == Found::text && type.primitive_.as_string() == "SecureString";
  };
  if (!is_credential && !(name == "value" && is_secure_string())) return;
  is_sensitive_ = true;
  has_password_ = false;
}

TFPP_INLINE bool TestedValue::is_declared_sensitive(const BlockView& block) {
  return (block.row() == grammar::variable_block || block.row() == grammar::output_block) &&
         block.argument("sensitive").try_as<bool>().value_or(false);
}

TFPP_INLINE bool TestedValue::has_sensitive_part() const {
  if (is_sensitive_) return true;
  if (secrets_ != nullptr && !is_in_plan()) {
    const auto has_secret = [&](const BlockView& block) {
      return secrets_->are_in(node_of(block)) && !is_declared_sensitive(block);
    };
    if (secrets_->are_in(value_) || std::ranges::any_of(blocks_, has_secret)) return true;
  }
  if (is_in_plan() ? secrets_ != nullptr
                   : Shape::body_of(type_).kind() == SchemaType::Kind::object) {
    const auto has_one = [](const TestedValue& part) { return part.has_sensitive_part(); };
    return form_ == Found::list ? std::ranges::any_of(elements(), has_one)
                                : std::ranges::any_of(members(), has_one, &Member::place);
  }
  if (!is_in_plan() || !value_) return false;
  const auto next = std::ranges::lower_bound(marks_->sensitive, value_);
  return next != marks_->sensitive.end() && value_.contains(*next);
}

/// @param secrets May be null.
inline bool has_copy(std::string_view text, const TestedSecrets* secrets) {
  return secrets != nullptr && secrets->any(&SecretFilter::has_copy, text);
}

/// Returns whether a string in a value or a block has a copy of a secret.
inline bool has_copy_in(NodeRef node, const TestedSecrets* secrets) {
  bool found = false;
  if (!node || secrets == nullptr) return false;
  FilteredValues::for_each_value(node, [&](ValueRef part) {
    found = found || ((part.is_text() || part.is_expression()) && has_copy(part.text(), secrets));
  });
  return found;
}

/// Returns the body of a block as an object, even if a schema has the block written in a list.
inline std::string compact_body(BlockRef block) {
  Tape copy;
  copy.append(block);
  TapeBuilder(copy).set_in_array(0, false);
  return CompactText::of({.kind = Fragment::Kind::block, .at = copy.cursor<BlockRef>()});
}

TFPP_INLINE std::string TestedValue::text() const {
  if (!value_ && blocks_.empty()) return form_ == Found::unknown ? doubt_ : "nothing";
  if (is_in_plan() && is_expression()) return "an unknown value";
  if (has_password_) {
    const std::string whole = decode_json_string(
        CompactText::of({.kind = Fragment::Kind::value, .reading = reading_, .at = value_}));
    SecretLines lines(whole);
    if (lines.with_suspects().is_partial() && !has_copy(lines.hidden(), secrets_))
      return shortened(CompactText::quoted(lines.hidden()));
  }
  if (is_sensitive_) return std::string(sensitive_text);
  if (is_open_merge()) return as_written().text();
  if (has_sensitive_part()) return shortened(text_of_parts());
  if (has_copy_in(value_, secrets_)) return std::string(sensitive_text);
  if (value_)
    return shortened(
        CompactText::of({.kind = Fragment::Kind::value, .reading = reading_, .at = value_}));
  std::string out;
  for (const BlockView& block : blocks_) {
    out += out.empty() ? "" : ", ";
    const bool is_hidden = is_declared_sensitive(block) || has_copy_in(node_of(block), secrets_);
    out += is_hidden ? std::string(sensitive_text) : compact_body(node_of(block));
    if (out.size() > 200) break;
  }
  return shortened(blocks_.size() == 1 ? out : joined({"[", out, "]"}));
}

TFPP_INLINE Wording TestedValue::wording() const {
  if (!value_ && blocks_.empty() && form_ != Found::unknown) return Wording::nothing();
  return {text(), is_in_plan() && is_expression() ? Wording::Kind::own : Wording::Kind::value};
}

TFPP_INLINE std::string TestedValue::text_with_pieces() const {
  const std::optional<OpenText> known = is_in_plan() && !is_sensitive_ ? open_text() : std::nullopt;
  return known ? shortened(CompactText::quoted(known->joined_by("${...}"))) : text();
}

TFPP_INLINE std::string TestedValue::text_of_parts() const {
  constexpr std::size_t enough = 200;
  std::string out;
  if (form_ == Found::list) {
    for (const TestedValue& one : elements())
      if (out.size() <= enough) out.append(out.empty() ? "" : ",").append(one.text());
    return joined({"[", out, "]"});
  }
  for (const Member& one : members()) {
    if (out.size() > enough) break;
    text::append_quoted(out.append(out.empty() ? "" : ","), one.name);
    out.append(":").append(one.place.text());
  }
  return joined({"{", out, "}"});
}

TFPP_INLINE std::string TestedValue::nearest_name(std::string_view name) const {
  std::string nearest;
  if (is_sensitive_) return nearest;
  SimilarNames similar(name);
  for (const Member& one : members())
    if (similar.consider(one.name)) nearest = one.name;
  if (nearest.empty() && blocks_.size() == 1)
    nearest = grammar::nearest_name(blocks_.front().row(), name);
  // A name that is spelled correctly but not set needs no suggestion.
  return nearest == name ? std::string() : nearest;
}

}  // namespace tfpp::detail
