// SPDX-License-Identifier: BSL-1.0
// Writes one launcher per recorded provider (the fullest record wins) and prints the CLI configuration that points terraform at them.
//   node install.js SCHEMAS-DIR OUT-DIR PROGRAM-DIR
'use strict';
const fs = require('fs');
const path = require('path');
const [schemas, out, program] = process.argv.slice(2).map(p => path.resolve(p));
const chosen = {};
const files = d => fs.statSync(d).isFile() ? [d] : fs.readdirSync(d, { withFileTypes: true }).flatMap(e =>
  e.isDirectory() ? files(path.join(d, e.name)) : e.name.endsWith('.json') ? [path.join(d, e.name)] : []);
for (const file of files(schemas).sort()) {
  let doc;
  try { doc = JSON.parse(fs.readFileSync(file, 'utf8')); } catch { continue; }
  for (const [recordedAs, p] of Object.entries(doc.provider_schemas || {})) {
    // Old documents name a provider by its type alone.
    const address = recordedAs.includes('/') ? recordedAs : `registry.terraform.io/hashicorp/${recordedAs}`;
    const size = Object.keys(p.resource_schemas || {}).length + Object.keys(p.data_source_schemas || {}).length;
    if (address.startsWith('terraform.io/builtin/') || (chosen[address] && chosen[address].size >= size)) continue;
    chosen[address] = { file, size, recordedAs };
  }
}
const overrides = Object.entries(chosen).map(([address, { file, recordedAs }]) => {
  const dir = path.join(out, address);
  fs.mkdirSync(dir, { recursive: true });
  const launcher = path.join(dir, `terraform-provider-${address.split('/').pop()}`);
  fs.writeFileSync(launcher, `#!/bin/sh\nexec node '${program}/provider.js' '${file}' '${recordedAs}'\n`, { mode: 0o755 });
  return `    ${JSON.stringify(address.replace(/^registry\.terraform\.io\//, ''))} = ${JSON.stringify(dir)}`;
});
console.log(`provider_installation {\n  dev_overrides {\n${overrides.join('\n')}\n  }\n  direct {}\n}`);
