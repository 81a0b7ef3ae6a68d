// SPDX-License-Identifier: BSL-1.0
// The rest of authoring: parsing expressions, loops, types, rarer blocks and saving.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/base/path_text.ipp>
#include <tfpp/impl/base/replacement_file.ipp>
#include <tfpp/impl/base/text/identifiers.ipp>
#include <tfpp/impl/document/blocks/mock_provider.ipp>
#include <tfpp/impl/document/blocks/run.ipp>
#include <tfpp/impl/document/built_in/built_in.ipp>
#include <tfpp/impl/document/expr/compare.ipp>
#include <tfpp/impl/document/expr/directives.ipp>
#include <tfpp/impl/document/expr/loop.ipp>
#include <tfpp/impl/document/expr/native.ipp>
#include <tfpp/impl/document/expr/references.ipp>
#include <tfpp/impl/document/expr/type.ipp>
#include <tfpp/impl/document/expr/visit.ipp>
#include <tfpp/impl/document/write/save.ipp>
#include <tfpp/impl/features/edit/variable_values.ipp>
#include <tfpp/impl/language/grammar/write_options.ipp>
#include <tfpp/impl/language/syntax/address/address.ipp>
