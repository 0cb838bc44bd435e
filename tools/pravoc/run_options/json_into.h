// -json-into=FILE: a command prints its text as usual, and what -json would print into a file.
#pragma once

#include <cstdio>
#include <memory>
#include <string>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

class JsonInto {
 public:
  // Adds the option to those commands of `app` that support it.
  JsonInto(CLI::App& app, Session& session);
  JsonInto(const JsonInto&) = delete;
  JsonInto& operator=(const JsonInto&) = delete;
  ~JsonInto() = default;

  // False if a write has failed.
  [[nodiscard]] bool finish();

 private:
  using File = std::unique_ptr<std::FILE, int (*)(std::FILE*)>;

  void add_option(CLI::App& command);
  void open(const std::string& path);

  Session& session_;
  File file_{nullptr, std::fclose};
  File discarded_{nullptr, std::fclose};  // errors as text, which the command has shown already
};

// Prints a document to standard output if `json` is set, and otherwise into the file, if there is one.
void print_json(Session& session, bool json, llvm::function_ref<std::string()> document);

}  // namespace pravo::cli
