import { decodeText, messageOf } from '../../base/index.ts';
import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import type { HttpRequest, HttpResponse } from '../../linux/lib/index.ts';
import { text } from '../../images/apps/index.ts';
import { jsonResponse } from './serving.ts';

/** A webhook's answer. Without a refusal, the object is allowed. */
export interface ReviewVerdict {
  readonly refusal?: string | undefined;
  readonly warnings?: readonly string[];
}

interface Review {
  readonly apiVersion: string;
  readonly request: { readonly uid: string; readonly object?: KubernetesObject | null };
}

/** Answers the AdmissionReview of a validating webhook. A deletion is allowed, and a malformed request gets 400. */
export function answerReview(
  { body }: HttpRequest,
  validate: (object: KubernetesObject) => ReviewVerdict,
): HttpResponse {
  try {
    const { apiVersion, request } = JSON.parse(decodeText(body)) as Review;
    const { refusal, warnings }: ReviewVerdict = request.object ? validate(request.object) : {};
    const status = refusal && { code: 400, reason: 'BadRequest', message: refusal };
    const response = { uid: request.uid, allowed: refusal === undefined, status, warnings };
    return jsonResponse({ apiVersion, kind: 'AdmissionReview', response });
  } catch (error) {
    return text(`invalid AdmissionReview: ${messageOf(error)}\n`, 400);
  }
}
