// SPDX-License-Identifier: BSL-1.0
// Reads plans, and computes offline plans.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/project/offline/project.ipp>
#include <tfpp/impl/project/plan/aws_iam.ipp>
#include <tfpp/impl/project/plan/loading.ipp>
#include <tfpp/impl/project/plan/mocks.ipp>
#include <tfpp/impl/project/plan/offline.ipp>
#include <tfpp/impl/project/plan/reader.ipp>
#include <tfpp/impl/project/plan/values.ipp>
