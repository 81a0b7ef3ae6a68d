// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Knows which template files put their variables into a secret, as `${sensitive(pin)}`
/// and `pg://app:${pin}@db` do. It reads each file once.
class SecretTemplates {
 public:
  /// Adds a file that is about to be written. It counts together with the one on the disk.
  void add_file(const std::string& path, std::string_view text) {
    if (may_mark(text)) marks_[normal(path)] = true;
  }

  /// Returns the test for the document that is stored at `path`. It refers to this object.
  std::function<bool(const std::string&)> test_for(std::string path) {
    return [this, file = std::move(path)](const std::string& name) {
      return name.empty() || marks(joined({file, "/../", name}));
    };
  }

 private:
  static std::string normal(const std::string& path) {
    return PathText(filesystem_path(path).lexically_normal());
  }

  static bool may_mark(std::string_view text) {
    const auto is_call = [](std::string_view name) {
      return name == "sensitive" || name == "templatefile";
    };
    return has_name(text, is_call) || !password_in_url(text).empty() ||
           !password_for_driver(text).empty();
  }

  bool marks(const std::string& path) {
    const auto [known, is_new] = marks_.try_emplace(normal(path));
    if (is_new && system::type_of(known->first) == system::FileType::regular) {
      int error = 0;
      known->second = may_mark(read_file(known->first, error)) || error != 0;
    }
    return known->second;
  }

  std::map<std::string, bool> marks_{};
};

}  // namespace tfpp::detail
