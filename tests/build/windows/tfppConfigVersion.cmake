# SPDX-License-Identifier: BSL-1.0
# The project was made by the command of this checkout.
set(PACKAGE_VERSION ${PACKAGE_FIND_VERSION})
set(PACKAGE_VERSION_COMPATIBLE TRUE)
