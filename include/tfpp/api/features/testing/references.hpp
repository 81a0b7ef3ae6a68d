// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/subject.hpp>

#include <string_view>

namespace tfpp::testing {

/// Passes if the block `from` of `subject` refers to `to` in an expression, in `depends_on` or in
/// `provider`. Both are address patterns, where `*` matches any string and `?` matches one byte.
/// A type alone, such as `aws_subnet`, stands for all its blocks. `to` does not have to be declared
/// in the document.
///
///     BOOST_TEST(references(doc, "aws_subnet.a", "aws_vpc.main"));
///     BOOST_TEST(references(doc, "output.*", "var.env"));
///     BOOST_TEST(references(doc, "output.arn", "aws_kms_key.main.arn"));
///
/// The address in `to` may be followed by attributes and keys. The result is "cannot tell" if
/// `from` only uses the whole object, or a computed key, that may lead there, and if there is no
/// block `from`.
///
/// The failure message lists the references that were found.
Verdict references(const Subject& subject, std::string_view from, std::string_view to);

}  // namespace tfpp::testing

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/references.ipp>
#endif
