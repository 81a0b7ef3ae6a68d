// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/error.hpp>
#include <tfpp/fwd.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/included.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Options for writing and saving documents.
namespace tfpp {

using grammar::Product;
using grammar::Target;

/// Short names for use with `target`.
inline constexpr Product terraform = Product::terraform;
inline constexpr Product opentofu = Product::opentofu;

namespace detail {

/// Consumes a number from the start of `text`. Returns -1 if there is no number or it exceeds 253.
constexpr int take_version_number(std::string_view& text) noexcept {
  constexpr int limit = 253;
  int number = -1;
  while (!text.empty() && text.front() >= '0' && text.front() <= '9') {
    number = (number < 0 ? 0 : number * 10) + (text.front() - '0');
    if (number > limit) return -1;
    text.remove_prefix(1);
  }
  return number;
}

}  // namespace detail

/// Returns the target for a `product` and version. Writing and checking use a target to decide
/// which language features are available.
///
///     to_json(doc, {.target = target(opentofu, "1.8.3")});
///
/// @param text `MAJOR.MINOR` or `MAJOR.MINOR.PATCH`. The patch number is ignored.
/// @throws Error if `text` has any other form. In a constant expression, this is a compile error.
[[nodiscard]] constexpr Target target(Product product, std::string_view text) {
  std::string_view rest = text;
  int numbers[3] = {-1, -1, 0};
  for (int& number : numbers) {
    number = detail::take_version_number(rest);
    if (!rest.starts_with('.')) break;
    rest.remove_prefix(1);
    if (rest.empty()) number = -1;
  }
  if (numbers[0] < 0 || numbers[1] < 0 || numbers[2] < 0 || !rest.empty()) {
    detail::fail({"\"", text, "\" is not a valid version; expected MAJOR.MINOR, such as \"1.8\""});
  }
  return {product, {static_cast<std::uint8_t>(numbers[0]), static_cast<std::uint8_t>(numbers[1])}};
}

struct WriteOptions;
namespace detail {
class Output;
struct LayoutAccess;
struct NativeSpelling;

/// Writes a document in one syntax or layout.
using DocumentWriter = void (*)(Output&, const Document&, const WriteOptions&);
}  // namespace detail

/// The formatting of the text. Use it like an enumeration.
///
///     to_json(doc, {.layout = Layout::compact})
class Layout {
  /// A layout whose writer is `Header::write`. Only programs that use it compile that writer.
  template <class Header>
  struct ProvidedBy {};

 public:
  /// Two-space indentation, one property or element per line, and a final newline.
  static const Layout pretty;
  /// No whitespace. Native syntax has no such layout, and is written as `pretty`.
  static const Layout compact;
  /// The layout of the text that the document was loaded from. Unchanged parts stay the same byte
  /// for byte, and changed parts are formatted like their neighbors. `Order` is ignored. A document
  /// that was not loaded, or was loaded from the other syntax, is written as `pretty`. In native
  /// syntax, a block that was added from a loaded file keeps the blank lines between its arguments,
  /// unless the document was loaded from JSON. Requires <tfpp/rewrite.hpp>.
  static constexpr ProvidedBy<detail::RewriteHeader> as_loaded{};

  constexpr Layout() noexcept = default;
  template <detail::Included Header>
  constexpr Layout(ProvidedBy<Header> /*layout*/) noexcept
      : keeps_text_(true), rewrite_(&Header::write) {}

  friend constexpr bool operator==(const Layout& a, const Layout& b) noexcept {
    // Each shared library may have its own copy of the writer.
    return a.is_compact_ == b.is_compact_ && a.keeps_text_ == b.keeps_text_;
  }

 private:
  friend detail::LayoutAccess;

  explicit constexpr Layout(bool is_compact) noexcept : is_compact_(is_compact) {}

