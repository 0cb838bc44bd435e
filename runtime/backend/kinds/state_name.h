// What tells a state from all others, as far as the settings of its backend say. Each backend has one function that
// computes it (docs/decisions/repository-model.md).
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "ir/base/environment.h"

namespace pravo::remote {

// In a setting, a workspace or a name, these stand for the parts that are not known before a run.
inline constexpr char kAnyText = '\x01';
inline constexpr char kAnyName = '\x02';  // any text without `/`
inline constexpr std::string_view kHoles = "\x01\x02";

inline bool is_exact(std::string_view pattern) { return pattern.find_first_of(kHoles) == std::string_view::npos; }

// A default one may be any state.
struct StateName {
  std::string backend{kAnyText};
  std::string server{kAnyText};     // empty for the vendor's own service
  std::string container{kAnyText};  // a bucket or an organization; empty if the backend has none
  std::string key{kAnyText};        // within the container, and with the workspace

  auto operator<=>(const StateName&) const = default;  // NOLINT(modernize-use-nullptr)
};

// The settings that a configuration shows. `-backend-config` and environment variables may add others.
struct KnownSettings {
  // Nothing if the setting is omitted. The name of a nested one has a dot: "workspaces.name".
  std::function<std::optional<std::string>(std::string_view name)> find;
  // The variables of a run that passes no further settings. Null if it is not known how the root is run.
  const Environment* variables = nullptr;

  // An empty text counts as omitted.
  std::string text(std::string_view name, std::string omitted = {kAnyText}) const;
  // For a setting that teams often pass to `init`, so that its default holds only in a known run.
  std::string text_or_default(std::string_view name, std::string_view fallback, std::string_view variable = {}) const;
};

// Pure. The result holds no credential.
using NameState = StateName (*)(const KnownSettings& settings, const std::string& workspace);

// A host or a URL without what its usual spellings differ in: the scheme, a login, the case and a standard port.
std::string plain_server(std::string_view address);

}  // namespace pravo::remote
