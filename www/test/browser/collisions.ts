// Measures whether any text of the playground is covered, crossed or cut off.

import type { Page } from '@playwright/test';

/** A narrow and a wide font, each by its names on macOS, Windows and Linux. */
const FONTS = {
  narrow: '"Arial Narrow", "Liberation Sans Narrow", "DejaVu Sans Condensed", sans-serif',
  wide: 'Verdana, "DejaVu Sans", sans-serif',
};

/** What collides with a text, with either font. */
export const collisions = (page: Page, selector = 'raft-playground'): Promise<string[]> =>
  page.evaluate(`(${withEachFont})(${measure}, ${JSON.stringify(selector)}, ${JSON.stringify(FONTS)})`);

/** Runs in the page. Each change of the font lays out all texts again, so the page's own font returns only at the end. */
async function withEachFont(check: typeof measure, selector: string, fonts: typeof FONTS): Promise<string[]> {
  const host = document.querySelector(selector) as HTMLElement;
  // Diagrams follow the size of their areas two frames later. A frame with another font is slow, so this waits for one only if it must.
  const settled = () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  const areas = () =>
    [...(host.shadowRoot?.querySelectorAll('.drawing') ?? [])]
      .map((area) => [area.clientWidth, area.clientHeight])
      .join();
  await settled();
  const found: string[] = [];
  for (const [name, font] of Object.entries(fonts)) {
    const before = areas();
    host.style.setProperty('--font', font);
    if (areas() !== before) await settled();
    found.push(...check(host).map((one) => `${one} (${name} font)`));
  }
  host.style.removeProperty('--font');
  return found;
}

/** Each box is compared with all others, and a plain object is much quicker to read than a `DOMRect`. */
type Box = Pick<DOMRect, 'left' | 'top' | 'right' | 'bottom'>;

/** The box of the letters of one line, in pixels of the window. */
interface Line {
  readonly element: Element;
  readonly name: string;
  readonly box: Box;
}

