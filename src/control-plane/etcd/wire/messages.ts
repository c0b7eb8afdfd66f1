/*
 * etcd's v3 API as a table, from which both the TypeScript types and the protobuf descriptors are made. A field is
 * name:type=number. A star means "repeated". Only numbers travel, so the names are in TypeScript's style.
 * etcd: rpc.proto, kv.proto.
 */

const header = 'header:ResponseHeader=1';

export const messages = {
  Empty: '',
  HeaderOnly: header,
  ResponseHeader: 'clusterId:uint64=1 memberId:uint64=2 revision:int64=3 raftTerm:uint64=4',
  KeyValue: 'key:bytes=1 createRevision:int64=2 modRevision:int64=3 version:int64=4 value:bytes=5 lease:int64=6',

  RangeRequest:
    'key:bytes=1 rangeEnd:bytes=2 limit:int64=3 revision:int64=4 sortOrder:int32=5 sortTarget:int32=6 serializable:bool=7 keysOnly:bool=8 countOnly:bool=9 minModRevision:int64=10 maxModRevision:int64=11 minCreateRevision:int64=12 maxCreateRevision:int64=13',
  RangeResponse: `${header} kvs:*KeyValue=2 more:bool=3 count:int64=4`,
  PutRequest: 'key:bytes=1 value:bytes=2 lease:int64=3 prevKv:bool=4 ignoreValue:bool=5 ignoreLease:bool=6',
  PutResponse: `${header} prevKv:KeyValue=2`,
  DeleteRangeRequest: 'key:bytes=1 rangeEnd:bytes=2 prevKv:bool=3',
  DeleteRangeResponse: `${header} deleted:int64=2 prevKvs:*KeyValue=3`,
  Compare:
    'result:int32=1 target:int32=2 key:bytes=3 version:int64=4 createRevision:int64=5 modRevision:int64=6 value:bytes=7 lease:int64=8 rangeEnd:bytes=64',
  RequestOp: 'range:RangeRequest=1 put:PutRequest=2 deleteRange:DeleteRangeRequest=3 txn:TxnRequest=4',
  ResponseOp: 'range:RangeResponse=1 put:PutResponse=2 deleteRange:DeleteRangeResponse=3 txn:TxnResponse=4',
  TxnRequest: 'compare:*Compare=1 success:*RequestOp=2 failure:*RequestOp=3',
  TxnResponse: `${header} succeeded:bool=2 responses:*ResponseOp=3`,
  CompactionRequest: 'revision:int64=1 physical:bool=2',

  WatchRequest: 'createRequest:WatchCreateRequest=1 cancelRequest:WatchCancelRequest=2 progressRequest:Empty=3',
  WatchCreateRequest:
    'key:bytes=1 rangeEnd:bytes=2 startRevision:int64=3 progressNotify:bool=4 filters:*int32=5 prevKv:bool=6 watchId:int64=7 fragment:bool=8',
  WatchCancelRequest: 'watchId:int64=1',
  WatchResponse: `${header} watchId:int64=2 created:bool=3 canceled:bool=4 compactRevision:int64=5 cancelReason:string=6 fragment:bool=7 events:*Event=11`,
  Event: 'type:int32=1 kv:KeyValue=2 prevKv:KeyValue=3',

  LeaseName: 'id:int64=1',
  LeaseGrantRequest: 'ttl:int64=1 id:int64=2',
  LeaseResponse: `${header} id:int64=2 ttl:int64=3`,
  LeaseTimeToLiveRequest: 'id:int64=1 keys:bool=2',
  LeaseTimeToLiveResponse: `${header} id:int64=2 ttl:int64=3 grantedTtl:int64=4 keys:*bytes=5`,
  LeaseLeasesResponse: `${header} leases:*LeaseName=2`,

  Member: 'id:uint64=1 name:string=2 peerUrls:*string=3 clientUrls:*string=4 isLearner:bool=5',
  MemberRequest: 'id:uint64=1',
  MemberAddRequest: 'peerUrls:*string=1 isLearner:bool=2',
  MemberAddResponse: `${header} member:Member=2 members:*Member=3`,
  MemberUpdateRequest: 'id:uint64=1 peerUrls:*string=2',
  MembersResponse: `${header} members:*Member=2`,

  AlarmRequest: 'action:int32=1 memberId:uint64=2 alarm:int32=3',
  AlarmMember: 'memberId:uint64=1 alarm:int32=2',
  AlarmResponse: `${header} alarms:*AlarmMember=2`,
  StatusResponse: `${header} version:string=2 dbSize:int64=3 leader:uint64=4 raftIndex:uint64=5 raftTerm:uint64=6 raftAppliedIndex:uint64=7 errors:*string=8 dbSizeInUse:int64=9 isLearner:bool=10`,
  HashKvRequest: 'revision:int64=1',
  HashResponse: `${header} hash:uint32=2 compactRevision:int64=3`,
  SnapshotResponse: `${header} remainingBytes:uint64=2 blob:bytes=3`,

  AuthStatusResponse: `${header} enabled:bool=2 authRevision:uint64=3`,
  NamesResponse: `${header} names:*string=2`,
} as const;

