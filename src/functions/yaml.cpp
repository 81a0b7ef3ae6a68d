// SPDX-License-Identifier: BSL-1.0
// The syntax of YAML, with libyaml.
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/evaluate/linked/linked.hpp>
#include <tfpp/impl/evaluate/linked/yaml.hpp>

#include <yaml.h>

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <map>
#include <memory>
#include <new>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp_yaml {

using tfpp::detail::YamlEvent;
using tfpp::detail::YamlLibrary;
using Kind = YamlEvent::Kind;
using Style = YamlEvent::Style;
using Parsed = YamlLibrary::Parsed;
using Status = Parsed::Status;

constexpr std::size_t npos = std::string_view::npos;
constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";

static bool has_any(std::string_view text, std::initializer_list<std::string_view> parts) {
  for (const std::string_view part : parts)
    if (text.contains(part)) return true;
  return false;
}

/// libyaml compares each directive with all earlier ones.
static bool has_many_directives(std::string_view text) {
  std::size_t directives = 0;
  for (std::size_t at = 0; (at = text.find("%TAG", at)) != npos; ++at) ++directives;
  return directives > 64;
}

/// Collects the events of a text. For Terraform, it rejects what only newer versions of libyaml
/// accept.
class Reader {
 public:
  Reader(std::string_view text, std::size_t max_depth, std::size_t max_events,
         bool is_for_terraform = true)
      : text_(text),
        max_depth_(max_depth),
        max_events_(max_events),
        is_for_terraform_(is_for_terraform) {}

  Parsed read() && {
    yaml_parser_t parser;
    if (yaml_parser_initialize(&parser) == 0) return {};
    const std::unique_ptr<yaml_parser_t, void (*)(yaml_parser_t*)> owner(&parser,
                                                                         yaml_parser_delete);
    yaml_parser_set_input_string(&parser, reinterpret_cast<const unsigned char*>(text_.data()),
                                 text_.size());
    for (yaml_event_t event; yaml_parser_parse(&parser, &event) != 0;) {
      const std::unique_ptr<yaml_event_t, void (*)(yaml_event_t*)> kept(&event, yaml_event_delete);
      out_.line = event.start_mark.line + 1;
      if (!add(event)) return std::move(out_);
    }
    out_.line = parser.problem_mark.line + 1;
    if (!is_for_terraform_) return explained(parser);
    // Terraform's scanner also accepts the escape \' and, in brackets, a colon before an indicator.
    const bool may_be_valid = parser.error == YAML_SCANNER_ERROR &&
                              has_any(text_, {"\\'", ":,", ":?", ":[", ":]", ":{", ":}"});
    if (!may_be_valid && parser.error != YAML_MEMORY_ERROR) reject(parser.problem);
    return std::move(out_);
  }

 private:
  /// Adds the usual cause to libyaml's words.
  Parsed explained(const yaml_parser_t& parser) {
    if (parser.error == YAML_MEMORY_ERROR) throw std::bad_alloc();
    if (parser.error == YAML_READER_ERROR)
      out_.line = 1 + static_cast<std::size_t>(
                          std::ranges::count(text_.substr(0, parser.problem_offset), '\n'));
    reject("invalid YAML: ");
    out_.problem += parser.problem;
    if (parser.context != nullptr && parser.context_mark.line + 1 != out_.line)
      out_.problem += std::string(", ") + parser.context + " that starts on line " +
                      std::to_string(parser.context_mark.line + 1);
    if (has_any(parser.problem, {"escape", "hexdecimal"})) {
      out_.problem += "; put a text with backslashes in single quotes";
    } else if (parser.error != YAML_READER_ERROR) {
      out_.problem +=
          "; indent with spaces and evenly, close each quote and bracket, and quote a text that "
          "has \": \" or starts with a sign such as * or @";
    }
    return std::move(out_);
  }

  bool reject(const char* problem) {
    out_.status = Status::invalid;
    out_.problem = problem;
    return false;
  }

