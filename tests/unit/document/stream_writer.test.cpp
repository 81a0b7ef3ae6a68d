// SPDX-License-Identifier: BSL-1.0
#include "support/preconditions.hpp"
#include "support/written.hpp"
#include <tfpp/stream_writer.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/json/parse.hpp>
#include <boost/test/unit_test.hpp>
#ifndef _WIN32
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
#endif

#include <cstddef>
#include <stdexcept>
#include <string>

namespace stream_writer_tests {

using namespace tfpp;
using namespace tfpp_test;

template <class... Blocks>
std::string streamed(const WriteOptions& options, const Blocks&... blocks) {
  std::string text;
  StreamWriter out([&](const char* data, std::size_t size) { text.append(data, size); }, options);
  (out.add(blocks), ...);
  out.finish();
  return text;
}

/// Checks that streaming the blocks produces the same bytes as writing them in a document.
template <class... Blocks>
void check_same(const Blocks&... blocks) {
  Document document;
  document.add(blocks...);
  for (const Layout layout : {Layout::pretty, Layout::compact}) {
    for (const Order order : {Order::insertion, Order::canonical}) {
      const WriteOptions options{.layout = layout, .order = order};
      BOOST_TEST(streamed(options, blocks...) == to_json(document, options));
    }
  }
}

BOOST_AUTO_TEST_SUITE(stream_writer)

BOOST_AUTO_TEST_CASE(matches_to_json_for_grouped_blocks) {
  BOOST_TEST(streamed({}) == "{}\n");
  BOOST_TEST(streamed({.layout = Layout::compact}) == "{}");
  check_same(Output("o").value(1));
  check_same(
      Resource("a", "x").comment("why").set("n", 1).block("b", {{"m", 1}}).block("b", {{"m", 2}}),
      Resource("a", "y"), Resource("b", "x"), Data("a", "x"), Output("o").value("${t}"),
      Output("p").value(var("x")), Variable("v"), Module("m").source("./m"),
      Check("c").assert_(true, "x"), Ephemeral("a", "x"));
  check_same(Provider("a"), Provider("a").alias("x"), Locals({{"a", 1}}), Locals({{"b", 1}}),
             Moved("a.x", "a.y"), Moved("a.y", "a.z"), Terraform().required_version("> 1"),
             Terraform());
  check_same(Resource("a", "x").provisioner(Provisioner("local-exec").set("command", "c")));
}

BOOST_AUTO_TEST_CASE(keeps_plain_and_generated_blocks_in_order) {
  const Resource mixed = Resource("t", "a")
                             .block("s", {{"n", 1}})
                             .dynamic(Dynamic("s").for_each(List{1}).content({}))
                             .block("s", {{"n", 2}});
  check_same(mixed);
  check_same(Output("o").value(1), mixed, Resource("t", "b"));
}

BOOST_AUTO_TEST_CASE(writes_an_array_only_if_a_block_repeats) {
  check_same(Locals({{"a", 1}}), Terraform(), Provider("p").set("x", 1), Provider("q"),
             Import("a.b").id("i"));
  check_same(Output("o").value(1), Provider("p"), Provider("q"), Provider("q").alias("x"),
             Moved("a.b", "a.c"));
  check_same(Provider("p"), Provider("p").alias("x"), Provider("p").alias("y"), Locals());
  check_same(Block("gizmo", {}), Block("gizmo", {}), Block("gadget", {"x", "y"}),
             Block("gadget", {"x", "z"}), Block("gadget", {"x", "z"}));
}

BOOST_AUTO_TEST_CASE(rejects_reopening_a_group) {
  std::string text;
  StreamWriter out([&](const char* data, std::size_t size) { text.append(data, size); });
  out.add(Resource("a", "x")).add(Resource("b", "x"));
  const Resource again("a", "y");
  BOOST_TEST(rejects([&]() -> auto& { return out.add(again); },
                     {"resource \"a\" \"y\"", "group \"a\"", "already closed"}));
  StreamWriter other([&](const char*, std::size_t) {});
  other.add(Output("o").value(1)).add(Variable("v"));
  BOOST_TEST(rejects([&]() -> auto& { return other.add(Output("p")); },
                     {"output \"p\"", "group \"output\"", "already closed"}));
  StreamWriter third([&](const char*, std::size_t) {});
  third.add(Locals()).add(Variable("v"));
  BOOST_TEST(rejects([&]() -> auto& { return third.add(Locals()); }, {"locals", "already closed"}));
}

BOOST_AUTO_TEST_CASE(rejects_duplicate_names) {
  StreamWriter out([](const char*, std::size_t) {});
  for (int i = 0; i < 1000; ++i) out.add(Resource("a", "n" + std::to_string(i)));
  BOOST_TEST(rejects([&]() -> auto& { return out.add(Resource("a", "n7")); },
                     {"resource \"a\" \"n7\"", this_file(), "already written"}));
  StreamWriter outputs([](const char*, std::size_t) {});
  outputs.add(Resource("a", "x")).add(Resource("b", "x")).add(Output("x").value(1));
  BOOST_TEST(rejects([&]() -> auto& { return outputs.add(Output("x").value(2)); },
                     {"output \"x\"", "already written"}));
}

BOOST_AUTO_TEST_CASE(rejects_blocks_of_one_type_with_different_label_counts) {
  const auto check = [](const Block& one, const Block& two) {
    StreamWriter out([](const char*, std::size_t) {});
    out.add(one);
    BOOST_TEST(rejects([&]() -> auto& { return out.add(two); }, {"g", this_file(), "labels"}));
  };
  check(Block("g", {}), Block("g", {"x"}));
  check(Block("g", {"x"}), Block("g", {}));
  check(Block("g", {"x"}), Block("g", {"x", "y"}));
  check(Block("g", {"x", "y"}), Block("g", {"x"}));
}

BOOST_AUTO_TEST_CASE(rejects_the_same_blocks_as_to_json) {
  StreamWriter out([](const char*, std::size_t) {});
  BOOST_TEST(rejects([&]() -> auto& { return out.add(Module("m").source("./${x}")); },
                     {"module \"m\"", this_file(), "source", "target"}));
  BOOST_TEST(streamed({.layout = Layout::compact, .target = Target{}},
                      Module("m").source("./${x}")) == R"({"module":{"m":{"source":"./$${x}"}}})");
}

// Incomplete output must not be closed so that it looks like a valid document.
BOOST_AUTO_TEST_CASE(writes_nothing_after_an_exception) {
  std::string text;
  StreamWriter out([&](const char* data, std::size_t size) { text.append(data, size); });
  out.add(Output("o").value(std::string(1'000'000, 'x')));
  BOOST_CHECK_THROW(out.add(Module("m").set("x", 1).source("./${x}")), Error);
  const std::string before = text;
  BOOST_CHECK_THROW(out.add(Resource("a", "y")), Error);
  BOOST_CHECK_THROW(out.finish(), Error);
  BOOST_TEST((text == before));
}

BOOST_AUTO_TEST_CASE(propagates_exceptions_from_the_callback) {
  StreamWriter out([](const char*, std::size_t) { throw std::runtime_error("full"); });
  const auto fill = [&] {
    for (int i = 0; i < 100'000; ++i) out.add(Output("o" + std::to_string(i)).value(i));
  };
  BOOST_CHECK_THROW(fill(), std::runtime_error);
}

#ifndef _WIN32  // Needs `fork`.

#if defined(__has_feature)
constexpr bool is_sanitized = __has_feature(address_sanitizer);
#else
constexpr bool is_sanitized = false;
#endif

/// Returns by how many KiB `f` raises peak memory usage after `warm_up` has run.
template <class WarmUp, class F>
long growth_of_peak(const WarmUp& warm_up, const F& f) {
  // Measure in a child process, because other tests have already raised this process's peak.
  int channel[2];
  BOOST_REQUIRE(::pipe(channel) == 0);
  const ::pid_t child = ::fork();
  BOOST_REQUIRE(child >= 0);
  const auto peak = [] {
    ::rusage usage{};
    ::getrusage(RUSAGE_SELF, &usage);
    return usage.ru_maxrss;
  };
  if (child == 0) {
    warm_up();
    const long before = peak();
    f();
    const long growth = peak() - before;
    ::_exit(::write(channel[1], &growth, sizeof growth) == sizeof growth ? 0 : 1);
  }
  long growth = -1;
  const bool is_read = ::read(channel[0], &growth, sizeof growth) == sizeof growth;
  ::close(channel[0]);
  ::close(channel[1]);
  int status = 0;
  ::waitpid(child, &status, 0);
  BOOST_REQUIRE(is_read);
  return growth;
}

// Sanitizers delay the reuse of freed memory.
BOOST_AUTO_TEST_CASE(does_not_keep_written_blocks_in_memory,
                     *tfpp_test::run_if(!is_sanitized, false, "sanitizers distort memory usage")) {
  std::string last;
  StreamWriter out([&](const char* data, std::size_t size) { last.assign(data, size); });
  const auto add = [&](int first, int end) {
    for (int i = first; i < end; ++i)
      out.add(Resource("t", "r" + std::to_string(i))
                  .set("text", std::string(100, 'x'))
                  .block("b", {{"n", i}}));
  };
  BOOST_TEST(growth_of_peak([&] { add(0, 1'000); }, [&] { add(1'000, 100'000); }) <= 4096);
  // Verify that the measurement detects retained memory.
  Document held;
  BOOST_TEST(growth_of_peak(
                 [] {},
                 [&] {
                   for (int i = 0; i < 100'000; ++i)
                     held.add(
                         Resource("t", "r" + std::to_string(i)).set("text", std::string(100, 'x')));
                 }) > 4096);
}

#endif

BOOST_AUTO_TEST_SUITE_END()

}  // namespace stream_writer_tests
