// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/check/held_files.hpp>
#include <tfpp/impl/check/module/install_advice.hpp>
#include <tfpp/impl/check/module/manifest.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/project/assembly.hpp>

#include <filesystem>
#include <string>
#include <system_error>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The modules that `init` has installed in the roots of a saved project.
class InstalledModules {
 public:
  InstalledModules() = default;
  /// @param given The option `directory`: the project's folder, or that of one of its roots.
  InstalledModules(const Assembly& assembly, const std::string& given)
      : folder_(given.empty() ? assembly.saved_in() : given) {
    const std::string path = PathText((filesystem_path(given) / "").lexically_normal());
    for (const std::string& root : assembly.order()) {
      if (given.empty() || !('/' + path).ends_with('/' + root + '/') ||
          system::type_of(path + root) != system::FileType::missing)
        continue;
      folder_ = path.substr(0, path.size() - root.size() - 1);
      if (folder_.empty()) folder_ = ".";
    }
  }

  /// Makes the modules of `root` appear in a copy of the project, which only reads them.
  /// @param copy The folder of that copy, with a final `/`.
  void lend(const std::string& root, const std::string& copy) const {
    namespace fs = std::filesystem;
    const fs::path modules = filesystem_path(ModuleManifest::folder());
    const fs::path link = (filesystem_path(copy + root) / modules).lexically_normal();
    std::error_code error;
    const fs::path original = fs::absolute(filesystem_path(directory_of(root)) / modules, error);
    if (folder_.empty() || !PathText(link).starts_with(copy) ||
        !fs::is_directory(original, error) || fs::exists(link, error))
      return;
    fs::create_directories(link.parent_path(), error);
    fs::create_directory_symlink(original, link, error);
    // On Windows, not everyone may create links.
    if (!fs::exists(link, error)) fs::copy(original, link, fs::copy_options::recursive, error);
    if (error) fail({"cannot use the modules in ", PathText(original), ": ", error.message()});
  }

  /// Replaces the advice to run `init` in the copy of `root`.
  void advise(Diagnostic& diagnostic, const std::string& root) const {
    if (!diagnostic.violates(rules::uninstalled_module) &&
        diagnostic.cause != Cause::uninstalled_module)
      return;
    for (const bool is_for_opentofu : {false, true}) {
      const std::string usual = advice_to_init(is_for_opentofu);
      if (!diagnostic.detail.ends_with(usual)) continue;
      diagnostic.detail.replace(
          diagnostic.detail.size() - usual.size(), usual.size(),
          text::printable(advice_to_install(is_for_opentofu, root, directory_of(root))));
    }
  }

 private:
  [[nodiscard]] std::string directory_of(const std::string& root) const {
    return saved_directory_of(folder_, root);
  }

  std::string folder_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
