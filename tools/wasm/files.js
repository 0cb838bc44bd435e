// Corrects Emscripten's access to the host's files, where it differs from that of a native program.
"use strict";

const fs = require("fs");

const POLLFD_SIZE = 8;
// Of `struct dirent`.
const NAME_OFFSET = 19;
const [DT_UNKNOWN, DT_DIR, DT_REG, DT_LNK] = [0, 4, 8, 10];

/** Another process may have made a pipe non-blocking. @param {(...all: any[]) => number} transfer */
const blocking = (transfer) => (/** @type {any[]} */ ...all) => {
  for (;;) {
    try {
      return transfer(...all);
    } catch (error) {
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== "EAGAIN") throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    }
  }
};

/** @param {fs.Dirent} entry */
const typeOf = (entry) =>
  entry.isFile() ? DT_REG : entry.isDirectory() ? DT_DIR : entry.isSymbolicLink() ? DT_LNK : DT_UNKNOWN;

/** `DIR/...` passes over a directory that it cannot open. @param {string} directory */
function entriesOf(directory) {
  const entries = fs.readdirSync(directory, { withFileTypes: true });
  for (const entry of entries)
    if (entry.name.includes("\ufffd") && entry.isDirectory() && !fs.existsSync(`${directory}/${entry.name}`))
      fs.writeSync(2, `warning: the directory ${JSON.stringify(entry.name)} is not read: its name is not UTF-8\n`);
  return entries;
}

/**
 * @param {Record<string, any>} program Emscripten's module.
 * @param {Record<string, any>} imports Those of the WebAssembly program.
 * @param {(at: number, size: number) => Buffer} bytes A view of its memory.
 */
function correctFileAccess(program, imports, bytes) {
  /** @param {number} sign Of the error's number. @param {(...all: number[]) => number | void} call */
  const systemCall = (sign, call) => (/** @type {number[]} */ ...all) => {
    try {
      return call(...all) ?? 0;
    } catch (error) {
      const { code = "", errno } = /** @type {NodeJS.ErrnoException} */ (error);
      return sign * (program.ERRNO_CODES[code] ?? (code ? program.ERRNO_CODES.EIO : errno));
    }
  };

  // Emscripten's cannot list a directory through a symbolic link, and asks the disk twice about each entry.
  imports.env.__syscall_getdents64 = systemCall(-1, (fd, at, size) => {
    const stream = program.FS.streams[fd];
    stream.entries ??= entriesOf(stream.path);
    const out = bytes(at, size);
    let used = 0;
    for (; stream.position < stream.entries.length; stream.position += 1) {
      const entry = stream.entries[stream.position];
      const length = (NAME_OFFSET + Buffer.byteLength(entry.name) + 8) & ~7;
      if (used + length > size) break;
      out.fill(0, used, used + length).write(entry.name, used + NAME_OFFSET);
      out.writeUInt16LE(length, used + 16);
      out[used + 18] = typeOf(entry);
      used += length;
    }
    return used;
  });
  // Emscripten's follows no link, and takes every user for the owner. No caller names a directory by its descriptor.
  imports.env.__syscall_faccessat = systemCall(-1, (_, path, mode) => fs.accessSync(program.UTF8ToString(path), mode));
  // Emscripten's does nothing, so a power failure after `fmt` could leave a file empty.
  imports.wasi_snapshot_preview1.fd_sync = systemCall(1, (fd) => fs.fsyncSync(program.FS.streams[fd].nfd));
  // Emscripten's throws. Reading and writing wait, so every descriptor counts as ready.
  imports.env.__syscall_poll = systemCall(-1, (at, count) => {
    const requests = bytes(at, count * POLLFD_SIZE);
    for (let one = 0; one < requests.length; one += POLLFD_SIZE) requests.copy(requests, one + 6, one + 4, one + 6);
    return count;
  });

  // A pipe has no position, as in `-var-file=<(sops -d secrets.tfvars)`.
  const open = program.FS.open;
  program.FS.open = (/** @type {unknown[]} */ ...all) => {
    const stream = open(...all);
    const { S_IFMT, S_IFREG } = fs.constants;
    if ((stream.node.mode & S_IFMT) !== S_IFREG) stream.seekable = fs.fstatSync(stream.nfd).isFile();
    return stream;
  };
  fs.readSync = blocking(fs.readSync);
  fs.writeSync = blocking(fs.writeSync);
}

module.exports = { correctFileAccess };
