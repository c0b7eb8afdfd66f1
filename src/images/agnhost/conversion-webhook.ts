import type { JsonObject } from '../../base/index.ts';
import { defineSubcommand } from '../../linux/lib/index.ts';
import { serveReviews, serverFlags } from './review-server.ts';
import { jsonField } from '../apps/json-field.ts';

const v1 = 'stable.example.com/v1';
const v2 = 'stable.example.com/v2';

/** `agnhost crd-conversion-webhook`: converts between v1, which has `hostPort`, and v2, which has `host` and `port`. */
export const conversionWebhook = defineSubcommand({
  summary: 'Serve a webhook that converts a custom resource',
  flags: {
    server: serverFlags,
  },
  run(process, { server }, operands) {
    return serveReviews(process, server, operands, {
      group: 'apiextensions.k8s.io',
      kind: 'ConversionReview',
      reviewers: { '/crdconvert': convertAll },
    });
  },
});

function convertAll(request: unknown): object {
  const objects = jsonField(request, 'objects') ?? [];
  const results = Array.isArray(objects)
    ? objects.map((object) => convert(object, jsonField(request, 'desiredAPIVersion')))
    : ['request.objects is not a list'];
  const message = results.find((result) => typeof result === 'string');
  return message === undefined
    ? { convertedObjects: results, result: { status: 'Success' } }
    : { result: { status: 'Failure', message } };
}

/** The converted object, or an error message. */
function convert(object: unknown, apiVersion: unknown): JsonObject | string {
  const from = jsonField(object, 'apiVersion');
  if (from === v1 && apiVersion === v2) return splitHostPort({ ...(object as JsonObject), apiVersion });
  if (from === v2 && apiVersion === v1) return joinHostPort({ ...(object as JsonObject), apiVersion });
  return `there is no conversion from ${JSON.stringify(from)} to ${JSON.stringify(apiVersion)}`;
}

function splitHostPort({ hostPort, ...rest }: JsonObject): JsonObject | string {
  if (hostPort === undefined) return rest;
  const parts = typeof hostPort === 'string' ? hostPort.split(':') : [];
  return parts.length === 2
    ? { ...rest, host: parts[0], port: parts[1] }
    : `hostPort ${JSON.stringify(hostPort)} is not HOST:PORT`;
}

function joinHostPort({ host, port, ...rest }: JsonObject): JsonObject {
  return host === undefined && port === undefined ? rest : { ...rest, hostPort: [host, port].join(':') };
}
