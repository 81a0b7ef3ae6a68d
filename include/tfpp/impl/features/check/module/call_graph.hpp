// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Which local modules call which. The calls may form cycles. A module is named by its directory,
/// which must be spelled the same way everywhere.
class CallGraph {
 public:
  using Modules = std::set<std::string>;
  /// Reads a module, and returns those that it calls.
  using Reader = FunctionRef<Modules(const std::string&)>;

  void add_call(const std::string& caller, const std::string& called) {
    calls_[caller].insert(called);
    callers_[called].insert(caller);
  }

  /// Adds a module and all that it calls at any depth. Each is read once.
  void add_from(const std::string& start, Reader read) {
    for (std::vector<std::string> pending{start}; !pending.empty();) {
      const std::string caller = std::move(pending.back());
      pending.pop_back();
      if (!read_.insert(caller).second) continue;
      for (const std::string& called : read(caller)) {
        add_call(caller, called);
        pending.push_back(called);
      }
    }
  }

  [[nodiscard]] bool is_called(const std::string& module) const {
    return callers_.contains(module);
  }
  /// Returns the modules that one calls directly.
  [[nodiscard]] Modules calls_of(const std::string& module) const {
    return calls_.contains(module) ? calls_.at(module) : Modules();
  }
  /// Returns `modules`, and those that they call at any depth.
  [[nodiscard]] Modules with_called(Modules modules) const {
    return reached(calls_, std::move(modules));
  }
  /// Returns `modules`, and those that call them at any depth.
  [[nodiscard]] Modules with_callers(Modules modules) const {
    return reached(callers_, std::move(modules));
  }

 private:
  using Edges = std::map<std::string, Modules>;

  static Modules reached(const Edges& edges, Modules modules) {
    for (std::vector<std::string> pending(modules.begin(), modules.end()); !pending.empty();) {
      const auto found = edges.find(pending.back());
      pending.pop_back();
      if (found == edges.end()) continue;
      for (const std::string& next : found->second)
        if (modules.insert(next).second) pending.push_back(next);
    }
    return modules;
  }

  Edges calls_{};
  Edges callers_{};
  Modules read_{};
};

}  // namespace tfpp::detail