  /// Returns false if the result is decided.
  bool add(const yaml_event_t& event) {
    switch (event.type) {
      case YAML_DOCUMENT_START_EVENT: {
        if (!out_.events.empty())
          return reject(is_for_terraform_
                            ? "expected only one document"
                            : "a second document starts here; remove the ---, or split the file");
        const yaml_version_directive_t* version = event.data.document_start.version_directive;
        return version == nullptr || version->minor == 1 || !is_for_terraform_ ||
               reject("expected version 1.1");
      }
      case YAML_STREAM_END_EVENT:
        if (out_.events.empty() && is_for_terraform_)
          return reject("expected a document, but the text is empty");
        if (out_.events.empty()) out_.events.push_back({.kind = Kind::scalar, .line = 1});
        out_.status = Status::done;
        return false;
      case YAML_ALIAS_EVENT:
        return add_node(Kind::alias, event.data.alias.anchor, nullptr);
      case YAML_SCALAR_EVENT:
        return add_scalar(event);
      case YAML_SEQUENCE_START_EVENT:
        return open(event.data.sequence_start.style == YAML_FLOW_SEQUENCE_STYLE) &&
               add_node(Kind::sequence, event.data.sequence_start.anchor,
                        event.data.sequence_start.tag);
      case YAML_MAPPING_START_EVENT:
        return open(event.data.mapping_start.style == YAML_FLOW_MAPPING_STYLE) &&
               add_node(Kind::mapping, event.data.mapping_start.anchor,
                        event.data.mapping_start.tag);
      case YAML_SEQUENCE_END_EVENT:
      case YAML_MAPPING_END_EVENT:
        --depth_;
        if (flow_depth_ != 0) --flow_depth_;
        return add_node(Kind::end, nullptr, nullptr);
      default:
        return true;
    }
  }

  bool open(bool is_flow) {
    if (is_flow) ++flow_depth_;
    return ++depth_ < max_depth_;
  }

  bool add_node(Kind kind, const yaml_char_t* anchor, const yaml_char_t* tag) {
    YamlEvent& node = out_.events.emplace_back(YamlEvent{.kind = kind, .line = out_.line});
    if (tag != nullptr) node.tag = reinterpret_cast<const char*>(tag);
    if (anchor != nullptr)
      node.anchor = anchors_.emplace(reinterpret_cast<const char*>(anchor), anchors_.size() + 1)
                        .first->second;
    // No valid tag is long, and a directive could repeat a long prefix in each. An escaped zero
    // byte cuts libyaml's tag short.
    if (node.tag.size() > 256) return reject("the tag is not supported");
    if (tag != nullptr && has_escaped_zero_ && is_for_terraform_) return false;
    return out_.events.size() <= max_events_;
  }

  bool add_scalar(const yaml_event_t& event) {
    const auto& scalar = event.data.scalar;
    if (!add_node(Kind::scalar, scalar.anchor, scalar.tag)) return false;
    YamlEvent& node = out_.events.back();
    node.text.assign(reinterpret_cast<const char*>(scalar.value), scalar.length);
    if (scalar.style != YAML_PLAIN_SCALAR_STYLE) {
      const bool is_block =
          scalar.style == YAML_LITERAL_SCALAR_STYLE || scalar.style == YAML_FOLDED_SCALAR_STYLE;
      node.style = is_block ? Style::block : Style::quoted;
      return true;
    }
    if (flow_depth_ == 0 || !is_for_terraform_) return true;
    if (node.text.contains('?')) return reject("in brackets, a text with ? must be in quotes");
    // In Terraform, a comma directly after a tag is part of the tag.
    return !node.text.empty() || node.tag.empty();
  }

  std::string_view text_;
  std::size_t max_depth_;
  std::size_t max_events_;
  bool is_for_terraform_;
  bool has_escaped_zero_ = text_.contains("%00");
  Parsed out_{};
  std::map<std::string, std::size_t> anchors_{};
  std::size_t depth_ = 0;
  std::size_t flow_depth_ = 0;
};

struct Output {
  std::string text{};
  std::size_t max_size = 0;
};

static int write_output(void* data, unsigned char* bytes, std::size_t size) {
  Output& out = *static_cast<Output*>(data);
  out.text.append(reinterpret_cast<const char*>(bytes), size);
  return out.text.size() <= out.max_size ? 1 : 0;
}

