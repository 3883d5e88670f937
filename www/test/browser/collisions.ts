// Measures whether any text of the playground is covered, crossed or cut off.

import type { Page } from '@playwright/test';

/** A narrow and a wide font, each by its names on macOS, Windows and Linux. */
const FONTS = {
  narrow: '"Arial Narrow", "Liberation Sans Narrow", "DejaVu Sans Condensed", sans-serif',
  wide: 'Verdana, "DejaVu Sans", sans-serif',
};

/** What collides with a text, with either font. */
export async function collisions(page: Page, selector = 'raft-playground'): Promise<string[]> {
  const found: string[] = [];
  const host = await page.evaluateHandle((one) => document.querySelector(one) as HTMLElement, selector);
  for (const [name, font] of Object.entries(FONTS))
    found.push(...(await host.evaluate(measure, font)).map((one) => `${one} (${name} font)`));
  return found;
}

/** The box of the letters of one line, in pixels of the window. */
interface Line {
  readonly element: Element;
  readonly name: string;
  readonly box: DOMRect;
}

/** Runs in the page, so it contains all that it needs. */
async function measure(host: HTMLElement, font: string): Promise<string[]> {
  // Diagrams follow the size of their areas two frames later. A frame with another font is slow, so this waits for one only if it must.
  const settled = () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  const areas = () =>
    [...(host.shadowRoot?.querySelectorAll('.drawing') ?? [])]
      .map((area) => [area.clientWidth, area.clientHeight])
      .join();
  await settled();
  const before = areas();
  host.style.setProperty('--font', font);
  if (areas() !== before) await settled();
  const all = [...(host.shadowRoot?.querySelectorAll('*') ?? [])].filter(
    (element) =>
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
      // The line through a removed entry is meant to cross its text.
      !element.closest('.visually-hidden, .removed > .strike'),
  );
  const ruler = new OffscreenCanvas(1, 1).getContext('2d') as OffscreenCanvasRenderingContext2D;
  /** Boxes may overlap by this much, because letters do not fill their corners. */
  const SLACK = 0.75;

  const inDiagram = (element: SVGTextElement): DOMRect[] => {
    const { fontWeight, fontSize, fontFamily } = getComputedStyle(element);
    ruler.font = `${fontWeight} ${fontSize} ${fontFamily}`;
    const { actualBoundingBoxAscent: up, actualBoundingBoxDescent: down } = ruler.measureText(
      element.textContent,
    );
    const matrix = element.getScreenCTM() as DOMMatrix;
    const baseline = element.getStartPositionOfChar(0).y * matrix.d + matrix.f;
    const { x, width } = element.getBoundingClientRect();
    return [new DOMRect(x, baseline - up * matrix.d, width, (up + down) * matrix.d)];
  };
  const inFlow = (node: Text, element: Element): DOMRect[] => {
    const range = new Range();
    range.selectNode(node);
    const height = 0.8 * Number.parseFloat(getComputedStyle(element).fontSize);
    return [...range.getClientRects()].map(
      (box) => new DOMRect(box.x, box.y + (box.height - height) / 2, box.width, height),
    );
  };
  const lines = all.flatMap((element): Line[] => {
    const texts = [...element.childNodes].filter(
      (node): node is Text => node instanceof Text && node.data.trim() !== '',
    );
    if (texts.length === 0 || element.matches('style, title, option')) return [];
    const boxes =
      element instanceof SVGTextElement ? inDiagram(element) : texts.flatMap((node) => inFlow(node, element));
    const name = `“${element.textContent.trim().slice(0, 30)}”`;
    return boxes.filter(({ width }) => width > 1).map((box) => ({ element, name, box }));
  });

  const overlap = (a: DOMRect, b: DOMRect, least: number): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > least &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > least;
  const isWithin = (a: DOMRect, b: DOMRect): boolean =>
    a.left > b.left - SLACK &&
    a.right < b.right + SLACK &&
    a.top > b.top - SLACK &&
    a.bottom < b.bottom + SLACK;
  const nameOf = (element: Element): string =>
    `${element.localName}.${element.getAttribute('class') ?? element.parentElement?.getAttribute('class')}`;
  const found: string[] = [];

  /** Whether a box is in the window through which a diagram shows this element, if it has one. */
  const isInWindow = (element: Element, box: DOMRect): boolean => {
    for (let area = element.parentElement; area; area = area.parentElement)
      if (getComputedStyle(area).overflowY === 'auto' && !overlap(area.getBoundingClientRect(), box, 0))
        return false;
    const group = element.closest<SVGGElement>('[clip-path]');
    const id = group?.getAttribute('clip-path')?.slice('url('.length, -1);
    const rect = id && group?.ownerSVGElement?.querySelector<SVGRectElement>(`${id} rect`);
    if (!group || !rect) return true;
    const { a: zoom, e: left } = group.getScreenCTM() as DOMMatrix;
    const [from, width] = [left + zoom * rect.x.baseVal.value, zoom * rect.width.baseVal.value];
    return box.right > from && box.left < from + width;
  };

  /** Whether a line is whole. One that the reader can scroll to, or that ends with an ellipsis, is no fault. */
  const isInSight = ({ element, name, box }: Line): boolean => {
    for (let around: Element | null = element; around; around = around.parentElement) {
      const { overflow, textOverflow, webkitLineClamp, clipPath } = getComputedStyle(around);
      if (clipPath === 'inset(50%)') return false; // only screen readers get it
      if (
        overflow === 'visible' ||
        around instanceof SVGTextElement ||
        isWithin(box, around.getBoundingClientRect())
      )
        continue;
      if (!/auto|scroll/.test(overflow) && textOverflow !== 'ellipsis' && webkitLineClamp === 'none')
        found.push(`${nameOf(around)} cuts off ${name}`);
      return false;
    }
    if (!isWithin(box, host.getBoundingClientRect())) found.push(`${name} leaves the playground`);
    return true;
  };

  /** How much of a box a shape paints. */
  const paints = (shape: SVGGeometryElement, box: DOMRect): 'nothing' | 'some' | 'all' => {
    const style = getComputedStyle(shape);
    const [hasFill, hasStroke] = [style.fill, style.stroke].map(
      (paint) => !/^(none|rgba\(.*, 0\))$/.test(paint),
    );
    if (!hasFill && !hasStroke) return 'nothing';
    const matrix = (shape.getScreenCTM() as DOMMatrix).inverse();
    const inShape = (x: number, y: number) => new DOMPoint(x, y).matrixTransform(matrix);
    // Most texts stand well inside a circle or a rectangle. Then four points are enough.
    const reach =
      (hasStroke ? Number.parseFloat(style.strokeWidth) / 2 / Math.hypot(matrix.a, matrix.b) : 0) - SLACK;
    const corners = [box.left - reach, box.right + reach].flatMap((x) => [
      inShape(x, box.top - reach),
      inShape(x, box.bottom + reach),
    ]);
    if (shape.matches('circle, rect') && corners.every((corner) => shape.isPointInFill(corner)))
      return hasFill ? 'all' : 'nothing';
    let [points, filled] = [0, 0];
    for (let x = box.left + SLACK; x <= box.right - SLACK; x += 1.5)
      for (let y = box.top + SLACK; y <= box.bottom - SLACK; y += 1.5) {
        const point = inShape(x, y);
        if (hasStroke && shape.isPointInStroke(point)) return 'some';
        points += 1;
        if (hasFill && shape.isPointInFill(point)) filled += 1;
      }
    return filled === 0 ? 'nothing' : filled < points ? 'some' : 'all';
  };
  const shapes = all
    .filter((element) => element instanceof SVGGeometryElement)
    .map((shape) => ({ shape, box: shape.getBoundingClientRect() }));

  /** A shape behind a text is its ground if it is behind all of it. An opaque ground hides what is behind it. */
  const shapesAt = ({ element, name, box }: Line): string[] => {
    let faults: string[] = [];
    for (const { shape } of shapes.filter((one) => overlap(one.box, box, -3) && isInWindow(one.shape, box))) {
      const painted = paints(shape, box);
      if (painted === 'nothing') continue;
      const { opacity, fillOpacity } = getComputedStyle(shape);
      if (element.compareDocumentPosition(shape) & Node.DOCUMENT_POSITION_FOLLOWING)
        faults.push(`${nameOf(shape)} covers ${name}`);
      else if (painted === 'some') faults.push(`${nameOf(shape)} runs through ${name}`);
      else if (opacity === '1' && fillOpacity === '1') faults = [];
    }
    return faults;
  };

  const shown = lines.filter((line) => isInWindow(line.element, line.box) && isInSight(line));
  for (const [i, line] of shown.entries()) {
    const others = shown
      .slice(i + 1)
      .filter(({ element, box }) => element !== line.element && overlap(box, line.box, SLACK));
    found.push(...others.map(({ name }) => `${name} covers ${line.name}`), ...shapesAt(line));
  }
  host.style.removeProperty('--font');
  return found;
}
