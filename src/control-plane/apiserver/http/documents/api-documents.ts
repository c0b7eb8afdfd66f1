import { createHash } from 'node:crypto';
import { toYaml } from '../../../../formats/index.ts';
import { assertDefined, ownValue } from '../../../../base/index.ts';
import { encodeProtobuf, loadDescriptions } from '../../../../kubernetes/api/index.ts';
import { type Aggregator, withRemoteDiscovery, withRemoteGroups, withRemoteOpenApi } from '../../aggregator/index.ts';
import {
  aggregatedDiscovery,
  discoveryDocuments,
  openApiV2Document,
  openApiV3Document,
  openApiV3Index,
} from '../../openapi/index.ts';
import type { ResourceTable } from '../../served-resources.ts';
import type { Encoding } from '../content-negotiation.ts';
import { encodeOpenApiV2 } from './openapi-v2-protobuf.ts';
import { encodeOpenApiV3 } from './openapi-v3-protobuf.ts';

/** The bytes of a document, and their hash. */
export interface EncodedDocument {
  readonly bytes: Buffer;
  /** The hash in quotes, as in the ETag header. */
  readonly etag: string;
}

/** Protobuf is gnostic's format. */
export type OpenApiForm = 'json' | 'protobuf';

/** The documents about the API. Each is made when it is first read, and again after the resources have changed. */
export interface ApiDocuments {
  /** The simple discovery document for a path (/api, /apis, /api/v1, /apis/apps, /apis/apps/v1), if there is one. */
  discovery(path: string): EncodedDocument | undefined;
  aggregated(root: '/api' | '/apis', encoding: Encoding): EncodedDocument;
  openApiV3Index(): EncodedDocument;
  /** The path is for example api/v1 or apis/apps/v1. */
  openApiV3(path: string, form: OpenApiForm): Promise<EncodedDocument | undefined>;
  /** The hash in the index for this path, or undefined if the path is not there. */
  openApiV3Hash(path: string): string | undefined;
  openApiV2(form: OpenApiForm): Promise<EncodedDocument>;
  /** All paths that have a document, sorted. */
  paths(): readonly string[];
  dispose(): void;
}

/** These paths always exist. */
const fixedPaths = [
  '/.well-known/openid-configuration',
  '/healthz',
  '/healthz/etcd',
  '/healthz/ping',
  '/livez',
  '/livez/etcd',
  '/livez/ping',
  '/metrics',
  '/openapi/v2',
  '/openapi/v3',
  '/openid/v1/jwks',
  '/readyz',
  '/readyz/etcd',
  '/readyz/ping',
  '/version',
];

/** version is for example v1.36.0; serverAddress, which /api returns, is for example 127.0.0.1:6443. */
export function createApiDocuments(
  resources: ResourceTable,
  version: string,
  aggregator: Aggregator,
  serverAddress: () => string | undefined,
): ApiDocuments {
  const minor = version.replace(/^v(\d+\.\d+).*$/, '$1');
  const encoded = new Map<string, EncodedDocument>();
  let discovery: ReadonlyMap<string, object> | undefined;
  let index: object | undefined;
  let generation = 0;
  const forget = () => {
    generation++;
    encoded.clear();
    discovery = undefined;
    index = undefined;
  };
  const subscriptions = [resources.onChange(forget), aggregator.onChange(forget)];
  const once = (key: string, make: () => EncodedDocument): EncodedDocument => {
    let document = encoded.get(key);
    if (document === undefined) encoded.set(key, (document = make()));
    return document;
  };
  /** For documents with descriptions, which are loaded only when they are first needed. */
  const later = async <T extends EncodedDocument | undefined>(
    key: string,
    make: () => Promise<T>,
  ): Promise<EncodedDocument | T> => {
    const known = encoded.get(key);
    if (known !== undefined) return known;
    const before = generation;
    const made = await make();
    if (made !== undefined && generation === before) encoded.set(key, made);
    return made;
  };
  const groupDiscovery = (root: '/api' | '/apis') => {
    const own = aggregatedDiscovery(resources.all(), root);
    return root === '/apis' ? withRemoteDiscovery(own, aggregator.all()) : own;
  };
  const discoveryByPath = () =>
    (discovery ??= withRemoteGroups(
      discoveryDocuments(resources.all(), storageVersionHash, serverAddress()),
      aggregator.all(),
    ));
  const indexDocument = () =>
    (index ??= withRemoteOpenApi(
      openApiV3Index(resources.all(), (text) => hashOf(`${version} ${text}`)),
      aggregator.all(),
    ));

  const v3Hash = (path: string): string | undefined => {
    const { paths } = indexDocument() as {
      readonly paths: Readonly<Record<string, { readonly serverRelativeURL: string }>>;
    };
    return ownValue(paths, path)?.serverRelativeURL.split('?hash=')[1];
  };

  return {
    discovery(path) {
      const plain = path.endsWith('/') ? path.slice(0, -1) : path;
      const document = discoveryByPath().get(plain);
      return document && once(plain, () => hashed(json(document, '\n')));
    },
    aggregated(root, encoding) {
      const asJson = once(`${root} json`, () => hashed(json(groupDiscovery(root), '\n')));
      if (encoding === 'json') return asJson;
      return once(`${root} ${encoding}`, () => {
        const object = groupDiscovery(root);
        const bytes =
          encoding === 'yaml'
            ? Buffer.from(toYaml(object), 'utf8')
            : Buffer.from(assertDefined(encodeProtobuf(object), 'the protobuf form of discovery'));
        return { bytes, etag: asJson.etag }; // all encodings have the same ETag
      });
    },
    openApiV3Index: () => once('/openapi/v3', () => hashed(json(indexDocument()))),
    openApiV3: (path, form) =>
      later(`/openapi/v3/${path} ${form}`, async () => {
        const etag = `"${v3Hash(path)}"`; // the same as in the index
        const document = openApiV3Document(resources.all(), path, await loadDescriptions(), minor);
        return document && { bytes: form === 'json' ? json(document) : encodeOpenApiV3(document), etag };
      }),
    openApiV3Hash: v3Hash,
    openApiV2: (form) =>
      later(`/openapi/v2 ${form}`, async () => {
        const document = openApiV2Document(resources.all(), await loadDescriptions(), minor);
        return hashed(form === 'json' ? json(document) : encodeOpenApiV2(document));
      }),
    paths: () => [...discoveryByPath().keys(), ...fixedPaths].sort(),
    dispose: () => subscriptions.forEach((each) => each.dispose()),
  };
}

/** Shows clients that a kind is stored in another version than before. Kubernetes: discovery.StorageVersionHash. */
function storageVersionHash(group: string, version: string, kind: string): string {
  return createHash('sha256').update(`${group}/${version}/${kind}`).digest().subarray(0, 8).toString('base64');
}

function json(document: object, lineEnd = ''): Buffer {
  return Buffer.from(`${JSON.stringify(document)}${lineEnd}`, 'utf8');
}

function hashOf(content: string | Buffer): string {
  return createHash('sha512').update(content).digest('hex').toUpperCase();
}

function hashed(bytes: Buffer): EncodedDocument {
  return { bytes, etag: `"${hashOf(bytes)}"` };
}
