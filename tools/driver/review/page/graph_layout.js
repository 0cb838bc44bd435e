// Places the children of a box: dagre lays out each connected component, and the components are packed in rows.

/** @import {Box} from './graph_tree.js' */

/**
 * @typedef {{x: number, y: number}} Point
 * @typedef {{width: number, height: number}} Size
 * @typedef {Size & {places: (Point & Size & {box: Box})[], routes: {from: Box, to: Box, points: Point[]}[]}} Layout
 */

const GAP = 14;
// Each edge costs dagre a node in every rank that it crosses, and a dense component is unreadable anyway.
const MOST_EDGES = 160;

/** @param {Box[]} boxes */
function connectedComponents(boxes) {
  const neighbours = new Map(boxes.map((box) => [box, [...box.edges]]));
  for (const box of boxes) for (const other of box.edges) neighbours.get(other)?.push(box);
  const unseen = new Set(boxes);
  const components = [];
  for (const first of unseen) {
    const component = new Set([first]);
    for (const box of component) {
      unseen.delete(box);
      for (const other of neighbours.get(box) ?? []) component.add(other);
    }
    components.push([...component]);
  }
  return components;
}

/**
 * The edges to draw. An edge is left out if its target is reached without it. A path through a container may not
 * connect the same blocks, so among containers this is done only if there are too many edges.
 * @param {Box[]} boxes
 */
function drawnEdges(boxes) {
  const edges = new Map(boxes.map((box) => [box, new Set(box.edges)]));
  const dense = boxes.reduce((sum, box) => sum + box.edges.size, 0) > Math.min(MOST_EDGES, 3 * boxes.length);
  if (!dense && boxes.some((box) => !box.block)) return edges;
  for (const [from, targets] of edges) {
    for (const to of [...targets]) {
      targets.delete(to);
      const reached = new Set([from]);
      for (const box of reached) {
        if (reached.has(to)) break;
        for (const next of edges.get(box) ?? []) reached.add(next);
      }
      if (!reached.has(to)) targets.add(to);
    }
  }
  return edges;
}

/**
 * dagre aims an edge at the centres of its boxes, so a steep one passes behind their neighbours. This one leaves and
 * enters through the facing sides.
 * @param {Point & Size} from With its centre.
 * @param {Point & Size} to
 * @param {Point[]} points
 */
function betweenSides(from, to, points) {
  /** @type {(box: Point & Size, direction: number) => Point} */
  const beside = (box, direction) => ({x: box.x + direction * box.width / 2, y: box.y});
  const direction = Math.sign(to.x - from.x);
  const [first, last] = [points[1], points[points.length - 2]];
  return [beside(from, direction), {x: first.x, y: from.y}, ...(first === last ? [] : points.slice(1, -1)),
    {x: last.x, y: to.y}, beside(to, -direction)];
}

/**
 * @param {Box[]} boxes
 * @param {(box: Box) => Size} sizeOf
 * @returns {Layout}
 */
function layOutComponent(boxes, sizeOf) {
  if (boxes.length === 1) {
    const size = sizeOf(boxes[0]);
    return {...size, places: [{...size, x: 0, y: 0, box: boxes[0]}], routes: []};
  }
  const ids = new Map(boxes.map((box, i) => [box, `n${i}`]));
  /** @param {Box} box */
  const id = (box) => ids.get(box) ?? '';
  const edges = [...drawnEdges(boxes)].flatMap(([from, targets]) => [...targets].map((to) => ({from, to})));
  const graph = new dagre.graphlib.Graph();
  graph.setGraph({rankdir: 'RL', nodesep: GAP, edgesep: 8, ranksep: 44});
  for (const box of boxes) graph.setNode(id(box), {...sizeOf(box)});
  for (const {from, to} of edges) graph.setEdge(id(from), id(to), {});
  dagre.layout(graph);
  return {
    width: graph.graph().width ?? 0,
    height: graph.graph().height ?? 0,
    places: boxes.map((box) => {
      const {x, y, width, height} = graph.node(id(box));
      return {box, x: x - width / 2, y: y - height / 2, width, height};
    }),
    routes: edges.map(({from, to}) => ({from, to,
      points: betweenSides(graph.node(id(from)), graph.node(id(to)), graph.edge(id(from), id(to)).points)})),
  };
}

/**
 * @param {Box} container
 * @param {(box: Box) => Size} sizeOf
 * @returns {Layout}
 */
export function layOutChildren(container, sizeOf) {
  const parts = connectedComponents(container.children).map((boxes) => layOutComponent(boxes, sizeOf));
  parts.sort((a, b) => b.height - a.height);
  const area = parts.reduce((sum, part) => sum + (part.width + GAP) * (part.height + GAP), 0);
  const rowWidth = Math.max(1.4 * Math.sqrt(area), ...parts.map((part) => part.width));
  /** @type {Layout} */
  const layout = {width: 0, height: 0, places: [], routes: []};
  let left = 0;
  let top = 0;
  for (const part of parts) {
    if (left > 0 && left + part.width > rowWidth) [left, top] = [0, layout.height + GAP];
    const offset = {x: left, y: top};
    /** @type {<T extends Point>(point: T) => T} */
    const moved = (point) => ({...point, x: point.x + offset.x, y: point.y + offset.y});
    for (const place of part.places) layout.places.push(moved(place));
    for (const route of part.routes) layout.routes.push({...route, points: route.points.map(moved)});
    layout.width = Math.max(layout.width, left + part.width);
    layout.height = Math.max(layout.height, top + part.height);
    left += part.width + GAP;
  }
  return layout;
}
