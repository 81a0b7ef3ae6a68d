// SPDX-License-Identifier: BSL-1.0
// Converts documents to C++.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/tools/convert/convert.ipp>
