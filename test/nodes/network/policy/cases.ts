/**
 * The namespaces x, y and z (label ns) each have the pods a, b and c (label pod). Pods a and b are on node-1, c on
 * node-2. Their ports 80 and 81 are called like tcp-80 and udp-81. `outside` is an address that nobody has.
 *
 * A case names the connections that are `closed`, and those among them that are `open` all the same, as `from > to
 * port`. All others are open. Each part is a regular expression, and the port may be left out.
 */
export interface PolicyCase {
  /** The specs of policies, each after its namespace. */
  readonly policies: readonly string[];
  readonly closed: readonly string[];
  readonly open?: readonly string[];
}

const a = 'podSelector: {matchLabels: {pod: a}}';
const b = 'podSelector: {matchLabels: {pod: b}}';
const inY = 'namespaceSelector: {matchLabels: {ns: y}}';
const notInX = 'namespaceSelector: {matchExpressions: [{key: ns, operator: NotIn, values: [x]}]}';
const into = (rules: string) => `x {${a}, policyTypes: [Ingress], ingress: [${rules}]}`;
const outOf = (rules: string) => `x {${a}, policyTypes: [Egress], egress: [${rules}]}`;
const allOfX = (spec: string) => `x {podSelector: {}, ${spec}}`;
const toA = (...open: string[]) => ({ closed: ['.* > x/a'], open });
const fromA = (...open: string[]) => ({ closed: ['x/a > .*'], open });

/** The well-known recipes. */
export const recipes: Readonly<Record<string, PolicyCase>> = {
  'deny all traffic to an application': { policies: [into('')], ...toA() },
  'limit traffic to an application': { policies: [into(`{from: [{${b}}]}`)], ...toA('x/b > x/a') },
  'allow all traffic to an application': { policies: [into(''), into('{}')], closed: [] },
  'deny all traffic to a namespace': { policies: [allOfX('policyTypes: [Ingress]')], closed: ['.* > x/.'] },
  'deny all traffic from other namespaces': {
    policies: [allOfX('policyTypes: [Ingress], ingress: [{from: [{podSelector: {}}]}]')],
    closed: ['.* > x/.'],
    open: ['x/. > x/.'],
  },
  'allow traffic from all namespaces, but not from nodes': {
    policies: [into('{from: [{namespaceSelector: {}}]}')],
    closed: ['node-2 > x/a'],
  },
  'allow all traffic from a namespace': { policies: [into(`{from: [{${inY}}]}`)], ...toA('y/. > x/a') },
  'allow traffic from some pods in another namespace': {
    policies: [into(`{from: [{${inY}, ${b}}]}`)],
    ...toA('y/b > x/a'),
  },
  'allow traffic only to a port': { policies: [into('{ports: [{port: 81}]}')], ...toA('.* > x/a TCP/81') },
  'allow traffic from several kinds of pods': {
    policies: [into(`{from: [{${b}}, {podSelector: {matchLabels: {pod: c}}}]}`)],
    ...toA('x/[bc] > x/a'),
  },
  'deny egress of an application': { policies: [outOf('')], ...fromA() },
  'deny all egress of a namespace': { policies: [allOfX('policyTypes: [Egress]')], closed: ['x/. > .*'] },
  'deny egress that leaves the pods of the cluster': {
    policies: [outOf('{to: [{namespaceSelector: {}}]}')],
    closed: ['x/a > outside|node-.'],
  },
};

