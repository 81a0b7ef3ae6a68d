// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/aws_iam.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/functions/json_text.hpp>
#include <tfpp/impl/tools/plans/aws_iam_source.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Computes the text of an `aws_iam_policy_document`.
namespace tfpp {
namespace detail::aws_iam {

/// Merges documents. A statement replaces an earlier one with the same `Sid`.
class MergedPolicy {
 public:
  /// @param warnings must outlive this object
  explicit MergedPolicy(std::vector<std::string>& warnings) : warnings_(warnings) {}

  /// Adds the documents in the argument `name`.
  /// @param sids if not null, the `Sid`s that they must not repeat; it receives their own
  void add_texts(const EvaluatedValue& arguments, std::string_view name,
                 std::set<std::string>* sids) {
    const EvaluatedValue argument = member(arguments, name);
    const Values texts = argument.size() != 0 ? argument.elements() : one_or_many(argument);
    for (std::size_t i = 0; i < texts.size(); ++i) {
      const EvaluatedValue text = with_marks(string_or(texts[i]), marks_of(argument));
      if (is_text(text, "")) continue;
      const SourceDocument document(
          text, joined({name, argument.size() != 0 ? "[" + std::to_string(i) + "]" : ""}),
          warnings_);
      marks_ = marks_ | document.marks();
      add_head(document["Version"], document["Id"]);
      add_statements(
          document["Statement"],
          [&](const EvaluatedValue& given) { return document.rewritten(given); }, sids);
    }
  }

  void add_own(const EvaluatedValue& arguments) {
    marks_ = marks_ | deep_marks_of(arguments);
    add_head(string_or(member(arguments, "version"), "2012-10-17"), member(arguments, "policy_id"));
    std::set<std::string> sids;
    add_statements(
        member(arguments, "statement"),
        [](const EvaluatedValue& block) { return statement_of(block); }, &sids);
  }

  [[nodiscard]] EvaluatedValue content() const {
    // A statement with an unknown `Sid` may replace any of another document.
    const bool is_known = has_all_ && (has_all_sids_ || documents_ == 1);
    Values certain;
    for (std::size_t i = 0; i < statements_.size(); ++i)
      if (origins_[i] >= last_open_ || member(statements_[i], "Sid").is_null())
        certain.push_back(statements_[i]);
    return with_marks(
        object_of({{"Version", version_},
                   {"Id", id_},
                   {"Statement",
                    is_known ? EvaluatedValue::tuple(statements_)
                             : OpenParts::with_elements(unknown_or_absent(), std::move(certain))}}),
        marks_);
  }

 private:
  /// The highest version and the last id win.
  void add_head(const EvaluatedValue& version, const EvaluatedValue& id) {
    const EvaluatedValue next = string_or(version);
    if (!next.is_known() || (version_.is_known() && next.as_string() > version_.as_string()))
      version_ = next;
    if (!is_text(string_or(id), "")) id_ = id.is_known() ? string_or(id) : unknown_or_absent();
  }

  void add_statements(const EvaluatedValue& all,
                      FunctionRef<EvaluatedValue(const EvaluatedValue&)> build,
                      std::set<std::string>* sids) {
    has_all_ = has_all_ && all.has_known_size();
    if (all.size() != 0 || !all.is_known()) ++documents_;
    if (!all.is_known()) last_open_ = documents_;
    const EvaluatedValue* const some = OpenParts::elements_of(all);
    for (const EvaluatedValue& given : all.is_known()    ? one_or_many(all)
                                       : some != nullptr ? some->elements()
                                                         : Values()) {
      const EvaluatedValue statement = build(given);
      const EvaluatedValue sid = string_or(member(statement, "Sid"));
      has_all_sids_ = has_all_sids_ && sid.is_known();
      if (!sid.is_known()) last_open_ = documents_;
      std::size_t position = statements_.size();
      if (sid.is_known() && !sid.as_string().empty()) {
        if (sids != nullptr && !sids->insert(sid.as_string()).second)
          fail({"Two statements have the sid ", shown_text(sid.as_string(), marks_),
                ". Give each its own."});
        position = positions_.try_emplace(sid.as_string(), position).first->second;
      }
      (position == statements_.size() ? statements_.emplace_back() : statements_[position]) =
          statement;
      origins_.resize(statements_.size());
      origins_[position] = documents_;
    }
  }

