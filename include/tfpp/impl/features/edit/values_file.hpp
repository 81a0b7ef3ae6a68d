// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/features/edit/member.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/document/expr/for_variables.hpp>
#include <tfpp/value.hpp>

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The base of `VariableValues` and `BackendConfig`: a file of named literal values without blocks.
/// @see
///   https://developer.hashicorp.com/terraform/language/values/variables#variable-definitions-tfvars-files
template <FileKind Kind>
class ValuesFile : public Document {
 public:
  /// Sets `name` to `value`. An existing value keeps its position, and an empty optional removes
  /// it. On average, takes time linear in the size of the value.
  ///
  ///     values.set("region", "eu-west-1");  // "region": "eu-west-1"
  ///
  /// @throws Error if `name` is not an identifier, or if the value contains invalid UTF-8,
  ///   duplicate keys, NaN or infinity.
  template <class Self>
  Self set(this Self&& me, const Name& name, const LiteralView& value) {
    BodyStore& values = changed(me);
    value.is_absent() ? values.erase(name) : values.set(name, stored(value, 0));
    return me;
  }
  /// Sets the member or element at `path` to `value`, and keeps the rest, like `set_in` of a block.
  ///
  ///     values.set_in("envs.prod.size", 3);  // "envs": {"prod": {"size": 3}}
  template <class Self>
  Self set_in(this Self&& me, std::string_view path, const LiteralView& value) {
    BodyStore& values = changed(me);
    if (value.is_absent()) {
      if (const auto name = set_inside(values, path, std::nullopt)) values.erase(Name(*name));
      return me;
    }
    // The value may be a range that can be read only once.
    const Literal once = stored(value, 0);
    if (const auto name = set_inside(values, path, once)) values.set(Name(*name), once);
    return me;
  }
  /// Sets each of the `members` of a map, a struct or a JSON object, or none if it throws.
  ///
  ///     values.set_arguments(std::map<std::string, int>{{"size", 8}});  // "size": 8
  template <class Self>
  Self set_arguments(this Self&& me, const LiteralView& members) {
    changed(me).set_ordinary(stored(members, 1), no_location);
    return me;
  }
  /// Removes a value. Does nothing if it is not set.
  ///
  ///     values.erase("region");
  template <class Self>
  Self erase(this Self&& me, const SoughtName& name) {
    changed(me).erase(name);
    return me;
  }
  /// Adds a comment at the top of the file.
  ///
  ///     values.comment("Generated.");  // "//": "Generated."
  template <class Self>
  Self comment(this Self&& me, std::string_view text) {
    changeable<Document>(me).comment(text);
    return me;
  }
  /// Adds a comment that stands alone after the values so far.
  ///
  ///     values.set("region", "eu-west-1").comment_here("zone = \"b\"");
  template <class Self>
  Self comment_here(this Self&& me, std::string_view text) {
    changeable<Document>(me).comment_here(text);
    return me;
  }

  /// Returns a value, or an absent reader if it is not set.
  ///
  ///     values.get("region").as_string();  // "eu-west-1"
  [[nodiscard]] ValueReader get(std::string_view name) const {
    return DocumentAccess::header(*this).get(name);
  }
  /// Returns all names and values in order.
  ///
  ///     for (const ArgumentView& each : values.values()) std::cout << each.name << '\n';
  [[nodiscard]] std::vector<ArgumentView> values() const {
    return DocumentAccess::header(*this).arguments();
  }

  /// Deleted, because these files cannot contain blocks.
  template <class... Blocks>
  void add(const Blocks&... blocks) = delete;

 protected:
  ValuesFile(std::initializer_list<LiteralMember> values) : Document(Kind) {
    for (const LiteralMember& value : values) {
      const text::KeyText& name = *value.key.as_text();
      if (DocumentAccess::header(*this).find_value(Name(name.view())))
        fail({"the value of ", name.view(), " is set twice"});
      set(Name(name.view()), value.value);
    }
  }
  explicit ValuesFile(Document document) : Document(std::move(document)) {
    BodyStore& values = DocumentAccess::header(*this);
    values = std::move(values).with_moving_comments();
    if (kind() != Kind) fail({file_row(kind()).name, " is not ", file_row(Kind).name});
  }

 private:
  static Literal stored(const LiteralView& value, std::size_t depth) {
    return ForVariables<LiteralView>{value, depth};
  }
  static BodyStore& changed(auto& me) {
    return DocumentAccess::changed_header(changeable<Document>(me));
  }
};

}  // namespace tfpp::detail
