// SPDX-License-Identifier: BSL-1.0
// Loads and verifies files.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/compare/verify.ipp>
#include <tfpp/impl/load/data/loaded_value.ipp>
#include <tfpp/impl/load/data/open_data.ipp>
#include <tfpp/impl/load/data/setting_place.ipp>
#include <tfpp/impl/load/json_value.ipp>
#include <tfpp/impl/load/load.ipp>
