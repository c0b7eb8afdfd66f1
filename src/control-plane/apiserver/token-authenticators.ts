import {
  bootstrapTokenUser,
  forServerOnly,
  JwtAuthenticator,
  labelLastUse,
  ServiceAccountAuthenticator,
  TokenChain,
  validateAuthenticationConfiguration,
} from './authentication/index.ts';
import type { Foundation } from './settings-and-caches.ts';

/** The authenticators for bearer tokens, in order. Throws an Error if the configuration is wrong. */
export function createTokenChain(foundation: Foundation): TokenChain {
  const { options, clock, machineClock, outbound, cacheOf, audiences, transport } = foundation;
  const { tokenSigner, authenticationConfiguration = { jwt: [] } } = options;
  const ownIssuers = tokenSigner === undefined ? [] : [tokenSigner.issuer];
  const problem =
    options.authenticationConfiguration && validateAuthenticationConfiguration(authenticationConfiguration, ownIssuers);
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
              onLegacyUse: (secret) => labelLastUse(secret, transport(), clock),
            }),
          ]),
      forServerOnly(audiences, (token) => bootstrapTokenUser(token, secrets, clock)),
      // These come last, because they may have to fetch the issuer's keys first.
      ...authenticationConfiguration.jwt.map(
        (each) => new JwtAuthenticator(each, { outbound, clock: machineClock, signatures, serverAudiences: audiences }),
      ),
    ],
    audiences,
  );
}