/** Kubernetes: test/e2e/network/netpol. */
export const upstreamCases: Readonly<Record<string, PolicyCase>> = {
  'a default-deny-all policy': {
    policies: [allOfX('policyTypes: [Ingress, Egress]')],
    closed: ['x/. > .*', '.* > x/.'],
  },
  'a PodSelector with MatchExpressions': {
    policies: [into('{from: [{podSelector: {matchExpressions: [{key: pod, operator: In, values: [b]}]}}]}')],
    ...toA('x/b > x/a'),
  },
  'a NamespaceSelector with MatchExpressions': { policies: [into(`{from: [{${notInX}}]}`)], ...toA('[yz]/. > x/a') },
  'a PodSelector or a NamespaceSelector': {
    policies: [into(`{from: [{${notInX}}, {${b}}]}`)],
    ...toA('[yz]/.|x/b > x/a'),
  },
  'a PodSelector and a NamespaceSelector': { policies: [into(`{from: [{${notInX}, ${b}}]}`)], ...toA('[yz]/b > x/a') },
  'a PodSelector for pods of any namespace': {
    policies: [into(`{from: [{namespaceSelector: {}, ${b}}]}`)],
    ...toA('./b > x/a'),
  },
  'ports together with peers': {
    policies: [into(`{from: [{${inY}}], ports: [{port: 81}]}`)],
    ...toA('y/. > x/a TCP/81'),
  },
  'stacked policies with overlapping podSelectors': {
    policies: [into(`{from: [{${inY}}], ports: [{port: 81}]}`), into(`{from: [{${b}}], ports: [{port: 80}]}`)],
    ...toA('y/. > x/a TCP/81', 'x/b > x/a TCP/80'),
  },
  'ingress on one named port': { policies: [into('{ports: [{port: tcp-81}]}')], ...toA('.* > x/a TCP/81') },
  'a named port of another protocol': { policies: [into('{ports: [{port: udp-81}]}')], ...toA() },
  'egress on one named port, which only pods have': {
    policies: [outOf('{ports: [{port: tcp-80}]}')],
    ...fromA('x/a > ./. TCP/80'),
  },
  'a range of ports': {
    policies: [outOf('{ports: [{port: 70, endPort: 80}, {protocol: UDP, port: 81, endPort: 90}]}')],
    ...fromA('x/a > .* TCP/80|UDP/81'),
  },
  'a protocol without a port': { policies: [into('{ports: [{protocol: UDP}]}')], ...toA('.* > x/a UDP/.*') },
  'no TCP through a rule for SCTP': { policies: [into('{ports: [{protocol: SCTP, port: 81}]}')], ...toA() },
  'egress to a pod in another namespace': { policies: [outOf(`{to: [{${inY}, ${a}}]}`)], ...fromA('x/a > y/a') },
  'ingress and egress in one policy': {
    policies: [
      `x {${a}, policyTypes: [Ingress, Egress], ingress: [{from: [{${b}}]}], egress: [{ports: [{port: 80}]}]}`,
    ],
    closed: ['.* > x/a', 'x/a > .*'],
    open: ['x/b > x/a', 'x/a > .* TCP/80'],
  },
  'the egress of the client and the ingress of the server are both needed': {
    policies: [outOf(`{to: [{${inY}}]}`), `y {${b}, policyTypes: [Ingress]}`],
    closed: ['x/a > .*', '.* > y/b'],
    open: ['x/a > y/[ac]'],
  },
  'an egress policy that allows all takes precedence': { policies: [outOf(''), outOf('{}')], closed: [] },
  'rules of a direction that policyTypes does not name': {
    policies: [`x {${a}, policyTypes: [Egress], ingress: [{from: [{${b}}]}], egress: [{}]}`],
    closed: [],
  },
  'egress to a CIDR block': { policies: [outOf('{to: [{ipBlock: {cidr: 10.244.1.0/24}}]}')], ...fromA('x/a > ./c') },
  'the except clause of a CIDR block': {
    policies: [outOf('{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.244.1.0/24]}}]}')],
    closed: ['x/a > ./c'],
  },
  'an address that one block excepts and another allows': {
    policies: [
      outOf('{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.244.1.0/24]}}]}'),
      outOf('{to: [{ipBlock: {cidr: 10.244.1.0/24}}]}'),
    ],
    closed: [],
  },
  'ingress from the block of the nodes': {
    policies: [into('{from: [{ipBlock: {cidr: 172.18.0.0/16}}]}')],
    ...toA('node-2 > x/a'),
  },
  'a block of IPv6 addresses': { policies: [into('{from: [{ipBlock: {cidr: "::/0"}}]}')], ...toA() },
};
