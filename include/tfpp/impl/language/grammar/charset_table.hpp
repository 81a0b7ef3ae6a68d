// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

/// The character sets of `textencodebase64` and `textdecodebase64`.
/// @see https://www.iana.org/assignments/character-sets/character-sets.xhtml
namespace tfpp::detail {

/// How much of a character set tfpp can convert exactly like Terraform.
enum class CharsetKind : std::uint8_t {
  utf8,
  /// Big-endian unless a byte order mark says otherwise.
  utf16,
  utf16_big,
  utf16_little,
  ascii,
  latin1,
  /// One byte for each character. It extends ASCII, and iconv has the same table.
  single_byte,
  /// Like `single_byte`, but Terraform rejects the control characters U+0080 to U+009F.
  single_byte_without_controls,
  /// Like `single_byte`, but unrelated to ASCII.
  ebcdic,
  /// It extends ASCII, and iconv agrees on kana, Hangul and the common ideographs.
  east_asian,
  /// It extends ASCII, but iconv has another table.
  ascii_only,
  /// It has shift states.
  unsupported,
};

struct Charset {
  CharsetKind kind = CharsetKind::unsupported;
  const char* iconv_name = "";
  /// IANA's name and aliases in lowercase, separated by spaces.
  std::string_view names{};
};

/// Every set that Terraform supports.
inline constexpr Charset charset_table[] = {
    {CharsetKind::utf8, "", "utf-8 csutf8"},
    {CharsetKind::utf16, "", "utf-16 csutf16"},
    {CharsetKind::utf16_big, "", "utf-16be csutf16be"},
    {CharsetKind::utf16_little, "", "utf-16le csutf16le"},
    {CharsetKind::ascii, "",
     "us-ascii iso-ir-6 ansi_x3.4-1968 ansi_x3.4-1986 iso_646.irv:1991 iso646-us us ibm367 cp367 "
     "csascii"},
    {CharsetKind::latin1, "",
     "iso_8859-1:1987 iso-ir-100 iso_8859-1 iso-8859-1 latin1 l1 ibm819 cp819 csisolatin1"},
    {CharsetKind::single_byte, "CP437", "ibm437 cp437 437 cspc8codepage437"},
    {CharsetKind::single_byte, "CP850", "ibm850 cp850 850 cspc850multilingual"},
    {CharsetKind::single_byte, "CP852", "ibm852 cp852 852 cspcp852"},
    {CharsetKind::single_byte, "CP855", "ibm855 cp855 855 csibm855"},
    {CharsetKind::single_byte, "CP858",
     "ibm00858 ccsid00858 cp00858 pc-multilingual-850+euro csibm00858"},
    {CharsetKind::single_byte, "CP860", "ibm860 cp860 860 csibm860"},
    {CharsetKind::single_byte, "CP862", "ibm862 cp862 862 cspc862latinhebrew"},
    {CharsetKind::single_byte, "CP863", "ibm863 cp863 863 csibm863"},
    {CharsetKind::single_byte, "CP865", "ibm865 cp865 865 csibm865"},
    {CharsetKind::single_byte, "CP866", "ibm866 cp866 866 csibm866"},
    {CharsetKind::single_byte, "CP874", "windows-874 cswindows874"},
    {CharsetKind::single_byte, "CP1250", "windows-1250 cswindows1250"},
    {CharsetKind::single_byte, "CP1251", "windows-1251 cswindows1251"},
    {CharsetKind::single_byte, "CP1252", "windows-1252 cswindows1252"},
    {CharsetKind::single_byte, "CP1253", "windows-1253 cswindows1253"},
    {CharsetKind::single_byte, "CP1254", "windows-1254 cswindows1254"},
    {CharsetKind::single_byte, "CP1256", "windows-1256 cswindows1256"},
    {CharsetKind::single_byte, "CP1257", "windows-1257 cswindows1257"},
    {CharsetKind::single_byte, "KOI8-R", "koi8-r cskoi8r"},
    {CharsetKind::single_byte, "ISO-8859-9",
     "iso_8859-9:1989 iso-ir-148 iso_8859-9 iso-8859-9 latin5 l5 csisolatin5"},
    {CharsetKind::single_byte_without_controls, "ISO-8859-2",
     "iso_8859-2:1987 iso-ir-101 iso_8859-2 iso-8859-2 latin2 l2 csisolatin2"},
    {CharsetKind::single_byte_without_controls, "ISO-8859-3",
     "iso_8859-3:1988 iso-ir-109 iso_8859-3 iso-8859-3 latin3 l3 csisolatin3"},
    {CharsetKind::single_byte_without_controls, "ISO-8859-4",
     "iso_8859-4:1988 iso-ir-110 iso_8859-4 iso-8859-4 latin4 l4 csisolatin4"},
    {CharsetKind::single_byte_without_controls, "ISO-8859-5",
     "iso_8859-5:1988 iso-ir-144 iso_8859-5 iso-8859-5 cyrillic csisolatincyrillic"},
    {CharsetKind::single_byte_without_controls, "ISO-8859-6",
     "iso_8859-6:1987 iso-ir-127 iso_8859-6 iso-8859-6 ecma-114 asmo-708 arabic csisolatinarabic "
     "iso_8859-6-e csiso88596e iso-8859-6-e iso_8859-6-i csiso88596i iso-8859-6-i"},
    {CharsetKind::single_byte_without_controls, "ISO-8859-7",
     "iso_8859-7:1987 iso-ir-126 iso_8859-7 iso-8859-7 elot_928 ecma-118 greek greek8 "
     "csisolatingreek"},
    {CharsetKind::single_byte_without_controls, "ISO-8859-8",
     "iso_8859-8:1988 iso-ir-138 iso_8859-8 iso-8859-8 hebrew csisolatinhebrew iso_8859-8-e "
     "csiso88598e iso-8859-8-e iso_8859-8-i csiso88598i iso-8859-8-i"},
    {CharsetKind::single_byte_without_controls, "ISO-8859-10",
     "iso-8859-10 iso-ir-157 l6 iso_8859-10:1992 csisolatin6 latin6"},
    {CharsetKind::single_byte_without_controls, "ISO-8859-13", "iso-8859-13 csiso885913"},
    {CharsetKind::single_byte_without_controls, "ISO-8859-14",
     "iso-8859-14 iso-ir-199 iso_8859-14:1998 iso_8859-14 latin8 iso-celtic l8 csiso885914"},
    {CharsetKind::single_byte_without_controls, "ISO-8859-15",
     "iso-8859-15 iso_8859-15 latin-9 csiso885915"},
    {CharsetKind::single_byte_without_controls, "ISO-8859-16",
     "iso-8859-16 iso-ir-226 iso_8859-16:2001 iso_8859-16 latin10 l10 csiso885916"},
    {CharsetKind::ebcdic, "IBM037",
     "ibm037 cp037 ebcdic-cp-us ebcdic-cp-ca ebcdic-cp-wt ebcdic-cp-nl csibm037"},
    {CharsetKind::ebcdic, "IBM1047", "ibm1047 ibm-1047 csibm1047"},
    {CharsetKind::ebcdic, "IBM1140", "ibm01140 ccsid01140 cp01140 ebcdic-us-37+euro csibm01140"},
    {CharsetKind::east_asian, "GBK", "gbk cp936 ms936 windows-936 csgbk"},
    {CharsetKind::east_asian, "CP949", "euc-kr cseuckr"},
    {CharsetKind::east_asian, "EUC-JP",
     "extended_unix_code_packed_format_for_japanese cseucpkdfmtjapanese euc-jp"},
    {CharsetKind::east_asian, "GB18030", "gb18030 csgb18030"},
    {CharsetKind::east_asian, "SHIFT_JIS", "shift_jis ms_kanji csshiftjis"},
    {CharsetKind::ascii_only, "",
     "big5 csbig5 macintosh mac csmacintosh koi8-u cskoi8u windows-1255 cswindows1255 windows-1258 "
     "cswindows1258"},
    {CharsetKind::unsupported, "", "iso-2022-jp csiso2022jp hz-gb-2312"},
};

/// Returns the set with a name in lowercase, or null.
constexpr const Charset* find_charset(std::string_view name) noexcept {
  for (const Charset& charset : charset_table) {
    for (std::string_view rest = charset.names; !rest.empty();) {
      const std::size_t space = rest.find(' ');
      if (rest.substr(0, space) == name) return &charset;
      rest.remove_prefix(space == std::string_view::npos ? rest.size() : space + 1);
    }
  }
  return nullptr;
}

}  // namespace tfpp::detail
