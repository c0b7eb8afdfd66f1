import { manifestToObjectItem, nameObject } from '../graph/index.ts';
import type { Manifest } from './documents/list-manifests.ts';
import type { PictureResult } from './requests.ts';
import { createTextFile } from './text-file.ts';

/** Their items pass through the extension host, which must not be busy for long. */
const manifestsMax = 300;

/** What a picture needs of the manifests of a text. namespace: for those that name none. */
export function drawManifests(text: string, all: readonly Manifest[], namespace: string): PictureResult {
  const file = createTextFile(text);
  const manifests = all.slice(0, manifestsMax).map(({ header, body, range, titleRange }) => {
    const { apiVersion, kind, generateName = '', name = `${generateName}…` } = header;
    const named = kind === undefined ? undefined : nameObject(kind, header.namespace ?? namespace, name, apiVersion);
    const end = range.start + text.slice(range.start, range.end).trimEnd().length;
    return {
      item: named && manifestToObjectItem(body, named),
      isBroken: body === undefined,
      firstLine: file.placeAt(titleRange.start).line,
      lastLine: file.placeAt(end).line,
    };
  });
  return { manifests, leftOutCount: all.length - manifests.length };
}
