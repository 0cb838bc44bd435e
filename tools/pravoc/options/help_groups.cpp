#include "tools/pravoc/options/help_groups.h"

namespace pravo::cli {

namespace {

// tools/package/command_tree.py recognizes a list of commands by the last word of its title.
constexpr HelpGroup kCommandGroups[] = {
    {"Main commands", "init check plan apply destroy"},
    {"Configuration commands", "validate fmt test get providers modules discover"},
    {"Review commands", "show output why graph audit compare affected drift"},
    {"State commands", "state workspace import query refresh recover taint untaint force-unlock"},
    {"Language commands", "console eval schema functions cue ir metadata lsp"},
    {"Other commands", ""},
};
constexpr HelpGroup kUngroupedCommands[] = {{"Subcommands", ""}};

}  // namespace

std::span<const HelpGroup> command_groups(std::string_view command) {
  if (command == "pravoc") return kCommandGroups;
  return kUngroupedCommands;
}

}  // namespace pravo::cli
