// SPDX-License-Identifier: BSL-1.0
// A Terraform provider "hashicorp/stub" for offline checks: it stores whatever it is given.
//
//   node stub-provider.js SOCKET
//
// prints one line, the value for TF_REATTACH_PROVIDERS, and serves plugin protocol 6
// in plain gRPC on the unix socket SOCKET until it is ended. Needs nothing but Node.js.
//
// Managed resources
//   stub_thing   optional arguments name, num, flag, list (list of string), set (set of
//                string), tags (map of string), any (any type), obj (object of a string, b
//                number), provider (string), depends_on (list of string), nest / nests / nestm
//                (nested attributes: single / list / map of a string, b number);
//                blocks disk (list: size required number, tags, part (list: n number)),
//                single, group, sets (set), maps (map, one label), few (list, at most 2),
//                lifecycle (list), connection (single); each of a string, b bool
//   stub_legacy  name; rule (list of objects a string, b bool: an attribute that may be
//                written as blocks in native syntax)
//   stub_need    name (required); block one (list, exactly 1)
// Data sources: stub_data (name, tags; block filter (list)), stub_seen (computed strings
//   provider_config and provider_meta: what the provider received, as JSON)
// Ephemeral resource: stub_eph (name, tags; block filter)
// Provider arguments region, version, tags; blocks features (list, at most 1), assume (list)
// provider_meta: mod (string), n (number). Function: echo(string).
'use strict'
const http2 = require('http2')
const fs = require('fs')

// --- protobuf
const varint = n => {
  const out = []
  for (;;) {
    const b = n & 127
    n >>>= 7
    if (n) out.push(b | 128)
    else { out.push(b); return Buffer.from(out) }
  }
}
const bytes = (field, v) => {
  const b = Buffer.isBuffer(v) ? v : Buffer.from(v)
  return Buffer.concat([varint(field << 3 | 2), varint(b.length), b])
}
const int = (field, v) => Buffer.concat([varint(field << 3), varint(v)])
const all = (...parts) => Buffer.concat(parts.flat())
const NONE = Buffer.alloc(0)
const parse = buf => {
  const msg = {}
  let i = 0
  const next = () => {
    let shift = 0
    let r = 0
    for (;;) {
      const b = buf[i++]
      r += (b & 127) * 2 ** shift
      shift += 7
      if (b < 128) return r
    }
  }
  while (i < buf.length) {
    const tag = next()
    let v
    if ((tag & 7) === 0) v = next()
    else if ((tag & 7) === 2) { const n = next(); v = buf.subarray(i, i + n); i += n } else throw new Error('wire type')
    ;(msg[tag >> 3] = msg[tag >> 3] || []).push(v)
  }
  return msg
}
const one = (msg, field) => (msg[field] || [NONE])[0]

// --- msgpack, as far as DynamicValue needs it
const unpack = buf => {
  let i = 0
  const str = n => { const s = buf.toString('utf8', i, i + n); i += n; return s }
  const list = n => Array.from({ length: n }, () => value())
  const map = n => { const o = {}; for (; n; n--) { const k = value(); o[k] = value() } return o }
  const num = (n, read) => { const v = buf[read](i); i += n; return typeof v === 'bigint' ? Number(v) : v }
  const value = () => {
    const b = buf[i++]
    if (b < 0x80) return b
    if (b < 0x90) return map(b & 15)
    if (b < 0xa0) return list(b & 15)
    if (b < 0xc0) return str(b & 31)
    if (b >= 0xe0) return b - 256
    switch (b) {
      case 0xc0: return null
      case 0xc2: return false
      case 0xc3: return true
      case 0xca: return num(4, 'readFloatBE')
      case 0xcb: return num(8, 'readDoubleBE')
      case 0xcc: return num(1, 'readUInt8')
      case 0xcd: return num(2, 'readUInt16BE')
      case 0xce: return num(4, 'readUInt32BE')
      case 0xcf: return num(8, 'readBigUInt64BE')
      case 0xd0: return num(1, 'readInt8')
      case 0xd1: return num(2, 'readInt16BE')
      case 0xd2: return num(4, 'readInt32BE')
      case 0xd3: return num(8, 'readBigInt64BE')
      case 0xd9: return str(num(1, 'readUInt8'))
      case 0xda: return str(num(2, 'readUInt16BE'))
      case 0xdb: return str(num(4, 'readUInt32BE'))
      case 0xdc: return list(num(2, 'readUInt16BE'))
      case 0xdd: return list(num(4, 'readUInt32BE'))
      case 0xde: return map(num(2, 'readUInt16BE'))
      case 0xdf: return map(num(4, 'readUInt32BE'))
      case 0xd4: i += 2; return '<unknown>'
      case 0xc7: i += 1 + buf[i] + 1; return '<unknown>'
      default: throw new Error('msgpack ' + b)
    }
  }
  return value()
}
const dynamic = raw => {
  const packed = one(parse(raw), 1)
  return packed.length ? unpack(packed) : null
}

