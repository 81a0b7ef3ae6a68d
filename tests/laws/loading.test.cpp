// SPDX-License-Identifier: BSL-1.0
// The law of loading: a loaded document behaves like the built one. The judge compares bytes.
#include "block_ways.hpp"
#include "support/random_values.hpp"
#include "support/sample.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace law_of_loading_tests {

using namespace tfpp;
using tfpp_test::Random;
using tfpp_test::Way;

/// Makes documents and edits from few names and values, so that edits meet earlier items. For JSON,
/// it leaves out what that syntax cannot record: the places of comments other than above an item.
class RandomEdits {
 public:
  RandomEdits(std::uint32_t seed, Syntax syntax)
      : random_(seed), is_native_(syntax == Syntax::native) {}

  Document document() {
    Document doc;
    if (chance(2)) doc.comment(text());
    doc.add(Locals().set("first", commented(2)), Resource("terraform_data", "a"),
            Module("m").source("./m"), Output("o").value(local("first")));
    Resource group("aws_security_group", "g");
    for (const char* type : nested_types) add_blocks(group, type);
    doc.add(group);
    for (int i = 0; i < 14; ++i) edit(doc);
    return doc;
  }

  void edit(Document& doc) {
    const int kind = random_.between(0, 12);
    if (kind == 0) {
      doc.erase_comments("note").comment(text());
    } else if (kind == 1) {
      doc.local("first") ? doc.rename("local.first", "local.second")
                         : doc.rename("local.second", "local.first");
    } else if (kind < 6) {
      doc.edit<Resource>("aws_security_group.g", [&](Resource& group) { edit_nested(group); });
    } else if (kind < 10) {
      doc.edit<Module>("module.m", [&](Module& call) { edit_body(call); });
    } else {
      doc.edit<Resource>("terraform_data.a", [&](Resource& data) { edit_body(data); });
    }
  }

 private:
  /// An attribute of the table, and ordinary blocks: a single one, and several.
  static constexpr std::array<const char*, 3> nested_types{"ingress", "timeouts", "disk"};

  void add_blocks(Resource& group, const std::string& type) {
    const bool is_in_table = type == "ingress";
    boost::json::value data = boost::json::object{{"port", 0}, {"name", "first"}};
    if (type != "timeouts") data = boost::json::array{data, {{"port", 1}, {"name", "second"}}};
    // Without schemas, native syntax has an argument for other data.
    const Way way = is_native_ && !is_in_table ? Way::block : tfpp_test::random_way(random_);
    if (is_in_table && chance(2)) group.set(type, List{});
    tfpp_test::add_by(way, group, type, data);
    if (type != "timeouts" && chance(4))
      group.dynamic(Dynamic(type).for_each(var("x")).content({{"port", 2}}));
  }

  void edit_nested(Resource& group) {
    const std::string type = nested_types.at(random_.between<std::size_t>(0, 2));
    const std::size_t count = group.static_blocks(type).size();
    const int kind = random_.between(0, 9);
    const std::string first = type == "timeouts" && chance(2) ? type : type + "[0]";
    if (kind < 6) {
      group.edit_blocks(type, [&](Body& body) { edit_body(body); });
    } else if (kind < 9) {
      group.set_in(first + (chance(2) ? ".port" : ".other"), random_.between(0, 3));
    } else if (count > 1) {
      group.set_in(first, std::optional<int>());
    }
  }

  bool chance(int one_in) { return random_.between(1, one_in) == 1; }
  std::string one_of(const std::array<const char*, 4>& texts) {
    return texts.at(random_.between<std::size_t>(0, 3));
  }
  std::string text() { return one_of({"note", "note: ${x}", "## why", "two\nlines"}); }

  Value value(int depth) {
    const int kind = random_.between(0, depth == 0 ? 2 : 6);
    if (kind == 0) return Value(random_.between(0, 3));
    if (kind == 1) return Value(one_of({"a", "b", "${c}", "line\n"}));
    if (kind == 2) return Value(var("x") + 1);
    List list;
    Object object;
    for (int i = random_.between(0, 4); i > 0; --i) {
      const Value part = commented(depth - 1);
      list.add(part);
      object.set(one_of({"k", "kk", "a.b", "x: y"}), part);
    }
    if (is_native_ && chance(5)) list.comment_here(text());
    return kind < 5 ? Value(list) : Value(object);
  }

