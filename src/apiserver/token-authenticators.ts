import type { Transport } from '../client/index.ts';
import type { Clock } from '../world/index.ts';
import type { ApiServerOptions } from './api-server-options.ts';
import type { UserInfo } from './attributes.ts';
import {
  bootstrapTokenUser,
  forServerOnly,
  JwtAuthenticator,
  labelLastUse,
  ServiceAccountAuthenticator,
  TokenChain,
  validateAuthenticationConfiguration,
} from './authentication/index.ts';
import type { Outbound } from './outbound.ts';
import type { CacheOf } from './resource-table.ts';

interface Sources {
  readonly options: ApiServerOptions;
  readonly clock: Clock;
  /** The clock of the real machine, which other issuers use. */
  readonly machineClock: Clock;
  readonly outbound: Outbound;
  readonly cacheOf: CacheOf;
  readonly foldersOfRights: (user: UserInfo) => readonly string[];
  /** The audiences of tokens if a request names none. */
  readonly audiences: readonly string[];
  /** The server's own connection to itself. */
  readonly transport: () => Transport;
}

/** The authenticators for bearer tokens, in order. Throws an Error if the configuration is wrong. */
export function createTokenChain({
  options,
  clock,
  machineClock,
  outbound,
  cacheOf,
  foldersOfRights,
  audiences,
  transport,
}: Sources): TokenChain {
  const { tokenSigner, authenticationConfiguration } = options;
  const problem =
    authenticationConfiguration === undefined
      ? undefined
      : validateAuthenticationConfiguration(
          authenticationConfiguration,
          tokenSigner === undefined ? [] : [tokenSigner.issuer],
        );
  if (problem !== undefined) throw new Error(problem);
  const signatures = options.signatures ?? { verify: () => false };
  const secrets = cacheOf('', 'secrets');
  return new TokenChain(
    [
      forServerOnly(audiences, (token) => options.tokens?.get(token)),
      ...(tokenSigner === undefined
        ? []
        : [
            new ServiceAccountAuthenticator({
              signer: tokenSigner,
              clock,
              serviceAccounts: cacheOf('', 'serviceaccounts'),
              pods: cacheOf('', 'pods'),
              secrets,
              nodes: cacheOf('', 'nodes'),
              audiences,
              foldersOfRights,
              onLegacyUse: (secret) => labelLastUse(secret, transport(), clock),
            }),
          ]),
      forServerOnly(audiences, (token) => bootstrapTokenUser(token, secrets, clock)),
      // These come last, because they may have to fetch the issuer's keys first.
      ...(authenticationConfiguration?.jwt ?? []).map(
        (each) => new JwtAuthenticator(each, { outbound, clock: machineClock, signatures, serverAudiences: audiences }),
      ),
    ],
    audiences,
  );
}
