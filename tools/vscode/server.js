// Chooses the language server, and says how to start it.
"use strict";

const fs = require("fs");
const os = require("os");
const path = require("path");

/** @returns {string | undefined} */
function findInstalled() {
  // A relative entry could name a program of the repository.
  const folders = (process.env.PATH ?? "").split(path.delimiter).filter((folder) => path.isAbsolute(folder));
  return folders.map((folder) => path.join(folder, "pravoc")).find(isProgram);
}

/** @param {string} file */
function isProgram(file) {
  try {
    fs.accessSync(file, fs.constants.X_OK);
    // On Windows, every file counts as executable.
    return process.platform !== "win32" && fs.statSync(file).isFile();
  } catch {
    return false;
  }
}

/**
 * @param {string} setting The value of `pravoc.path`.
 * @param {boolean} isTrusted Whether the user trusts the workspace.
 * @returns {import("vscode-languageclient/node").Executable}
 */
function chooseServer(setting, isTrusted) {
  // The default is the workspace, in which a relative path could name a program of the repository.
  const cwd = os.homedir();
  const installed = isTrusted && (setting || findInstalled());
  if (installed) return { command: installed, args: ["lsp"], options: { cwd } };
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: "1", PRAVO_UNTRUSTED_WORKSPACE: isTrusted ? "" : "1" };
  return { command: process.execPath, args: [path.join(__dirname, "server/pravoc.js"), "lsp"], options: { cwd, env } };
}

module.exports = { chooseServer };
