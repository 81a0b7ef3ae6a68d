// SPDX-License-Identifier: BSL-1.0
// Compiled, but never run, by tfppPrebuilt.cmake. The string in the object lists what a program and
// a library must have in common.
#include <version>

#if __has_include(<boost/version.hpp>)
#include <boost/version.hpp>
#endif

#define TFPP_TEXT(value) #value
#define TFPP_SETTING(macro) "|" #macro "=" TFPP_TEXT(macro)

#ifdef __has_feature
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer) || \
    __has_feature(memory_sanitizer)
#define TFPP_SANITIZER 1
#endif
#endif

// A macro that is not defined stands for itself.
// clang-format off
extern const char tfpp_abi[] = "tfpp-abi"
    TFPP_SETTING(__GNUC__) TFPP_SETTING(__clang_major__) TFPP_SETTING(__GXX_ABI_VERSION)
    TFPP_SETTING(_GLIBCXX_RELEASE) TFPP_SETTING(_GLIBCXX_USE_CXX11_ABI) TFPP_SETTING(_GLIBCXX_DEBUG)
    TFPP_SETTING(_LIBCPP_VERSION) TFPP_SETTING(_LIBCPP_ABI_VERSION)
    TFPP_SETTING(__GLIBC_MINOR__) TFPP_SETTING(_FILE_OFFSET_BITS) TFPP_SETTING(_TIME_BITS)
    TFPP_SETTING(__SIZEOF_POINTER__) TFPP_SETTING(__SIZEOF_LONG_DOUBLE__)
    TFPP_SETTING(__SIZEOF_WCHAR_T__) TFPP_SETTING(__CHAR_UNSIGNED__)
    TFPP_SETTING(__cpp_rtti)
    TFPP_SETTING(__SANITIZE_ADDRESS__) TFPP_SETTING(__SANITIZE_THREAD__) TFPP_SETTING(TFPP_SANITIZER)
    TFPP_SETTING(BOOST_VERSION);
// clang-format on

// These change with flags such as -fshort-enums and -fpack-struct, which define no macro.
enum Enumeration { enumerator };
struct Padded {
  char first;
  void* second;
};
static_assert(sizeof(Enumeration) == sizeof(int) && sizeof(Padded) == 2 * sizeof(void*));
