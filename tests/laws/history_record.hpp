// SPDX-License-Identifier: BSL-1.0
// What histories.test.cpp remembers about a history: its versions, its log and its faults.
#pragma once

#include "history_addresses.hpp"
#include "history_program.hpp"
#include "support/scratch_directory.hpp"

#include <cstddef>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <vector>

namespace laws_histories_tests {

/// How often each thing happened, in all histories.
using Tally = std::map<std::string, std::size_t>;

using Names = std::set<std::string>;

/// Returns the name of the module instance in `app/o3-o7`, which is `app/o3`.
inline std::string call_of(const std::string& name) { return name.substr(0, name.find('-')); }

/// Names an object for an answer that holds only while the object is at `address`.
inline std::string name_at(const std::string& name, const Address& address) {
  return name + " at " + address.text();
}

/// A commit, with what the user accepted in its save.
struct Version {
  Program program{};
  Objects objects{};
  std::vector<std::size_t> parents{};
  /// The numbers of this version and of all that it descends from.
  std::set<std::size_t> lineage{};
  tfpp_test::Files files{};
  Names accepted{};  ///< the objects that Terraform may destroy
  /// The blocks whose move may be blocked. That includes the instances that another branch adds.
  std::set<Address> blocked{};
  Names released{};  ///< the objects that Terraform may forget
};

struct Record {
  Tally& tally;
  std::vector<Version> versions{};
  std::string log{};
  std::string faults{};

  /// Logs a heading, and indents `details` below it.
  void note(const std::string& heading, const std::string& details = "") {
    if (!heading.empty()) log += heading + '\n';
    std::istringstream lines(details);
    for (std::string line; std::getline(lines, line);) log += "    " + line + '\n';
  }

  void fail(const std::string& fault) {
    faults += fault + '\n';
    note("FAULT: " + fault);
  }

  [[nodiscard]] bool descends(std::size_t version, std::size_t ancestor) const {
    return versions[version].lineage.contains(ancestor);
  }
};

}  // namespace laws_histories_tests
