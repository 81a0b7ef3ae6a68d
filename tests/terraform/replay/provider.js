// SPDX-License-Identifier: BSL-1.0
// A Terraform provider with no behavior of its own: it answers with a recorded schema
// (one entry of `terraform providers schema -json`), plans computed attributes as unknown
// and applies them as made-up values of the right type.
//   node provider.js SCHEMA.json PROVIDER-ADDRESS
'use strict';
const fs = require('fs');
const path = require('path');
const grpc = require('@grpc/grpc-js');
const { Encoder, Decoder, ExtensionCodec, ExtData } = require('@msgpack/msgpack');
const wire = require('./wire');

const [schemaFile, address] = process.argv.slice(2);
let loaded;
const recorded = () => {
  loaded ||= JSON.parse(fs.readFileSync(schemaFile, 'utf8')).provider_schemas[address];
  if (!loaded) throw new Error(`${schemaFile} records no provider ${address}`);
  return loaded;
};

// --- recorded schema -> protocol ---
const nestings = ['', 'single', 'list', 'set', 'map', 'group'];
const typeBytes = type => Buffer.from(JSON.stringify(type));
const attribute = ([name, a]) => ({
  name, description: a.description || '', required: !!a.required, optional: !!a.optional, computed: !!a.computed,
  sensitive: !!a.sensitive, deprecated: !!a.deprecated, write_only: !!a.write_only,
  ...(a.nested_type
    ? { nested_type: { attributes: Object.entries(a.nested_type.attributes || {}).map(attribute), nesting: nestings.indexOf(a.nested_type.nesting_mode) } }
    : { type: typeBytes(a.type) }),
});
const block = b => ({
  attributes: Object.entries((b && b.attributes) || {}).map(attribute),
  block_types: Object.entries((b && b.block_types) || {}).map(([type_name, t]) => ({
    type_name, block: block(t.block), nesting: nestings.indexOf(t.nesting_mode),
    min_items: t.min_items || 0, max_items: t.max_items || 0,
  })),
});
const schema = s => ({ version: (s && s.version) || 0, block: block(s && s.block) });
const schemas = map => Object.fromEntries(Object.entries(map || {}).map(([k, s]) => [k, schema(s)]));
const parameter = p => ({ name: p.name, type: typeBytes(p.type), allow_null_value: !!p.is_nullable });
const functions = () => Object.fromEntries(Object.entries(recorded().functions || {}).map(([k, f]) => [k, {
  parameters: (f.parameters || []).map(parameter), return: { type: typeBytes(f.return_type) },
  ...(f.variadic_parameter ? { variadic_parameter: parameter(f.variadic_parameter) } : {}),
}]));

// Encoding a full cloud provider takes seconds, so the encoded answer is kept next to the certificate.
function schemaReply() {
  const { size, mtimeMs } = fs.statSync(schemaFile);
  const name = require('crypto').createHash('sha256').update([path.resolve(schemaFile), address, size, mtimeMs].join('\0')).digest('hex');
  const kept = path.join(process.env.REPLAY_CERTS, `schema-${name.slice(0, 24)}.bin`);
  if (fs.existsSync(kept)) return fs.readFileSync(kept);
  const r = recorded();
  const bytes = wire.codec('SchemaReply').encode({
    provider: schema(r.provider), resource_schemas: schemas(r.resource_schemas), data_source_schemas: schemas(r.data_source_schemas),
    ephemeral_resource_schemas: schemas(r.ephemeral_resource_schemas), functions: functions(), server_capabilities: { plan_destroy: false },
  });
  fs.writeFileSync(`${kept}.${process.pid}`, bytes);
  fs.renameSync(`${kept}.${process.pid}`, kept);
  return bytes;
}

// --- values: msgpack, with extension 0 for "unknown" ---
const unknown = new ExtData(0, new Uint8Array([0]));
const extensions = new ExtensionCodec();
for (const type of [0, 12]) extensions.register({ type, encode: () => null, decode: data => new ExtData(type, data) });
const decoder = new Decoder({ extensionCodec: extensions, useBigInt64: true });
const encoder = new Encoder({ extensionCodec: new ExtensionCodec(), useBigInt64: true });
const read = value => (value && value.msgpack && value.msgpack.length ? decoder.decode(value.msgpack) : null);
const write = value => ({ msgpack: Buffer.from(encoder.encode(value)) });

let serial = 0;
const emptyOf = (type, path) => {
  if (Array.isArray(type)) {
    const [kind, of] = type;
    if (kind === 'list' || kind === 'set') return [];
    if (kind === 'map') return {};
    if (kind === 'tuple') return of.map(t => emptyOf(t, path));
    return Object.fromEntries(Object.entries(of).map(([k, t]) => [k, emptyOf(t, `${path}.${k}`)]));
  }
  return { string: `replay:${path}:${++serial}`, number: ++serial, bool: false, dynamic: null }[type];
};
const nestedValue = (nested, path) => {
  if (nested.nesting_mode === 'list' || nested.nesting_mode === 'set') return [];
  if (nested.nesting_mode === 'map') return {};
  return fill({ attributes: nested.attributes }, Object.fromEntries(Object.keys(nested.attributes).map(k => [k, null])), path,
    (a, p) => computedValue(a, p));
};
const computedValue = (a, path) => (a.nested_type ? nestedValue(a.nested_type, path) : emptyOf(a.type, path));

