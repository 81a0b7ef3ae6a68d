// SPDX-License-Identifier: BSL-1.0
// Law B9: an address or a pattern names the same objects in every call. The judge is a table of
// calls against kinds of addresses, which holds for a built document, its JSON, its HCL and a
// directory.
#include "support/policies.hpp"
#include "support/scratch_directory.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <array>
#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace law_of_addresses_tests {

using namespace tfpp;
using namespace tfpp::testing;
using namespace tfpp_test;

/// An address, and a block that would have it.
struct Kind {
  std::string address;
  std::string type;
  std::function<Document()> block;
};

constexpr std::size_t kind_count = 9;

std::array<Kind, kind_count> kinds() {
  const auto resource = [](const char* address, const char* type, const char* name) {
    return Kind{address, "resource", [=] { return Document().add(Resource(type, name)); }};
  };
  return {{
      resource("aws_s3_bucket.logs", "aws_s3_bucket", "logs"),  // present
      resource("google_disk.data", "google_disk", "data"),      // absent
      resource("aws_s3_bukcet.logs", "aws_s3_bukcet", "logs"),  // misspelled
      resource("logs", "logs", "x"),                            // a name without its type
      {"local.a", "local", [] { return Document().add(Locals({{"a", 5}})); }},  // one of two
      {"terraform", "terraform",                                                // repeated
       [] { return Document().add(Terraform().required_version("< 3")); }},
      {"provider.aws", "provider", [] { return Document().add(Provider("aws")); }},  // has an alias
      resource("aws_sqs_queue.inner", "aws_sqs_queue", "inner"),                     // in a module
      resource("module.m.aws_sqs_queue.inner", "aws_sqs_queue", "inner"),
  }};
}

Document first_file() {
  return Document().add(Terraform().required_version(">= 1.5"), Variable("env"),
                        Provider("aws").set("region", var("env")),
                        Provider("aws").alias("west").set("profile", "west"),
                        Locals({{"a", var("env")}, {"b", 2}}),
                        Resource("aws_s3_bucket", "logs").set("bucket", local("a")));
}

Document second_file() {
  return Document().add(Terraform().backend("local", {{"path", "a.tfstate"}}),
                        Resource("aws_s3_bucket", "site").set("acl", "private"),
                        Module("m").source("./m"),
                        Output("o").value(resource("aws_s3_bucket", "logs").attr("id")));
}

Document called_module() {
  return Document().add(Variable("env").default_("a"),
                        Resource("aws_sqs_queue", "inner").set("name", var("env")),
                        Output("o").value(resource("aws_sqs_queue", "inner").attr("id")));
}

/// Lists the names of the items of a block.
std::string items_of(const BlockView& block) {
  std::string out = block.address() + ':';
  for (const ArgumentView& one : block.arguments()) out.append(" ").append(one.name);
  for (const BlockView& one : block.blocks()) out.append(" ").append(one.type());
  return out;
}

std::multiset<std::string> objects_of(const Document& doc) {
  std::multiset<std::string> out;
  for (const BlockView& block : doc.blocks())
    if (block.type() != "locals") out.insert(block.address());
  for (const ArgumentView& one : doc.locals()) out.insert("local." + std::string(one.name));
  return out;
}

/// Lists the objects that a change has removed and added.
std::string changes_of(const Document& doc, const std::function<void(Document&)>& change) {
  Document changed = doc;
  change(changed);
  std::multiset<std::string> added = objects_of(changed);
  std::string out;
  for (const std::string& one : objects_of(doc)) {
    if (!added.extract(one)) out += " -" + one;
  }
  for (const std::string& one : added) out += " +" + one;
  if (out.empty()) return changed == doc ? "unchanged" : "replaced";
  return out.substr(1);
}

/// A call gets a document to read or to copy, and the subject for predicates.
using Call = std::function<std::string(const Document&, const Subject&, const Kind&)>;

/// A cell has the result, or `!` and a part of the error. If a directory gives another result
/// because it has the called module, that follows a `|`.
struct Row {
  const char* name;
  Call call;
  std::array<std::string_view, kind_count> cells;
};

template <class F>
Call reading(F read) {
  return [=](const Document& doc, const Subject&, const Kind& kind) -> std::string {
    return read(doc, kind);
  };
}