  std::vector<std::string>& warnings_;
  EvaluatedValue version_ = EvaluatedValue::string("");
  EvaluatedValue id_ = EvaluatedValue::null();
  Values statements_{};
  std::map<std::string, std::size_t> positions_{};
  /// The number of documents that have statements.
  std::size_t documents_ = 0;
  /// The document of each statement, and the last one with a `Sid` that is unknown.
  std::vector<std::size_t> origins_{};
  std::size_t last_open_ = 0;
  bool has_all_ = true;
  bool has_all_sids_ = true;
  EvaluatedMarks marks_ = EvaluatedMarks::none;
};

/// Returns the indexes of the parts of a value in the order in which the provider writes them.
inline std::vector<std::size_t> written_order(const EvaluatedValue& value) {
  constexpr std::string_view names[] = {"Version",     "Id",        "Statement",    "Sid",
                                        "Effect",      "Action",    "NotAction",    "Resource",
                                        "NotResource", "Principal", "NotPrincipal", "Condition"};
  auto order = std::ranges::to<std::vector>(std::views::iota(0UZ, value.size()));
  const auto rank = [&](std::size_t i) {
    return std::pair(std::ranges::find(names, value.key(i)), i);
  };
  if (!value.type().is_sequence()) std::ranges::sort(order, {}, rank);
  return order;
}

/// @param line a line break with the current indentation, or nothing for minified text
inline void append_policy(std::string& out, const EvaluatedValue& value, const std::string& line) {
  if (value.size() == 0) {
    functions::json_writing::append_value(out, value);
    return;
  }
  const bool is_list = value.type().is_sequence();
  const std::string inner = line.empty() ? "" : line + "  ";
  char separator = is_list ? '[' : '{';
  for (const std::size_t i : written_order(value)) {
    (out += std::exchange(separator, ',')) += inner;
    if (!is_list) {
      functions::json_writing::append_string(out, value.key(i));
      out += line.empty() ? ":" : ": ";
    }
    append_policy(out, value.elements()[i], inner);
  }
  (out += line) += is_list ? ']' : '}';
}

inline EvaluatedValue policy_document(const EvaluatedValue& arguments, bool waits,
                                      std::vector<std::string>& warnings) {
  MergedPolicy policy(warnings);
  std::set<std::string> source_sids;
  policy.add_texts(arguments, "source_json", &source_sids);
  policy.add_texts(arguments, "source_policy_documents", &source_sids);
  policy.add_own(arguments);
  policy.add_texts(arguments, "override_policy_documents", nullptr);
  policy.add_texts(arguments, "override_json", nullptr);
  const EvaluatedValue content = policy.content();
  const auto text = [&](const std::string& line) {
    if (waits || !content.is_wholly_known() || !arguments.is_wholly_known())
      return Access::with_json_content(EvaluatedValue::unknown(EvaluatedType::string()), content);
    std::string out;
    append_policy(out, content, line);
    return EvaluatedValue::string(out);
  };
  return EvaluatedValue::object({{"json", text("\n")}, {"minified_json", text("")}});
}

}  // namespace detail::aws_iam

TFPP_INLINE Mocks with_iam_policy_documents(Mocks mocks, std::source_location where) {
  detail::Access::add_mock(mocks, detail::Mock{.kind = detail::Mock::Kind::data,
                                               .pattern = "aws_iam_policy_document",
                                               .where = where,
                                               .shipped = detail::aws_iam::policy_document,
                                               .is_optional = true});
  return mocks;
}

}  // namespace tfpp
