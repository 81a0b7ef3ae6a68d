// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/document/write/block_check.hpp>
#include <tfpp/impl/load/attribute_lists.hpp>
#include <tfpp/impl/load/finding_locator.hpp>
#include <tfpp/impl/load/hcl_loader.hpp>
#include <tfpp/impl/load/json/handler.hpp>
#include <tfpp/impl/load/json/repair.hpp>
#include <tfpp/impl/load/json_loader.hpp>
#include <tfpp/impl/load/json_reading.hpp>
#include <tfpp/impl/load/lasting_name.hpp>
#include <tfpp/impl/load/loss.hpp>
#include <tfpp/impl/load/reload.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Loads one text: runs the parser of its syntax over it and, only if something is wrong, scans it
/// again to produce diagnostics.
class FileLoader {
 public:
  /// @param document Is empty, and of the kind to load. It and `source` must outlive this object.
  FileLoader(Source& source, Document& document, bool is_override)
      : source_(source),
        context_{file_row(document.kind()).row,
                 source_.target,
                 is_override,
                 is_native() ? nullptr : schemas_of(source_),
                 source_.syntax,
                 lasting_name(source_.name),
                 source_.keeps_number_keys},
        document_(document) {}

  /// Reads as much as it can, and moves the source into the document. Adds any problems to
  /// `diagnostics`.
  void load(Diagnostics& diagnostics) && {
    if (!is_native()) return std::move(*this).load_json(diagnostics);
    parse_native(nullptr);
    finish(diagnostics);
  }

  /// Like `load`, for a text in JSON. A header-only caller does not compile the native parser.
  void load_json(Diagnostics& diagnostics) && {
    if (!parse(source_.text) && scan_json(source_.text, root()).problems.empty()) parse_repaired();
    finish(diagnostics);
  }

  /// Like `load_json`, for a text that is one value. Returns the tape that holds it.
  Tape load_value(grammar::Reading reading, Diagnostics& diagnostics) && {
    value_reading_ = reading;
    Document& document = document_;
    std::move(*this).load_json(diagnostics);
    return std::move(DocumentAccess::tape(document));
  }

  /// Like `load`, but produces no diagnostics, and leaves out `OnceFolding` and `JsonReading`.
  Reloaded reload() && {
    if (is_native()) {
      HclPlaces places;
      const bool is_whole = parse_native(&places);
      return {std::move(document_), is_whole, std::move(places)};
    }
    folds_ = false;
    if (!parse(source_.text)) parse_repaired();
    return {std::move(document_), !error_, {}, needs_reading_};
  }

 private:
  [[nodiscard]] bool is_native() const noexcept { return source_.syntax == Syntax::native; }
  [[nodiscard]] JsonRoot root() const noexcept {
    return value_reading_ ? JsonRoot::any_value : JsonRoot::container;
  }

  void finish(Diagnostics& diagnostics) {
    DocumentAccess::source(document_) = std::move(source_);
    if (error_ || !findings_.empty() || first_repair_) report(diagnostics);
    std::string& loss = DocumentAccess::source(document_).loss;
    loss.clear();
    if (has_dropped_text_) loss = loss_text(diagnostics);
    if (needs_reading_) JsonReading::apply(document_);
    if (may_have_unfinished_) exempt_unfinished_blocks(document_, context_.is_override);
  }

  /// Returns whether the text has no syntax errors.
  bool parse_native(HclPlaces* places) {
    HclLoader loader(document_, source_.text, context_, places);
    BodyParser parser(loader);
    parser.read_file(source_.text);
    findings_ = loader.finish(parser.problems());
    has_dropped_text_ = loader.has_dropped_text() || !parser.problems().empty();
    AttributeLists::mark(document_, schemas_of(source_));
    return parser.problems().empty();
  }

