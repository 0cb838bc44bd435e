// Gives the WebAssembly program its arguments, its environment and the functions of host.h, and runs it.
"use strict";

const fs = require("fs");
const path = require("path");
const tty = require("tty");
const { receiveMessageOnPort, workerData } = require("worker_threads");
const { correctFileAccess } = require("./files.js");

/** @typedef {{directory?: string}} Question  Without a directory, it asks for standard input from now on. */
/** @typedef {{input?: Uint8Array | null, code?: string}} Answer */
/** @type {{port: import("worker_threads").MessagePort, sent: Int32Array, args: string[], window: number[]}} */
const { port, sent, args, window } = workerData;

/** @type {{buffer: ArrayBuffer}} */
let memory;
/** @type {(at: number, size: number) => Buffer} */
const bytes = (at, size) => Buffer.from(memory.buffer, at, size);

let received = 0;
/** @type {(Uint8Array | null)[] | undefined} The chunks of standard input, and null at its end. */
let input;

/** @param {number} milliseconds @returns {Answer | undefined} */
function nextMessage(milliseconds) {
  if (milliseconds > 0) Atomics.wait(sent, 0, received, milliseconds);
  if (Atomics.load(sent, 0) === received) return undefined;
  received += 1;
  const answer = receiveMessageOnPort(port)?.message;
  if (answer.input !== undefined) input?.push(answer.input);
  return answer;
}

/** @param {string} directory */
function changeDirectory(directory) {
  port.postMessage({ directory });
  let code;
  while (code === undefined) code = nextMessage(Infinity)?.code;
  if (code) throw Object.assign(new Error(code), { code });
}

/** @type {Buffer[]} By RunPart. */
let lastRun = [];

/** @param {string} program @param {NodeJS.ErrnoException} error */
function faultOf(program, error) {
  return error.code === "ENOENT" ? `program \`${program}\` not found` : `cannot start \`${program}\`: ${error.code}`;
}

const host = {
  /** @type {(buffer: number, size: number, milliseconds: number) => number} */
  receive(buffer, size, milliseconds) {
    if (input === undefined) {
      input = [];
      port.postMessage({});
    }
    if (input.length === 0 && nextMessage(milliseconds) === undefined) return 0;
    const chunk = input.shift();
    if (!chunk) return -1;
    if (chunk.length > size) input.unshift(chunk.subarray(size));
    bytes(buffer, size).set(chunk.subarray(0, size));
    return Math.min(chunk.length, size);
  },

  /** @param {number} id */
  hasProcessEnded(id) {
    try {
      return !process.kill(id, 0);
    } catch (error) {
      return /** @type {NodeJS.ErrnoException} */ (error).code === "ESRCH";
    }
  },

  /** @type {(request: number, requestSize: number, text: number, textSize: number) => number} */
  run(request, requestSize, text, textSize) {
    /** @type {{command: string[], variables: string[], directory: string}} */
    const { command: [program, ...rest], variables, directory } = JSON.parse(bytes(request, requestSize).toString());
    const none = Buffer.alloc(0);
    if (process.env.PRAVO_UNTRUSTED_WORKSPACE) {
      lastRun = [none, none, Buffer.from(`\`${program}\` is not started in a workspace that is not trusted`)];
      return -1;
    }
    const env = Object.fromEntries(variables.map((entry) => entry.split(/=(.*)/s, 2)));
    const options = { cwd: directory, env, input: bytes(text, textSize), maxBuffer: 2 ** 30 };
    const result = require("child_process").spawnSync(program, rest, options);
    const fault = result.error && !result.pid ? faultOf(program, result.error) : "";
    lastRun = [result.stdout ?? none, result.stderr ?? none, Buffer.from(fault)];
    return result.status ?? -1;
  },

  /** @type {(part: number, buffer: number) => number} */
  takeFromRun(part, buffer) {
    if (buffer !== 0) lastRun[part].copy(bytes(buffer, lastRun[part].length));
    return lastRun[part].length;
  },
};

/** @type {Record<string, any>} Emscripten adds its own members. */
const program = {
  thisProgram: "pravoc",
  arguments: args,
  /** @param {string} line */
  printErr: (line) => fs.writeSync(2, `${line}\n`),
  /** @type {(imports: Record<string, any>, done: (instance: unknown) => void) => void} */
  instantiateWasm(imports, done) {
    const { Instance, Module } = /** @type {any} */ (globalThis).WebAssembly;
    imports.wasi_snapshot_preview1.proc_exit = imports.env.exit = process.exit;
    correctFileAccess(program, imports, bytes);
    // By default, V8 spends more time on optimizing functions than a check spends in them.
    require("v8").setFlagsFromString("--wasm-tiering-budget=100000000 --wasm-lazy-compilation --wasm-lazy-validation");
    const instance = new Instance(new Module(fs.readFileSync(path.join(__dirname, "core.wasm"))), { ...imports, pravo: host });
    memory = instance.exports.memory;
    done(instance);
  },
  onExit: process.exit,
  preRun() {
    for (const name of ["USER", "LOGNAME", "PATH", "PWD", "HOME", "LANG", "_"]) program.ENV[name] = undefined;
    Object.assign(program.ENV, process.env);
  },
  onRuntimeInitialized() {
    // Emscripten takes every standard stream for a terminal.
    const terminal = { ops: { ioctl_tiocgwinsz: () => window } };
    for (const fd of [0, 1, 2]) program.FS.streams[fd].tty = tty.isatty(fd) ? terminal : undefined;
  },
};

// Each failed system call throws, and its stack would take longer than the call.
Error.stackTraceLimit = 0;
process.chdir = changeDirectory;
require(path.join(__dirname, "core.js"))(program);
