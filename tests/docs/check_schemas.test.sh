#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# check_schemas.test.sh TFPP COMPILER FLAG... -- LIBRARY...: a page with known mistakes must fail the
# check against schemas, for exactly those mistakes.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
if [[ -z ${TFPP_REAL_SCHEMAS:-} ]]; then
  echo 'run ./dev judges, which records the schemas of the providers'
  exit 77
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >page.md <<'PAGE'
```cpp
#include <tfpp/tfpp.hpp>
using namespace tfpp;

int main() {
  Document doc;
  doc.add(Resource("aws_security_group", "web").set("cidr_blocks", List{"10.0.0.0/8"}));
  doc = Document().add(Resource("aws_subnet", "a"));
  const Resource never_added("aws_eip", "a");
}
```

```c++
Resource("aws_vpc", "fragment");
```

```hcl
resource "aws_vpc" "a" { cidr = "10.0.0.0/8" }
```

Indented:

    none(doc, resources("aws_s3_buckets"))
PAGE
TFPP_RECORDS=$work/records "$here/run_examples.py" page.md "${@:2}"
if "$here/check_schemas.py" "$1" records page.md >found; then exit 1; fi
cat found
expected=('1: .*"cidr_blocks"' '1: .*"vpc_id"' '1: nothing checked aws_eip' '13: nothing checked aws_vpc'
  '17: .*"cidr"' '23: .*no type aws_s3_buckets')
for pattern in "${expected[@]}"; do grep -q "^page.md:$pattern" found; done
(($(grep -c '^page.md:' found) == ${#expected[@]}))
