// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/schemas/change.hpp>
#include <tfpp/api/load/schema/schemas.hpp>

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Walks two sets of schemas in parallel and reports their differences, except for descriptions.
class SchemaComparison {
 public:
  /// Receives a change, and the item as it is afterward.
  using Listener = std::function<void(const SchemaChange&, SchemaItem after)>;

  explicit SchemaComparison(Listener listener) : listener_(std::move(listener)) {}

  void compare(const Schemas& before, const Schemas& after) {
    for (const ProviderSchema& old : before.providers()) {
      change_ = {std::string(old.source())};
      if (const ProviderSchema* now = after.find_provider(old.source())) {
        compare(old, *now);
      } else {
        report({}, Aspect::removed, "removed", true);
      }
    }
    for (const ProviderSchema& now : after.providers()) {
      change_ = {std::string(now.source())};
      if (before.find_provider(now.source()) == nullptr) report({}, Aspect::added, "added", false);
    }
  }

 private:
  using Aspect = SchemaChange::Aspect;

  /// Calls `f(name, before, after)` for each name in either range. One of the items may be absent.
  template <class F>
  static void for_each_pair(SchemaRange<SchemaItem> a, SchemaRange<SchemaItem> b, const F& f) {
    for (std::size_t i = 0, j = 0; i < a.size() || j < b.size();) {
      const int order = i == a.size() ? 1 : j == b.size() ? -1 : a[i].name().compare(b[j].name());
      const SchemaItem before = order <= 0 ? a[i++] : SchemaItem();
      const SchemaItem after = order >= 0 ? b[j++] : SchemaItem();
      f((before ? before : after).name(), before, after);
    }
  }

  void compare(const ProviderSchema& old, const ProviderSchema& now) {
    compare_children(old.configuration(), now.configuration());
    for (const SchemaKind kind : schema_kinds) {
      change_.kind = kind;
      for_each_pair(old.all(kind), now.all(kind),
                    [this](std::string_view name, SchemaItem before, SchemaItem after) {
                      change_.name = name;
                      compare_item(before, after);
                    });
    }
  }

  void compare_children(SchemaItem old, SchemaItem now) {
    // Nothing inside a read-only attribute is ever set, so nothing there is required.
    const bool outer = std::exchange(is_read_only_, is_read_only_ || now.is_read_only());
    for_each_pair(old.items(), now.items(),
                  [this](std::string_view name, SchemaItem before, SchemaItem after) {
                    change_.path.emplace_back(name);
                    compare_item(before, after);
                    change_.path.pop_back();
                  });
    is_read_only_ = outer;
  }

  void compare_item(SchemaItem before, SchemaItem after) {
    if (!after) return report(after, Aspect::removed, "removed", true);
    if (!before) {
      const bool is_required = after.is_required() && !is_read_only_;
      return report(after, Aspect::added, is_required ? "added, and required" : "added",
                    is_required);
    }
    change_.needs_setter = before.is_required() && !after.is_required() && !after.is_read_only() &&
                           !is_read_only_ && before.is_block() == after.is_block();
    if (before.is_block() != after.is_block()) {
      report(after, Aspect::form,
             after.is_block() ? "changed from an attribute to a block"
                              : "changed from a block to an attribute",
             true);
    } else if (after.is_block()) {
      compare_limits(before, after);
    } else if (!is_read_only_) {
      compare_presence(before, after);
    }
    compare_text(after, Aspect::type, "type", shape_of(before), shape_of(after),
                 after.type().kind() != SchemaType::Kind::any);
    compare_flag(after, Aspect::sensitive, "sensitive", before.is_sensitive(),
                 after.is_sensitive());
    compare_flag(after, Aspect::write_only, "write-only", before.is_write_only(),
                 after.is_write_only());
    compare_flag(after, Aspect::deprecated, "deprecated", before.is_deprecated(),
                 after.is_deprecated());
    compare_text(after, Aspect::state_version, "state version", std::to_string(before.version()),
                 std::to_string(after.version()), false);
    if (has_objects(before) && has_objects(after)) compare_children(before, after);
  }

  void compare_limits(SchemaItem before, SchemaItem after) {
    const auto most = [](SchemaItem item) {
      return item.max_items() == 0 ? "unlimited" : std::to_string(item.max_items());
    };
    compare_text(after, Aspect::min_items, "minimum number", std::to_string(before.min_items()),
                 std::to_string(after.min_items()), after.min_items() > before.min_items());
    compare_text(after, Aspect::max_items, "maximum number", most(before), most(after),
                 after.max_items() != 0 &&
                     (before.max_items() == 0 || after.max_items() < before.max_items()));
  }

  void compare_presence(SchemaItem before, SchemaItem after) {
    const auto word = [](SchemaItem item) -> std::string_view {
      if (item.is_required()) return "required";
      if (item.is_read_only()) return "read-only";
      return item.is_computed() ? "optional and computed" : "optional";
    };
    if (word(before) == word(after)) return;
    const Aspect aspect = after.is_required()    ? Aspect::required
                          : after.is_read_only() ? Aspect::read_only
                                                 : Aspect::optional;
    report(after, aspect, joined({"changed from ", word(before), " to ", word(after)}),
           aspect != Aspect::optional);
  }

  /// An output cannot show a sensitive value, and only write-only arguments take ephemeral values.
  void compare_flag(SchemaItem item, Aspect aspect, std::string_view word, bool before,
                    bool after) {
    const bool is_breaking = aspect == Aspect::write_only || (aspect == Aspect::sensitive && after);
    if (before != after)
      report(item, aspect, joined({after ? "now " : "no longer ", word}), is_breaking);
  }

  void compare_text(SchemaItem item, Aspect aspect, std::string_view what,
                    const std::string& before, const std::string& after, bool is_breaking) {
    if (before != after)
      report(item, aspect, joined({what, " changed from ", before, " to ", after}), is_breaking);
  }

  static bool has_objects(SchemaItem item) noexcept {
    return item.type().kind() == SchemaType::Kind::object ||
           item.type().element().kind() == SchemaType::Kind::object;
  }

  /// Returns the item's type, without the parts that `compare_children` covers.
  static std::string shape_of(SchemaItem item) {
    if (item.type().kind() != SchemaType::Kind::signature)
      return has_objects(item) ? item.type().brief_text() : item.type().text();
    std::string out;
    for (const SchemaItem parameter : item.parameters()) {
      out +=
          joined({out.empty() ? "" : ", ", parameter.type().text(),
                  parameter.is_nullable() ? " or null" : "", parameter.is_variadic() ? "..." : ""});
    }
    return joined({"(", out, ") -> ", item.return_type().text()});
  }

  void report(SchemaItem after, Aspect aspect, std::string detail, bool is_breaking) {
    change_.aspect = aspect;
    change_.detail = std::move(detail);
    change_.is_breaking = is_breaking;
    listener_(change_, after);
    change_.needs_setter = false;
  }

  Listener listener_;
  /// Holds the current position.
  SchemaChange change_{};
  bool is_read_only_ = false;
};

}  // namespace tfpp::detail
