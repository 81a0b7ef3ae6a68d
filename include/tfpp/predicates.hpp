// SPDX-License-Identifier: BSL-1.0
#pragma once

/// The predicates on documents, for a test that should compile quickly.
///
///     using namespace tfpp::testing;
///     BOOST_TEST(has_resource(doc, "aws_instance", with("instance_type", "t3.micro")));
///     BOOST_TEST(all(doc, resources("aws_*"), with("tags.Owner")));
///     BOOST_TEST(diff(doc, load_file("main.tf.json").value()) == no_changes);
///
/// <tfpp/testing.hpp> adds `checks_clean`, `round_trips`, `matches_golden`, the matchers `regex`
/// and `json_text`, and paths, directories and projects as subjects.

#include <tfpp/api/features/testing/blocks.hpp>
#include <tfpp/api/features/testing/references.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/format.hpp>
#include <tfpp/load.hpp>
#include <tfpp/ostream.hpp>
