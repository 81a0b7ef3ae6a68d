// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "laws/plain_body.hpp"
#include "support/hostile_text.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/json/parse.hpp>
#include <boost/test/unit_test.hpp>

#include <functional>
#include <map>
#include <set>
#include <string>
#include <type_traits>
#include <vector>

namespace tfpp_test {

/// Makes the same random calls on a root's document and on a plain model. A callback makes further
/// calls, on its parameter, on the document, and on the parameters of the callbacks around it.
class RandomCalls {
 public:
  /// @param observe Gets a view of each block and body that is about to change.
  RandomCalls(Random& random, std::function<void(const tfpp::BlockView&)> observe)
      : random_(random), observe_(std::move(observe)) {}

  /// Makes one call, and requires that the document then equals the model.
  void step() {
    calls_left_ = 25;
    if (one_in(6)) document() = *tfpp::load(to_json(document()));
    change_document();
    std::string expected;
    for (const Entry& entry : entries_) expected += entry.name + entry.body.text();
    std::string found;
    for (const auto& [name, body] : written(document())) found += name + body.text();
    BOOST_TEST_REQUIRE(found == expected);
    // A block that left is in the other document, unless the move was undone.
    std::set<std::string> moved;
    for (const auto& [name, body] : written(other_)) moved.insert(name + body.text());
    BOOST_TEST_REQUIRE((moved == moved_));
  }

  [[nodiscard]] int conflicts() const { return conflicts_; }

 private:
  struct Entry {
    int id;
    std::string name;
    PlainBody body;
    int changes = 0;
  };
  /// What a callback throws to give up.
  struct Stop {};
  /// A value whose conversion calls the program.
  struct Lazy {
    std::function<std::string()> text;
    friend void emit_value(tfpp::ValueSink& sink, const Lazy& lazy) { sink.value(lazy.text()); }
  };

  static std::vector<std::pair<std::string, PlainBody>> written(const tfpp::Document& document) {
    std::vector<std::pair<std::string, PlainBody>> out;
    if (document.empty()) return out;
    boost::json::parse_options options;
    options.max_depth = 1000;
    const boost::json::value json = boost::json::parse(to_json(document), {}, options);
    for (const auto& [name, body] : json.at("resource").at("t").as_object())
      out.emplace_back(name, PlainBody()).second.read(body);
    return out;
  }

  tfpp::Document& document() { return root_.document(); }
  bool one_in(int count) { return random_.between(1, count) == 1; }
  std::string fresh() { return "v" + std::to_string(++counter_); }
  std::string any_of(const char* stem) { return stem + std::to_string(random_.between(0, 1)); }
  Entry* find(int id) {
    for (Entry& entry : entries_)
      if (entry.id == id) return &entry;
    return nullptr;
  }

  /// Runs `call`. If it throws, which needs a reason, `model` goes back to what it was.
  template <class Model, class Call>
  void attempt(Model& model, const Call& call) {
    const Model before = model;
    const std::set<std::string> moved = moved_;
    const auto undo = [&] {
      model = before;
      if (std::is_same_v<Model, std::vector<Entry>>) moved_ = moved;
    };
    bool may_conflict = false;
    try {
      call(may_conflict);
    } catch (const Stop&) {
      undo();
    } catch (const tfpp::Error& error) {
      BOOST_TEST_REQUIRE(may_conflict, error.what());
      ++conflicts_;
      undo();
    }
  }

  void call_back() {
    for (int calls = random_.between(0, 4); calls > 0 && calls_left_-- > 0; --calls) {
      if (open_.empty() || one_in(4)) {
        change_document();
      } else {
        std::function<void()>(one_in(3) ? random_.pick(open_) : open_.back())();
      }
    }
  }

  /// Plays a callback that gets `real`. Returns whether it made a call on it.
  template <class B>
  bool call_back(B& real, PlainBody& model) {
    bool is_touched = false;
    open_.emplace_back([&] {
      is_touched = true;
      change_body(real, model);
    });
    call_back();
    open_.pop_back();
    if (one_in(25)) throw Stop();
    return is_touched;
  }

  template <class B>
  void change_body(B& real, PlainBody& model) {
    observe_(real);
    const std::string name = any_of("a");
    const std::string other = any_of("a");
    const std::string value = fresh() + std::string(one_in(8) ? 700 : 0, 'x');
    switch (random_.between(0, 9)) {
      case 0:
        real.set(name, value);
        model.arguments[name] = value;
        return;
      case 1: {
        const tfpp::ValueReader old = real.get(other);
        if (!old) return;
        real.erase(other).set(name, old);
        const std::string moved = model.arguments.extract(other).mapped();
        model.arguments[name] = moved;
        return;
      }
      case 2:
        real.set(name, Lazy{[&] { return real.set(other, value).get(other).as_string() + "!"; }});
        model.arguments[other] = value;
        model.arguments[name] = value + "!";
        return;
      default:
        attempt(model, [&](bool& may_conflict) { change_nested(real, model, may_conflict); });
    }
  }

