// `file` URIs (RFC 8089) and the paths that they stand for.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace pravo::lsp {

// Absolute and normalised. Nothing for another scheme or another host.
std::optional<std::string> path_of_uri(std::string_view uri);
std::string uri_of_path(std::string_view path);

}  // namespace pravo::lsp
