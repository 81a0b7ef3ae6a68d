// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/document/tape/piece_encoder.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tape_piece_encoder_tests {

using namespace tfpp::detail;
using tfpp::Error;
using tfpp::ExprView;
using tfpp::detail::text::KeyText;

BOOST_AUTO_TEST_SUITE(tape_piece_encoder)

BOOST_AUTO_TEST_CASE(stores_literal_keys_as_pointers) {
  Tape tape;
  PieceEncoder pieces(tape, EncodeMode::any);
  pieces.key(KeyText::from_literal("literal"));
  const std::size_t second = tape.size();
  pieces.key(KeyText::from_text("copied"));
  BOOST_TEST((read_node(tape.bytes_at(0)).flags & NameFlag::is_static) != 0);
  BOOST_TEST((read_node(tape.bytes_at(second)).flags & NameFlag::is_static) == 0);
  BOOST_TEST(text_of(tape.bytes_at(0)) == "literal");
  BOOST_TEST(text_of(tape.bytes_at(second)) == "copied");
}

BOOST_AUTO_TEST_CASE(markers_matter_in_plain_text_only) {
  const auto flags_of = [](EncodeMode mode, const auto& append) {
    Tape tape;
    PieceEncoder pieces(tape, mode);
    append(pieces);
    return static_cast<int>(read_node(tape.bytes_at(0)).flags);
  };
  const auto text = [](PieceEncoder& pieces) { pieces.text("${a}", false); };
  const auto live_text = [](PieceEncoder& pieces) { pieces.text("${a}\n", true); };
  const auto expression = [](PieceEncoder& pieces) {
    pieces.expression(ExprView{.text = "${a}", .is_template = true});
  };
  BOOST_TEST(flags_of(EncodeMode::any, text) == tfpp::detail::text::template_escape);
  BOOST_TEST(flags_of(EncodeMode::raw, text) == ValueFlag::verbatim);
  BOOST_TEST(flags_of(EncodeMode::any, live_text) ==
             (int{ValueFlag::verbatim} | int{tfpp::detail::text::json_escape}));
  BOOST_TEST(flags_of(EncodeMode::any, expression) == ExpressionFlag::is_template);
  BOOST_CHECK_THROW(flags_of(EncodeMode::literal, expression), Error);
}

/// Returns whether `KeyCheck` rejects `count` numbered keys followed by the given last key.
bool rejects(int count, std::string_view last) {
  Tape tape;
  PieceEncoder pieces(tape, EncodeMode::any);
  KeyCheck check(0);
  const auto add = [&](std::string_view key) {
    const std::size_t at = tape.size();
    pieces.text(key, false);
    check.add(tape, at, tfpp::detail::text::hash(key));
    pieces.null();
  };
  try {
    for (int i = 0; i < count; ++i) add(std::to_string(i));
    add(last);
    check.finish(tape);
    return false;
  } catch (const Error&) {
    return true;
  }
}

BOOST_AUTO_TEST_CASE(rejects_duplicate_keys) {
  for (const int count : {1, 2, 10, 31, 32, 33, 200}) {
    BOOST_TEST(rejects(count, "0"));
    BOOST_TEST(rejects(count, std::to_string(count - 1)));
    BOOST_TEST(!rejects(count, std::to_string(count)));
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace tape_piece_encoder_tests
