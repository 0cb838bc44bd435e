// The pages of docs/diagnostics, which are compiled in.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace pravo::cli {

struct DiagnosticPage {
  std::string_view id;
  std::string_view text;  // Markdown
};

// Sorted by id. An empty page follows the last.
std::span<const DiagnosticPage> diagnostic_pages();

// A relative link leads nowhere in a terminal. One to another diagnostic has its id as its text.
std::string without_links(std::string_view text);

// The first sentence below the heading, which is the id, on one line.
std::string page_title(std::string_view text);

}  // namespace pravo::cli
