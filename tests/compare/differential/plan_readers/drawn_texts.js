// Opens a report of terraform-visual as a browser would, and prints the texts that it draws, as a JSON array.
const {createRequire} = require('module');
const path = require('path');

const [, , packages, page] = process.argv;
const {JSDOM, ResourceLoader, VirtualConsole} = createRequire(path.join(packages, 'package.json'))('jsdom');

const drawn = new Set();

// Nothing but the report itself is loaded: its fonts are somewhere else.
class Files extends ResourceLoader {
  fetch(url, options) {
    return url.startsWith('file:') ? super.fetch(url, options) : Promise.resolve(Buffer.from(''));
  }
}

// A canvas that only remembers what is written on it.
function context(canvas) {
  return new Proxy({canvas}, {
    get(target, name) {
      if (name in target) return target[name];
      if (name === 'fillText')
        return (text) => {
          drawn.add(text);
        };
      if (name === 'measureText') return (text) => ({width: 7 * String(text).length});
      if (name === 'getImageData') return (x, y, w, h) => ({data: new Uint8ClampedArray(4 * w * h)});
      return () => ({addColorStop() {}});
    },
    set(target, name, value) {
      target[name] = value;
      return true;
    },
  });
}

function fail(error) {
  console.error(String((error && (error.detail || error).stack) || error));
  process.exitCode = 1;
}

const watcher = new VirtualConsole();
watcher.on('jsdomError', fail);
watcher.on('error', fail);

JSDOM
    .fromFile(path.resolve(page), {
      runScripts: 'dangerously',
      resources: new Files(),
      pretendToBeVisual: true,
      virtualConsole: watcher,
      beforeParse(window) {
        window.HTMLCanvasElement.prototype.getContext = function getContext() {
          return context(this);
        };
        const sizes = {clientWidth: 1600, offsetWidth: 1600, clientHeight: 1200, offsetHeight: 1200};
        for (const [name, value] of Object.entries(sizes))
          Object.defineProperty(window.HTMLElement.prototype, name, {get: () => value});
      },
    })
    .then(() => {
      // It is done when nothing new was drawn for a while.
      let before = -1;
      const started = Date.now();
      const timer = setInterval(() => {
        if (drawn.size === 0 && Date.now() - started < 60000) return;
        if (drawn.size !== before) {
          before = drawn.size;
          return;
        }
        clearInterval(timer);
        console.log(JSON.stringify([...drawn].sort()));
        process.exit();
      }, 1000);
    }, fail);
