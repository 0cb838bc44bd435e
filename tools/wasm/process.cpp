// Replaces runtime/support/process.cpp: Node.js starts the programs.
#include "runtime/support/process.h"

#include <nlohmann/json.hpp>

#include "tools/wasm/host.h"

namespace pravo::install {

namespace {

std::string text_of_run(wasm::RunPart part) {
  std::string text(wasm::take_from_run(part, nullptr), '\0');
  wasm::take_from_run(part, text.data());
  return text;
}

}  // namespace

ProcessResult run_process(const std::vector<std::string>& command, const ProcessOptions& options) {
  const std::vector<const char*> inherited = options.environment.entries();
  std::vector<std::string> variables(inherited.begin(), inherited.end());
  variables.insert(variables.end(), options.variables.begin(), options.variables.end());
  const nlohmann::json call{
      {"command", command},
      {"variables", variables},
      {"directory", options.environment.resolve(options.directory.empty() ? "." : options.directory)}};
  const std::string request = call.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  const int exit_code = wasm::run(request.data(), request.size(), options.input.data(), options.input.size());
  return {exit_code, text_of_run(wasm::RunPart::Output), text_of_run(wasm::RunPart::Errors),
          text_of_run(wasm::RunPart::Fault)};
}

}  // namespace pravo::install
