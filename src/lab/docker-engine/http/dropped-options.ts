/** Warnings about the options of a request that the engine accepts, but does not act on. */
import { serverText } from '../../../base/index.ts';
import { type CreateRequest, noNewPrivilegesOption } from '../run-config.ts';
import type { ApiCall } from './api-call.ts';

/** The client handles the first two itself. The engine always does what the others ask for. */
const harmlessFields = ['ConsoleSize', 'ContainerIDFile', 'Consistency', 'BindOptions.CreateMountpoint'];
/** Values that clients send when the user has asked for nothing, or for what the engine does anyway. */
const harmlessParameter = /^((?!rm=)\w+=(|0|null|default|\[\]|\{\})|(force)?rm=(1|true)|platform=linux(\/amd64)?)$/i;

const warningAbout = (what: string) => serverText('{0} has no effect in the lab.', what.slice(0, 80));

/** For the query parameters that the handler has not read so far. */
export function parameterWarnings(call: ApiCall): readonly string[] {
  return call.unreadParameters
    .filter((parameter) => !harmlessParameter.test(parameter))
    .map((parameter) => warningAbout(`The option ${parameter}`));
}

/** For the body of POST /containers/create. `sent` is its JSON, and `request` is what the engine has kept of it. */
export function creationWarnings(sent: unknown, request: CreateRequest): readonly string[] {
  const { HostConfig: host, NetworkingConfig } = request;
  const tmpfsOptions = Object.values(host.Tmpfs).flatMap((options) => options.split(','));
  const addresses = Object.values(host.PortBindings).flatMap((bindings) => bindings.map(({ HostIp }) => HostIp));
  const except = (known: RegExp, what: string, values: readonly string[]) =>
    values.filter((value) => !known.test(value)).map((value) => `${what} ${value}`);
  const asked = {
    'A DNS server': host.Dns.length > 0,
    'A fixed IP address': Object.values(NetworkingConfig.EndpointsConfig).some((one) => one.IPAMConfig.IPv4Address),
    'The address host-gateway': host.ExtraHosts.some((line) => line.endsWith('host-gateway')),
    'The volume option nocopy': host.Binds.some((bind) => /[:,]nocopy(,|$)/.test(bind)),
  };
  const all = [
    ...droppedFields(sent, request).map((field) => `The option ${field}`),
    ...except(noNewPrivilegesOption, 'The security option', host.SecurityOpt ?? []),
    ...except(/^(|ro|rw|exec)$/, 'The tmpfs option', tmpfsOptions),
    ...except(/^(|0\.0\.0\.0|127\.0\.0\.1)$/, 'Ports open on 127.0.0.1. The address', addresses),
    ...Object.entries(asked).flatMap(([what, isAsked]) => (isAsked ? what : [])),
  ];
  return [...new Set(all)].map(warningAbout);
}

/** The names of the fields that have a value in `sent`, and that `kept` lacks. Case does not matter, as in Go. */
function droppedFields(sent: unknown, kept: unknown): readonly string[] {
  if (!isComposite(sent) || !isComposite(kept)) return [];
  const known = new Map(Object.entries(kept).map(([name, value]) => [name.toLowerCase(), value]));
  return Object.entries(sent).flatMap(([name, value]) => {
    if (known.has(name.toLowerCase())) return droppedFields(value, known.get(name.toLowerCase()));
    const parts = isComposite(value) ? Object.entries(value) : [['', value] as const];
    const isAsked = parts.some(([part, inner]) => isSet(inner) && !harmlessFields.includes(`${name}.${part}`));
    return isAsked && !harmlessFields.includes(name) ? name : [];
  });
}

const isComposite = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Clients send Go's zero values, or -1, for what is unset. */
const isSet = (value: unknown) => (isComposite(value) ? Object.keys(value).length > 0 : Boolean(value) && value !== -1);
