// What the estimate and the actual cost share. Kubernetes: apiserver/pkg/cel/library/cost.go.

/** The cost of reading one character. */
export const traversalCost = 0.1;
/** How many steps one character of a pattern counts as. */
export const regexLength = 0.25;
/** So high that an expression can make only two authorization checks. */
export const checkCost = 350_000;

/** Functions that cost 1, whatever their arguments are. */
export const unitCost: ReadonlySet<string> = new Set([
  'serviceAccount',
  'path',
  'group',
  'resource',
  'subresource',
  'namespace',
  'name',
  'allowed',
  'reason',
  'error',
  'errored',
  'masked',
  'prefixLength',
  'family',
  'isUnspecified',
  'isLoopback',
  'isLinkLocalMulticast',
  'isLinkLocalUnicast',
  'isGlobalUnicast',
  'format.named',
  'sign',
  'asInteger',
  'isInteger',
  'asApproximateFloat',
  'isGreaterThan',
  'isLessThan',
  'compareTo',
  'add',
  'sub',
  'major',
  'minor',
  'patch',
  'getScheme',
  'getHostname',
  'getHost',
  'getPort',
  'getEscapedPath',
  'getQuery',
]);
