#!/usr/bin/env node
// Runs pravoc's WebAssembly program in a worker, because only a worker's stack can be made large enough. This thread
// does what a worker cannot: it changes the directory, and reads the input of the language server while that one works.
"use strict";

const fs = require("fs");
const path = require("path");
const tty = require("tty");
const { MessageChannel, Worker } = require("worker_threads");

// An analysis that never ends must not outlive its editor.
const MILLISECONDS_AFTER_INPUT = 5000;

const { port1: port, port2: workerPort } = new MessageChannel();
// Counts the messages to the worker, which waits for it to change.
const sent = new Int32Array(new SharedArrayBuffer(4));

/** @param {import("./worker.js").Answer} message */
function send(message) {
  port.postMessage(message);
  Atomics.add(sent, 0, 1);
  Atomics.notify(sent, 0);
}

function forwardInput() {
  const end = () => {
    send({ input: null });
    setTimeout(() => process.exit(1), MILLISECONDS_AFTER_INPUT);
  };
  process.stdin.on("data", (/** @type {Buffer} */ input) => send({ input }));
  process.stdin.on("end", end).on("error", end);
}

/** @param {string} directory */
function changeDirectory(directory) {
  try {
    process.chdir(directory);
    send({ code: "" });
  } catch (error) {
    send({ code: /** @type {NodeJS.ErrnoException} */ (error).code ?? "EINVAL" });
  }
}

const size = tty.isatty(1) ? process.stdout : tty.isatty(2) ? process.stderr : undefined;
const worker = new Worker(path.join(__dirname, "worker.js"), {
  workerData: { port: workerPort, sent, args: process.argv.slice(2), window: [size?.rows ?? 0, size?.columns ?? 0] },
  transferList: [workerPort],
  resourceLimits: { stackSizeMb: 1024 },
  // The worker writes to the descriptors itself.
  stdout: true,
  stderr: true,
});
port.on("message", (/** @type {import("./worker.js").Question} */ question) =>
  question.directory === undefined ? forwardInput() : changeDirectory(question.directory),
);
worker.on("error", (/** @type {Error} */ error) => {
  // A message of any other error could quote a file.
  const reason = ["RuntimeError", "RangeError"].includes(error.name) ? error.message : "an exception";
  fs.writeSync(2, `error: internal error: ${reason}; this is a bug in pravoc [internal-error]\n`);
  process.exit(1);
});
worker.on("exit", (code) => process.exit(code));
