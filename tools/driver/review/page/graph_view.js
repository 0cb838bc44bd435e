// Draws the graph. Boxes are buttons in a scrolling area, so the keyboard and screen readers work as in any document.
import {KINDS, SYMBOLS} from './data.js';
import {button, byId, element, formatCount, plural, togglePressed} from './dom.js';
import {layOutChildren} from './graph_layout.js';
import {buildTree} from './graph_tree.js';

/** @import {Review} from './data.js' */
/** @import {Layout, Point, Size} from './graph_layout.js' */
/** @import {Box} from './graph_tree.js' */

// These must agree with `.box` in page.css.
const CHARACTER_WIDTH = 7.3;
const BOX_HEIGHT = 42;
const PADDING = 12;
const BEND_RADIUS = 16;
const LONGEST_LINE = 40;
const SMALLEST_READABLE_ZOOM = 0.6;
const MOST_NEIGHBOURS = 12;

/** @param {Box} box */
function kindsOf(box) {
  return KINDS.filter((kind) => box.counts.has(kind));
}

/**
 * The two lines of a box, and its counts.
 * @param {Box} box
 */
function captionOf(box) {
  const counts = kindsOf(box).map((kind) => ({kind, text: ` ${SYMBOLS[kind]}${box.counts.get(kind)}`}));
  if (!box.block) return {title: `${box.expanded ? '▾' : '▸'} ${box.label}`, subtitle: plural(box.size, 'block'), counts};
  const typed = /^((?:data\.|ephemeral\.)?[\w-]+_[\w-]+)\.([^."]+)$/.exec(box.label);
  if (typed && (!box.block.type || typed[1].endsWith(box.block.type))) return {title: typed[1], subtitle: typed[2], counts};
  return {title: box.label, subtitle: box.block.type, counts};
}

/**
 * A line through the points with rounded bends, and an arrowhead.
 * @param {Point[]} points
 */
function arrowPath(points) {
  let path = `M${points[0].x},${points[0].y}`;
  for (let i = 1; i < points.length - 1; i++) {
    const bend = points[i];
    /** @param {Point} other */
    const towards = (other) => {
      const share = Math.min(0.5, BEND_RADIUS / Math.hypot(other.x - bend.x, other.y - bend.y));
      return `${bend.x + share * (other.x - bend.x)},${bend.y + share * (other.y - bend.y)}`;
    };
    path += `L${towards(points[i - 1])}Q${bend.x},${bend.y} ${towards(points[i + 1])}`;
  }
  const [before, tip] = points.slice(-2);
  const angle = Math.atan2(before.y - tip.y, before.x - tip.x);
  const [left, right] = [-0.45, 0.45].map((turn) =>
    `${tip.x + 7 * Math.cos(angle + turn)},${tip.y + 7 * Math.sin(angle + turn)}`);
  return `${path}L${tip.x},${tip.y}M${left}L${tip.x},${tip.y}L${right}`;
}

export class GraphView {
  /**
   * @param {Review} review
   * @param {(block: string) => void} showChanges
   */
  constructor(review, showChanges) {
    this.review = review;
    this.showChanges = showChanges;
    this.unchanged = review.failed || review.partial ? 'no changes in this incomplete plan' : 'no changes';
    this.tree = buildTree(review, false);
    /** @type {Map<Box, Layout>} Of expanded boxes; valid until something inside is expanded or collapsed. */
    this.layouts = new Map();
    /** @type {Map<Box, HTMLElement>} */
    this.buttons = new Map();
    /** @type {{from: Box, to: Box, path: Element}[]} */
    this.arrows = [];
    /** @type {Box|null} */
    this.selected = null;
    this.zoom = 1;
    this.pending = Promise.resolve();
    this.viewport = byId('graph-viewport');
    this.canvas = element('div', 'canvas');
    this.frame = element('div', 'frame', this.canvas);
    this.viewport.append(this.frame);
    this.connectControls();
    this.connectPointer();
    this.update(() => {}, () => this.fit(SMALLEST_READABLE_ZOOM));
  }

  connectControls() {
    /** @type {(name: string, action: (control: HTMLElement) => void) => void} */
    const on = (name, action) => byId(`graph-${name}`).addEventListener('click', () => action(byId(`graph-${name}`)));
    const refit = () => this.fit(SMALLEST_READABLE_ZOOM);
    /** @param {boolean} expanded */
    const expandAll = (expanded) => this.update(() => this.tree.root.forEach((box) => {
      if (box.parent && !box.block) this.setExpanded(box, expanded);
    }), refit);
    on('expand', () => expandAll(true));
    on('collapse', () => expandAll(false));
    on('in', () => this.setZoom(this.zoom * 1.3));
    on('out', () => this.setZoom(this.zoom / 1.3));
    on('fit', () => this.fit(0));
    on('changed', (control) => {
      const changesOnly = togglePressed(control);
      this.update(() => this.rebuild(changesOnly), refit);
    });
    on('large', (control) => {
      byId('graph').classList.toggle('large', togglePressed(control));
      refit();
    });
    document.addEventListener('keydown', (event) => {
      if (event.key === 'Escape') this.shrink();
    });
    // The enlarged graph covers the page, so it must not hide an element that has the focus.
    document.addEventListener('focusin', (event) => {
      if (!byId('graph').contains(/** @type {Node} */ (event.target))) this.shrink();
    });
  }

  connectPointer() {
    this.viewport.addEventListener('pointermove', (event) => {
      if (event.buttons === 1 && event.pointerType === 'mouse' && event.target !== this.viewport)
        this.viewport.scrollBy(-event.movementX, -event.movementY);
    });
    this.viewport.addEventListener('wheel', (event) => {
      if (!event.ctrlKey) return;
      event.preventDefault();
      this.setZoom(this.zoom * Math.exp(-Math.max(-50, Math.min(50, event.deltaY)) / 200));
    }, {passive: false});
  }

  shrink() {
    if (byId('graph').classList.contains('large')) byId('graph-large').click();
  }

  /** @param {boolean} changesOnly */
  rebuild(changesOnly) {
    this.tree = buildTree(this.review, changesOnly);
    this.layouts.clear();
    this.selected = null;
    byId('graph-changed').setAttribute('aria-pressed', String(changesOnly));
  }

  /**
   * @param {Box} box
   * @param {boolean} expanded
   */
  setExpanded(box, expanded) {
    if (box.expanded === expanded) return;
    box.expanded = expanded;
    for (const ancestor of box.lineage().slice(0, -1)) this.layouts.delete(ancestor);
  }

  /**
   * Layouts are interrupted to keep the page responsive, so each change waits for the previous one to be drawn.
   * @param {() => void} change
   * @param {() => void} afterwards
   */
  update(change, afterwards) {
    this.viewport.setAttribute('aria-busy', 'true');
    const done = this.pending.then(async () => {
      change();
      await this.layOut(this.tree.root, {until: performance.now() + 50});
      this.draw();
      afterwards();
    }).catch((error) => {
      byId('graph-details').replaceChildren(`The graph could not be drawn: ${error}`);
      reportError(error);
    }).finally(() => {
      if (this.pending === done) this.viewport.setAttribute('aria-busy', 'false');
    });
    this.pending = done;
  }

  /**
   * @param {Box} box
   * @param {{until: number}} slice
   */
  async layOut(box, slice) {
    if (this.layouts.has(box)) return;
    for (const child of box.children) if (child.expanded) await this.layOut(child, slice);
    if (performance.now() > slice.until) {
      await new Promise((resolve) => setTimeout(resolve));
      slice.until = performance.now() + 50;
    }
    this.layouts.set(box, layOutChildren(box, (child) => this.sizeOf(child)));
  }

  /**
   * @param {Box} box
   * @returns {Size}
   */
  sizeOf(box) {
    const {title, subtitle, counts} = captionOf(box);
    const countsLength = counts.reduce((sum, count) => sum + count.text.length, 0);
    const columns = Math.max(Math.min(title.length, LONGEST_LINE), Math.min(subtitle.length, LONGEST_LINE) + countsLength);
    const width = Math.ceil(columns * CHARACTER_WIDTH) + 22;
    const inner = box.expanded && this.layouts.get(box);
    if (!inner) return {width, height: BOX_HEIGHT};
    return {width: Math.max(width, inner.width + 2 * PADDING), height: BOX_HEIGHT + inner.height + PADDING};
  }

  draw() {
    this.buttons.clear();
    this.arrows = [];
    this.canvas.replaceChildren(this.drawChildren(this.tree.root));
    this.setZoom(this.zoom);
    this.select(this.selected);
  }

  /** @param {Box} container */
  drawChildren(container) {
    const svg = 'http://www.w3.org/2000/svg';
    const layout = /** @type {Layout} */ (this.layouts.get(container));
    const lines = document.createElementNS(svg, 'svg');
    lines.setAttribute('aria-hidden', 'true');
    for (const {from, to, points} of layout.routes) {
      const path = lines.appendChild(document.createElementNS(svg, 'path'));
      path.setAttribute('d', arrowPath(points));
      this.arrows.push({from, to, path});
    }
    const area = element('div', 'children', lines);
    for (const {box, x, y, width, height} of layout.places) {
      const className = box.expanded ? 'expanded' : `${box.block ? '' : 'collapsed'} ${kindsOf(box)[0] ?? ''}`;
      const drawn = element('div', `box ${className}`, this.drawButton(box), box.expanded ? this.drawChildren(box) : '');
      Object.assign(drawn.style, {left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px`});
      area.append(drawn);
    }
    return area;
  }

  /** @param {Box} box */
  drawButton(box) {
    const {title, subtitle, counts} = captionOf(box);
    const activate = () => {
      if (box.block) this.select(this.selected === box ? null : box);
      else this.update(() => this.setExpanded(box, !box.expanded), () => this.focus(box));
    };
    const control = button('', activate, element('span', 'title', title), element('span', 'subtitle',
      element('span', '', subtitle), ...counts.map(({kind, text}) => element('b', kind, text))));
    const changes = kindsOf(box).map((kind) => `${formatCount(box.counts.get(kind) ?? 0)} ${kind}`);
    control.title = `${box.address || box.label}: ${changes.join(', ') || this.unchanged}`;
    if (!box.block) control.setAttribute('aria-expanded', String(box.expanded));
    this.buttons.set(box, control);
    return control;
  }

  /** @param {Box} box */
  focus(box) {
    const control = this.buttons.get(box);
    if (!control) return;
    const [inner, outer] = [control.getBoundingClientRect(), this.viewport.getBoundingClientRect()];
    const shown = box.expanded ? control.parentElement?.getBoundingClientRect() ?? inner : inner;
    this.viewport.scrollBy(shown.left - outer.left - Math.max(PADDING, (outer.width - shown.width) / 2),
      shown.top - outer.top - Math.max(PADDING, (outer.height - shown.height) / 2));
    control.focus({preventScroll: true});
    this.viewport.scrollIntoView({block: 'nearest'});
  }

  /** @param {string} address Of a block. */
  locate(address) {
    this.update(() => {
      if (!this.tree.blocks.get(address)?.parent) this.rebuild(false);
      this.selected = this.tree.blocks.get(address) ?? null;
      for (const box of this.selected?.lineage().slice(1, -1) ?? []) this.setExpanded(box, true);
    }, () => {
      this.setZoom(Math.max(this.zoom, SMALLEST_READABLE_ZOOM));
      if (this.selected) this.focus(this.selected);
    });
  }

  /** @param {Box|null} selected */
  select(selected) {
    this.selected = selected;
    const own = new Set(selected?.lineage());
    const needs = new Set(selected?.needs.flatMap((box) => box.lineage()));
    const users = new Set(selected?.users.flatMap((box) => box.lineage()));
    for (const [box, control] of this.buttons) {
      control.classList.toggle('related', !box.expanded && (needs.has(box) || users.has(box)));
      if (box.block) control.setAttribute('aria-pressed', String(box === selected));
    }
    for (const {from, to, path} of this.arrows)
      path.classList.toggle('related', (own.has(from) && needs.has(to)) || (own.has(to) && users.has(from)));
    byId('graph-details').replaceChildren(...this.describe(selected));
  }

  /** @param {Box|null} box */
  describe(box) {
    if (!box) {
      const hint = this.tree.root.size === 0 ? 'There are no resources to show.'
        : 'Arrows point to dependencies. Select a module to expand it, or a block for details.';
      return [element('p', 'muted', hint)];
    }
    /** @type {(title: string, boxes: Box[]) => HTMLElement} */
    const neighbours = (title, boxes) => {
      const line = element('p', '', element('b', '', title), boxes.length === 0 ? 'nothing' : '');
      for (const other of boxes.slice(0, MOST_NEIGHBOURS))
        line.append(button('link', () => this.locate(other.address), element('code', '', other.address)), ' ');
      if (boxes.length > MOST_NEIGHBOURS) line.append(`and ${formatCount(boxes.length - MOST_NEIGHBOURS)} more`);
      return line;
    };
    const changes = box.counts.size === 0 ? element('span', 'muted', this.unchanged)
      : button('link', () => this.showChanges(box.address), 'Show its changes');
    return [element('p', '', element('code', 'address', box.address), ' ', changes),
      neighbours('Depends on: ', box.needs), neighbours('Needed by: ', box.users)];
  }

  /** @returns {Size} */
  extent() {
    const {width, height} = this.layouts.get(this.tree.root) ?? {width: 0, height: 0};
    return {width: width + 2 * PADDING, height: height + 2 * PADDING};
  }

  /** @param {number} smallest */
  fit(smallest) {
    const {width, height} = this.extent();
    const {offsetWidth, offsetHeight} = this.viewport;
    this.setZoom(Math.max(smallest, Math.min(1.2, (offsetWidth - 4) / width, (offsetHeight - 4) / height)));
    // Dependencies are on the left, and a reader starts with them.
    this.viewport.scrollTo(0, (this.viewport.scrollHeight - this.viewport.clientHeight) / 2);
  }

  /** @param {number} wanted */
  setZoom(wanted) {
    // While a layout is in progress, the picture on the screen has no known extent.
    if (!this.layouts.has(this.tree.root)) return;
    const zoom = Math.max(0.02, Math.min(2, wanted));
    const {scrollLeft, scrollTop, clientWidth, clientHeight} = this.viewport;
    const {width, height} = this.extent();
    const factor = zoom / this.zoom;
    this.zoom = zoom;
    this.canvas.style.transform = `scale(${zoom})`;
    Object.assign(this.frame.style, {width: `${width * zoom}px`, height: `${height * zoom}px`});
    this.viewport.scrollTo((scrollLeft + clientWidth / 2) * factor - clientWidth / 2,
      (scrollTop + clientHeight / 2) * factor - clientHeight / 2);
  }
}
