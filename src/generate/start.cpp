// SPDX-License-Identifier: BSL-1.0
#include "start.hpp"

#ifdef _WIN32

#include <tfpp/impl/base/system.hpp>

#include <fcntl.h>
#include <io.h>

#include <clocale>
#include <iostream>
#include <string>
#include <vector>

// The macros of <windows.h> would reach the other files of a unity build.
extern "C" {
TFPP_WIN32(int) GetConsoleMode(void*, unsigned long*);
TFPP_WIN32(unsigned) GetConsoleOutputCP();
TFPP_WIN32(int) SetConsoleMode(void*, unsigned long);
TFPP_WIN32(int) SetConsoleOutputCP(unsigned);
}

// `_isatty` would also accept NUL.
bool tfpp_generate::is_terminal(int descriptor) {
  constexpr unsigned long escape_sequences = 4;
  void* const handle = reinterpret_cast<void*>(::_get_osfhandle(descriptor));
  unsigned long mode = 0;
  return GetConsoleMode(handle, &mode) != 0 && SetConsoleMode(handle, mode | escape_sequences) != 0;
}

int wmain(int argc, wchar_t** wide_arguments) {
  namespace system = tfpp::detail::system;
  // Microsoft's std::filesystem::path then converts strings as UTF-8.
  std::setlocale(LC_CTYPE, ".UTF-8");
  for (const int descriptor : {0, 1, 2}) static_cast<void>(::_setmode(descriptor, _O_BINARY));
  std::vector<std::string> arguments;
  for (int i = 0; i < argc; ++i) arguments.push_back(system::narrow(wide_arguments[i]));
  std::vector<char*> argv;
  for (std::string& argument : arguments) argv.push_back(argument.data());
  argv.push_back(nullptr);

  // The console outlives the program, so it gets its code page back.
  const unsigned code_page = GetConsoleOutputCP();
  SetConsoleOutputCP(system::utf8_code_page);
  const int status = tfpp_generate::run_main(argc, argv.data());
  std::cout.flush();
  SetConsoleOutputCP(code_page);
  return status;
}

#else

#include <unistd.h>

bool tfpp_generate::is_terminal(int descriptor) { return ::isatty(descriptor) != 0; }

int main(int argc, char** argv) { return tfpp_generate::run_main(argc, argv); }

#endif
