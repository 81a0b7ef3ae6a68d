// SPDX-License-Identifier: BSL-1.0
#include "files.hpp"

#include "outcome.hpp"
#include <tfpp/save.hpp>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <system_error>

namespace tfpp_command {

namespace files = std::filesystem;

std::string read_text(const std::string& path) {
  if (path == "-") return {std::istreambuf_iterator<char>(std::cin), {}};
  std::ifstream file(path, std::ios::binary);
  if (!file) {
    const std::error_code error(errno, std::generic_category());
    throw CommandError("cannot read " + path + ": " + error.message());
  }
  std::string text{std::istreambuf_iterator<char>(file), {}};
  if (file.bad() || files::is_directory(path)) throw CommandError("cannot read " + path);
  return text;
}

void write_text(const std::string& path, std::string_view text) {
  tfpp::detail::ReplacementFile file(path);
  file.write(text.data(), text.size());
  file.commit();
}

tfpp::LoadOptions load_options(const std::string& path, std::string_view text) {
  tfpp::LoadOptions options{.name = path == "-" ? "<stdin>" : path};
  if (tfpp::detail::FileName(path).suffixes != nullptr || path.ends_with(".json")) return options;
  // A file in JSON syntax must start with a bracket, and one in native syntax cannot.
  text = tfpp::detail::without_outer_space(text);
  options.syntax =
      text.starts_with('{') || text.starts_with('[') ? tfpp::Syntax::json : tfpp::Syntax::native;
  return options;
}

tfpp::Loaded load_path(const std::string& path, const std::optional<tfpp::Target>& target) {
  std::string text = read_text(path);
  tfpp::LoadOptions options = load_options(path, text);
  options.target = target;
  return tfpp::load(std::move(text), options);
}

std::vector<std::string> configuration_files(const std::string& directory, bool recursive) {
  std::vector<std::string> out;
  for (files::recursive_directory_iterator at(directory), end; at != end; ++at) {
    const std::string name = at->path().filename().string();
    if (!recursive || name.starts_with('.')) at.disable_recursion_pending();
    if (at->is_regular_file() && !name.starts_with('.') && is_configuration_file(name))
      out.push_back(at->path().string());
  }
  std::ranges::sort(out);
  return out;
}

bool is_configuration_file(std::string_view name) noexcept {
  const tfpp::detail::FileName file(name);
  return file.suffixes != nullptr && file.kind != tfpp::FileKind::backend;
}

std::vector<std::string> module_directories(const std::string& directory, bool recursive) {
  std::vector<std::string> out{directory};
  if (!recursive) return out;
  std::error_code error;
  auto at = files::recursive_directory_iterator(
      directory, files::directory_options::skip_permission_denied, error);
  for (const files::recursive_directory_iterator end; !error && at != end; at.increment(error)) {
    const files::path& path = at->path();
    if (!at->is_directory(error)) {
      const std::string name = path.filename().string();
      if (tfpp::detail::FileName(name).is_configuration())
        out.push_back(path.parent_path().string());
    } else if (path.filename().string().starts_with('.')) {
      at.disable_recursion_pending();
    }
  }
  if (error) throw CommandError("cannot read " + directory + ": " + error.message());
  // The initial entry is only a fallback for a tree without configuration files.
  std::sort(out.begin() + 1, out.end());
  out.erase(std::unique(out.begin() + 1, out.end()), out.end());
  const bool has_files = std::find(out.begin() + 1, out.end(), directory) != out.end();
  if (has_files || out.size() > 1) out.erase(out.begin());
  return out;
}

}  // namespace tfpp_command
