// SPDX-License-Identifier: BSL-1.0
// Include this only in the file that holds a test program's main().
#pragma once

#include <boost/test/framework.hpp>
#include <boost/test/results_collector.hpp>
#include <boost/test/tree/observer.hpp>
#include <boost/test/tree/test_case_counter.hpp>
#include <boost/test/tree/traverse.hpp>

#include <algorithm>
#include <cstddef>
#include <iostream>
#include <string_view>
#include <vector>

namespace tfpp_test {

/// Prints each skipped case with its reason, and the program's totals. Boost.Test mentions neither
/// at its default log level. scripts/checks/counted_ctest.py reads these lines.
class CaseReport : public boost::unit_test::test_observer {
 public:
  CaseReport() { boost::unit_test::framework::register_observer(*this); }
  CaseReport(const CaseReport&) = delete;
  CaseReport& operator=(const CaseReport&) = delete;
  ~CaseReport() override { boost::unit_test::framework::deregister_observer(*this); }

  void test_unit_start(const boost::unit_test::test_unit& unit) override {
    if (unit.p_type == boost::unit_test::TUT_CASE) started_.push_back(unit.p_id);
  }

  void test_unit_skipped(const boost::unit_test::test_unit& unit,
                         boost::unit_test::const_string reason) override {
    constexpr std::string_view prefix = "precondition failed: ";
    std::string_view why(reason.begin(), reason.size());
    // `--run_test` disables the cases that it does not select.
    if (why == "disabled") return;
    if (why.starts_with(prefix)) why.remove_prefix(prefix.size());
    boost::unit_test::test_case_counter cases;
    boost::unit_test::traverse_test_tree(unit, cases);
    skipped_ += cases.p_count;
    std::cout << "skipped " << cases.p_count << " in " << unit.full_name() << ": " << why << '\n';
  }

  void test_finish() override {
    const auto passed = static_cast<std::size_t>(std::ranges::count_if(started_, [](auto id) {
      return boost::unit_test::results_collector.results(id).passed();
    }));
    std::cout << "\ncases: " << passed << " passed, " << started_.size() - passed << " failed, "
              << skipped_ << " skipped\n"
              << std::flush;
  }

 private:
  std::vector<boost::unit_test::test_unit_id> started_{};
  std::size_t skipped_ = 0;
};

inline CaseReport case_report;

}  // namespace tfpp_test
