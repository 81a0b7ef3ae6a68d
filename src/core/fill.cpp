// SPDX-License-Identifier: BSL-1.0
// Renders and fills templates.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/features/templates/fill.ipp>
