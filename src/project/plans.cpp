// SPDX-License-Identifier: BSL-1.0
// Reads plans, and computes offline plans.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/tools/plans/aws_iam.ipp>
#include <tfpp/impl/tools/plans/loading.ipp>
#include <tfpp/impl/tools/plans/mocks.ipp>
#include <tfpp/impl/tools/plans/offline.ipp>
#include <tfpp/impl/tools/plans/reader.ipp>
#include <tfpp/impl/tools/plans/values.ipp>
#include <tfpp/impl/tools/projects/offline/project.ipp>
