// SPDX-License-Identifier: BSL-1.0
// Law R1: every call returns or throws `Error`, also for input with slips in it, and for the result
// of any other call. Each input runs in a process of its own, so that the test survives a signal.
#include "isolated.hpp"
#include "operations.hpp"
#include "public_calls.hpp"
#include "support/sample.hpp"
#include "support/sanitized.hpp"

#include <boost/test/unit_test.hpp>
#include <unistd.h>

#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <filesystem>
#include <functional>
#include <set>
#include <stdexcept>
#include <string>

namespace law_of_returning_tests {

using namespace tfpp;
using tfpp_test::Log;
using tfpp_test::OperationState;
using tfpp_test::Outcome;
using tfpp_test::PlainItem;
using tfpp_test::Random;
using tfpp_test::returns;
using tfpp_test::run_isolated;
namespace operations = tfpp_test::operations;

/// Makes a module with slips and values for it, and passes them through a chain of operations.
void run_chain(std::uint32_t input, const Log& log) {
  Random random(input);
  tfpp_test::RandomSlips slips(random);
  PlainItem module = slips.valid_module();
  tfpp_test::SampleSchemas schemas;
  schemas.add(module);
  OperationState state{.random = random, .schemas = schemas.schemas()};
  const PlainItem valid = module;
  slips.make_slips(module);
  const PlainItem values = slips.values_for(module);
  log(native_text(module) + "with the values\n" + native_text(values, "  "));
  for (const PlainItem& value : values.items)
    returns([&] { state.values.set(value.name, tfpp_test::value_of(value.text)); });

  state.document = *load(native_text(valid), {.name = "main.tf"});
  log("build or load");
  if (random.flip() || !returns([&] { state.replace(built_document(module)); }))
    operations::load_text(state, native_text(module), "main.tf");
  for (int step = 0; step < 10; ++step) {
    // The values fit best before other operations have changed the variables.
    const bool renders = step == 0 && state.one_in(3);
    const operations::Operation& operation =
        renders ? operations::table[0] : random.pick(operations::table);
    const std::string name = operation.name;
    log(name + " starts");
    log(name + (returns([&] { operation.run(state); }) ? " returned" : " threw"));
  }
}

/// Returns the functions of the public headers that take a document, values or a plan, or are a
/// member of one.
std::set<std::string> public_calls(const std::filesystem::path& headers) {
  const std::set<std::string> types{"Document",    "Loaded",      "LoadedDirectory",
                                    "ModuleFiles", "Plan",        "Project",
                                    "Subject",     "TestedPlans", "VariableValues"};
  std::set<std::string> calls;
  for (std::filesystem::recursive_directory_iterator file(headers), end; file != end; ++file) {
    if (file->path().filename() == "impl") file.disable_recursion_pending();
    if (file->path().extension() == ".hpp")
      calls.merge(tfpp_test::PublicCalls::of(tfpp_test::read_file(file->path()), types));
  }
  return calls;
}

BOOST_AUTO_TEST_SUITE(law_of_returning)

BOOST_AUTO_TEST_CASE(every_call_returns_or_throws_error, *tfpp_test::random_test()) {
  const std::uint32_t seed = tfpp_test::test_seed();
  // Reading the samples here saves each child from doing so.
  BOOST_REQUIRE(!tfpp_test::sample_schemas().providers().empty());
  const std::size_t count =
      tfpp_test::sampled(2000) * tfpp_test::test_rounds() / tfpp_test::sanitized;
  std::set<std::string> never_returned;
  for (const operations::Operation& operation : operations::table)
    never_returned.insert(operation.name);
  for (std::uint32_t input = 0; input < count; ++input) {
    const Outcome outcome = run_isolated([&](const Log& log) { run_chain(input, log); });
    BOOST_TEST(outcome.failure.empty(), "seed " << seed << ", input " << input << ":\n"
                                                << outcome.log << outcome.failure);
    std::erase_if(never_returned, [&](const std::string& name) {
      return outcome.log.contains("\n" + name + " returned");
    });
  }
  // An operation that always throws tests little. The sample of a sanitized build may miss one.
  if (tfpp_test::sanitized != 1) return;
  for (const std::string& name : never_returned) BOOST_ERROR(name << " never returned");
}

BOOST_AUTO_TEST_CASE(the_judge_notices_signals_hangs_and_foreign_exceptions) {
  const auto failure_of = [](const std::function<void()>& call, unsigned seconds = 120) {
    return run_isolated([&](const Log&) { returns(call); }, seconds).failure;
  };
  BOOST_TEST(failure_of([] { std::raise(SIGSEGV); }) == std::string(strsignal(SIGSEGV)));
  BOOST_TEST(failure_of([] { pause(); }, 1) == "a hang");
  BOOST_TEST(failure_of([] { throw std::out_of_range("index"); }) == "exit status 1");
  BOOST_TEST(failure_of([] { throw Error("refused"); }) == "");
}

BOOST_AUTO_TEST_CASE(the_samples_are_valid_and_fit_their_schemas) {
  for (const auto& [name, module] : tfpp_test::sample_modules()) {
    const Diagnostics found =
        check(built_document(module), {.schemas = &tfpp_test::sample_schemas()});
    BOOST_TEST(found.empty(), name << ": " << found);
  }
}

BOOST_AUTO_TEST_CASE(the_table_has_every_public_call) {
  const std::set<std::string> left_out{
      // These run Terraform.
      "accepted_by_terraform", "apply_in_order", "plans_in_terraform", "track", "working_directory",
      // Other names for calls in the table: `write_chunks`, and `save` after parsing `argv`.
      "save_as_command", "write_pieces",
      // These only return a member.
      "diagnostics", "directory", "document", "problem", "visit"};
  const std::filesystem::path tests = TFPP_TESTS;
  const std::string table = tfpp_test::read_file(tests / "laws/operations.hpp") +
                            tfpp_test::read_file(tests / "laws/operation_state.hpp");
  const std::set<std::string> calls = public_calls(tests / "../include/tfpp");
  BOOST_TEST(calls.contains("render_template"));
  BOOST_TEST(calls.contains("erase_if"));
  for (const std::string& name : calls) {
    bool is_called = left_out.contains(name);
    for (const char* const before : {" ", "(", ".", "::"})
      for (const char* const after : {"(", "<"})
        is_called = is_called || table.contains(before + name + after);
    BOOST_TEST(is_called, "laws/operations.hpp does not call " << name);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_returning_tests
