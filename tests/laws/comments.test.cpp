// SPDX-License-Identifier: BSL-1.0
// Law B5 for edits that name their item: no other comment moves or disappears. The judge applies
// the same edits to a plain tree, and writes that tree by hand.
#include "support/hostile_text.hpp"
#include "support/sample.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace law_of_comments_tests {

using namespace tfpp;
using tfpp_test::Random;

/// A number, a list or an object. Numbers are 0 or 1, so many siblings are equal.
struct Item {
  enum class Kind : std::uint8_t { number, list, object };
  Kind kind = Kind::number;
  int number = 0;
  std::string key{};
  std::string comment{};
  std::vector<Item> parts{};
};

class RandomTree {
 public:
  /// @param comments_above JSON loads every comment as one above its item
  RandomTree(std::uint32_t seed, bool comments_above)
      : random_(seed), comments_above_(comments_above), root_(new_item(2, "limits")) {}

  /// Changes or removes one part, in the tree and in `block`.
  void edit(Resource& block) {
    Item* parent = &root_;
    std::string path = root_.key;
    while (true) {
      const auto index = random_.between<std::size_t>(0, parent->parts.size() - 1);
      Item& item = parent->parts[index];
      path += item.key.empty() ? "[" + std::to_string(index) + "]" : "." + item.key;
      if (item.kind != Item::Kind::number && random_.between(0, 3) != 0) {
        parent = &item;
        continue;
      }
      if (parent->parts.size() > 1 && random_.between(0, 2) == 0) {
        parent->parts.erase(parent->parts.begin() + static_cast<std::ptrdiff_t>(index));
        block.set_in(path, std::optional<int>());
      } else if (item.kind == Item::Kind::number) {
        item.number = random_.between(0, 2);
        block.set_in(path, item.number);
      }
      return;
    }
  }

  [[nodiscard]] std::string text() const {
    return format_hcl("resource \"x_y\" \"a\" {\n" + text_of(root_, "") + "}\n").text;
  }

 private:
  Item new_item(int depth, const std::string& key) {
    Item item{.number = random_.between(0, 1), .key = key};
    if (random_.between(0, 3) != 0) item.comment = "note " + std::to_string(++comments_);
    if (depth == 0 || (depth == 1 && random_.flip())) return item;
    item.kind = random_.flip() ? Item::Kind::list : Item::Kind::object;
    for (int i = random_.between(2, 4); i > 0; --i) {
      const std::string name = item.kind == Item::Kind::list ? "" : "k" + std::to_string(i);
      item.parts.push_back(new_item(depth - 1, name));
    }
    return item;
  }

  [[nodiscard]] std::string text_of(const Item& item, const std::string& comma) const {
    const bool is_list = item.kind == Item::Kind::list;
    std::string out = item.key.empty() ? "" : item.key + " = ";
    if (item.kind == Item::Kind::number) {
      out += std::to_string(item.number);
    } else {
      out += is_list ? "[\n" : "{\n";
      for (const Item& part : item.parts) out += text_of(part, is_list ? "," : "");
      out += is_list ? "]" : "}";
    }
    if (item.comment.empty()) return out + comma + "\n";
    if (comments_above_) return "// " + item.comment + "\n" + out + comma + "\n";
    return out + comma + " // " + item.comment + "\n";
  }

  Random random_;
  bool comments_above_;
  int comments_ = 0;
  Item root_;
};

Document from_hcl(const std::string& text) { return load(text, {.name = "main.tf"}).value(); }

/// Drops the layout, because a short list without comments may be written on one line.
std::string words_of(std::string text) {
  std::erase_if(text, [](char c) { return c == ' ' || c == '\n' || c == ','; });
  return text;
}

/// After several edits of equal elements, a changed element can look like a moved comment. That
/// comment is then written anew, with `#`.
std::string with_one_marker(std::string text) {
  for (std::size_t at = 0; (at = text.find("//", at)) != std::string::npos;)
    text.replace(at, 2, "#");
  return text;
}

