// The headings of the help.
#pragma once

#include <span>
#include <string_view>

namespace pravo::cli {

// An option names its heading where it is declared, with `->group(...)`.
inline constexpr const char* kMainOptions = "Main options";
inline constexpr const char* kSelectionOptions = "Selection options";
inline constexpr const char* kInstallationOptions = "Installation options";
inline constexpr const char* kRefreshOptions = "Refresh options";
inline constexpr const char* kCheckOptions = "Check options";
inline constexpr const char* kOutputOptions = "Output options";
inline constexpr const char* kFixOptions = "Fix options";
inline constexpr const char* kStateOptions = "State options";
inline constexpr const char* kOtherOptions = "Other options";
inline constexpr const char* kHiddenOptions = "";
// In the order of the help.
inline constexpr const char* kOptionGroups[] = {kMainOptions,    kSelectionOptions, kInstallationOptions,
                                                kRefreshOptions, kCheckOptions,     kOutputOptions,
                                                kFixOptions,     kStateOptions,     kOtherOptions};

struct HelpGroup {
  std::string_view title;
  std::string_view names;  // in order, separated by spaces; empty in the last group, which takes all others
};

// `command` is the part of the command line up to the options, such as "pravoc" or "pravoc state mv".
std::span<const HelpGroup> command_groups(std::string_view command);

}  // namespace pravo::cli
