// SPDX-License-Identifier: BSL-1.0
// What the tests of `tfpp init --from` share.
#pragma once

#include "command/sandbox.hpp"

#include <boost/test/unit_test.hpp>

#include <initializer_list>
#include <string>

namespace tfpp_command_test::conversion {

inline constexpr const char* resource = "resource \"terraform_data\" \"a\" {}\n";
inline constexpr const char* state = R"({"version": 4, "serial": 1, "lineage": "SECRET"})";
inline constexpr const char* promise = "then show no changes";

inline std::string call(const std::string& source) {
  return "module \"m\" {\n  source = \"" + source + "\"\n}\n";
}

/// Runs a script in which `convert` turns the folder `old` into the project `new`, and `commit`
/// makes `old` a repository with all its files.
inline tfpp_test::ProcessResult run(const tfpp_test::Files& files, const std::string& script) {
  return Sandbox(files).run(
      "export GIT_CONFIG_GLOBAL=/dev/null; "
      "convert() { tfpp init new --from old --program ./none \"$@\"; }; "
      "commit() { git init -q old && git -C old add -A && "
      "git -C old -c user.name=a -c user.email=a@example.com commit -qm a; }; " +
      script);
}

/// Expects that the output has all of `parts`, and none of `absent`.
inline void expect(const tfpp_test::ProcessResult& result, std::initializer_list<const char*> parts,
                   std::initializer_list<const char*> absent = {}) {
  const std::string all = result.out + result.err;
  for (const char* part : parts) BOOST_TEST(has(all, part), part << " in " << all);
  for (const char* part : absent) BOOST_TEST(!has(all, part), "no " << part << " in " << all);
}

}  // namespace tfpp_command_test::conversion
