import { serverText } from '../server-text.ts';
import { fails, note, refused, type Table } from './difference.ts';

/** Found by docker and Compose. */
export const dockerDifferences = {
  pushToOthersName: () => fails('denied: requested access to the resource is denied'),
  anonymousPush: (isAmazon: boolean) =>
    fails(isAmazon ? 'no basic auth credentials' : 'unauthorized: authentication required'),

  composeKeys: (service: string, keys: string) =>
    refused(
      serverText(
        "services.{0}: Drydock's built-in Compose does not have {1}. Remove that, or use a real Docker",
        service,
        keys,
      ),
    ),
  volumeOptions: (volume: string) =>
    refused(
      serverText(
        "volumes.{0}: Drydock's built-in Compose does not have driver_opts. For a folder of this computer, use a bind mount",
        volume,
      ),
    ),

  composeTuning: (place: string, keys: string) =>
    note(
      serverText("{0}: Drydock's built-in Compose ignores {1}. With real Docker this would take effect", place, keys),
    ),
  internalNetwork: () =>
    note(serverText('hint: Packages can still be installed in this network. With real Docker this would fail.')),
  anyPassword: () =>
    note(serverText('hint: The lab takes any password. With real Docker this would fail with a wrong one.')),
} satisfies Table;
