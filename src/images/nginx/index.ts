// Differences from the original, beyond those in the manual:
// - `worker_connections` (default 1024, at most 2048) counts only proxied requests, two each, per container. Beyond it,
//   nginx returns 500. TLS passthrough is counted separately.
// - The caches share 32 MiB and 2,000 files, and keep no response over 4 MiB.
// - Each upstream request uses a new HTTP/1.1 connection. `proxy_read_timeout` applies only to the response headers.
// - `allow`, `deny` and `geo` match an IPv6 address, which only `real_ip_header` can give, with `all` or `default` alone.
// - The zones of `limit_req` and `limit_conn` share 10,000 keys. A cached response has one range at most.
// - Passwords are hashed with `$apr1$`, `$1$`, `{SHA}` or bcrypt up to cost 12, or are `{PLAIN}`.
// - At SIGQUIT, the stop signal of all but old tags, nginx lets running requests finish. SIGTERM ends them at once. A
//   new connection gets one second to begin its request, not `client_header_timeout`.
// - Directives that begin with `lab_`, as in the Ingress controller's configuration, exist only in the lab.
export type { Config } from './config.ts';
export { configPath } from './invocation.ts';
export { createListeners, readConfig } from './master.ts';
