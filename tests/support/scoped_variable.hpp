// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdlib>
#include <optional>
#include <string>
#include <utility>

namespace tfpp_test {

/// Sets an environment variable for the lifetime of the object.
class ScopedVariable {
 public:
  ScopedVariable(std::string name, const std::string& value) : name_(std::move(name)) {
    const char* before = std::getenv(name_.c_str());
    if (before != nullptr) before_ = before;
    set(value.c_str());
  }
  ~ScopedVariable() { set(before_ ? before_->c_str() : nullptr); }
  ScopedVariable(const ScopedVariable&) = delete;
  ScopedVariable& operator=(const ScopedVariable&) = delete;

 private:
  /// Null removes the variable.
  void set(const char* value) const {
#ifdef _WIN32
    ::_putenv_s(name_.c_str(), value == nullptr ? "" : value);
#else
    value == nullptr ? ::unsetenv(name_.c_str()) : ::setenv(name_.c_str(), value, 1);
#endif
  }

  std::string name_;
  std::optional<std::string> before_{};
};

}  // namespace tfpp_test
