#!/bin/sh
# SPDX-License-Identifier: BSL-1.0
echo "Hello from $1"
