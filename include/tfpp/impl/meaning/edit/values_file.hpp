// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/document.hpp>
#include <tfpp/value.hpp>

#include <initializer_list>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The base of `VariableValues` and `BackendConfig`: a file of named literal values without blocks.
/// @see
///   https://developer.hashicorp.com/terraform/language/values/variables#variable-definitions-tfvars-files
template <class Derived, FileKind Kind>
class ValuesFile : public Document {
 public:
  /// Sets `name` to `value`. An existing value keeps its position, and an empty optional removes
  /// it. On average, takes time linear in the size of the value.
  ///
  ///     values.set("region", "eu-west-1");  // "region": "eu-west-1"
  ///
  /// @throws Error if `name` is not an identifier, or if the value contains invalid UTF-8,
  ///   duplicate keys, NaN or infinity.
  Derived& set(const Name& name, const LiteralView& value) TFPP_LIFETIMEBOUND {
    if (value.is_absent()) return erase(name);
    DocumentAccess::header(*this).set(name, Literal(value));
    return derived();
  }
  /// Sets each of the `members` of a map, a struct or a JSON object, or none if it throws.
  ///
  ///     values.set_arguments(std::map<std::string, int>{{"size", 8}});  // "size": 8
  Derived& set_arguments(const LiteralView& members) TFPP_LIFETIMEBOUND {
    DocumentAccess::header(*this).set_ordinary(Literal(members), no_location);
    return derived();
  }
  /// Removes a value. Does nothing if it is not set.
  ///
  ///     values.erase("region");
  Derived& erase(const SoughtName& name) TFPP_LIFETIMEBOUND {
    DocumentAccess::header(*this).erase(name);
    return derived();
  }
  /// Adds a comment at the top of the file.
  ///
  ///     values.comment("Generated.");  // "//": "Generated."
  Derived& comment(std::string_view text) TFPP_LIFETIMEBOUND {
    Document::comment(text);
    return derived();
  }
  /// Adds a comment that stands alone after the values so far.
  ///
  ///     values.set("region", "eu-west-1").comment_here("zone = \"b\"");
  Derived& comment_here(std::string_view text) TFPP_LIFETIMEBOUND {
    Document::comment_here(text);
    return derived();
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
  Derived& add(const Blocks&... blocks) = delete;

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
  Derived& derived() noexcept TFPP_LIFETIMEBOUND { return static_cast<Derived&>(*this); }
};

}  // namespace tfpp::detail
