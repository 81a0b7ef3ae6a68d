#!/bin/sh
# SPDX-License-Identifier: BSL-1.0
# Stands for the command on Linux, and runs the Windows build that TFPP_EXE names.
exec wine "$TFPP_EXE" "$@"
