// SPDX-License-Identifier: BSL-1.0
// Writes native syntax.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/document/write/assumed_blocks.ipp>
#include <tfpp/impl/document/write/hcl_value_writer.ipp>
#include <tfpp/impl/document/write/hcl_writer.ipp>
#include <tfpp/impl/document/write/write_hcl.ipp>
#include <tfpp/impl/language/hcl/spacing.ipp>
