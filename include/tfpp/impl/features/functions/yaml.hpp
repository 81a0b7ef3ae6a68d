// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/linked/yaml.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/coding.hpp>
#include <tfpp/impl/features/functions/yaml_scalars.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The functions that read and write YAML.
namespace tfpp::detail::functions {

/// Builds the value of a YAML document from its events. Each member that reads a node returns an
/// unknown value once the call has another result.
class YamlDecoder {
 public:
  YamlDecoder(const FunctionCall& call, const std::vector<YamlEvent>& events)
      : call_(call), events_(events) {}

  CallResult decode() {
    EvaluatedValue result = node();
    return result.is_known() ? known(std::move(result)) : std::move(stopped_);
  }

  static CallResult failure(std::size_t line, std::string_view what) {
    return fail(joined({"the YAML is invalid on line ", std::to_string(line), ": ", what}));
  }

 private:
  using Kind = YamlEvent::Kind;
  using Members = std::vector<EvaluatedValue::Member>;

  struct Anchor {
    EvaluatedValue value{};
    /// The number of unfinished nodes with this anchor.
    std::size_t open = 0;
  };

  EvaluatedValue reject(const YamlEvent& event, std::string_view what) {
    stopped_ = failure(event.line, what);
    return {};
  }

  /// Rejects a merge that newer versions of Terraform's YAML library accept.
  void reject_newer(const YamlEvent& event, std::string_view what) {
    if (!coding::is_target_from(call_, uncompared_encodings_since)) reject(event, what);
  }

  /// Skips the end of a collection, if it is next.
  bool take_end() {
    const bool is_end = events_[next_].kind == Kind::end;
    if (is_end) ++next_;
    return is_end;
  }

  EvaluatedValue node() {
    const YamlEvent& event = events_[next_++];
    if (anchors_.size() <= event.anchor) anchors_.resize(event.anchor + 1);
    if (event.kind == Kind::alias) {
      const Anchor& anchor = anchors_[event.anchor];
      if (anchor.open != 0)
        return reject(event, "an alias cannot refer to a node that contains it");
      if (!anchor.value.is_known()) return reject(event, "no earlier value has this anchor");
      return call_.budget().spend(anchor.value.weight()) ? anchor.value : EvaluatedValue();
    }
    ++anchors_[event.anchor].open;
    EvaluatedValue result = event.kind == Kind::scalar ? scalar(event) : collection(event);
    // A block scalar is resolved like a plain one, and then converted.
    if (event.style == YamlEvent::Style::block && event.tag.empty()) result = as_text(result);
    --anchors_[event.anchor].open;
    anchors_[event.anchor].value = result;
    return result;
  }

  static EvaluatedValue as_text(const EvaluatedValue& value) {
    if (value.is_null()) return EvaluatedValue::null(EvaluatedType::string());
    if (value.kind() == EvaluatedKind::number)
      return EvaluatedValue::string(value.as_number().text());
    if (value.kind() == EvaluatedKind::boolean)
      return EvaluatedValue::string(value.as_bool() ? "true" : "false");
    return value;
  }

  EvaluatedValue scalar(const YamlEvent& event) {
    if (event.style != YamlEvent::Style::quoted && yaml_scalars::is_loose_integer(event.text) &&
        coding::is_target_before(call_, strict_yaml_integers_since))
      return {};
    CallResult result = yaml_scalars::resolve(event);
    if (result.problem) return reject(event, result.problem->message);
    stopped_.lacks_library = result.lacks_library;
    return result.value.value_or(EvaluatedValue());
  }

  EvaluatedValue collection(const YamlEvent& event) {
    const bool is_mapping = event.kind == Kind::mapping;
    if (!event.tag.empty() && yaml_scalars::tag_name(event) != (is_mapping ? "map" : "seq"))
      return reject(event, "the tag is not supported");
    std::vector<EvaluatedValue> elements;
    Members members;
    while (!take_end()) {
      if (!(is_mapping ? add_member(members) : elements.emplace_back(node()).is_known())) return {};
    }
    return is_mapping ? EvaluatedValue::object(std::move(members))
                      : EvaluatedValue::tuple(std::move(elements));
  }

