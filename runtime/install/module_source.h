// Where a module's `source` leads: shorthands are spelled out as Terraform does, so that both find what the other has
// installed.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace pravo::install {

// [host/]namespace/name/system[//directory]
struct RegistryModule {
  std::string host;
  std::string path;       // namespace/name/system
  std::string directory;  // within the package; may be empty

  std::string to_string() const;  // in full, as the manifest has it
};
std::optional<RegistryModule> parse_registry_module(std::string_view source);

// A package that is fetched, and the module's directory in it: `git::https://example.com/x.git//network?ref=v1`.
struct RemoteModule {
  std::string getter;  // "git", "http", "file", "s3", "gcs"; "hg" is known and cannot be used
  std::string url;     // without directory and query
  std::vector<std::pair<std::string, std::string>> query;  // decoded
  std::vector<std::string> raw_query;                      // each `name=value` of `query` as it is written
  std::string directory;                                   // within the package; may be empty, its last part may be `*`
  std::string package;                                     // all but the directory, as Terraform names it
  std::string text;                                        // with it, as the manifest has it

  std::string parameter(std::string_view name) const;  // empty where there is none
  std::string path() const;                            // of `url`, decoded and without the first slash
  // `url` with the query as it is written, less the parameters that are meant for us: signatures depend on it.
  std::string url_without(std::initializer_list<std::string_view> names) const;
};
RemoteModule parse_remote_module(std::string_view source);

}  // namespace pravo::install