/// @param open the kinds of the collections that have not ended
static int initialize(yaml_event_t& event, const YamlEvent& node, std::vector<Kind>& open) {
  if (node.kind == Kind::scalar) {
    // In the order of `Style`.
    constexpr yaml_scalar_style_t styles[] = {
        YAML_PLAIN_SCALAR_STYLE, YAML_DOUBLE_QUOTED_SCALAR_STYLE, YAML_LITERAL_SCALAR_STYLE};
    return yaml_scalar_event_initialize(
        &event, nullptr, nullptr, reinterpret_cast<const yaml_char_t*>(node.text.data()),
        static_cast<int>(node.text.size()), 1, 1, styles[static_cast<std::size_t>(node.style)]);
  }
  if (node.kind == Kind::end) {
    const Kind closed = open.back();
    open.pop_back();
    return closed == Kind::mapping ? yaml_mapping_end_event_initialize(&event)
                                   : yaml_sequence_end_event_initialize(&event);
  }
  open.push_back(node.kind);
  return node.kind == Kind::mapping ? yaml_mapping_start_event_initialize(
                                          &event, nullptr, nullptr, 1, YAML_BLOCK_MAPPING_STYLE)
                                    : yaml_sequence_start_event_initialize(
                                          &event, nullptr, nullptr, 1, YAML_BLOCK_SEQUENCE_STYLE);
}

class LibYaml final : public YamlLibrary {
 public:
  [[nodiscard]] Parsed parse(std::string_view text, std::size_t max_depth,
                             std::size_t max_events) const override {
    // What Terraform does with a later byte order mark depends on the state of its buffer.
    if (text.find(byte_order_mark, 1) != npos) return {};
    if (has_many_directives(text)) return {};
    Parsed parsed = Reader(text, max_depth, max_events).read();
    if (parsed.status != Status::done || !text.contains("\\/")) return parsed;
    // Terraform lacks the escape \/. Another unknown escape in its place fails only in quotes.
    std::string probe(text);
    for (std::size_t at = 0; (at = probe.find("\\/", at)) != npos; ++at) probe[at + 1] = 'q';
    Parsed probed = Reader(probe, max_depth, max_events).read();
    return probed.status == Status::done ? std::move(parsed) : std::move(probed);
  }

  [[nodiscard]] Parsed parse_settings(std::string_view text, std::size_t max_depth) const override {
    if (has_many_directives(text))
      return {Status::invalid, {}, "there are more than 64 %TAG directives", 1};
    return Reader(text, max_depth, npos, /*is_for_terraform=*/false).read();
  }

  [[nodiscard]] std::optional<std::string> send(const std::vector<YamlEvent>& events,
                                                std::size_t max_size) const override {
    yaml_emitter_t emitter;
    if (yaml_emitter_initialize(&emitter) == 0) return std::nullopt;
    const std::unique_ptr<yaml_emitter_t, void (*)(yaml_emitter_t*)> owner(&emitter,
                                                                           yaml_emitter_delete);
    Output out{.max_size = max_size};
    yaml_emitter_set_output(&emitter, write_output, &out);
    yaml_emitter_set_unicode(&emitter, 1);
    yaml_event_t event;
    const auto sent = [&](int is_initialized) {
      return is_initialized != 0 && yaml_emitter_emit(&emitter, &event) != 0;
    };
    bool is_written =
        sent(yaml_stream_start_event_initialize(&event, YAML_UTF8_ENCODING)) &&
        sent(yaml_document_start_event_initialize(&event, nullptr, nullptr, nullptr, 1));
    std::vector<Kind> open;
    // Terraform escapes every character of a string that starts with a byte order mark.
    for (const YamlEvent& node : events)
      is_written = is_written && !node.text.starts_with(byte_order_mark) &&
                   sent(initialize(event, node, open));
    is_written = is_written && sent(yaml_document_end_event_initialize(&event, 1));
    if (!is_written && out.text.size() <= max_size) return std::nullopt;
    // Versions of libyaml differ in when they mark the end of the stream, so it is not sent.
    if (events.size() == 1 && events.front().style == Style::plain) out.text += "...\n";
    return std::move(out.text);
  }
};

constexpr LibYaml library;

TFPP_AT_START(link_yaml) { static const tfpp::detail::Link<YamlLibrary> link(library); }

}  // namespace tfpp_yaml