/** Each method has its service, its request, its response, and who streams. On the wire, its name is capitalized. */
export const methods = {
  range: ['KV', 'RangeRequest', 'RangeResponse'],
  put: ['KV', 'PutRequest', 'PutResponse'],
  deleteRange: ['KV', 'DeleteRangeRequest', 'DeleteRangeResponse'],
  txn: ['KV', 'TxnRequest', 'TxnResponse'],
  compact: ['KV', 'CompactionRequest', 'HeaderOnly'],
  watch: ['Watch', 'WatchRequest', 'WatchResponse', 'both'],
  leaseGrant: ['Lease', 'LeaseGrantRequest', 'LeaseResponse'],
  leaseRevoke: ['Lease', 'LeaseName', 'HeaderOnly'],
  leaseKeepAlive: ['Lease', 'LeaseName', 'LeaseResponse', 'both'],
  leaseTimeToLive: ['Lease', 'LeaseTimeToLiveRequest', 'LeaseTimeToLiveResponse'],
  leaseLeases: ['Lease', 'Empty', 'LeaseLeasesResponse'],
  memberAdd: ['Cluster', 'MemberAddRequest', 'MemberAddResponse'],
  memberRemove: ['Cluster', 'MemberRequest', 'MembersResponse'],
  memberUpdate: ['Cluster', 'MemberUpdateRequest', 'MembersResponse'],
  memberList: ['Cluster', 'Empty', 'MembersResponse'],
  memberPromote: ['Cluster', 'MemberRequest', 'MembersResponse'],
  alarm: ['Maintenance', 'AlarmRequest', 'AlarmResponse'],
  status: ['Maintenance', 'Empty', 'StatusResponse'],
  defragment: ['Maintenance', 'Empty', 'HeaderOnly'],
  hash: ['Maintenance', 'Empty', 'HashResponse'],
  hashKV: ['Maintenance', 'HashKvRequest', 'HashResponse'],
  snapshot: ['Maintenance', 'Empty', 'SnapshotResponse', 'server'],
  moveLeader: ['Maintenance', 'MemberRequest', 'HeaderOnly'],
  authEnable: ['Auth', 'Empty', 'HeaderOnly'],
  authDisable: ['Auth', 'Empty', 'HeaderOnly'],
  authStatus: ['Auth', 'Empty', 'AuthStatusResponse'],
  authenticate: ['Auth', 'Empty', 'HeaderOnly'],
  userList: ['Auth', 'Empty', 'NamesResponse'],
  roleList: ['Auth', 'Empty', 'NamesResponse'],
} as const satisfies Record<string, readonly [string, MessageName, MessageName, ('both' | 'server')?]>;

/** etcd's enums. A name's place in its list is its number. */
export const enums = {
  sortOrder: ['none', 'ascend', 'descend'],
  sortTarget: ['key', 'version', 'createRevision', 'modRevision', 'value'],
  compareResult: ['=', '>', '<', '!='],
  compareTarget: ['version', 'createRevision', 'modRevision', 'value', 'lease'],
  /** Also the filters of a watch, which leave out events of this type. */
  eventType: ['put', 'delete'],
  alarmAction: ['get', 'activate', 'deactivate'],
  alarmType: ['NONE', 'NOSPACE', 'CORRUPT'],
} as const;

export type MessageName = keyof typeof messages;
export type MethodName = keyof typeof methods;

/** A message as it arrives. Every field has a value, except for a missing message. */
export type Received<Name extends MessageName> = {
  readonly [F in Fields<Name> as F[0]]: F[1] extends `*${infer Item}`
    ? readonly ReceivedValue<Item>[]
    : ReceivedValue<F[1]> | (F[1] extends MessageName ? undefined : never);
};

/** A message to send. A field that is left out is 0, false or empty. */
export type Sent<Name extends MessageName> = {
  readonly [F in Fields<Name> as F[0]]?:
    | (F[1] extends `*${infer Item}` ? readonly SentValue<Item>[] : SentValue<F[1]>)
    | undefined;
};

export type RequestName<Method extends MethodName> = (typeof methods)[Method][1];
export type ResponseName<Method extends MethodName> = (typeof methods)[Method][2];
export type Streaming<Method extends MethodName> = (typeof methods)[Method] extends { 3: infer Who } ? Who : 'nobody';

interface Scalars {
  bool: boolean;
  bytes: Uint8Array;
  string: string;
  int32: number;
  uint32: number;
  int64: bigint;
  uint64: bigint;
}

type Fields<Name extends MessageName> = Split<(typeof messages)[Name]>;
type Split<Text> = Text extends `${infer First} ${infer Rest}`
  ? Split<First> | Split<Rest>
  : Text extends `${infer Name}:${infer Type}=${string}`
    ? [Name, Type]
    : never;
type ReceivedValue<Type> = Type extends MessageName ? Received<Type> : Scalars[Type & keyof Scalars];
type SentValue<Type> = Type extends MessageName ? Sent<Type> : Scalars[Type & keyof Scalars];
