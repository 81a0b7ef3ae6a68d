# SPDX-License-Identifier: BSL-1.0
# `./dev windows` has checked the version of the host's Boost.
set(PACKAGE_VERSION ${PACKAGE_FIND_VERSION})
set(PACKAGE_VERSION_COMPATIBLE TRUE)
