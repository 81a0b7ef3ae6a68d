// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Saves all root modules, local modules and other files that one program generates.
///
///     Root network("network"), app("app");
///     network.add(vpc, Output("vpc_id").value(vpc.attr("id")));
///     app.add(Resource("aws_subnet", "a").set("vpc_id", app.read(network).attr("vpc_id")));
///     std::cout << Project().add(network, app).save("out");
///
/// The saved directory has a manifest of the generated files. Nothing in this header runs
/// Terraform. It is expensive to compile, so link `tfpp::compiled`.
///
/// @see docs/projects.md

#include <tfpp/api/tools/predicates/projects.hpp>
#include <tfpp/api/tools/projects/project.hpp>
#include <tfpp/format.hpp>
#include <tfpp/identifiers.hpp>
#include <tfpp/plan.hpp>

// Header-only programs can rely on these names too.
#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/refactor.hpp>
#endif