  bool add_member(Members& members) {
    const YamlEvent& key = events_[next_++];
    if (key.kind != Kind::scalar) return reject(key, "a key must be a scalar").is_known();
    if (key.text == "<<" && key.tag.empty()) return merge(key, members);
    if (yaml_scalars::tag_name(key) == "merge") {
      reject_newer(key, "write the merge key as << without a tag");
      return false;
    }
    const EvaluatedValue name = as_text(scalar(key));
    if (name.is_null()) reject(key, "a key cannot be null");
    if (!name.has_content()) return false;
    members.push_back({name.as_string(), node()});
    return members.back().value.is_known();
  }

  bool merge(const YamlEvent& key, Members& members) {
    const EvaluatedValue merged = node();
    const auto add = [&](const EvaluatedValue& one) { return merge_mapping(key, one, members); };
    if (!is_tuple(merged)) return add(merged);
    if (coding::is_target_from(call_, yaml_merge_lists_since))
      return std::ranges::all_of(merged.elements(), add);
    reject_newer(key, "<< takes one mapping; repeat the key for each");
    return false;
  }

  bool merge_mapping(const YamlEvent& key, const EvaluatedValue& merged, Members& members) {
    if (merged.is_known() && !is_object(merged)) reject(key, "<< takes a mapping");
    if (!is_object(merged) || !call_.budget().spend(cost::member * merged.size())) return false;
    for (std::size_t i = 0; i < merged.size(); ++i)
      members.push_back({merged.key(i), merged.elements()[i]});
    return true;
  }

  const FunctionCall& call_;
  const std::vector<YamlEvent>& events_;
  std::size_t next_ = 0;
  std::vector<Anchor> anchors_{};
  CallResult stopped_{};
};

inline CallResult yamldecode(const FunctionCall& call) {
  using Parsed = YamlLibrary::Parsed;
  constexpr std::size_t steps_per_event = 12;
  if (linked<YamlLibrary> == nullptr) return without_library();
  if (!call.budget().spend(2 * cost::of_text(call[0].as_string()))) return {};
  const Parsed parsed =
      linked<YamlLibrary>->parse(call[0].as_string(), EvaluatedValue::max_depth,
                                 coding::byte_limit(call) / bytes_per_step / steps_per_event + 1);
  if (!call.budget().spend(steps_per_event * parsed.events.size()) ||
      parsed.status == Parsed::Status::unsure)
    return {};
  if (parsed.status == Parsed::Status::invalid)
    return YamlDecoder::failure(parsed.line, parsed.problem);
  return YamlDecoder(call, parsed.events).decode();
}

inline YamlEvent yaml_string(const std::string& value) {
  using enum YamlEvent::Style;
  return {YamlEvent::Kind::scalar, value.contains('\n') ? block : quoted, value};
}

inline void append_yaml_events(std::vector<YamlEvent>& events, const EvaluatedValue& value) {
  using Kind = YamlEvent::Kind;
  if (value.is_null()) {
    events.push_back({.kind = Kind::scalar, .text = "null"});
  } else if (value.kind() == EvaluatedKind::boolean) {
    events.push_back({.kind = Kind::scalar, .text = value.as_bool() ? "true" : "false"});
  } else if (value.kind() == EvaluatedKind::number) {
    events.push_back({.kind = Kind::scalar, .text = value.as_number().text()});
  } else if (value.kind() == EvaluatedKind::string) {
    events.push_back(yaml_string(value.as_string()));
  } else {
    const bool has_keys = !value.type().is_sequence();
    events.push_back({has_keys ? Kind::mapping : Kind::sequence});
    for (std::size_t i = 0; i < value.size(); ++i) {
      if (has_keys) events.push_back(yaml_string(value.key(i)));
      append_yaml_events(events, value.elements()[i]);
    }
    events.push_back({Kind::end});
  }
}

inline CallResult yamlencode(const FunctionCall& call) {
  if (linked<YamlLibrary> == nullptr) return without_library();
  if (!coding::may_encode(call)) return {};
  std::vector<YamlEvent> events;
  append_yaml_events(events, call[0]);
  const std::size_t limit = coding::byte_limit(call);
  const std::optional<std::string> yaml = linked<YamlLibrary>->send(events, limit);
  if (!yaml || !coding::pay_for(call, *yaml) || yaml->size() > limit) return {};
  return known_string(*yaml);
}

inline constexpr NamedBehavior yaml_family[] = {
    {"yamldecode", {.compute = yamldecode}},
    {"yamlencode", {.compute = yamlencode}},
};

}  // namespace tfpp::detail::functions
