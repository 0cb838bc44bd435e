// The functions that worker.js provides.
#pragma once

#include <cstddef>

#define PRAVO_HOST(name) [[clang::import_module("pravo"), clang::import_name(name)]]

namespace pravo::wasm {

// Copies what has arrived on standard input, after waiting for it if there is none. -1: the input has ended.
PRAVO_HOST("receive") int receive(char* buffer, size_t size, int milliseconds);
PRAVO_HOST("hasProcessEnded") bool has_process_ended(int process);

// Runs the program that the JSON text describes, and returns its exit code, or -1.
PRAVO_HOST("run") int run(const char* request, size_t request_size, const char* input, size_t input_size);
enum class RunPart { Output, Errors, Fault };
// Of the last run. It returns the size, and copies the text unless `buffer` is null.
PRAVO_HOST("takeFromRun") size_t take_from_run(RunPart part, char* buffer);

}  // namespace pravo::wasm
