// Formats CUE with the program `cue`, and tells which CUE files `fmt` is responsible for (docs/reference/fixing.md).
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace pravo::driver {

struct FormattedCue {
  std::string text;
  std::string fault;  // empty: `text` is the result. It quotes no string of the source
  bool lacks_program = false;
};

// `cue` gets the text and no file name, so it cannot take a name for an option or a package, and writes no file.
FormattedCue format_cue(std::string_view source);

// Whether a file is in `cue.mod` or in the state of a specification, also through a link.
bool is_generated_cue(const std::filesystem::path& file);

// Those in or below the directory or the CUE module of a specification: the working directory, or one that has some of
// `files`. Any other may belong to another tool, and must not fail the `fmt -check` of a Terraform repository.
std::vector<std::filesystem::path> files_of_specifications(std::vector<std::filesystem::path> files);

}  // namespace pravo::driver
