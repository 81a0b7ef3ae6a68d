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
  /// @param is_map whether the whole value is read as a map, which drops some holders of anchors
  /// @throws Error if the syntax of one is invalid.
  LayeredData(std::vector<std::unique_ptr<DataText>> layers, bool is_map)
      : layers_(std::move(layers)) {
    if (!std::ranges::all_of(layers_, &DataText::has_value)) throw_problems();
    Parts roots;
    bool drops = false;
    for (const auto& layer : layers_) {
      roots.push_back({layer.get(), layer->root()});
      for (const MemberRef member : layer->root().members())
        drops = drops || (is_map && is_dropped(member.key));
    }
    if (layers_.size() > 1 || drops) root_ = merged(std::move(roots), drops);
  }

  /// Returns what to read from. A single layer usually needs no copy.
  [[nodiscard]] DataFile& file() noexcept {
    if (!root_) return *layers_.front();
    return *this;
  }

  [[nodiscard]] ValueRef root() const override { return root_; }
  [[nodiscard]] ValueRef dropped_keys() const override {
    return dropped_.empty() ? ValueRef() : dropped_.cursor<ValueRef>();
  }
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
    const Parts parts = parts_of(object);
    for (const Entries& same : parts.size() > 1 ? by_key(parts) : std::vector<Entries>())
      if (!DataText::is_among(members, same.front().key.text())) reject_lost_changes(same);
    for (const Part& part : parts) part.layer->check_keys(part.value, members);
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
  /// A member of an object in one of the layers.
  struct Entry {
    DataText* layer = nullptr;
    ValueRef key{};
    ValueRef value{};
  };
  /// The members of one name, the earliest first.
  using Entries = std::vector<Entry>;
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

  ValueRef merged(Parts parts, bool drops_holders = false) {
    auto out = std::make_unique<Merged>();
    append_merged(*out, std::move(parts), drops_holders);
    const auto value = out->tape.cursor<ValueRef>();
    merged_.emplace(value, std::move(out));
    return value;
  }

  /// Returns the depth of the value.
  std::uint16_t append_merged(Merged& out, Parts parts, bool drops_holders = false) {
    for (std::size_t i = 1; i < parts.size(); ++i) reject_if_erased(parts, i);
    // Anything but an object replaces what is below it, and is replaced by what is above it.
    auto first = parts.end() - 1;
    while (first != parts.begin() && first->value.is_object() && (first - 1)->value.is_object())
      --first;
    parts.erase(parts.begin(), first);
    out.origins.push_back({out.tape.size(), parts});
    if (parts.size() == 1 && !(drops_holders && parts.front().value.is_object())) {
      out.tape.append(parts.front().value);
      return parts.front().value.depth();
    }
    std::vector<Entries> members = by_key(parts);
    if (drops_holders) drop_holders(members);
    NodeEncoder nodes(out.tape);
    const std::size_t object = nodes.open_value(Tag::object, LoadedForm::literal);
    std::uint16_t depth = 0;
    for (const Entries& same : members) {
      append_key(out, same);
      Parts values;
      for (const Entry& entry : same) values.push_back({entry.layer, entry.value});
      depth = (std::max)(depth, append_merged(out, std::move(values)));
    }
    nodes.close_value(object, ++depth);
    return depth;
  }

  /// Groups the members of `objects`, in the order in which their keys first appear.
  static std::vector<Entries> by_key(const Parts& objects) {
    std::vector<Entries> groups;
    std::unordered_map<std::string_view, std::size_t> indexes;
    for (const Part& object : objects) {
      for (const auto [key, value] : object.value.members()) {
        const auto [known, is_new] = indexes.try_emplace(key.text(), groups.size());
        if (is_new) groups.emplace_back();
        groups[known->second].push_back({object.layer, key, value});
      }
    }
    return groups;
  }

  static bool is_dropped(ValueRef key) noexcept {
    return fate_of(key, KeyTarget::whole_map) == KeyFate::left_out;
  }

  /// Returns the entries that set a holder of an earlier layer, and use no anchor of their own.
  static Entries lost_changes(const Entries& same) {
    Entries lost;
    bool follows_holder = false;
    for (const Entry& entry : same) {
      if (follows_holder && !entry.layer->is_used_holder(entry.key)) lost.push_back(entry);
      follows_holder = follows_holder || is_holder(entry.key);
    }
    return lost;
  }

  /// @param same has a key that is left out
  static void reject_lost_changes(const Entries& same) {
    for (const Entry& entry : lost_changes(same))
      entry.layer->reject(entry.key, holder_in_layers(entry.key.text()));
  }

  void drop_holders(std::vector<Entries>& members) {
    const auto is_left_out = [](const Entry& entry) { return is_dropped(entry.key); };
    const std::size_t object = TapeBuilder(dropped_).open_object();
    for (Entries& same : members) {
      if (std::ranges::none_of(same, is_left_out)) continue;
      reject_lost_changes(same);
      TapeBuilder(dropped_).text(same.back().key.text());
      dropped_.append(same.back().value);
      std::erase_if(same, is_left_out);
    }
    TapeBuilder(dropped_).close_value(object);
    std::erase_if(members, [](const Entries& same) { return same.empty(); });
  }

  /// An `Object` may go to a template, which cannot see the layers, so the key notes a change.
  void append_key(Merged& out, const Entries& same) {
    const auto holder = std::ranges::find_if(same, is_holder, &Entry::key);
    const Entry& shown = holder == same.end() ? same.front() : *holder;
    const std::size_t at = out.tape.size();
    append_merged(out, {{shown.layer, shown.key}});
    if (holder == same.end() || (holder == same.begin() && lost_changes(same).empty())) return;
    // A nested `default` stays an entry, but is no longer skipped.
    NodeEncoder(out.tape).note(at, shown.key.data_note() == DataNote::default_holder
                                       ? DataNote::none
                                       : DataNote::changed_holder);
  }

  static void reject_if_erased(const Parts& parts, std::size_t index) {
    const Part& part = parts[index];
    const Part& earlier = parts[index - 1];
    if (!is_blank_key(part.value)) return;
    const BlankEffect effect = earlier.value.is_null()     ? BlankEffect::empty
                               : earlier.value.is_object() ? BlankEffect::erases_object
                                                           : BlankEffect::erases_value;
    if (const std::string problem = problem_of_blank(effect, earlier.layer->name());
        !problem.empty())
      part.layer->reject(part.value, problem);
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
  /// A null cursor if the only layer is read directly.
  ValueRef root_{};
  Tape dropped_{};
  /// The root, and each member of a struct that the layers spell differently.
  std::map<NodeRef, std::unique_ptr<Merged>> merged_{};
};

}  // namespace tfpp::detail
