// SPDX-License-Identifier: BSL-1.0
#include "secret_files.hpp"

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/tools/projects/copied_files.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp_command {
namespace {

/// Returns whether the directory of a zip archive has an entry `tfplan`.
bool is_plan_archive(std::string_view zip) {
  constexpr std::string_view entry = "PK\1\2";
  constexpr std::size_t name_size = 28;
  constexpr std::size_t name = 46;
  for (auto at = zip.find(entry); at != std::string_view::npos && at + name < zip.size();
       at = zip.find(entry, at + 1))
    if (zip[at + name_size] == 6 && zip.substr(at + name).starts_with("tfplan")) return true;
  return false;
}

/// Returns the start of a file, up to `size` bytes. JSON in UTF-16 comes out as ASCII.
std::string plain_start_of(const std::filesystem::path& file, std::size_t size) {
  int error = 0;
  std::string text = tfpp::detail::read_piece(
      tfpp::detail::system::File(tfpp::detail::system::open_for_reading(tfpp::PathText(file))),
      size, error);
  std::erase(text, '\0');
  return text.erase(0, text.find_first_not_of("\xEF\xBB\xBF\xFE\xFF \t\r\n"));
}

}  // namespace

std::optional<Omission> as_state_or_plan(const std::string& name,
                                         const std::filesystem::path& file) {
  if (tfpp::detail::FileName(name).suffixes != nullptr) return std::nullopt;
  const std::string start = plain_start_of(file, 300);
  // A tool that sorts the keys moves the telling ones behind the resources.
  const std::string json =
      start.starts_with('{') ? plain_start_of(file, std::size_t{1} << 24U) : "";
  const auto has = [&](std::string_view key) {
    return json.contains(tfpp::detail::joined({"\"", key, "\":"}));
  };
  const bool is_named_as_state = name.contains(".tfstate");
  const bool is_packed = name.ends_with(".gz") || name.ends_with(".zip") ||
                         name.ends_with(".bz2") || name.ends_with(".xz");
  if (tfpp::detail::is_state_text(start) || (has("lineage") && has("serial")) ||
      (is_named_as_state && (is_packed || tfpp::detail::is_state(name, tfpp::PathText(file)))))
    return Omission::state;
  if ((has("format_version") && has("terraform_version")) || ('.' + name).ends_with(".tfplan") ||
      (start.starts_with("PK\3\4") &&
       is_plan_archive(tfpp::detail::copied_text(tfpp::PathText(file)))))
    return Omission::plan;
  return std::nullopt;
}

bool is_usual_secret(const std::string& name, const std::filesystem::path& file) {
  for (const char* sample : {".example", ".sample", ".template", ".tpl", ".tftpl", ".dist"})
    if (name.ends_with(sample)) return false;
  for (const char* pattern : {".env", ".env.*", "*.env", ".envrc", ".netrc", ".terraformrc",
                              ".tofurc", "terraform.rc", "credentials", "credentials.tfrc.json",
                              "kubeconfig", "*.kubeconfig", "*.p12", "*.pfx", "*.jks"})
    if (tfpp::detail::matches_glob(pattern, name)) return true;
  return plain_start_of(file, 4096).contains("PRIVATE KEY-----") &&
         tfpp::detail::FileName(name).suffixes == nullptr;
}

bool has_password_in(const std::filesystem::path& file) {
  int error = 0;
  const std::string text = tfpp::detail::read_piece(
      tfpp::detail::system::File(tfpp::detail::system::open_for_reading(tfpp::PathText(file))),
      std::size_t{1} << 18U, error);
  return !text.contains('\0') && tfpp::detail::has_password(text);
}

}  // namespace tfpp_command