/** Runs in the page, so it contains all that it needs. */
function measure(host: HTMLElement): string[] {
  const all = [...(host.shadowRoot?.querySelectorAll('*') ?? [])].filter(
    (element) =>
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
      // The line through a removed entry is meant to cross its text, and a map is the ground of the whole picture.
      !element.closest('.visually-hidden, .removed > .strike, .coast'),
  );
  const ruler = new OffscreenCanvas(800, 40).getContext('2d', {
    willReadFrequently: true,
  }) as OffscreenCanvasRenderingContext2D;
  /** Boxes may overlap by this much, because letters do not fill their corners. */
  const SLACK = 0.75;

  const plain = ({ left, top, right, bottom }: DOMRect): Box => ({ left, top, right, bottom });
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
    return boxes.filter(({ width }) => width > 1).map((box) => ({ element, name, box: plain(box) }));
  });

  const overlap = (a: Box, b: Box, least: number): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > least &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > least;
  const isWithin = (a: Box, b: Box): boolean =>
    a.left > b.left - SLACK &&
    a.right < b.right + SLACK &&
    a.top > b.top - SLACK &&
    a.bottom < b.bottom + SLACK;
  const nameOf = (element: Element): string =>
    `${element.localName}.${element.getAttribute('class') ?? element.parentElement?.getAttribute('class')}`;
  const found: string[] = [];

  type Clipping = Pick<CSSStyleDeclaration, 'overflow' | 'overflowY' | 'clipPath'>;
  /** Most lines have the same ancestors. */
  const clippings = new Map<Element, Clipping>();
  const clippingOf = (element: Element): Clipping => {
    const { overflow, overflowY, clipPath } = clippings.get(element) ?? getComputedStyle(element);
    const clipping = { overflow, overflowY, clipPath };
    clippings.set(element, clipping);
    return clipping;
  };

  /** The heading of a long move is opaque, and stays in view while its rows scroll behind it. */
  const pinned = all
    .filter((element) => element.matches('.move-top, .move-lanes'))
    .filter((heading) => getComputedStyle(heading).position === 'sticky')
    .map((heading) => ({ heading, box: plain(heading.getBoundingClientRect()) }));

  /** Whether a box is in the window through which a diagram shows this element, if it has one. */
  const isInWindow = (element: Element, box: Box): boolean => {
    const isRow = element.closest('.flow-rows') !== null;
    if (isRow && pinned.some((one) => !one.heading.contains(element) && overlap(one.box, box, 0)))
      return false;
    for (let area = element.parentElement; area; area = area.parentElement) {
      if (clippingOf(area).overflowY !== 'auto') continue;
      // Rows scroll behind an opaque bar, which has the place of the scroll padding.
      const whole = plain(area.getBoundingClientRect());
      const top = whole.top + (Number.parseFloat(getComputedStyle(area).scrollPaddingTop) || 0);
      if (!overlap({ ...whole, top }, box, 0)) return false;
    }
    const group = element.closest<SVGGElement>('[clip-path]');
    const id = group?.getAttribute('clip-path')?.slice('url('.length, -1);
    const rect = id && group?.ownerSVGElement?.querySelector<SVGRectElement>(`${id} rect`);
    if (!group || !rect) return true;
    const { a: zoom, e: left } = group.getScreenCTM() as DOMMatrix;
    const [from, width] = [left + zoom * rect.x.baseVal.value, zoom * rect.width.baseVal.value];
    return box.right > from && box.left < from + width;
  };

  /** A nested SVG clips at its viewport, but its bounding rectangle is that of its content. */
  const clipBoxOf = (element: Element): Box => {
    if (!(element instanceof SVGSVGElement && element.ownerSVGElement))
      return element.getBoundingClientRect();
    const matrix = (element.parentNode as SVGGraphicsElement).getScreenCTM() as DOMMatrix;
    const { x, y } = new DOMPoint(element.x.baseVal.value, element.y.baseVal.value).matrixTransform(matrix);
    return new DOMRect(x, y, element.width.baseVal.value * matrix.a, element.height.baseVal.value * matrix.d);
  };

  /** Whether a line is whole. One that the reader can scroll to, or that ends with an ellipsis, is no fault. */
  const isInSight = ({ element, name, box }: Line): boolean => {
    for (let around: Element | null = element; around; around = around.parentElement) {
      const { overflow, clipPath } = clippingOf(around);
      if (clipPath === 'inset(50%)') return false; // only screen readers get it
      if (overflow === 'visible' || around instanceof SVGTextElement || isWithin(box, clipBoxOf(around)))
        continue;
      const { textOverflow, webkitLineClamp } = getComputedStyle(around);
      if (!/auto|scroll/.test(overflow) && textOverflow !== 'ellipsis' && webkitLineClamp === 'none')
        found.push(`${nameOf(around)} cuts off ${name}`);
      return false;
    }
    if (!isWithin(box, host.getBoundingClientRect())) found.push(`${name} leaves the playground`);
    return true;
  };

  /** `null` for other shapes, and for a filled path that is open: its fill has an edge that no stroke follows. */
  const outlineOf = (shape: SVGGeometryElement, hasFill: boolean): Path2D | null => {
    if (getComputedStyle(shape).vectorEffect !== 'none') return null;
    if (shape instanceof SVGLineElement) {
      const ends = [shape.x1, shape.y1, shape.x2, shape.y2].map(({ baseVal }) => baseVal.value);
      return new Path2D(`M${ends.join(' ')}`);
    }
    if (shape instanceof SVGCircleElement) {
      const { x, y, width } = shape.getBBox();
      const circle = new Path2D();
      circle.arc(x + width / 2, y + width / 2, width / 2, 0, 2 * Math.PI);
      return circle;
    }
    const d = shape.getAttribute('d');
    if (d === null || (hasFill && d.split(/m/i).length !== d.split(/z/i).length)) return null;
    return new Path2D(d);
  };

  /** Whether a shape's outline may touch a box. Drawing it once, a little wider, is much quicker than asking about each point. */
  const mayTouch = (shape: SVGGeometryElement, hasFill: boolean, box: Box): boolean => {
    const outline = outlineOf(shape, hasFill);
    const [width, height] = [Math.ceil(box.right - box.left), Math.ceil(box.bottom - box.top)];
    if (outline === null || height < 2 || height > ruler.canvas.height || width > ruler.canvas.width)
      return true;
    const { a, b, c, d, e, f } = shape.getScreenCTM() as DOMMatrix;
    ruler.resetTransform();
    ruler.clearRect(0, 0, width, height);
    ruler.setTransform(a, b, c, d, e - box.left, f - box.top);
    ruler.lineWidth = Number.parseFloat(getComputedStyle(shape).strokeWidth) + 1 / Math.hypot(a, b);
    ruler.lineCap = 'square';
    ruler.stroke(outline);
    return new Uint32Array(ruler.getImageData(0, 0, width, height).data.buffer).some((pixel) => pixel !== 0);
  };

  /** How much of a box a shape paints. */
  const paints = (shape: SVGGeometryElement, box: Box): 'nothing' | 'some' | 'all' => {
    const style = getComputedStyle(shape);
    const [hasFill = false, hasStroke] = [style.fill, style.stroke].map(
      (paint) => !/^(none|rgba\(.*, 0\))$/.test(paint),
    );
    if (!hasFill && !hasStroke) return 'nothing';
    const { a, b, c, d, e, f } = (shape.getScreenCTM() as DOMMatrix).inverse();
    const inShape = (x: number, y: number) => ({ x: a * x + c * y + e, y: b * x + d * y + f });
    // Most texts stand well inside a circle or a rectangle. Then four points are enough.
    const reach = (hasStroke ? Number.parseFloat(style.strokeWidth) / 2 / Math.hypot(a, b) : 0) - SLACK;
    const corners = [box.left - reach, box.right + reach].flatMap((x) => [
      inShape(x, box.top - reach),
      inShape(x, box.bottom + reach),
    ]);
    if (shape.matches('circle, rect') && corners.every((corner) => shape.isPointInFill(corner)))
      return hasFill ? 'all' : 'nothing';
    if (!mayTouch(shape, hasFill, box))
      return hasFill && shape.isPointInFill(inShape(box.left + SLACK, box.top + SLACK)) ? 'all' : 'nothing';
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
    .map((shape) => ({ shape, box: plain(shape.getBoundingClientRect()) }));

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
  return found;
}