template <class F>
Call changing(F change) {
  return [=](const Document& doc, const Subject&, const Kind& kind) {
    return changes_of(doc, [&](Document& copy) { change(copy, kind); });
  };
}

template <class F>
Call judging(F predicate) {
  return [=](const Document&, const Subject& subject, const Kind& kind) {
    return result_of(predicate(subject, kind));
  };
}

Selector selector_of(const Kind& kind) {
  if (kind.type == "local") return locals(kind.address);
  return blocks(kind.type, kind.type == "terraform" ? "*" : kind.address);
}

constexpr std::string_view missing = "!there is no";
constexpr std::string_view suggests = "!did you mean aws_s3_bucket.logs?";
constexpr std::string_view too_long = "!is not a block address";

std::vector<Row> reads() {
  const auto found = [](const Document& doc, const Kind& kind) {
    const BlockView block = doc.find(kind.address);
    return block ? items_of(block) : "absent";
  };
  const auto listed = [](const Document& doc, const Kind& kind) {
    std::string out = "[";
    for (const BlockView& one : kind.type == "provider"    ? doc.providers(kind.address)
                                : kind.type == "terraform" ? doc.blocks(kind.address)
                                                           : doc.resources(kind.address))
      out += (out.size() == 1 ? "" : " ") + one.address();
    return out + ']';
  };
  return {
      {"at",
       reading(
           [](const Document& doc, const Kind& kind) { return items_of(doc.at(kind.address)); }),
       {"aws_s3_bucket.logs: bucket", missing, suggests, missing, "local.a: a",
        "terraform: required_version backend", "provider.aws: region", missing, too_long}},
      {"find",
       reading(found),
       {"aws_s3_bucket.logs: bucket", "absent", "absent", "absent", "local.a: a",
        "terraform: required_version backend", "provider.aws: region", "absent", too_long}},
      {"resources, providers or blocks",
       reading(listed),
       {"[aws_s3_bucket.logs]", "[]", "[]", "[]", "[]", "[terraform terraform]", "[provider.aws]",
        "[]", "!has a module path"}},
  };
}

std::vector<Row> edits() {
  const auto edited = [](Document doc, const Kind& kind) {
    std::string seen;
    doc.edit<Block>(kind.address, [&](Block& block) { seen = items_of(block); });
    return seen;
  };
  const auto visited = [](Document doc, const Kind& kind) {
    std::string seen = "[";
    const auto note = [&](auto& block) { seen += BlockView(block).address(); };
    kind.type == "provider" ? doc.for_each<Provider>(kind.address, note)
                            : doc.for_each<Resource>(kind.address, note);
    return seen + ']';
  };
  const auto rename = [](Document& doc, const Kind& kind) {
    doc.rename(kind.address, kind.address + '2', {.moved = false});
  };
  const auto move_away = [](Document& doc, const Kind& kind) {
    Document other;
    move_block(doc, kind.address, other);
    BOOST_TEST(other.size() == (kind.type == "terraform" ? 2U : 1U));
  };
  const std::array<std::string_view, kind_count> removed{
      "-aws_s3_bucket.logs",   missing,         suggests, missing, "-local.a",
      "-terraform -terraform", "-provider.aws", missing,  too_long};
  return {
      {"edit",
       reading(edited),
       {"aws_s3_bucket.logs: bucket", missing, suggests, missing, "locals: a b",
        "terraform: required_version backend", "provider.aws: region", missing, too_long}},
      {"for_each",
       reading(visited),
       {"[aws_s3_bucket.logs]", "[]", "!write aws_s3_bucket,", "!write \"aws_s3_bucket.logs\"",
        "[]", "[]", "[provider.aws]", "[]", "!has a module path"}},
      {"erase", changing([](Document& doc, const Kind& kind) { doc.erase(kind.address); }),
       removed},
      {"move_block", changing(move_away), removed},
      {"add_or_replace",
       changing([](Document& doc, const Kind& kind) {
         doc.add_or_replace(kind.block().blocks()[0].copy<Block>());
       }),
       {"replaced", "+google_disk.data", "+aws_s3_bukcet.logs", "+logs.x", "replaced", "replaced",
        "replaced", "+aws_sqs_queue.inner", "+aws_sqs_queue.inner"}},
      {"rename",
       changing(rename),
       {"-aws_s3_bucket.logs +aws_s3_bucket.logs2", missing, suggests, missing,
        "-local.a +local.a2", "!have no name", "!only the alias", missing, too_long}},
  };
}

