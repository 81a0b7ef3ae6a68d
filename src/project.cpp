// SPDX-License-Identifier: BSL-1.0
// Projects and their checks.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/project/folders.ipp>
#include <tfpp/impl/project/project.ipp>
#include <tfpp/impl/project/report.ipp>
