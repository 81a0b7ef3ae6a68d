// SPDX-License-Identifier: BSL-1.0
#include "support/preconditions.hpp"
#include <tfpp/impl/document/tape/tape.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

namespace tape_tape_tests {

using namespace tfpp::detail;
using tfpp::Error;

std::string bytes_of(const Tape& tape) { return {tape.bytes_at(0), tape.size()}; }

void append_text(Tape& tape, std::string_view text) { tape.append(text.data(), text.size()); }

Node text_node(std::string_view text) {
  return {Tag::text, 0, 0, static_cast<std::uint32_t>(text.size())};
}

BOOST_AUTO_TEST_SUITE(tape_tape)

BOOST_AUTO_TEST_CASE(keeps_its_bytes_while_it_grows) {
  Tape tape;
  BOOST_TEST(tape.empty());
  std::string expected;
  for (int i = 0; i < 2000; ++i) {
    const std::string piece = std::to_string(i) + ',';
    append_text(tape, piece);
    expected += piece;
  }
  BOOST_TEST(bytes_of(tape) == expected);
  tape.truncate(3);
  BOOST_TEST(bytes_of(tape) == "0,1");
}

BOOST_AUTO_TEST_CASE(copies_and_moves) {
  Tape a;
  append_text(a, "text");
  Tape b = a;
  append_text(b, "!");
  BOOST_TEST(bytes_of(a) == "text");
  BOOST_TEST(bytes_of(b) == "text!");
  a = std::move(b);
  BOOST_TEST(bytes_of(a) == "text!");
  const Tape none;
  a = none;
  BOOST_TEST(a.empty());
  append_text(a, "again");
  BOOST_TEST(bytes_of(a) == "again");
}

BOOST_AUTO_TEST_CASE(appends_its_own_bytes) {
  Tape tape;
  append_text(tape, "0123456789");
  for (int i = 0; i < 10; ++i) tape.append(tape.bytes_at(0), tape.size());
  BOOST_TEST(tape.size() == 10240U);
  for (std::size_t i = 0; i < tape.size(); ++i) {
    if (tape.bytes_at(0)[i] != static_cast<char>('0' + i % 10)) BOOST_ERROR("byte " << i);
  }
}

BOOST_AUTO_TEST_CASE(appends_its_own_strings) {
  // This happens when a block's label is used as the value of one of its arguments.
  for (std::size_t before = 0; before < 300; ++before) {
    Tape tape;
    tape.append(text_node("a label"), "a label");
    append_text(tape, std::string(before, '.'));
    const std::string_view label = text_of(tape.bytes_at(0));
    const std::size_t at = tape.size();
    tape.append_scanned(text_node(label), label);
    BOOST_TEST(text_of(tape.bytes_at(at)) == "a label");
  }
}

BOOST_AUTO_TEST_CASE(replaces_in_place) {
  const auto replaced = [](std::size_t offset, std::size_t removed, std::string_view added) {
    Tape tape;
    append_text(tape, "0123456789");
    tape.replace(offset, removed, added.data(), added.size());
    return bytes_of(tape);
  };
  BOOST_TEST(replaced(2, 3, "abc") == "01abc56789");
  BOOST_TEST(replaced(2, 3, "") == "0156789");
  BOOST_TEST(replaced(2, 0, "abc") == "01abc23456789");
  BOOST_TEST(replaced(0, 10, "x") == "x");
  BOOST_TEST(replaced(10, 0, "x") == "0123456789x");
  BOOST_TEST(replaced(5, 1, std::string(1000, 'x')) == "01234" + std::string(1000, 'x') + "6789");
}

BOOST_AUTO_TEST_CASE(stores_strings_inline_or_as_pointers) {
  Tape tape;
  static constexpr std::string_view elsewhere = "elsewhere";
  tape.append(text_node("here"), "here");
  const std::size_t second = tape.size();
  tape.append_static({Tag::text, NameFlag::is_static, 0, 9}, elsewhere.data());
  BOOST_TEST(text_of(tape.bytes_at(0)) == "here");
  BOOST_TEST(text_of(tape.bytes_at(second)) == elsewhere);
  BOOST_TEST((after_value(tape.bytes_at(0)) == tape.bytes_at(second)));
  BOOST_TEST((after_value(tape.bytes_at(second)) == tape.bytes_at(tape.size())));
}

BOOST_AUTO_TEST_CASE(detects_needed_escapes_when_appending) {
  Tape tape;
  const auto flags_of = [&](std::string_view text) {
    const std::size_t at = tape.size();
    tape.append_scanned(text_node(text), text);
    return static_cast<int>(read_node(tape.bytes_at(at)).flags);
  };
  BOOST_TEST(flags_of("plain") == 0);
  BOOST_TEST(flags_of("\"") == tfpp::detail::text::json_escape);
  BOOST_TEST(flags_of("${") == tfpp::detail::text::template_escape);
  const std::size_t at = tape.size();
  tape.append_scanned<tfpp::detail::text::json_escape>(text_node("${\n"), "${\n");
  BOOST_TEST(static_cast<int>(read_node(tape.bytes_at(at)).flags) ==
             tfpp::detail::text::json_escape);
  const std::size_t size = tape.size();
  BOOST_CHECK_THROW(flags_of("\xFF"), Error);
  BOOST_TEST(tape.size() == size);
}

BOOST_AUTO_TEST_CASE(rejects_sizes_that_overflow_the_header) {
  BOOST_TEST(node_size(0xFFFFFFFFU) == 0xFFFFFFFFU);
  BOOST_CHECK_THROW(static_cast<void>(node_size(std::size_t{0x100000000U})), Error);
}

BOOST_AUTO_TEST_CASE(a_tape_that_outlives_the_cache_of_its_thread_is_freed,
                     *tfpp_test::needs_posix("the cache of buffers")) {
  bool is_cached_in_time = false;
  bool is_cached_late = true;
  std::thread([&] {
    const auto is_cached = [] {
      Tape().start_block();
      const SpareBuffers::Buffer buffer = SpareBuffers::of_thread().blocks.take();
      TapeBuffer::release(TapeBuffer::of(buffer.data));
      return buffer.data != nullptr;
    };
    // Constructed before the cache is first used, so destroyed after it is closed.
    static thread_local const struct Late {
      bool (*probe)();
      bool* result;
      ~Late() { *result = probe(); }
    } late{is_cached, &is_cached_late};
    is_cached_in_time = is_cached();
  }).join();
  BOOST_TEST(is_cached_in_time);
  BOOST_TEST(!is_cached_late);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace tape_tape_tests
