import { quoteText } from '../format/quote.ts';
import type { NumberNode } from './number.ts';

interface Placed {
  /** The place in the template's text, for error messages. */
  readonly position: number;
}

export interface ListNode extends Placed {
  readonly kind: 'list';
  readonly nodes: readonly ActionNode[];
}

/** A part of a template: plain text, or an action in braces. */
export type ActionNode = TextNode | PrintNode | BranchNode | TemplateNode | JumpNode;

export interface TextNode extends Placed {
  readonly kind: 'text';
  readonly text: string;
}

export interface PrintNode extends Placed {
  readonly kind: 'print';
  readonly pipe: PipeNode;
}

export interface BranchNode extends Placed {
  readonly kind: 'if' | 'range' | 'with';
  readonly pipe: PipeNode;
  readonly list: ListNode;
  readonly elseList: ListNode | undefined;
}

export interface TemplateNode extends Placed {
  readonly kind: 'template';
  readonly name: string;
  readonly pipe: PipeNode | undefined;
}

export interface JumpNode extends Placed {
  readonly kind: 'break' | 'continue';
}

/** A pipeline of commands. Each command gets the result of the previous one as its last argument. */
export interface PipeNode extends Placed {
  readonly kind: 'pipe';
  readonly declarations: readonly VariableNode[];
  /** True for `=`, false for `:=`. */
  readonly isAssignment: boolean;
  readonly commands: readonly CommandNode[];
}

export interface CommandNode extends Placed {
  readonly kind: 'command';
  readonly operands: readonly OperandNode[];
}

export type OperandNode =
  | PipeNode
  | VariableNode
  | ChainNode
  | NumberNode
  | (Placed & { readonly kind: 'dot' | 'nil' })
  | (Placed & { readonly kind: 'bool'; readonly value: boolean })
  | (Placed & { readonly kind: 'string'; readonly source: string; readonly value: string })
  | (Placed & { readonly kind: 'function'; readonly name: string })
  | (Placed & { readonly kind: 'field'; readonly names: readonly string[] });

export interface VariableNode extends Placed {
  readonly kind: 'variable';
  /** The variable with its dollar sign, then the field names. */
  readonly names: readonly string[];
}

/** Fields of an expression's result: `(index .items 0).name`. */
export interface ChainNode extends Placed {
  readonly kind: 'chain';
  readonly operand: OperandNode;
  readonly names: readonly string[];
}

/** The source of a node for error messages, with uniform spaces. */
export function nodeText(node: ActionNode | CommandNode | OperandNode): string {
  switch (node.kind) {
    case 'text':
      return node.text;
    case 'print':
      return `{{${nodeText(node.pipe)}}}`;
    case 'if':
    case 'range':
    case 'with':
      return branchText(node);
    case 'template':
      return `{{template ${quoteText(node.name)}${node.pipe === undefined ? '' : ` ${nodeText(node.pipe)}`}}}`;
    case 'break':
    case 'continue':
      return `{{${node.kind}}}`;
    case 'pipe':
      return pipeText(node);
    case 'command':
      return node.operands.map(enclosedText).join(' ');
    case 'variable':
      return node.names.join('.');
    case 'chain':
      return [enclosedText(node.operand), ...node.names].join('.');
    case 'field':
      return `.${node.names.join('.')}`;
    case 'string':
    case 'number':
      return node.source;
    case 'bool':
      return String(node.value);
    case 'function':
      return node.name;
    default:
      return node.kind === 'dot' ? '.' : 'nil';
  }
}

function enclosedText(node: OperandNode): string {
  return node.kind === 'pipe' ? `(${nodeText(node)})` : nodeText(node);
}

function pipeText(pipe: PipeNode): string {
  const declared = pipe.declarations.map(nodeText).join(', ');
  const sign = pipe.isAssignment ? '=' : ':=';
  return (declared === '' ? '' : `${declared} ${sign} `) + pipe.commands.map(nodeText).join(' | ');
}

function branchText(node: BranchNode): string {
  const list = node.list.nodes.map(nodeText).join('');
  const otherwise = node.elseList === undefined ? '' : `{{else}}${node.elseList.nodes.map(nodeText).join('')}`;
  return `{{${node.kind} ${nodeText(node.pipe)}}}${list}${otherwise}{{end}}`;
}
