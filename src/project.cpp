// SPDX-License-Identifier: BSL-1.0
// Projects and their checks.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/tools/projects/folders.ipp>
#include <tfpp/impl/tools/projects/project.ipp>
#include <tfpp/impl/tools/projects/report.ipp>