// Walks an object value together with its schema; `missing(attribute, path)` supplies each computed attribute that is null or unknown.
function fill(b, value, path, missing) {
  if (value === null || value === undefined || value instanceof ExtData) return value;
  const out = { ...value };
  for (const [name, a] of Object.entries(b.attributes || {})) {
    const here = path ? `${path}.${name}` : name;
    const v = out[name];
    if (v instanceof ExtData && a.computed === undefined && a.optional === undefined && a.required === undefined) continue;
    if ((v === null || v === undefined) && a.computed) out[name] = missing(a, here);
    else if (v instanceof ExtData) out[name] = missing(a, here);
    else if (a.nested_type && v) {
      const inner = { attributes: a.nested_type.attributes };
      const each = (e, p) => fill(inner, e, p, missing);
      if (Array.isArray(v)) out[name] = v.map((e, i) => each(e, `${here}[${i}]`));
      else if (a.nested_type.nesting_mode === 'map') out[name] = Object.fromEntries(Object.entries(v).map(([k, e]) => [k, each(e, `${here}.${k}`)]));
      else out[name] = each(v, here);
    }
    if (a.write_only) out[name] = null;
  }
  for (const [name, t] of Object.entries(b.block_types || {})) {
    const v = out[name];
    const here = path ? `${path}.${name}` : name;
    if (Array.isArray(v)) out[name] = v.map((e, i) => fill(t.block || {}, e, `${here}[${i}]`, missing));
    else if (t.nesting_mode === 'map' && v && !(v instanceof ExtData))
      out[name] = Object.fromEntries(Object.entries(v).map(([k, e]) => [k, fill(t.block || {}, e, `${here}.${k}`, missing)]));
    else if (v) out[name] = fill(t.block || {}, v, here, missing);
  }
  return out;
}
const blockOf = (kind, type) => ((recorded()[kind] || {})[type] || {}).block || {};

const answer = f => (call, reply) => {
  try { reply(null, f(call.request)); } catch (e) { reply({ code: grpc.status.INTERNAL, message: String(e && e.stack) }); }
};
const nothing = () => ({});
const handlers = {
  GetProviderSchema: schemaReply,
  ValidateProviderConfig: nothing, ValidateResourceConfig: nothing, ValidateDataResourceConfig: nothing,
  ValidateEphemeralResourceConfig: nothing, ConfigureProvider: nothing, CloseEphemeralResource: nothing, StopProvider: nothing,
  UpgradeResourceState: r => ({ upgraded_state: { json: r.raw_state.json } }),
  ReadResource: r => ({ new_state: r.current_state, private: r.private }),
  PlanResourceChange: r => {
    const proposed = read(r.proposed_new_state), prior = read(r.prior_state);
    if (proposed === null || prior !== null) return { planned_state: r.proposed_new_state };
    return { planned_state: write(fill(blockOf('resource_schemas', r.type_name), proposed, '', () => unknown)) };
  },
  ApplyResourceChange: r => {
    const planned = read(r.planned_state);
    if (planned === null) return { new_state: r.planned_state };
    return { new_state: write(fill(blockOf('resource_schemas', r.type_name), planned, r.type_name, computedValue)) };
  },
  ImportResourceState: r => {
    const b = blockOf('resource_schemas', r.type_name);
    const empty = Object.fromEntries([...Object.keys(b.attributes || {}).map(k => [k, null]),
      ...Object.entries(b.block_types || {}).map(([k, t]) => [k, ['list', 'set'].includes(t.nesting_mode) ? [] : t.nesting_mode === 'map' ? {} : null])]);
    return { imported_resources: [{ type_name: r.type_name, state: write({ ...fill(b, empty, r.type_name, computedValue), id: r.id }) }] };
  },
  ReadDataSource: r => {
    // Terraform reads in any order. With this variable, the values depend only on the arguments, so plans can be compared.
    if (process.env.REPLAY_REPEATABLE) serial = require('crypto').createHash('sha256').update(r.config.msgpack).digest().readUInt16BE();
    return { state: write(fill(blockOf('data_source_schemas', r.type_name), read(r.config), r.type_name, computedValue)) };
  },
  OpenEphemeralResource: r => ({ result: write(fill(blockOf('ephemeral_resource_schemas', r.type_name), read(r.config), r.type_name, computedValue)) }),
  GetFunctions: () => ({ functions: functions() }),
};

// --- plugin handshake over mutual TLS ---
const certificate = fs.readFileSync(path.join(process.env.REPLAY_CERTS, 'cert.pem'));
const key = fs.readFileSync(path.join(process.env.REPLAY_CERTS, 'key.pem'));
const client = process.env.PLUGIN_CLIENT_CERT;
const credentials = client
  ? grpc.ServerCredentials.createSsl(Buffer.from(client), [{ private_key: key, cert_chain: certificate }], true)
  : grpc.ServerCredentials.createInsecure();
const server = new grpc.Server({ 'grpc.max_receive_message_length': -1, 'grpc.max_send_message_length': -1 });
server.addService(wire.service, Object.fromEntries(Object.entries(handlers).map(([k, f]) => [k, answer(f)])));
server.addService(wire.controller, { Shutdown: (call, reply) => { reply(null, {}); setTimeout(() => process.exit(0), 20); } });
server.bindAsync('127.0.0.1:0', credentials, (error, port) => {
  if (error) throw error;
  const der = client ? certificate.toString().replace(/-----[^-]+-----|\s/g, '').replace(/=+$/, '') : '';
  console.log(`1|6|tcp|127.0.0.1:${port}|grpc|${der}`);
});
