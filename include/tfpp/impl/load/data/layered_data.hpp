// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/load/data/data_text.hpp>
#include <tfpp/impl/load/node_encoder.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Settings files that are merged into one value. Each part of it still belongs to its file, which
/// reads its scalars and reports its problems.
class LayeredData final : public DataFile {
 public:
  /// @param layers At least one. Later ones win.
  /// @throws Error if the syntax of one is invalid.
  explicit LayeredData(std::vector<std::unique_ptr<DataText>> layers) : layers_(std::move(layers)) {
    if (!std::ranges::all_of(layers_, &DataText::has_value)) throw_problems();
    if (layers_.size() == 1) return;
    Parts roots;
    for (const auto& layer : layers_) roots.push_back({layer.get(), layer->root()});
    root_ = merged(std::move(roots));
  }

  /// Returns what to read from. A single layer needs no merging.
  [[nodiscard]] DataFile& file() noexcept {
    if (layers_.size() == 1) return *layers_.front();
    return *this;
  }

  [[nodiscard]] ValueRef root() const override { return root_; }
  [[nodiscard]] std::optional<Value> reread(const ValueReader& scalar,
                                            ScalarKind wanted) const override {
    const Part part = parts_of(node_of(scalar)).back();
    return part.layer->reread({part.value, place_of(scalar)}, wanted);
  }
  [[nodiscard]] ValueRef member(ValueRef object, std::string_view name) override {
    Parts values;
    for (const Part& part : parts_of(object))
      if (const ValueRef value = part.layer->member(part.value, name))
        values.push_back({part.layer, value});
    // Only now is it known that two spellings are one member, and not two keys of a map.
    ValueRef found;
    for (const MemberRef each : object.members()) {
      if (!DataText::names_member(each.key.text(), name)) continue;
      if (found) return merged(std::move(values));
      found = each.value;
    }
    return found;
  }
  [[nodiscard]] std::string earlier_key_like(ValueRef object, ValueRef key) const override {
    const Parts parts = parts_of(object);
    const DataText* const own = parts_of(key).back().layer;
    SimilarNames similar(key.text());
    for (std::size_t i = 0; i < parts.size() && parts[i].layer != own; ++i)
      for (const MemberRef each : parts[i].value.members()) similar.consider(each.key.text());
    return std::string(similar.best());
  }
  [[nodiscard]] bool is_full() const override {
    return std::ranges::any_of(layers_, &DataText::is_full);
  }
  void report(ValueRef node, std::string_view problem, std::string_view member) override {
    const Part part = parts_of(node).back();
    part.layer->report(part.value, problem, member);
  }
  void report_missing(ValueRef object, std::string_view name,
                      const std::string* optional) override {
    for (const Part& one : parts_of(object))
      if (one.layer->is_misspelled(one.value, name)) return;
    // The earliest layer is the one that other merges share.
    const Part part = parts_of(object).front();
    part.layer->report_missing(part.value, name, optional);
  }
  void check_keys(ValueRef object, MemberNames members) override {
    for (const Part& part : parts_of(object)) part.layer->check_keys(part.value, members);
  }
  [[nodiscard]] std::string suggestion(MemberNames names, std::string_view found) const override {
    return layers_.front()->suggestion(names, found);
  }
  void throw_problems() override {
    std::string lines;
    Diagnostics all;
    for (const auto& layer : layers_)
      if (const std::string own = layer->problem_lines(all); !own.empty())
        lines.append(lines.empty() ? "" : "\n").append(own);
    if (!lines.empty()) fail_with(lines, all);
  }

 private:
  /// A value or key in one of the layers.
  struct Part {
    DataText* layer = nullptr;
    ValueRef value{};
  };
  using Parts = std::vector<Part>;
  /// Where the nodes from an offset on come from: one part, or several objects that were merged.
  struct Origin {
    std::size_t offset = 0;
    Parts parts{};
  };

  struct Merged {
    Tape tape{};
    /// Sorted by offset.
    std::vector<Origin> origins{};
  };

  ValueRef merged(Parts parts) {
    auto out = std::make_unique<Merged>();
    append_merged(*out, std::move(parts));
    const auto value = out->tape.cursor<ValueRef>();
    merged_.emplace(value, std::move(out));
    return value;
  }

  /// Returns the depth of the value.
  static std::uint16_t append_merged(Merged& out, Parts parts) {
    for (std::size_t i = 1; i < parts.size(); ++i) reject_if_erased(parts, i);
    // Anything but an object replaces what is below it, and is replaced by what is above it.
    auto first = parts.end() - 1;
    while (first != parts.begin() && first->value.is_object() && (first - 1)->value.is_object())
      --first;
    parts.erase(parts.begin(), first);
    out.origins.push_back({out.tape.size(), parts});
    if (parts.size() == 1) {
      out.tape.append(parts.front().value);
      return parts.front().value.depth();
    }
    Parts keys;
    std::unordered_map<std::string_view, Parts> values;
    for (const Part& part : parts) {
      for (const MemberRef member : part.value.members()) {
        Parts& same = values[member.key.text()];
        if (same.empty()) keys.push_back({part.layer, member.key});
        same.push_back({part.layer, member.value});
      }
    }
    NodeEncoder nodes(out.tape);
    const std::size_t object = nodes.open_value(Tag::object, LoadedForm::literal);
    std::uint16_t depth = 0;
    for (const Part& key : keys) {
      append_merged(out, {key});
      depth = (std::max)(depth, append_merged(out, std::move(values[key.value.text()])));
    }
    nodes.close_value(object, ++depth);
    return depth;
  }

  /// Commenting out the last member of a mapping leaves a key without a value, which is null.
  static void reject_if_erased(const Parts& parts, std::size_t index) {
    const Part& part = parts[index];
    if (part.value.yaml_note() != YamlNote::blank) return;
    if (!parts[index - 1].value.is_object() && !parts[index - 1].value.is_null())
      part.layer->reject(part.value,
                         joined({"the key has no value; delete it to keep the value from ",
                                 parts[index - 1].layer->name(), ", or write null to erase that"}));
    if (!parts[index - 1].value.is_object()) return;
    part.layer->reject(part.value,
                       joined({"the key has no value; write {} to keep the object from ",
                               parts[index - 1].layer->name(), ", or null to erase it"}));
  }

  [[nodiscard]] Parts parts_of(ValueRef node) const {
    const Merged& whole = *std::prev(merged_.upper_bound(node))->second;
    const std::size_t offset = whole.tape.offset_of(node);
    const Origin& origin =
        *(std::ranges::upper_bound(whole.origins, offset, {}, &Origin::offset) - 1);
    if (origin.offset == offset) return origin.parts;
    DataText& layer = *origin.parts.front().layer;
    const std::size_t start = layer.tape().offset_of(origin.parts.front().value);
    return {{&layer, layer.tape().cursor<ValueRef>(start + offset - origin.offset)}};
  }

  std::vector<std::unique_ptr<DataText>> layers_;
  ValueRef root_{};
  /// The root, and each member of a struct that the layers spell differently.
  std::map<NodeRef, std::unique_ptr<Merged>> merged_{};
};

}  // namespace tfpp::detail
