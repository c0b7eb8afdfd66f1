import { type CelType, dyn, isDynOrError, parameterized, sameType } from '../types.ts';

/** The types that the checker has found for type parameters. Kubernetes: cel-go checker/types.go and mapping.go. */
export class Substitutions {
  private readonly known = new Map<string, CelType>();
  private undo: [string, CelType | undefined][] = [];

  /** True if a value of the second type can be used as the first type. Remembers the types of parameters. */
  assignable(first: CelType, second: CelType): boolean {
    return this.attempt(() => this.fits(first, second));
  }

  assignableAll(first: readonly CelType[], second: readonly CelType[]): boolean {
    return this.attempt(() => this.allFit(first, second));
  }

  /** Replaces known type parameters. With unknownToDyn, the others become dyn; otherwise they stay. */
  substitute(type: CelType, unknownToDyn: boolean): CelType {
    const known = this.known.get(type.text);
    if (known !== undefined) return this.substitute(known, unknownToDyn);
    if (type.kind === 'parameter') return unknownToDyn ? dyn : type;
    if (type.parameters.length === 0) return type;
    const parameters = type.parameters.map((parameter) => this.substitute(parameter, unknownToDyn));
    if (parameters.every((parameter, index) => parameter === type.parameters[index])) return type;
    return parameterized(type.kind, type.name, parameters);
  }

  /** Sets the type of a parameter. */
  bind(parameter: CelType, type: CelType): void {
    this.known.set(parameter.text, type);
  }

  private attempt(test: () => boolean): boolean {
    this.undo = [];
    if (test()) return true;
    for (const [name, before] of this.undo.reverse()) {
      if (before === undefined) this.known.delete(name);
      else this.known.set(name, before);
    }
    return false;
  }

  private add(parameter: CelType, type: CelType): void {
    this.undo.push([parameter.text, this.known.get(parameter.text)]);
    this.known.set(parameter.text, type);
  }

  private fits(first: CelType, second: CelType): boolean {
    if (second.kind === 'parameter') {
      const verdict = this.substitutes(first, second);
      if (verdict.valid) return true;
      if (verdict.known) return false;
    }
    if (first.kind === 'parameter') return this.substitutes(second, first).valid;
    if (isDynOrError(first) || isDynOrError(second)) return true;
    if (first.kind === 'null') return isNullable(second);
    if (second.kind === 'null') return isNullable(first);
    if (first.kind !== second.kind) return false;
    return first.kind === 'type' || (first.name === second.name && this.allFit(first.parameters, second.parameters));
  }

  private allFit(first: readonly CelType[], second: readonly CelType[]): boolean {
    return first.length === second.length && first.every((type, index) => this.fits(type, second[index] as CelType));
  }

  /** valid: the parameter can stand for this type. known: the parameter already had a type. */
  private substitutes(type: CelType, parameter: CelType): { valid: boolean; known: boolean } {
    if (sameType(type, parameter)) return { valid: true, known: true };
    const known = this.known.get(parameter.text);
    if (known !== undefined) {
      if (sameType(type, known)) return { valid: true, known: true };
      if (!this.fits(type, known)) return { valid: false, known: true };
      const general = mostGeneral(type, known);
      if (!this.occursIn(parameter, general)) this.add(parameter, general);
      return { valid: true, known: true };
    }
    if (this.occursIn(parameter, type)) return { valid: false, known: false };
    this.add(parameter, type);
    return { valid: true, known: false };
  }

  private occursIn(parameter: CelType, type: CelType): boolean {
    if (sameType(parameter, type)) return true;
    if (type.kind === 'parameter') {
      const known = this.known.get(type.text);
      return known !== undefined && this.occursIn(parameter, known);
    }
    return type.parameters.some((inner) => this.occursIn(parameter, inner));
  }
}

/** Returns the more general of two types that fit each other. */
export function mostGeneral(first: CelType, second: CelType): CelType {
  return saysLess(first, second) ? first : second;
}

function saysLess(first: CelType, second: CelType): boolean {
  if (first.kind === 'dyn' || first.kind === 'parameter') return true;
  if (second.kind === 'dyn' || second.kind === 'parameter' || first.kind !== second.kind) return false;
  if (first.kind === 'type') return true;
  if (first.name !== second.name || first.parameters.length !== second.parameters.length) return false;
  return first.parameters.every((parameter, index) => saysLess(parameter, second.parameters[index] as CelType));
}

const isNullable = (type: CelType): boolean =>
  ['null', 'opaque', 'object', 'duration', 'timestamp'].includes(type.kind);
