// SPDX-License-Identifier: BSL-1.0
// Loads directories, and writes documents in the layout that they were loaded in.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/features/directories/load_directory.ipp>
#include <tfpp/impl/features/rewrite/rewrite.ipp>
