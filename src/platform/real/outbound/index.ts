export { createRoute, type RouteOptions } from './agent-route.ts';
export { findProxy, lowerCaseFirst } from './find-proxy.ts';
export { matchesNoProxy } from './no-proxy.ts';
export { connectThroughProxy, type Dial, proxyRequestParts } from './proxy-connection.ts';
export { lookupWith, resolveHost } from './resolve-host.ts';
export { trustedAuthorities } from './system-certificates.ts';
