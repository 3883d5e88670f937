// Turns the templates of diagrams into elements without a browser. Only what diagrams use is supported: elements, attributes, texts,
// arrays and directives.

import { noChange, nothing, type TemplateResult } from 'lit-html';
import { type Directive, type DirectiveClass, PartType } from 'lit-html/directive.js';
import type { SvgElement } from '../../features/figures/export/svg.ts';

/** An element of a drawn diagram. */
export class HeadlessElement implements SvgElement {
  readonly localName: string;
  readonly parent: HeadlessElement | null;
  readonly children: HeadlessElement[] = [];
  /** The attributes in the order in which a browser would have them. */
  readonly attributes: ReadonlyMap<string, string>;
  /** The names and classes of the element and of its ancestors: `/text.name./g.server.leader./svg.cluster.` */
  readonly path: string;
  readonly childNodes: (HeadlessElement | string)[] = [];

  constructor(
    localName: string,
    parent: HeadlessElement | null,
    attributes: ReadonlyMap<string, string> = new Map(),
  ) {
    this.localName = localName;
    this.parent = parent;
    this.attributes = attributes;
    const names = [localName, ...(attributes.get('class') ?? '').split(/\s+/)].filter(Boolean);
    this.path = parent === null ? '' : `/${names.join('.')}.${parent.path}`;
  }

  get firstElementChild(): HeadlessElement | null {
    return this.children[0] ?? null;
  }

  get textContent(): string {
    return this.childNodes.map((part) => (typeof part === 'string' ? part : part.textContent)).join('');
  }

  getAttribute(name: string): string | null {
    return this.attributes.get(name) ?? null;
  }

  getAttributeNames(): string[] {
    return [...this.attributes.keys()];
  }

  append(part: HeadlessElement | string): void {
    this.childNodes.push(part);
    if (typeof part !== 'string') this.children.push(part);
  }
}

/** Stands for a value in a template. No template contains this character. */
const HOLE = '\0';
/** A comment, a closing tag, an opening tag with its attributes, or a text. */
const PIECE = /<!--[\s\S]*?-->|<\/[^>]*>|<([\w-]+)((?:[^>"]|"[^"]*")*?)(\/?)>|[^<]+/g;
const ATTRIBUTE = /([^\s=]+)(?:=(?:"([^"]*)"|([^\s"]+)))?/g;

/** Draws a template that consists of one element. */
export function drawElement(template: TemplateResult): HeadlessElement {
  const root = new HeadlessElement('', null);
  appendTemplate(root, template);
  const [drawn] = root.children;
  if (drawn === undefined) throw new Error('The template has no element.');
  return drawn;
}

function appendTemplate(root: HeadlessElement, { strings, values }: TemplateResult): void {
  const remaining = values[Symbol.iterator]();
  const next = (): unknown => remaining.next().value;
  let open = root;
  for (const [piece, name, attributes = '', end] of strings.join(HOLE).matchAll(PIECE)) {
    if (name !== undefined) {
      const element = new HeadlessElement(name, open, readAttributes(attributes, next));
      open.append(element);
      if (end === '') open = element;
    } else if (piece.startsWith('</')) open = open.parent ?? root;
    else if (!piece.startsWith('<!--'))
      piece.split(HOLE).forEach((text, i) => {
        if (i > 0) appendValue(open, next());
        if (text !== '') open.append(text);
      });
  }
}

function appendValue(parent: HeadlessElement, given: unknown): void {
  const value = resolved(given, PartType.CHILD);
  if (isTemplate(value)) appendTemplate(parent, value);
  else if (typeof value === 'object' && value !== null && Symbol.iterator in value)
    for (const one of value as Iterable<unknown>) appendValue(parent, one);
  else if (value !== nothing && value !== noChange) parent.append(String(value ?? ''));
}

/** Reads the attributes of a tag. Like in a browser, those with values from outside the template come last. */
function readAttributes(text: string, next: () => unknown): Map<string, string> {
  const fixed = new Map<string, string>();
  const computed = new Map<string, string>();
  for (const [, name = '', quoted, plain = ''] of text.matchAll(ATTRIBUTE)) {
    const parts = (quoted ?? plain).split(HOLE);
    const values = parts.slice(1).map(() => resolved(next(), PartType.ATTRIBUTE));
    if (name === '.value') computed.set('value', String(values[0])); // the position of a prerendered slider
    if (/^[@.]/.test(name)) continue; // a listener or a property
    if (name.startsWith('?')) {
      if (values[0]) computed.set(name.slice(1), '');
    } else if (values.length === 0) fixed.set(name, parts.join(''));
    else if (!values.includes(nothing))
      computed.set(
        name,
        parts.map((part, i) => (i === 0 ? '' : String(values[i - 1] ?? '')) + part).join(''),
      );
  }
  return new Map([...fixed, ...computed]);
}

const isTemplate = (value: unknown): value is TemplateResult =>
  typeof value === 'object' && value !== null && 'strings' in value;

/** What a directive returns when it is drawn for the first time. Other values stay as they are. */
function resolved(value: unknown, type: 1 | 2): unknown {
  if (typeof value !== 'object' || value === null || !('_$litDirective$' in value)) return value;
  const { _$litDirective$: Class, values } = value as {
    _$litDirective$: DirectiveClass;
    values: unknown[];
  };
  const directive: Directive = new Class({ type } as ConstructorParameters<DirectiveClass>[0]);
  return resolved(directive.render(...values), type);
}
