#include "tools/driver/compare/switch_settings.h"

#include <re2/re2.h>

#include "frontend/terraform/load/version.h"
#include "tools/driver/compile/choose_dialect.h"

namespace pravo::compare {

bool doubts_dialect(const std::string& messages) {
  return RE2::PartialMatch(messages, R"(\[(tofu-file-differs|(dialect|module-move|registry)-in-doubt)\])");
}

std::vector<SwitchSetting> switch_settings(const std::string& directory, const Environment& environment, Dialect peer,
                                           const std::string& peer_version, const std::string& messages) {
  std::vector<SwitchSetting> out;
  const auto add = [&](std::string_view name, std::string_view variable, bool is_needed, std::string_view value) {
    if (std::string chosen = environment.get(variable, is_needed ? value : ""); !chosen.empty())
      out.push_back({name, variable, std::move(chosen)});
  };
  SourceManager sources;
  Names names;
  Diagnostics ignored;  // the plan reports them

  // OpenTofu's lock file is not enough, since many repositories do not commit it.
  const DialectChoice choice = driver::choose_dialect(directory, environment, sources, names, ignored);
  const bool matters = peer == Dialect::OpenTofu || choice.is_opentofu() || doubts_dialect(messages) ||
                       messages.find("[tofu-file-ignored]") != std::string::npos;
  add("dialect", driver::kDialectVariable, matters && !choice.is_explicit, dialect_keyword(peer));

  const std::optional<Version> release = parse_version(peer_version);
  add("accept_version", driver::kAcceptVersionVariable,
      messages.find("[unsupported-version]") != std::string::npos && release && load::can_accept_release(*release) &&
          driver::accepted_version(directory, environment, sources, names, ignored).empty(),
      peer_version);
  return out;
}

}  // namespace pravo::compare
