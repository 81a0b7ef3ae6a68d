#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Follows docs/converting.md, and then converts an example to typed classes:
#   walkthrough.sh TFPP
set -euo pipefail
tfpp=$(realpath "$1")
root=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../../..")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

"$tfpp" cpp "$root/tests/terraform/native/module" -o proxy.cpp
shown=$(sed -n '/^```cpp$/,/^```$/{/^```/d; s/^/  /; p}' "$root/docs/converting.md")
[[ -n $shown && $(<proxy.cpp) == *"$shown"* ]] || { echo 'docs/converting.md shows other code'; exit 1; }
g++ -std=c++23 -Wall -Wextra -Werror -I"$root/include" proxy.cpp -o proxy
mkdir generated && (cd generated && ../proxy)
"$tfpp" diff "$root/tests/terraform/native/module" generated

"$root/tests/terraform/native/sweep.py" cpp "$tfpp" "$root/tests/terraform/native/objects"
# aws_stack also has dynamic blocks, policies and a provider alias.
"$root/tests/terraform/native/sweep.py" cpp "$tfpp" "$root/examples/expected/aws_web_stack" \
  "$root/tests/terraform/native/aws_stack" --schemas "$root/examples/typed/aws.json"
