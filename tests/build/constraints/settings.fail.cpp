// SPDX-License-Identifier: BSL-1.0
// Reading a settings file without structs.hpp is a compile error that names the header.
#include <tfpp/load.hpp>

struct Settings {
  int port = 80;
};

#ifdef CASE_load_value
// expect-first-error: include <tfpp/structs.hpp> to
Settings f() { return tfpp::load_value("a.json").as<Settings>(); }
#elif defined(CASE_load_file)
// expect-first-error: include <tfpp/structs.hpp> to
Settings f() { return tfpp::load_file("a.json").as<Settings>(); }
#endif
