#include "tools/pravoc/options/help_groups.h"

namespace pravo::cli {

namespace {

// tools/package/command_tree.py recognizes a list of commands by the last word of its title.
constexpr HelpGroup kCommandGroups[] = {
    {"Main commands", "init check plan apply destroy"},
    {"Configuration commands", "validate fmt test get providers modules discover"},
    {"Review commands", "show output why graph audit compare affected drift"},
    {"State commands", "state workspace import query refresh recover taint untaint force-unlock"},
    {"Language commands", "console eval functions cue ir metadata lsp"},
    {"Other commands", ""},
};
constexpr HelpGroup kRunOptionGroups[] = {
    {"Main options", "out summary auto-approve environment var var-file t destroy refresh-only detailed-exitcode"},
    {"Selection options", "target exclude target-file exclude-file replace invoke allow-deferral since only"},
    {"Refresh options", "refresh minimal-refresh incremental"},
    {"Check options", "policy preflight preflight-timeout strict allow-destroy"},
    {"Output options",
     "json json-into markdown concise show-sensitive compact-warnings consolidate-warnings consolidate-errors "
     "deprecation"},
    {"State options", "lock lock-timeout state state-out backup"},
    {"Other options", ""},
};
constexpr HelpGroup kCheckOptionGroups[] = {
    {"Main options", "strict prove providers as-module var var-file t"},
    {"Output options", "format json compact all baseline update-baseline"},
    {"Fix options", "fix diff rotate"},
    {"Other options", ""},
};
constexpr HelpGroup kInitOptionGroups[] = {
    {"Installation options", "upgrade lockfile plugin-dir get from-module"},
    {"Backend options", "environment backend backend-config reconfigure migrate-state force-copy lock lock-timeout"},
    {"Other options", ""},
};
constexpr HelpGroup kUngroupedCommands[] = {{"Subcommands", ""}};
constexpr HelpGroup kUngroupedOptions[] = {{"Options", ""}};

}  // namespace

std::span<const HelpGroup> command_groups(std::string_view command) {
  if (command == "pravoc") return kCommandGroups;
  return kUngroupedCommands;
}

std::span<const HelpGroup> option_groups(std::string_view command) {
  if (command == "pravoc check") return kCheckOptionGroups;
  if (command == "pravoc init") return kInitOptionGroups;
  for (const char* run : {"pravoc plan", "pravoc apply", "pravoc destroy", "pravoc refresh", "pravoc why"})
    if (command == run) return kRunOptionGroups;
  return kUngroupedOptions;
}

}  // namespace pravo::cli
