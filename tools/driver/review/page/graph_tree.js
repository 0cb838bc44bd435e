// The graph as a tree of boxes. Each edge connects siblings, so each box can be laid out on its own.

/** @import {Block, Kind, Review} from './data.js' */

// The time of a layout grows faster than its size, so a box with more children is divided into groups.
const MOST_CHILDREN = 80;
const MOST_BOXES_AT_FIRST = 30;

export class Box {
  /**
   * @param {string} address Empty for the root and for groups.
   * @param {Block|null} block Null for a container.
   */
  constructor(address, block = null) {
    this.address = address;
    this.block = block;
    this.label = address;
    /** @type {Box|null} */
    this.parent = null;
    /** @type {Box[]} */
    this.children = [];
    this.expanded = false;
    /** How many blocks it holds. */
    this.size = block ? 1 : 0;
    /** @type {Map<Kind, number>} The changes of the instances inside. */
    this.counts = new Map();
    /** @type {Box[]} Of a block. */
    this.needs = [];
    /** @type {Box[]} */
    this.users = [];
    /** @type {Set<Box>} The siblings that hold something on which something inside depends. */
    this.edges = new Set();
  }

  /** @returns {Box[]} From the root to this box. */
  lineage() {
    return this.parent ? [...this.parent.lineage(), this] : [this];
  }

  /** @param {(box: Box) => void} visit */
  forEach(visit) {
    visit(this);
    for (const child of this.children) child.forEach(visit);
  }
}

/**
 * @param {string} label
 * @param {Box[]} children
 */
function groupOf(label, children) {
  return children.length === 1 ? children[0] : Object.assign(new Box(''), {label, children});
}

/**
 * Groups the children by resource type, and then in runs if they are still too many.
 * @param {Box} box
 */
function divide(box) {
  if (box.children.length <= MOST_CHILDREN) return;
  /** @type {Map<string, Box[]>} */
  const byType = new Map();
  for (const child of box.children) {
    const type = child.block ? child.block.type || 'other blocks' : 'modules';
    if (!byType.has(type)) byType.set(type, []);
    byType.get(type)?.push(child);
  }
  const modulesFit = byType.size + (byType.get('modules')?.length ?? 0) <= MOST_CHILDREN;
  if (byType.size > 1) {
    box.children = [...byType].flatMap(([type, members]) =>
      type === 'modules' && modulesFit ? members : groupOf(type, members));
  }
  if (box.children.length <= MOST_CHILDREN) return;
  const order = new Intl.Collator('en', {numeric: true});
  const all = box.children.sort((a, b) => order.compare(a.label, b.label));
  const size = Math.max(MOST_CHILDREN / 2, Math.ceil(all.length / MOST_CHILDREN));
  box.children = [];
  for (let i = 0; i < all.length; i += size) {
    const run = all.slice(i, i + size);
    box.children.push(groupOf(`${run[0].label} … ${run[run.length - 1].label.split('.').pop()}`, run));
  }
}

/**
 * Gives the children their final parents and labels, and sums their counts.
 * @param {Box} box
 * @param {string} scope The address of the nearest module.
 * @param {boolean} specification
 */
function finishBox(box, scope, specification) {
  if (specification) {
    // A struct with a single member is a part of a name rather than a module.
    box.children = box.children.map((child) => {
      while (child.children.length === 1) child = child.children[0];
      return child;
    });
  }
  for (const child of box.children)
    if (child.address) child.label = child.address.slice(scope.length).replace(/^\./, '');
  divide(box);
  for (const child of box.children) {
    child.parent = box;
    finishBox(child, child.address || scope, specification);
    box.size += child.size;
    for (const [kind, count] of child.counts) box.counts.set(kind, (box.counts.get(kind) ?? 0) + count);
  }
}

/**
 * Expands containers while the picture stays readable; those with destroys first.
 * @param {Box} root
 */
function expandInitially(root) {
  /** @param {Box} box */
  const urgency = (box) => box.counts.has('destroy') || box.counts.has('replace') ? 2 : Math.min(1, box.counts.size);
  root.expanded = true;
  let visible = root.children.length;
  const candidates = [...root.children];
  for (let box; (box = candidates.sort((a, b) => urgency(b) - urgency(a)).shift());) {
    if (box.block || (visible > 1 && visible + box.children.length > MOST_BOXES_AT_FIRST)) continue;
    box.expanded = true;
    visible += box.children.length - 1;
    candidates.push(...box.children);
  }
}

/**
 * @param {Review} review
 * @param {boolean} changesOnly Leaves out the blocks that neither change nor are next to one that does.
 * @returns {{root: Box, blocks: Map<string, Box>}}
 */
export function buildTree(review, changesOnly) {
  const all = review.nodes.map((block) => new Box(block.address, block));
  const blocks = new Map(all.map((box) => [box.address, box]));
  for (const change of review.changes.filter(({kind}) => kind !== 'drift')) {
    const counts = blocks.get(change.block)?.counts;
    counts?.set(change.kind, (counts.get(change.kind) ?? 0) + 1);
  }
  review.nodes.forEach((block, i) => {
    all[i].needs = block.needs.map((need) => all[need]);
    for (const need of all[i].needs) need.users.push(all[i]);
  });

  const root = new Box('');
  /** @type {Map<string, Box>} */
  const modules = new Map();
  const shown = all.filter((box) => !changesOnly || [box, ...box.needs, ...box.users].some((b) => b.counts.size > 0));
  for (const box of shown) {
    let container = root;
    for (const address of box.block?.modules ?? []) {
      const module = modules.get(address) ?? new Box(address);
      if (!modules.has(address)) container.children.push(module);
      modules.set(address, module);
      container = module;
    }
    container.children.push(box);
  }
  finishBox(root, '', review.specification);
  for (const box of shown) {
    const from = box.lineage();
    for (const need of box.needs.filter((other) => other.parent && other !== box)) {
      const to = need.lineage();
      const level = from.findIndex((ancestor, i) => ancestor !== to[i]);
      from[level].edges.add(to[level]);
    }
  }
  expandInitially(root);
  return {root, blocks};
}
