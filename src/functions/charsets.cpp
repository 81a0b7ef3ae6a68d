// SPDX-License-Identifier: BSL-1.0
// Conversion between character sets, with iconv.
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/evaluate/linked/linked.hpp>
#include <tfpp/impl/features/functions/linked/charsets.hpp>

#include <iconv.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp_charsets {

using tfpp::detail::CharsetLibrary;

class Iconv final : public CharsetLibrary {
 public:
  [[nodiscard]] Recoded recode(std::string_view bytes, const char* from,
                               const char* to) const override {
    std::string input(bytes);
    // No character takes more than four bytes.
    Recoded out{Recoded::Status::done, std::string(4 * bytes.size(), '\0')};
    iconv_t converter = iconv_open(to, from);
    if (reinterpret_cast<std::intptr_t>(converter) == -1) return {};
    char* next_in = input.data();
    char* next_out = out.bytes.data();
    std::size_t left_in = input.size();
    std::size_t left_out = out.bytes.size();
    // A positive result counts substituted characters.
    if (iconv(converter, &next_in, &left_in, &next_out, &left_out) != 0)
      out.status = Recoded::Status::invalid;
    iconv_close(converter);
    out.bytes.resize(out.bytes.size() - left_out);
    return out;
  }
};

constexpr Iconv library;

TFPP_AT_START(link_charsets) { static const tfpp::detail::Link<CharsetLibrary> link(library); }

}  // namespace tfpp_charsets
