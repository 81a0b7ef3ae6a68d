// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/folder_subject.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/features/check/stamp.hpp>
#include <tfpp/impl/features/directories/file_selection.hpp>
#include <tfpp/impl/features/testing/held_reader.hpp>
#include <tfpp/impl/features/testing/module_reader.hpp>

#include <memory>
#include <string_view>
#include <utility>

namespace tfpp::testing {

TFPP_INLINE Subject::Subject(OnDisk /*tag*/, const PathText& name) {
  if (detail::system::type_of(name) == detail::system::FileType::directory) {
    const auto loaded = std::make_shared<const LoadedDirectory>(load_directory(name));
    storage_ = loaded;
    bind(*loaded, name);
  } else {
    const auto loaded = std::make_shared<const Loaded>(load_file(name));
    storage_ = loaded;
    bind(*loaded, name);
  }
}

TFPP_INLINE Subject::Subject(Held /*tag*/,
                             detail::FunctionRef<const detail::Memo*(detail::Stamp&)> stamp,
                             detail::FunctionRef<void(detail::HeldFiles&)> present) {
  detail::Stamp state;
  const detail::Memo& memo = *stamp(state);
  const auto files = detail::recall<detail::HeldSubject>(memo, std::move(state), present);
  storage_ = files;
  held_ = files.get();
  document_ = &held_->blocks();
  problem_ = held_->problem();
  read_modules_ = [](const Subject& self) {
    // Modules may have been installed since the last predicate.
    if (!self.held_->files().saved_in.empty())
      return std::make_shared<const detail::ModuleTrees>(*self.held_);
    return detail::recall<detail::ModuleTrees>(self.held_->memo(), {}, *self.held_);
  };
}

TFPP_INLINE void Subject::bind(const LoadedDirectory& directory, std::string_view name) {
  directory_ = &directory;
  document_ = &directory.partial();
  read_modules_ = [](const Subject& self) {
    return std::make_shared<const detail::ModuleTrees>(*self.directory_);
  };
  note(directory.diagnostics(), name);
  if (problem_.empty() && !detail::has_configuration_file(directory.files()))
    problem_ = detail::joined({"cannot tell, because ", name, " has no Terraform files"});
}

}  // namespace tfpp::testing
