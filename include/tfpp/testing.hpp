// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Predicates for unit-testing code that generates configurations.
///
///     using namespace tfpp::testing;
///     BOOST_TEST(has_resource(doc, "aws_instance", with("instance_type", "t3.micro")));
///     BOOST_TEST(all(doc, resources("aws_*"), with("tags.Owner"), without("user_data")));
///     BOOST_TEST(references(doc, "aws_subnet.a", "aws_vpc.main"));
///     BOOST_TEST(checks_clean(doc));
///     BOOST_TEST(round_trips(doc));
///     BOOST_TEST(diff(doc, load_file("main.tf.json").value()) == no_changes);
///
/// A predicate takes a `Subject` (a document, loaded JSON, a file or a directory) and compares
/// values using `Matcher`s. It returns a `Verdict`, which works with Boost.Test, GoogleTest, Catch2
/// and a plain `if`. This header depends on no test framework and never runs Terraform.
///
/// After `using namespace tfpp;`, write `::` before GoogleTest's namespace `testing`.
///
/// This header is expensive to compile: include it only in tests, and link
/// `tfpp::compiled_library`. For a test of documents alone, <tfpp/predicates.hpp> is cheaper.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json#nested-block-mapping

#include <tfpp/api/features/testing/diagnostics.hpp>
#include <tfpp/api/features/testing/golden.hpp>
#include <tfpp/api/features/testing/parsing_matchers.hpp>
#include <tfpp/api/features/testing/round_trip.hpp>
#include <tfpp/check.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/predicates.hpp>
