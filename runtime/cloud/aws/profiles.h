// The shared files `~/.aws/config` and `~/.aws/credentials`.
#pragma once

#include <expected>
#include <map>
#include <string>
#include <string_view>

#include "runtime/support/settings.h"

namespace pravo::remote::aws {

struct Section {
  std::map<std::string, std::string> values;  // a nested one is named `s3.endpoint_url`

  // Empty if it is absent.
  std::string get(const std::string& name) const;
};

class Profiles {
 public:
  // Reads the files that the settings or the environment name. One that does not exist is skipped.
  static std::expected<Profiles, Failure> load(const Settings& settings);

  // What is added later takes precedence.
  void add(std::string_view text, bool is_config);
  // `kind` is `profile`, `sso-session` or `services`. Null if there is no such section.
  const Section* find(std::string_view kind, std::string_view name) const;

 private:
  std::map<std::string, Section> sections_;  // by `KIND NAME`
};

// The profile that the settings or the environment select; empty if they select none.
std::string selected_profile(const Settings& settings);

// Replaces a leading `~`, `$NAME` and `${NAME}`, and resolves the result in the run's directory.
std::string expand_path(std::string_view path, const Environment& environment);
// The contents of a file that has to exist. `what` names it in a failure.
std::expected<std::string, Failure> read_named_file(std::string_view path, std::string_view what,
                                                    const Environment& environment);

}  // namespace pravo::remote::aws
