// SPDX-License-Identifier: BSL-1.0
// Loads and verifies files.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/files/load/json_value.ipp>
#include <tfpp/impl/files/load/load.ipp>
#include <tfpp/impl/files/load/loaded_value.ipp>
#include <tfpp/impl/files/load/open_data.ipp>
#include <tfpp/impl/files/load/verify.ipp>

// A build that compiles only the files of this folder gets the others from here.
#ifndef TFPP_SUBFOLDERS_ARE_COMPILED
// NOLINTBEGIN(bugprone-suspicious-include)
#include "core/access.cpp"
#include "core/author.cpp"
#include "core/build.cpp"
#include "core/edit.cpp"
#include "core/evaluate.cpp"
#include "core/fill.cpp"
#include "core/native.cpp"
#include "files/places.cpp"
// NOLINTEND(bugprone-suspicious-include)
#endif