// --- schema
const attr = (name, type, { required, computed, nested } = {}) => all(
  bytes(1, name),
  type ? bytes(2, JSON.stringify(type)) : NONE,
  nested ? bytes(10, nested) : NONE,
  required ? int(4, 1) : computed === 'only' ? NONE : int(5, 1),
  computed ? int(6, 1) : NONE)
const object = (mode, ...attrs) => all(attrs.map(a => bytes(1, a)), int(3, mode))
const block = (attrs, blocks = []) => all(attrs.map(a => bytes(2, a)), blocks.map(b => bytes(3, b)))
const SINGLE = 1; const LIST = 2; const SET = 3; const MAP = 4; const GROUP = 5
const nested = (name, body, mode, min = 0, max = 0) =>
  all(bytes(1, name), bytes(2, body), int(3, mode), min ? int(4, min) : NONE, max ? int(5, max) : NONE)
const schema = body => all(int(1, 0), bytes(2, body))
const entry = (field, key, value) => bytes(field, all(bytes(1, key), bytes(2, value)))
const pair = block([attr('a', 'string'), attr('b', 'bool')])
const ab = [attr('a', 'string'), attr('b', 'number')]
const common = [attr('name', 'string'), attr('tags', ['map', 'string'])]
const thing = block([
  ...common, attr('num', 'number'), attr('flag', 'bool'), attr('list', ['list', 'string']),
  attr('set', ['set', 'string']), attr('any', 'dynamic'),
  attr('obj', ['object', { a: 'string', b: 'number' }]),
  attr('provider', 'string'), attr('depends_on', ['list', 'string']),
  attr('nest', null, { nested: object(SINGLE, ...ab) }),
  attr('nests', null, { nested: object(LIST, ...ab) }),
  attr('nestm', null, { nested: object(MAP, ...ab) })
], [
  nested('disk', block([attr('size', 'number', { required: true }), attr('tags', ['map', 'string'])],
    [nested('part', block([attr('n', 'number')]), LIST)]), LIST),
  nested('single', pair, SINGLE), nested('group', pair, GROUP), nested('sets', pair, SET),
  nested('maps', pair, MAP), nested('few', pair, LIST, 0, 2), nested('lifecycle', pair, LIST),
  nested('connection', pair, SINGLE)
])
const legacy = block([attr('name', 'string'),
  attr('rule', ['list', ['object', { a: 'string', b: 'bool' }]], { computed: true })])
const need = block([attr('name', 'string', { required: true })], [nested('one', pair, LIST, 1, 1)])
const data = block(common, [nested('filter', pair, LIST)])
const seen = block([attr('provider_config', 'string', { computed: 'only' }),
  attr('provider_meta', 'string', { computed: 'only' })])
const provider = block([attr('region', 'string'), attr('version', 'string'), attr('tags', ['map', 'string'])],
  [nested('features', pair, LIST, 0, 1), nested('assume', pair, LIST)])
