import type { FieldError } from '../field-error.ts';
import { qualifiedNameErrors } from '../names.ts';
import {
  type NameRule,
  standardFinalizers,
  validateFinalizers,
  validateObjectMeta,
} from '../object-meta-validation.ts';
import type { ObjectMeta } from '../types.ts';

/**
 * Checks the metadata of definitions and custom resources. Unlike with built-in kinds, their finalizers need no domain.
 * Kubernetes: apimachinery/pkg/api/validation, ValidateObjectMetaAccessor.
 */
export function validatePlainMeta(meta: ObjectMeta, namespaced: boolean, rule: NameRule): FieldError[] {
  const { finalizers, ...rest } = meta;
  const errors = validateObjectMeta(finalizers === undefined ? meta : rest, namespaced, rule);
  if (finalizers !== undefined) validateFinalizers(finalizers, 'metadata.finalizers', errors);
  return errors;
}

/** Warnings about new finalizers. Kubernetes: customresource strategy, generateWarningsFromObj. */
export function finalizerWarnings(meta: ObjectMeta, old: ObjectMeta | undefined): readonly string[] {
  if (meta.finalizers === undefined || meta.finalizers === old?.finalizers) return [];
  const before = new Set(old?.finalizers ?? []);
  return [...new Set(meta.finalizers)]
    .filter((finalizer) => !before.has(finalizer))
    .sort()
    .flatMap((finalizer) => {
      const at = `metadata.finalizers: ${JSON.stringify(finalizer)}: `;
      const texts = qualifiedNameErrors(finalizer).map((text) => at + text);
      if (finalizer.includes('/') || standardFinalizers.has(finalizer)) return texts;
      const path = finalizer.includes('.') ? ' including a path (/)' : '';
      return [
        ...texts,
        `${at}prefer a domain-qualified finalizer name${path} to avoid accidental conflicts with other finalizer writers`,
      ];
    });
}
