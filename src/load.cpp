// SPDX-License-Identifier: BSL-1.0
// Loads and verifies files.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/files/load/json_value.ipp>
#include <tfpp/impl/files/load/load.ipp>
#include <tfpp/impl/files/load/loaded_value.ipp>
#include <tfpp/impl/files/load/open_data.ipp>
#include <tfpp/impl/files/load/setting_place.ipp>
#include <tfpp/impl/files/load/verify.ipp>