  template <class B>
  void change_nested(B& real, PlainBody& model, bool& may_conflict) {
    const std::string type = any_of("b");
    PlainBody added;
    const auto fill = [&](tfpp::Body& body) { call_back(body, added); };
    switch (random_.between(0, 8)) {
      case 0:
      case 1:
        real.block(type, fill);
        model.add(type, added, false);
        return;
      case 6: {
        tfpp::Body body{{"a0", added.arguments["a0"] = fresh()}};
        real.block(type, body);
        model.add(type, added, false);
        return try_late_change(body);
      }
      case 2: {
        tfpp::Dynamic generator(type);
        bool is_stopped = true;
        attempt(added, [&](bool&) {
          generator.for_each(tfpp::var("all")).content(fill);
          is_stopped = false;
        });
        if (is_stopped) return;
        real.dynamic(generator);
        model.add(type, added, true);
        return;
      }
      case 3:
        return add_part_of_itself(real, model, type);
      case 4:
        ++nested_changes_[{&model, type}];
        one_in(2) ? real.erase(type) : real.erase_blocks(type);
        std::erase_if(model.blocks, [&](const PlainBody& block) { return block.type == type; });
        return;
      case 5:
        BOOST_CHECK_THROW(real.block(type, tfpp::List{{{"a0", "x"}}, {{"no name", "x"}}}),
                          tfpp::Error);
        return;
      default:
        edit_nested(real, model, type, may_conflict);
    }
  }

  /// A call on what has been added cannot take effect, so it must throw and change nothing.
  template <class B>
  void try_late_change(B& added) {
    const std::function<void()> calls[] = {[&] { added.set("a0", "late"); },
                                           [&] { added.set_in("a2.key", "late"); },
                                           [&] { added.merge("a2", {{"key", "late"}}); },
                                           [&] { added.erase("a0"); },
                                           [&] { added.erase_blocks("b0"); },
                                           [&] { added.block("b0", [](tfpp::Body&) {}); },
                                           [&] { added.edit_blocks("b0", [](tfpp::Body&) {}); },
                                           [&] { added.comment("Late."); }};
    const B before = added;
    BOOST_CHECK_THROW(random_.pick(calls)(), tfpp::Error);
    BOOST_TEST_REQUIRE((added == before));
  }

  static void add_part_of_itself(tfpp::Body& real, PlainBody& model, const std::string& type) {
    if (model.text().size() > 2000) return;
    real.block(type, real);
    model.add(type, model, false);
  }
  static void add_part_of_itself(tfpp::Resource& real, PlainBody& model, const std::string& type) {
    const std::string filler(1500, 'y');
    model.add(type, {{{"a0", filler}, {"a1", std::string(real.label(1))}}}, false);
    real.block(type, {{"a0", filler}, {"a1", real.label(1)}});
  }

  /// Returns the nested block of `type` with this number, or null.
  static PlainBody* nested(PlainBody& model, const std::string& type, std::size_t number) {
    for (PlainBody& block : model.blocks)
      if (block.type == type && number-- == 0) return &block;
    return nullptr;
  }

  template <class B>
  void edit_nested(B& real, PlainBody& model, const std::string& type, bool& may_conflict) {
    PlainBody start = model;
    std::vector<PlainBody> edited;
    const int changes = ++nested_changes_[{&model, type}];
    real.edit_blocks(type, [&](tfpp::Body& body) {
      const PlainBody* const original = nested(start, type, edited.size());
      BOOST_TEST_REQUIRE(original != nullptr);
      call_back(body, edited.emplace_back(*original));
      may_conflict = nested_changes_[{&model, type}] != changes;
    });
    BOOST_TEST_REQUIRE(nested(start, type, edited.size()) == nullptr);
    for (std::size_t i = 0; i < edited.size(); ++i) {
      const std::string before = nested(start, type, i)->text();
      if (edited[i].text() == before) continue;
      PlainBody* const now = nested(model, type, i);
      BOOST_TEST_REQUIRE((now != nullptr && now->text() == before));
      edited[i].is_generated = now->is_generated;
      *now = edited[i];
    }
  }

