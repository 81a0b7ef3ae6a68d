# SPDX-License-Identifier: BSL-1.0
# Another directory may have found tfpp first.
find_package(tfpp REQUIRED)