const meta = block([attr('mod', 'string'), attr('n', 'number')])
const echo = all(bytes(1, all(bytes(1, 's'), bytes(2, '"string"'))), bytes(3, bytes(1, '"string"')))
const SCHEMA = all(
  bytes(1, schema(provider)),
  entry(2, 'stub_thing', schema(thing)), entry(2, 'stub_legacy', schema(legacy)),
  entry(2, 'stub_need', schema(need)),
  entry(3, 'stub_data', schema(data)), entry(3, 'stub_seen', schema(seen)),
  entry(7, 'echo', echo), entry(8, 'stub_eph', schema(data)), bytes(5, schema(meta)))

// --- service
let configured = null
const keep = (from, to = 1) => req => bytes(to, one(req, from))
const methods = {
  GetProviderSchema: () => SCHEMA,
  GetMetadata: () => NONE,
  ValidateProviderConfig: () => NONE,
  ValidateResourceConfig: () => NONE,
  ValidateDataResourceConfig: () => NONE,
  ValidateEphemeralResourceConfig: () => NONE,
  ConfigureProvider: req => { configured = dynamic(one(req, 2)); return NONE },
  UpgradeResourceState: req => bytes(1, bytes(2, one(parse(one(req, 3)), 1))),
  ReadResource: keep(2),
  PlanResourceChange: req => legacyRule(req, 3),
  ApplyResourceChange: keep(3),
  ReadDataSource: req => one(req, 1).toString() === 'stub_seen'
    ? bytes(1, bytes(2, JSON.stringify({
      provider_config: JSON.stringify(configured),
      provider_meta: JSON.stringify(req[3] ? dynamic(one(req, 3)) : null)
    })))
    : bytes(1, one(req, 2)),
  OpenEphemeralResource: keep(2, 3),
  CloseEphemeralResource: () => NONE,
  GetFunctions: () => entry(1, 'echo', echo),
  CallFunction: req => bytes(1, one(req, 2)),
  StopProvider: () => NONE
}
// A computed argument left out is planned as null instead of unknown.
function legacyRule (req, field) {
  if (one(req, 1).toString() !== 'stub_legacy') return bytes(1, one(req, field))
  const v = dynamic(one(req, field))
  if (v === null) return bytes(1, one(req, field))
  if (v.rule === '<unknown>') v.rule = null
  return bytes(1, bytes(2, JSON.stringify(v)))
}

const server = http2.createServer()
server.on('stream', (stream, headers) => {
  const chunks = []
  stream.on('data', c => chunks.push(c))
  stream.on('error', () => {})
  const path = headers[':path']
  const name = path.startsWith('/tfplugin6.Provider/') ? path.slice(path.lastIndexOf('/') + 1) : ''
  const head = { ':status': 200, 'content-type': 'application/grpc' }
  if (!methods[name]) {
    stream.respond({ ...head, 'grpc-status': '12' }, { endStream: true })
    return
  }
  stream.on('end', () => {
    let reply
    try {
      reply = methods[name](parse(Buffer.concat(chunks).subarray(5)))
    } catch (e) {
      stream.respond({ ...head, 'grpc-status': '13', 'grpc-message': String(e).replace(/[^ -~]/g, '?') }, { endStream: true })
      return
    }
    stream.respond(head, { waitForTrailers: true })
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }))
    const frame = Buffer.alloc(5)
    frame.writeUInt32BE(reply.length, 1)
    stream.end(Buffer.concat([frame, reply]))
  })
})
const socket = process.argv[2]
try { fs.unlinkSync(socket) } catch (e) {}
server.listen(socket, () => console.log(JSON.stringify({
  'hashicorp/stub': {
    Protocol: 'grpc', ProtocolVersion: 6, Pid: process.pid, Test: true, Addr: { Network: 'unix', String: socket }
  }
})))
process.stdin.on('end', () => process.exit(0)).resume()
