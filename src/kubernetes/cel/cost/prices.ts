// What the estimate and the actual cost share. Kubernetes: apiserver/pkg/cel/library/cost.go.

/** The cost of reading one character. */
export const traversalCost = 0.1;
/** How many steps one character of a pattern counts as. */
export const regexLength = 0.25;
/** The cost of creating a list, a map, or an object with fields. */
export const listCost = 10;
export const mapCost = 30;
export const structCost = 40;
/** So high that an expression can make only two authorization checks. */
export const checkCost = 350_000;

/** Functions that cost 1, whatever their arguments are. */
export const unitCost: ReadonlySet<string> = new Set([
  ...['serviceAccount', 'path', 'group', 'resource', 'subresource', 'namespace', 'name'],
  ...['allowed', 'reason', 'error', 'errored'],
  ...['masked', 'prefixLength', 'family', 'isUnspecified', 'isLoopback'],
  ...['isLinkLocalMulticast', 'isLinkLocalUnicast', 'isGlobalUnicast'],
  ...['sign', 'asInteger', 'isInteger', 'asApproximateFloat', 'isGreaterThan', 'isLessThan', 'compareTo', 'add', 'sub'],
  ...['major', 'minor', 'patch', 'format.named'],
  ...['getScheme', 'getHostname', 'getHost', 'getPort', 'getEscapedPath', 'getQuery'],
]);

/** Functions that read each element of a list, or each character of a text. */
export const perElement: ReadonlySet<string> = new Set(['isSorted', 'sum', 'max', 'min', 'indexOf', 'lastIndexOf']);

/** Functions that read their argument once to parse it. */
export const parsing: ReadonlySet<string> = new Set([
  'cidr',
  'isIP',
  'isCIDR',
  'quantity',
  'isQuantity',
  'semver',
  'isSemver',
]);

/** Overloads that read both sides up to the end of the shorter one. */
export const comparing: ReadonlySet<string> = new Set([
  ...['less_string', 'greater_string', 'less_equals_string', 'greater_equals_string'],
  ...['less_bytes', 'greater_bytes', 'less_equals_bytes', 'greater_equals_bytes'],
  ...['equals', 'not_equals'],
]);