std::vector<Row> predicates() {
  constexpr std::string_view open = "cannot tell";
  const auto is_one = [](const Subject& subject, const Kind& kind) {
    return count_is(subject, selector_of(kind), 1);
  };
  const auto is_own = [](const Subject& subject, const Kind& kind) {
    return has(subject, selector_of(kind).without_modules());
  };
  const auto lacks_profile = [](const Subject& subject, const Kind& kind) {
    return all(subject, selector_of(kind), without(kind.type == "provider" ? "profile" : "acl"));
  };
  return {
      {"has",
       judging([](const Subject& in, const Kind& kind) { return has(in, selector_of(kind)); }),
       {"passes", "cannot tell|fails", open, open, "passes", "passes", "passes",
        "cannot tell|passes", open}},
      {"none",
       judging([](const Subject& in, const Kind& kind) { return none(in, selector_of(kind)); }),
       {"fails", "cannot tell|passes", open, open, "fails", "fails", "fails", "cannot tell|fails",
        open}},
      {"all",
       judging(lacks_profile),
       {"passes", "cannot tell|fails", "cannot tell|fails", "cannot tell|fails", open, open,
        "passes", "cannot tell|passes", open}},
      {"count_is",
       judging(is_one),
       {"passes", "cannot tell|fails", "cannot tell|fails", "cannot tell|fails", "passes", "fails",
        "passes", "cannot tell|passes", open}},
      {"has without modules",
       judging(is_own),
       {"passes", "fails", open, open, "passes", "passes", "passes", "fails", open}},
      {"the source of references",
       judging([](const Subject& in, const Kind& kind) {
         return references(in, kind.address, "var.env");
       }),
       {"passes", open, open, open, "passes", "fails", "passes", "cannot tell|passes", open}},
      {"the target of references",
       judging([](const Subject& in, const Kind& kind) {
         return references(in, "output.*", kind.address);
       }),
       {"passes", open, open, open, "fails", open, "fails", "cannot tell|passes",
        "fails|cannot tell"}},
  };
}

void expect_cell(const Row& row, std::size_t column, const Document& doc, const Subject& subject,
                 bool has_module) {
  std::string_view expected = row.cells.at(column);
  BOOST_TEST_REQUIRE(!expected.empty());
  if (const std::size_t bar = expected.find('|'); bar != std::string_view::npos)
    expected = has_module ? expected.substr(bar + 1) : expected.substr(0, bar);
  const Kind kind = kinds().at(column);
  std::string found;
  try {
    found = row.call(doc, subject, kind);
  } catch (const Error& error) {
    found = std::string("!") + error.what();
  }
  const bool holds = expected.starts_with('!')
                         ? found.starts_with('!') && found.contains(expected.substr(1))
                         : found == expected;
  BOOST_TEST(holds, row.name << " of " << kind.address << ": " << found << ", not " << expected);
}

void expect_table(const Document& doc, const Subject& subject, bool has_module = false) {
  for (const std::vector<Row>& rows : {reads(), edits(), predicates()})
    for (const Row& row : rows)
      for (std::size_t column = 0; column < kind_count; ++column)
        expect_cell(row, column, doc, subject, has_module);
}

BOOST_AUTO_TEST_SUITE(law_of_addresses)

BOOST_AUTO_TEST_CASE(holds_for_a_built_document) {
  const Document doc = first_file().add(second_file());
  expect_table(doc, doc);
}

BOOST_AUTO_TEST_CASE(holds_for_json) {
  const Document doc = load(to_json(first_file().add(second_file()))).value();
  expect_table(doc, doc);
}

BOOST_AUTO_TEST_CASE(holds_for_hcl) {
  const Document doc = load(to_hcl(first_file().add(second_file())), {.name = "main.tf"}).value();
  expect_table(doc, doc);
}

BOOST_AUTO_TEST_CASE(holds_for_a_directory) {
  const ScratchDirectory folder;
  folder.write({{"a.tf", to_hcl(first_file())},
                {"b.tf.json", to_json(second_file())},
                {"m/main.tf", to_hcl(called_module())}});
  const LoadedDirectory directory = load_directory(folder.path());
  expect_table(*directory, directory, /*has_module=*/true);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_addresses_tests
