// SPDX-License-Identifier: BSL-1.0
#include <tfpp/access.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/ostream.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <optional>
#include <ostream>
#include <sstream>
#include <string>
#include <utility>

namespace ostream_tests {

using namespace tfpp;

template <class T>
std::string printed(const T& value) {
  std::ostringstream text;
  std::ostream& stream = text;
  stream << value;
  return text.str();
}

namespace with_plain_operator {
std::ostream& operator<<(std::ostream& stream, const BlockView& view) {
  return stream << view.address();
}
std::string logged(const BlockView& view) {
  std::ostringstream log;
  log << view;
  return log.str();
}
}  // namespace with_plain_operator

namespace with_template {
template <class Stream>
Stream& operator<<(Stream& stream, const BlockView& view) {
  stream.write(view.address().data(), std::ssize(view.address()));
  return stream;
}
void log(std::ostream& stream, const BlockView& view) { stream << view; }
}  // namespace with_template

namespace with_wrappers {
struct Quoted {
  Quoted(BlockView block) : view(std::move(block)) {}  // NOLINT(google-explicit-constructor)
  BlockView view;
};
std::ostream& operator<<(std::ostream& stream, const std::optional<BlockView>& found) {
  if (!found) return stream << "none";
  return stream << *found;
}
std::ostream& operator<<(std::ostream& stream, const Quoted& quoted) {
  return stream << '`' << quoted.view << '`';
}
std::string logged(const BlockView& view) {
  std::ostringstream log;
  log << view << std::optional(view) << Quoted(view) << std::optional<BlockView>();
  return log.str();
}
}  // namespace with_wrappers

namespace with_both {
using with_plain_operator::operator<<;
using with_wrappers::operator<<;
std::string logged(const BlockView& view) {
  std::ostringstream log;
  log << view << std::optional<BlockView>();
  return log.str();
}
}  // namespace with_both

/// A stream that does not derive from `std::ostream`.
struct Recorder {
  std::string text{};
  void write(const char* data, std::ptrdiff_t size) { text.append(data, data + size); }
};

BOOST_AUTO_TEST_SUITE(ostream_header)

BOOST_AUTO_TEST_CASE(prints_expressions_as_templates_and_values_in_native_syntax) {
  BOOST_TEST(printed(var("a") + 1) == "${var.a + 1}");
  BOOST_TEST(printed(var<types::number>("a") + 1) == "${var.a + 1}");
  BOOST_TEST(printed(tmpl("web-{}", var("env"))) == "web-${var.env}");
  BOOST_TEST(printed(Value(List{1, {{"b", nullptr}}})) == "[1, { b = null }]");
  BOOST_TEST(printed(List{"a", true}) == R"(["a", true])");
  BOOST_TEST(printed(Object{{"a b", 1}}) == R"({ "a b" = 1 })");
  BOOST_TEST(printed(Literal("x")) == R"("x")");
  BOOST_TEST(printed(Type(types::string)) == "string");
}

BOOST_AUTO_TEST_CASE(prints_documents_and_blocks_as_json) {
  BOOST_TEST(printed(Document()) == "{}\n");
  BOOST_TEST(printed(Variable("x").default_(1)) == "{\n  \"x\": {\n    \"default\": 1\n  }\n}");
  BOOST_TEST(printed(Resource("a", "b").set("k", var("x"))) ==
             "{\n  \"a\": {\n    \"b\": {\n      \"k\": \"${var.x}\"\n    }\n  }\n}");
  BOOST_TEST(printed(Body{{"k", 1}}) == "{\n  \"k\": 1\n}");
  BOOST_TEST(printed(Body()) == "{}");
  BOOST_TEST(printed(Lifecycle().prevent_destroy(true)) == "{\n  \"prevent_destroy\": true\n}");
  BOOST_TEST(printed(Module("m").source("./m")) ==
             "{\n  \"m\": {\n    \"source\": \"./m\"\n  }\n}");
}

BOOST_AUTO_TEST_CASE(prints_views_of_documents) {
  BOOST_TEST(printed(ValueKind::list) == "a list");
  BOOST_TEST(printed(ValueKind::null) == "null");
  BOOST_TEST(printed(FileKind::test) == "a test file");
  BOOST_TEST(printed(Address{AddressKind::variable, "", "env"}) == "var.env");
  BOOST_TEST(printed(BlockReference{"aws_instance.web", "tags.Name", "var.env", {}}) ==
             "aws_instance.web, tags.Name: var.env");
  BOOST_TEST(printed(BlockReference{"aws_instance.web", "", "var.env", {}}) ==
             "aws_instance.web: var.env");
}

BOOST_AUTO_TEST_CASE(lets_test_frameworks_print_operands) {
  BOOST_TEST(Value(1) == Value(1));
  BOOST_TEST(Document() == Document());
  BOOST_TEST(Resource("a", "b") == Resource("a", "b"));
  BOOST_TEST(Body({{"a", 1}}) != Body());
  BOOST_TEST(Value(1).kind() == ValueKind::number);
  BOOST_TEST(Document().kind() == FileKind::configuration);
}

BOOST_AUTO_TEST_CASE(the_programs_own_operator_prints_a_view) {
  const Document doc = Document().add(Resource("t", "db").set("password", "hunter2"));
  BOOST_TEST(with_plain_operator::logged(doc.at("t.db")) == "t.db");
  std::ostringstream log;
  with_template::log(log, doc.at("t.db"));
  BOOST_TEST(log.str() == "t.db");
}

BOOST_AUTO_TEST_CASE(the_programs_operator_for_a_wrapper_can_print_the_view_in_it) {
  const Document doc = Document().add(Resource("t", "db").set("size", 1));
  const std::string block = printed(doc.at("t.db"));
  BOOST_TEST(with_wrappers::logged(doc.at("t.db")) == block + block + '`' + block + "`none");
  BOOST_TEST(with_both::logged(doc.at("t.db")) == "t.dbnone");
}

BOOST_AUTO_TEST_CASE(prints_a_view_to_any_stream) {
  const Document doc = Document().add(Resource("t", "a").set("size", 1));
  std::ostringstream standard;
  standard << doc.at("t.a") << BlockView();
  Recorder other;
  other << doc.at("t.a") << BlockView();
  BOOST_TEST(standard.str() == printed(doc.at("t.a").copy<Resource>()) + "no block");
  BOOST_TEST(other.text == standard.str());
  BOOST_TEST((std::ostringstream() << BlockView()).str() == "no block");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace ostream_tests
