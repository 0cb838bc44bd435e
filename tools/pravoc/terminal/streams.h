// Writes to the standard streams. stdio alone would drop the text that a non-blocking pipe has no room for.
#pragma once

#include <cstdio>
#include <string_view>

namespace pravo::cli {

void write_stream(std::FILE* stream, std::string_view text);

// Shows a line on standard error, which must be a terminal, until the next write. An empty text takes it away.
void show_status_line(std::string_view text);

// Whether anything could not be written to standard output.
bool has_lost_output();

}  // namespace pravo::cli
