// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/replacement_file.hpp>
#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/project/assembly.hpp>
#include <tfpp/impl/project/manifest.hpp>
#include <tfpp/temporary_directory.hpp>

#include <cerrno>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <ios>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The project's folder as it will be after a save, in a temporary directory. Unlike `Staging`, it
/// also has the configuration and variable files that users keep in the roots, and the local
/// modules that the project calls but does not generate.
class FolderPreview {
 public:
  /// @param manifest Says which files of `folder` are generated. Must outlive this object.
  FolderPreview(const std::string& folder, const Assembly& assembly, const Manifest& manifest,
                const WriteOptions& options)
      : folder_(std::filesystem::absolute(filesystem_path(folder)).lexically_normal()),
        manifest_(manifest),
        target_(options.target) {
    for (const auto& [path, content] : assembly.render(options)) {
      const std::filesystem::path file = copy_of(folder_ / filesystem_path(path));
      std::error_code error;
      std::filesystem::create_directories(file.parent_path(), error);
      if (!(std::ofstream(file, std::ios::binary) << content.text << std::flush))
        fail_file("write", PathText(file), errno);
    }
  }

  [[nodiscard]] LoadedDirectory load_root(const std::string& root) {
    return load_folder((folder_ / filesystem_path(root) / "").lexically_normal());
  }

 private:
  /// Links can give a folder any number of paths. A module beyond this is reported as not read.
  static constexpr std::size_t most_folders = 100'000;

  /// The copy has the whole absolute path, so that `../` in a module source stays inside it.
  [[nodiscard]] std::filesystem::path copy_of(const std::filesystem::path& real) const {
    return directory_.path() / real.relative_path();
  }

  LoadedDirectory load_folder(const std::filesystem::path& real) {
    if (done_.insert(real).second) copy_own_files(real);
    LoadedDirectory loaded = load_directory(copy_of(real), {.target = target_});
    for (const BlockView& call : loaded->blocks(grammar::module_block.name)) {
      const std::string_view source = text_in(call.get("source"));
      const auto child = (real / filesystem_path(source) / "").lexically_normal();
      if (ModuleFolders::is_local(source) && !done_.contains(child) && done_.size() < most_folders)
        load_folder(child);
    }
    return loaded;
  }

  /// Copies the files that Terraform reads and that the save leaves alone.
  void copy_own_files(const std::filesystem::path& real) const {
    std::error_code error;
    if (!std::filesystem::is_directory(real, error)) return;
    std::filesystem::create_directories(copy_of(real), error);
    system::for_each_entry(PathText(real), [&](std::string_view name) {
      const std::filesystem::path file = real / filesystem_path(name);
      const std::u8string relative = file.lexically_relative(folder_).generic_u8string();
      if ((!FileName(name).is_configuration() && file_kind(name) != FileKind::variables) ||
          manifest_.files.contains(std::string(relative.begin(), relative.end())) ||
          !std::filesystem::is_regular_file(file, error))
        return;
      std::filesystem::copy_file(file, copy_of(file), std::filesystem::copy_options::skip_existing,
                                 error);
    });
  }

  std::filesystem::path folder_;
  const Manifest& manifest_;
  std::optional<Target> target_;
  TemporaryDirectory directory_{};
  std::set<std::filesystem::path> done_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