void check_set_in(Syntax syntax) {
  const bool is_json = syntax == Syntax::json;
  for (std::uint32_t seed = 0; seed < tfpp_test::sampled(1600); ++seed) {
    RandomTree tree(seed, is_json || seed % 2 == 0);
    const std::string before = tree.text();
    Document doc = is_json ? load(to_json(from_hcl(before))).value() : from_hcl(before);
    const std::uint32_t edits = 1 + seed % 3;
    doc.edit<Resource>("x_y.a", [&](Resource& block) {
      for (std::uint32_t i = 0; i < edits; ++i) tree.edit(block);
    });
    BOOST_TEST_INFO_SCOPE("seed " << seed << ", from\n" << before << "to\n" << tree.text());
    BOOST_TEST_REQUIRE(diff(from_hcl(tree.text()), doc) == no_changes);
    if (is_json) {
      BOOST_TEST_REQUIRE(diff(*load(to_json(doc, {.layout = Layout::as_loaded})), doc) ==
                         no_changes);
    } else {
      const std::string result = to_hcl(doc, {.layout = Layout::as_loaded});
      BOOST_TEST_REQUIRE(diff(from_hcl(result), doc) == no_changes);
      const std::string words = words_of(result);
      const std::string expected = words_of(tree.text());
      BOOST_TEST_REQUIRE(with_one_marker(words) == with_one_marker(expected), result);
      if (edits == 1) BOOST_TEST_REQUIRE(words == expected, result);
    }
  }
}

/// An argument or a nested block, with the comment that stands alone above it.
struct Line {
  std::string heading{};
  std::string item{};
  bool has_blank_line_above = false;
};

std::string text_of(const std::vector<Line>& lines, bool is_in_block) {
  std::string out;
  for (const Line& line : lines) {
    if (line.has_blank_line_above && !out.empty()) out += '\n';
    if (!line.heading.empty()) out += "# " + line.heading + "\n\n";
    if (!line.item.empty()) out += line.item + '\n';
  }
  return format_hcl(is_in_block ? "resource \"x_y\" \"a\" {\n" + out + "}\n" : out).text;
}

std::vector<Line> random_lines(Random& random, bool is_in_block) {
  std::vector<Line> lines;
  for (int i = random.between(2, 5); i > 0; --i) {
    const std::string name = "n" + std::to_string(i);
    Line line{.item = "variable \"" + name + "\" {}", .has_blank_line_above = random.flip()};
    if (is_in_block) line.item = name + (random.flip() ? " = 1" : " {}");
    if (random.flip()) line.heading = "About " + name;
    lines.push_back(line);
  }
  return lines;
}

BOOST_AUTO_TEST_SUITE(law_of_comments, *tfpp_test::random_test())

BOOST_AUTO_TEST_CASE(set_in_keeps_other_comments_in_hcl) { check_set_in(Syntax::native); }
BOOST_AUTO_TEST_CASE(set_in_keeps_other_comments_in_json) { check_set_in(Syntax::json); }

BOOST_AUTO_TEST_CASE(a_reworded_comment_above_a_removed_item_still_stands_alone) {
  for (std::uint32_t seed = 0; seed < tfpp_test::sampled(1600); ++seed) {
    Random random(seed);
    const bool is_in_block = random.flip();
    std::vector<Line> lines = random_lines(random, is_in_block);
    const std::string before = text_of(lines, is_in_block);
    for (Line& line : lines) {
      if (!line.heading.empty() && random.flip()) line.heading += ", reworded";
      if (&line != &lines.back() && random.flip()) line.item.clear();
    }
    const Document expected = from_hcl(text_of(lines, is_in_block));
    const std::string result = rewrite(before, expected, {.name = "main.tf"});
    BOOST_TEST_INFO_SCOPE("seed " << seed << ", from\n" << before << "to\n" << result);
    BOOST_TEST_REQUIRE(diff(from_hcl(result), expected) == no_changes);
    for (const Line& line : lines) {
      if (line.heading.empty()) continue;
      BOOST_TEST_REQUIRE(result.find(line.heading + "\n\n") != std::string::npos, line.heading);
    }
    BOOST_TEST_REQUIRE(result.find("\n\n\n") == std::string::npos);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_comments_tests