  void change_document() {
    if (entries_.size() < 2 || one_in(5)) {
      const std::string name = fresh();
      tfpp::Resource block("t", name);
      root_.add(block);
      try_late_change(block);
      return entries_.push_back({counter_, name, {}});
    }
    const int id = random_.pick(entries_).id;
    const std::string address = "t." + find(id)->name;
    observe_(document().at(address));
    switch (random_.between(0, 9)) {
      case 0:
        if (one_in(2)) {
          document().erase(address);
        } else {
          tfpp::move_block(document(), address, other_);
          moved_.insert(find(id)->name + find(id)->body.text());
        }
        std::erase_if(entries_, [&](const Entry& entry) { return entry.id == id; });
        return;
      case 1:
        document().rename(address, "t." + (find(id)->name = fresh()), {.moved = false});
        ++find(id)->changes;
        return;
      case 2:
        return attempt(entries_, [&](bool& may_conflict) { erase_some(may_conflict); });
      case 3:
        return attempt(entries_, [&](bool& may_conflict) { edit_all(document(), may_conflict); });
      case 4:
        return attempt(entries_, [&](bool& may_conflict) { edit_all(root_, may_conflict); });
      default:
        attempt(entries_, [&](bool& may_conflict) {
          bool is_lost = false;
          document().edit<tfpp::Resource>(
              address, [&](tfpp::Resource& real) { is_lost = !edit(id, real, may_conflict); });
          BOOST_TEST_REQUIRE(!is_lost);
        });
    }
  }

  /// Plays the callback for one block. Returns false if its changes cannot all take effect.
  bool edit(int id, tfpp::Resource& real, bool& may_conflict) {
    const Entry before = *find(id);
    BOOST_TEST_REQUIRE(real.label(1) == before.name);
    PlainBody copy = before.body;
    const bool is_touched = call_back(real, copy);
    Entry* const now = find(id);
    may_conflict = is_touched && (now == nullptr || now->changes != before.changes);
    if (now != nullptr && is_touched) ++now->changes;
    if (copy.text() == before.body.text()) return true;
    if (now == nullptr || now->body.text() != before.body.text()) return false;
    now->body = copy;
    return true;
  }

  /// Removes and returns the first of the `waiting` blocks that still exists, or 0.
  int take_next(std::vector<Entry>& waiting) {
    std::erase_if(waiting, [&](const Entry& entry) { return find(entry.id) == nullptr; });
    if (waiting.empty()) return 0;
    const int id = waiting.front().id;
    waiting.erase(waiting.begin());
    return id;
  }

  template <class Holder>
  void edit_all(Holder& holder, bool& may_conflict) {
    std::vector<Entry> waiting = entries_;
    bool is_lost = false;
    holder.template for_each<tfpp::Resource>("t", [&](tfpp::Resource& real) {
      const int id = take_next(waiting);
      BOOST_TEST_REQUIRE((id != 0 && !is_lost));
      is_lost = !edit(id, real, may_conflict);
    });
    BOOST_TEST_REQUIRE((take_next(waiting) == 0 && !is_lost));
  }

  void erase_some(bool& may_conflict) {
    std::vector<Entry> waiting = entries_;
    std::vector<int> erased;
    std::map<int, std::string> chosen;
    document().erase_if([&](const tfpp::BlockView& block) {
      const int id = take_next(waiting);
      BOOST_TEST_REQUIRE((id != 0 && block.label(1) == find(id)->name));
      observe_(block);
      call_back();
      if (one_in(25)) throw Stop();
      may_conflict = !erased.empty();
      if (!one_in(5)) return false;
      erased.push_back(id);
      if (find(id) != nullptr) chosen[id] = find(id)->body.text();
      return true;
    });
    for (const auto& [id, text] : chosen)
      BOOST_TEST_REQUIRE((find(id) == nullptr || find(id)->body.text() == text));
    for (const int id : erased)
      std::erase_if(entries_, [&](const Entry& entry) { return entry.id == id; });
  }

  Random& random_;
  std::function<void(const tfpp::BlockView&)> observe_;
  tfpp::Root root_{"root"};
  std::vector<Entry> entries_{};
  tfpp::Document other_{};
  std::set<std::string> moved_{};
  /// For each callback in progress, a function that makes a call on its parameter.
  std::vector<std::function<void()>> open_{};
  /// How often a body's blocks of one type were edited or erased.
  std::map<std::pair<const PlainBody*, std::string>, int> nested_changes_{};
  int calls_left_ = 0;
  int counter_ = 0;
  int conflicts_ = 0;
};

}  // namespace tfpp_test
