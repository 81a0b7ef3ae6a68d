// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/subject.hpp>

#include <string_view>

namespace tfpp::testing {

/// Passes if the block or local value `from` of `subject` refers to `to` in an expression, in
/// `depends_on` or in `provider`, directly or through local values. Both are address patterns,
/// where `*` matches any string and `?` matches one byte. A type alone, such as `aws_subnet`,
/// stands for all its blocks. In a directory or a project, the local modules are searched too.
///
///     BOOST_TEST(references(doc, "aws_subnet.a", "aws_vpc.main"));
///     BOOST_TEST(references(doc, "output.*", "var.env"));
///     BOOST_TEST(references(doc, "output.arn", "aws_kms_key.main.arn"));
///
/// The address in `to` may be followed by attributes and keys. The result is "cannot tell" if
/// `from` only uses the whole object, or a computed key, that may lead there. It also cannot tell
/// if there is no `from`, or if the subject neither declares `to` nor refers to it anywhere.
///
/// The failure message lists the references that were found.
Verdict references(const Subject& subject, std::string_view from, std::string_view to);

}  // namespace tfpp::testing

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/references.ipp>
#endif
