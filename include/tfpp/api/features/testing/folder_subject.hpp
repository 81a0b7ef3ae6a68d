// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/subject.hpp>
#include <tfpp/load_directory.hpp>

namespace tfpp::detail {

/// Lets a path, a directory or a project be a `Subject`. See base/included.hpp.
struct TestingHeader {};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/folder_subject.ipp>
#endif