  /// Loads `text` up to the first syntax error. Returns whether the parser accepted all of it.
  bool parse(std::string_view text) {
    // The tape throws on invalid UTF-8, so the parser need not look for it. Findings may quote text
    // that never reaches the tape.
    const auto is_utf8 = [&] { return text::find_invalid_utf8(text) == std::string_view::npos; };
    try {
      parse(text, Utf8::unchecked);
      if ((!error_ && findings_.empty()) || is_utf8()) return !error_;
    } catch (const Error&) {
      if (is_utf8()) throw;
    }
    document_ = DocumentAccess::make(document_.kind());
    parse(text, Utf8::validated);
    return !error_;
  }
  void parse(std::string_view text, Utf8 utf8) {
    OnceFolding folding;
    JsonLoader loader(document_, text, context_, folds_ ? &folding : nullptr);
    if (value_reading_) loader.expect_value(*value_reading_);
    error_ = parse_json(text, loader, utf8).error;
    stopped_at_ = loader.last_token();
    has_dropped_text_ = loader.has_dropped_text() ||
                        (error_ && text.find_first_not_of(" \t\r\n") != std::string_view::npos);
    findings_ = loader.finish();
    needs_reading_ = !value_reading_ && loader.needs_reading();
    may_have_unfinished_ = needs_reading_ || loader.may_have_unfinished();
  }

  /// Starts over if the text has invalid Unicode, which Terraform accepts but the parser rejects.
  void parse_repaired() {
    const std::string repaired = repair_json_text(source_.text);
    if (repaired == source_.text) return;
    std::size_t& at = first_repair_.emplace();
    while (repaired[at] == source_.text[at]) ++at;
    document_ = DocumentAccess::make(document_.kind());
    parse(repaired);
  }

  void report(Diagnostics& diagnostics) {
    const FindingLocator locator(document_, root());
    const JsonScan& scan = locator.scan();
    if (error_ && !scan.problems.empty()) {
      // Terraform reports nothing else for malformed JSON.
      findings_.clear();
      for (const JsonProblem& finding : scan.problems) diagnostics.add(locator.locate(finding));
    } else if (error_) {
      const std::size_t at = stopped_at_ < scan.tokens.size() ? scan.tokens[stopped_at_].begin : 0;
      diagnostics.add(locator.locate(JsonProblem{exceeded_limit(), at, at + 1}));
    }
    if (first_repair_)
      diagnostics.add(
          locator.locate(JsonProblem{replaced_characters(), *first_repair_, *first_repair_ + 1}));
    if (findings_.size() > max_load_problems) {
      // Use the last token, so that this finding sorts last.
      findings_[max_load_problems] = {
          {rules::too_many_problems, "This file has more problems, which are not shown."},
          static_cast<TokenIndex>(
              (is_native() ? DocumentAccess::source(document_).text.size() : scan.tokens.size()) -
              1)};
    }
    for (const LoadProblem& finding : findings_) diagnostics.add(locator.locate(finding));
    diagnostics.sort();
  }

  [[nodiscard]] Finding replaced_characters() const {
    const std::string& text = DocumentAccess::source(document_).text;
    const bool is_escape = text::find_invalid_utf8(text) > *first_repair_;
    Finding finding(
        rules::invalid_unicode,
        joined({is_escape ? "This escape is one half of a surrogate pair"
                          : "This byte is not valid UTF-8",
                ". Terraform and tfpp read it, and any later one, as the replacement character "
                "U+FFFD. ",
                is_escape ? "Add the other half, or remove it."
                          : "The file may be in Latin-1 or Windows-1252; save it as UTF-8."}));
    finding.severity = Severity::warning;
    return finding;
  }

  /// Explains why the parser rejected valid JSON.
  [[nodiscard]] Finding exceeded_limit() const {
    if (error_ != boost::json::error::too_deep)
      return {rules::json_limit,
              joined({"The JSON parser cannot read this text: ", error_.message(), "."})};
    return {rules::too_deep,
            joined({"Lists and objects are nested more than ", std::to_string(max_depth),
                    " deep, which tfpp does not support."})};
  }

  Source& source_;
  LoadContext context_;
  Document& document_;
  /// Set if the text is one value instead of a file.
  std::optional<grammar::Reading> value_reading_{};
  LeanVector<LoadProblem> findings_{};
  boost::system::error_code error_{};
  /// The last token that the parser delivered.
  TokenIndex stopped_at_ = no_token;
  /// The offset of the first byte that `parse_repaired` has replaced.
  std::optional<std::size_t> first_repair_{};
  bool folds_ = true;
  bool needs_reading_ = false;
  bool may_have_unfinished_ = true;
  bool has_dropped_text_ = false;
};

}  // namespace tfpp::detail