  bool is_compact_ = false;
  bool keeps_text_ = false;
  detail::DocumentWriter rewrite_ = nullptr;
};
inline constexpr Layout Layout::pretty{false};
inline constexpr Layout Layout::compact{true};

/// The order of JSON properties. Provisioners, nested blocks of one type and list elements are
/// never reordered, because their order is significant to Terraform.
enum class Order : std::uint8_t {
  /// The order in which they were set. Blocks of one type are grouped at the first of them.
  insertion,
  /// Sorted by name at every level, and then by alias, address or content.
  sorted,
  /// Meta-arguments, then other arguments in insertion order, then nested blocks. In native syntax,
  /// a comment that stands alone stays above its group of items.
  canonical,
};

/// How blocks are nested in JSON. It has no effect on native syntax.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json#nested-block-mapping
enum class Form : std::uint8_t {
  /// Arrays appear only where they are needed: `{"variable": {"a": {}}}`.
  concise,
  /// Arrays and objects alternate at every level: `{"variable": [{"a": [{}]}]}`.
  general,
};

/// A `const Schemas*` in the options of the writer and of comparisons. Only programs that set it
/// compile the code for schemas. Requires <tfpp/schema.hpp>.
///
///     to_json(doc, {.schemas = &schemas})
class SchemasOption {
 public:
  constexpr SchemasOption() noexcept = default;
  constexpr SchemasOption(decltype(nullptr) /*none*/) noexcept {}
  template <detail::Included Header = detail::SchemaHeader>
  constexpr SchemasOption(const Schemas* schemas) noexcept
      : schemas_(schemas),
        conform_(Header::conform),
        attach_(Header::attach),
        correct_(Header::correct) {}

  /// Returns the schemas, or null.
  [[nodiscard]] constexpr const Schemas* get() const noexcept { return schemas_; }

 private:
  friend struct detail::Access;
  friend struct detail::NativeSpelling;

  /// Calls `use` with the document, after conforming it to the schemas if there are any.
  template <class D, class Use>
  auto with(const D& document, const Use& use) const {
    return schemas_ == nullptr ? use(document) : use(conform_(document, *schemas_));
  }
  /// Gives a loaded document the schemas, and returns whether they describe a block.
  bool attach_to(Document& document) const {
    return schemas_ != nullptr && attach_(document, *schemas_);
  }

  const Schemas* schemas_ = nullptr;
  Document (*conform_)(const Document&, const Schemas&) = nullptr;
  bool (*attach_)(Document&, const Schemas&) = nullptr;
  Document (*correct_)(const Document&, const Schemas&) = nullptr;
};

/// A `bool` in `SaveOptions`. Only programs that set it compile the code for source maps. Requires
/// <tfpp/source_map.hpp>.
///
///     doc.save("main.tf.json", {.source_map = true});
class SourceMapOption {
 public:
  constexpr SourceMapOption() noexcept = default;
  template <detail::Included Header = detail::SourceMapHeader>
  constexpr SourceMapOption(bool is_on) noexcept : save_(is_on ? &Header::save : nullptr) {}

 private:
  friend struct detail::Access;

  /// Writes the source map of a saved file, if this option is on.
  void save(const Document& document, const std::string& path) const;

  void (*save_)(const Document&, const std::string&) = nullptr;
};

/// Options for `to_json`, `to_hcl`, `write`, `write_chunks` and `StreamWriter`.
///
///     to_json(doc, {.layout = Layout::compact, .order = Order::sorted});
struct WriteOptions {
  Layout layout = Layout::pretty;
  Order order = Order::insertion;
  /// The product and version that will read the output. Without a target, values whose meaning
  /// depends on it are rejected.
  std::optional<Target> target{};
  /// Allows blocks to omit required arguments and nested blocks, as they may in an override file.
  /// Implied by `SaveOptions::override_file`.
  bool override_file = false;
  /// Provider schemas that decide how arguments and nested blocks are spelled; see `conform`. If
  /// a document from native syntax is written in that syntax, they affect only the program's edits.
  SchemasOption schemas{};
  Form form = Form::concise;
  /// In native syntax, breaks the objects, tuples and `for` expressions of an expression or a type
  /// over lines where it would pass this column. 0 breaks none. It has no effect on JSON.
  /// @see docs/reference/documents.md
  unsigned line_width = 0;
  /// In native syntax, writes a list such as a security group's `ingress` as nested blocks, without
  /// its null members. Scanners read only that form. It has no effect on JSON.
  /// @see docs/reference/documents.md
  bool attributes_as_blocks = false;
};

/// Options for `Document::save`.
///
///     doc.save("main.tf.json", {.write = {.order = Order::sorted}});
struct SaveOptions {
  WriteOptions write{};
  /// Allows the names `override.tf.json` and `*_override.tf.json`, and the incomplete blocks that
  /// such files may contain.
  /// @see https://developer.hashicorp.com/terraform/language/files/override
  bool override_file = false;
  /// Allows any file name, even one that Terraform would not recognize.
  bool any_name = false;
  /// Also writes `NAME.map`, from which `tfpp explain` finds the C++ lines of Terraform's errors.
  SourceMapOption source_map{};
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/grammar/write_options.ipp>
#endif
