// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/document.hpp>
#include <tfpp/value.hpp>

#include <initializer_list>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A file of names and literal values, without blocks: what `VariableValues` and `BackendConfig`
/// share. `Kind` is the kind of the file.
template <class Derived, FileKind Kind>
class ValuesFile : public Document {
 public:
  /// Sets a value; one that is set already keeps its place. An empty optional removes it. Constant
  /// time on average, plus the size of the value.
  /// @throws Error unless `name` is an identifier, and for text that is not UTF-8, duplicate keys,
  ///   NaN and infinity.
  Derived& set(const Name& name, const LiteralView& value) TFPP_LIFETIMEBOUND {
    if (value.is_absent()) return erase(name);
    DocumentAccess::header(*this).set(name, Literal(value));
    return derived();
  }
  /// Removes a value, if it is set.
  Derived& erase(const Name& name) TFPP_LIFETIMEBOUND {
    DocumentAccess::header(*this).erase(name);
    return derived();
  }
  /// Adds a comment about the whole file; it is written at the top as `"//"`.
  Derived& comment(std::string_view text) TFPP_LIFETIMEBOUND {
    Document::comment(text);
    return derived();
  }

  /// The value of that name; one that does not exist if it is not set.
  [[nodiscard]] ValueReader get(std::string_view name) const {
    return DocumentAccess::header(*this).get(name);
  }
  /// All values, in order.
  [[nodiscard]] std::vector<ArgumentView> values() const {
    return DocumentAccess::header(*this).arguments();
  }

  /// Such files have no blocks.
  template <class... Blocks>
  Derived& add(const Blocks&... blocks) = delete;

 protected:
  ValuesFile(std::initializer_list<LiteralMember> values) : Document(Kind) {
    for (const LiteralMember& value : values) {
      const text::KeyText& name = *value.key.as_text();
      if (DocumentAccess::header(*this).find_value(Name(name.view())) != nullptr)
        fail({"the value of ", name.view(), " is set twice"});
      set(Name(name.view()), value.value);
    }
  }
  explicit ValuesFile(Document document) : Document(std::move(document)) {
    if (kind() != Kind) fail({file_row(kind()).name, " is not ", file_row(Kind).name});
  }

 private:
  Derived& derived() noexcept TFPP_LIFETIMEBOUND { return static_cast<Derived&>(*this); }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