  Value commented(int depth) {
    Value plain = value(depth);
    if (!chance(3)) return plain;
    return is_native_ && chance(2) ? Value(comment_next_to(text(), plain))
                                   : Value(comment_above(text(), plain));
  }

  template <class B>
  void edit_body(B& body) {
    const std::string name = one_of({"a", "b", "c", "long_name"});
    const ValueReader old = body.get(name);
    const int kind = random_.between(0, 9);
    if (kind == 0) {
      body.erase(name);
    } else if (kind == 1) {
      body.comment(text());
    } else if (kind == 2) {
      body.erase_comments(chance(2) ? name + ":" : "");
    } else if (kind == 3 && old) {
      body.comment_above(text(), old.is_list() && !old.empty() ? name + "[0]" : name);
    } else if (kind == 4 && old.is_list() && !old.empty()) {
      const std::string path =
          name + "[" + std::to_string(random_.between<std::size_t>(0, old.size() - 1)) + "]";
      // Copying the first element makes two elements equal.
      chance(2) ? body.set_in(path, old[0].to_value()) : body.set_in(path, std::optional<int>());
    } else if (kind == 4 && old.is_object()) {
      body.set_in(name + (chance(2) ? ".k" : ".kk"), std::optional<int>());
    } else if (kind < 7 && old.is_list()) {
      List others;
      for (std::size_t i = old.size(); i-- != 0;)
        if (!chance(4)) others.add(old[i]);
      body.set(name, others);
    } else if (kind < 7 && old.is_object()) {
      body.set_in(name + ".k", commented(1));
    } else {
      body.set(name, commented(2));
    }
  }

  Random random_;
  bool is_native_;
};

void check_law(Syntax syntax) {
  const auto text_of = [&](const Document& doc, const WriteOptions& options = {}) {
    return syntax == Syntax::native ? to_hcl(doc, options) : to_json(doc, options);
  };
  const auto loaded_from = [&](const std::string& text) {
    const Loaded loaded = load(text, {.syntax = syntax});
    BOOST_TEST_REQUIRE(!loaded.diagnostics().has_errors(), text);
    return *loaded;
  };
  for (std::uint32_t seed = 0; seed < tfpp_test::sampled(1600); ++seed) {
    RandomEdits edits(seed, syntax);
    Document built = edits.document();
    const std::string before = text_of(built);
    BOOST_TEST_INFO_SCOPE("seed " << seed << ", from\n" << before);
    BOOST_TEST_REQUIRE(rewrite(before, built, {.syntax = syntax}) == before);
    Document loaded = loaded_from(before);
    RandomEdits same_edits = edits;
    for (int i = 0; i < 4; ++i) {
      edits.edit(built);
      same_edits.edit(loaded);
    }
    BOOST_TEST_REQUIRE(text_of(loaded) == text_of(built));
    const WriteOptions sorted{.order = Order::sorted};
    for (const std::string& kept : {text_of(loaded, {.layout = Layout::as_loaded}),
                                    rewrite(before, built, {.syntax = syntax})}) {
      BOOST_TEST_REQUIRE((loaded_from(kept) == built), kept << "is not\n" << text_of(built));
      BOOST_TEST_REQUIRE(rewrite(kept, built, {.syntax = syntax}) == kept);
    }
    // Sorting treats a block and an object differently, and JSON does not say which it has.
    if (syntax == Syntax::json) {
      for (Document* const doc : {&built, &loaded})
        doc->edit<Resource>("aws_security_group.g", [](Resource& group) {
          group.erase_blocks("timeouts").erase_blocks("disk");
        });
    }
    BOOST_TEST_REQUIRE(text_of(loaded, sorted) == text_of(built, sorted));
  }
}

BOOST_AUTO_TEST_SUITE(law_of_loading, *boost::unit_test::label("random"))

BOOST_AUTO_TEST_CASE(edits_give_the_same_json) { check_law(Syntax::json); }
BOOST_AUTO_TEST_CASE(edits_give_the_same_native_syntax) { check_law(Syntax::native); }

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_loading_tests
