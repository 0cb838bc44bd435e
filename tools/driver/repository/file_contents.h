// What discovery learns from the text of a variable or backend file, which may be encrypted or a template.
#pragma once

#include <set>
#include <string>

namespace pravo::repository {

struct FileContents {
  std::set<std::string> assigned;  // the names that it sets; in JSON, also those of nested attributes
  bool is_plain = false;           // a run can read it without decrypting it or filling in placeholders
  bool hides_names = false;        // it is encrypted as a whole
};

FileContents scan_file_contents(const std::string& path);

}  // namespace pravo::repository
