// SPDX-License-Identifier: BSL-1.0
// The part of Terraform's plugin protocol 6 that a schema-replaying provider speaks,
// written as `name:type=number` (a leading * marks a repeated field, %T a map<string, T>).
'use strict';
const protobuf = require('protobufjs');

const messages = {
  Empty: '',
  Value: 'msgpack:bytes=1 json:bytes=2',
  Diagnostic: 'severity:int32=1 summary:string=2 detail:string=3',
  Attribute: 'name:string=1 type:bytes=2 nested_type:Nested=10 description:string=3 required:bool=4 optional:bool=5 ' +
    'computed:bool=6 sensitive:bool=7 description_kind:int32=8 deprecated:bool=9 write_only:bool=11',
  Nested: '*attributes:Attribute=1 nesting:int32=3',
  BlockType: 'type_name:string=1 block:Block=2 nesting:int32=3 min_items:int64=4 max_items:int64=5',
  Block: 'version:int64=1 *attributes:Attribute=2 *block_types:BlockType=3 description:string=4 deprecated:bool=6',
  Schema: 'version:int64=1 block:Block=2',
  Parameter: 'name:string=1 type:bytes=2 allow_null_value:bool=3 allow_unknown_values:bool=4 description:string=5',
  Return: 'type:bytes=1',
  Function: '*parameters:Parameter=1 variadic_parameter:Parameter=2 return:Return=3 summary:string=4 description:string=5',
  Capabilities: 'plan_destroy:bool=1 get_provider_schema_optional:bool=2 move_resource_state:bool=3',
  SchemaReply: 'provider:Schema=1 resource_schemas:%Schema=2 data_source_schemas:%Schema=3 functions:%Function=7 ' +
    'ephemeral_resource_schemas:%Schema=8 *diagnostics:Diagnostic=4 provider_meta:Schema=5 server_capabilities:Capabilities=6',
  ConfigIn: 'config:Value=1',
  TypedIn: 'type_name:string=1 config:Value=2',
  ConfigureIn: 'terraform_version:string=1 config:Value=2',
  Diags1: '*diagnostics:Diagnostic=1',
  Diags2: '*diagnostics:Diagnostic=2',
  RawState: 'json:bytes=1',
  UpgradeIn: 'type_name:string=1 version:int64=2 raw_state:RawState=3',
  UpgradeOut: 'upgraded_state:Value=1 *diagnostics:Diagnostic=2',
  ReadIn: 'type_name:string=1 current_state:Value=2 private:bytes=3',
  ReadOut: 'new_state:Value=1 *diagnostics:Diagnostic=2 private:bytes=3',
  PlanIn: 'type_name:string=1 prior_state:Value=2 proposed_new_state:Value=3 config:Value=4',
  PlanOut: 'planned_state:Value=1 planned_private:bytes=3 *diagnostics:Diagnostic=4 legacy_type_system:bool=5',
  ApplyIn: 'type_name:string=1 prior_state:Value=2 planned_state:Value=3 config:Value=4 planned_private:bytes=5',
  ApplyOut: 'new_state:Value=1 private:bytes=2 *diagnostics:Diagnostic=3 legacy_type_system:bool=4',
  ImportIn: 'type_name:string=1 id:string=2',
  Imported: 'type_name:string=1 state:Value=2 private:bytes=3',
  ImportOut: '*imported_resources:Imported=1 *diagnostics:Diagnostic=2',
  DataOut: 'state:Value=1 *diagnostics:Diagnostic=2',
  OpenOut: '*diagnostics:Diagnostic=1 result:Value=3',
  FunctionsOut: 'functions:%Function=1 *diagnostics:Diagnostic=2',
  StopOut: 'Error:string=1',
};

const methods = {
  GetProviderSchema: ['Empty', 'SchemaReply'],
  ValidateProviderConfig: ['ConfigIn', 'Diags2'],
  ValidateResourceConfig: ['TypedIn', 'Diags1'],
  ValidateDataResourceConfig: ['TypedIn', 'Diags1'],
  ValidateEphemeralResourceConfig: ['TypedIn', 'Diags1'],
  UpgradeResourceState: ['UpgradeIn', 'UpgradeOut'],
  ConfigureProvider: ['ConfigureIn', 'Diags1'],
  ReadResource: ['ReadIn', 'ReadOut'],
  PlanResourceChange: ['PlanIn', 'PlanOut'],
  ApplyResourceChange: ['ApplyIn', 'ApplyOut'],
  ImportResourceState: ['ImportIn', 'ImportOut'],
  ReadDataSource: ['TypedIn', 'DataOut'],
  OpenEphemeralResource: ['TypedIn', 'OpenOut'],
  CloseEphemeralResource: ['TypedIn', 'Diags1'],
  GetFunctions: ['Empty', 'FunctionsOut'],
  StopProvider: ['Empty', 'StopOut'],
};

const root = new protobuf.Root();
for (const [name, text] of Object.entries(messages)) {
  const type = new protobuf.Type(name);
  for (const field of text.split(' ').filter(Boolean)) {
    const [, repeated, key, map, kind, id] = /^(\*?)(\w+):(%?)(\w+)=(\d+)$/.exec(field);
    type.add(map ? new protobuf.MapField(key, +id, 'string', kind)
                 : new protobuf.Field(key, +id, kind, repeated ? 'repeated' : undefined));
  }
  root.add(type);
}

const codec = name => {
  const type = root.lookupType(name);
  return {
    encode: value => (Buffer.isBuffer(value) ? value : Buffer.from(type.encode(type.fromObject(value)).finish())),
    decode: bytes => type.toObject(type.decode(bytes), { longs: Number }),
  };
};

exports.codec = codec;
exports.service = Object.fromEntries(Object.entries(methods).map(([name, [input, output]]) => [name, {
  path: `/tfplugin6.Provider/${name}`,
  requestStream: false,
  responseStream: false,
  requestDeserialize: codec(input).decode,
  requestSerialize: codec(input).encode,
  responseDeserialize: codec(output).decode,
  responseSerialize: codec(output).encode,
}]));

exports.controller = {
  Shutdown: {
    path: '/plugin.GRPCController/Shutdown',
    requestStream: false,
    responseStream: false,
    requestDeserialize: codec('Empty').decode,
    requestSerialize: codec('Empty').encode,
    responseDeserialize: codec('Empty').decode,
    responseSerialize: codec('Empty').encode,
  },
};
