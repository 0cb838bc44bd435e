#include "tools/driver/compare/peer_errors.h"

#include <set>

#include <fmt/format.h>
#include <re2/re2.h>

namespace pravo::compare {

namespace {

constexpr std::string_view kTitlesOfInit[] = {"Backend initialization required",
                                              "Inconsistent dependency lock file",
                                              "Module not installed",
                                              "Required plugins are not installed",
                                              "Module source has changed",
                                              "Module version requirements have changed"};
constexpr std::string_view kOtherTitles[] = {"Call to unknown function",
                                             "Cycle",
                                             "Error acquiring the state lock",
                                             "Error in function call",
                                             "Failed to load plugin schemas",
                                             "Failed to write plan file",
                                             "Instance cannot be destroyed",
                                             "Invalid count argument",
                                             "Invalid for_each argument",
                                             "Invalid function argument",
                                             "Invalid index",
                                             "Invalid reference",
                                             "Invalid value for variable",
                                             "Missing required argument",
                                             "No value for required variable",
                                             "Output refers to sensitive values",
                                             "Unsupported OpenTofu Core version",
                                             "Unsupported Terraform Core version",
                                             "Unsupported argument",
                                             "Unsupported attribute",
                                             "Unsupported block type",
                                             "Variables not allowed"};

}  // namespace

std::string describe_peer_errors(std::string_view errors, std::string_view program,
                                 const std::vector<std::string>& arguments, std::string_view init_advice) {
  const auto has = [&](std::string_view prefix, std::string_view text) {
    return errors.find(fmt::format("{}{}", prefix, text)) != std::string::npos;
  };
  for (const std::string_view title : kTitlesOfInit)
    if (has("Error: ", title))
      return init_advice.empty()
                 ? fmt::format("{}; run `{} init` first, in a copy if another program wrote the lock file\n", title,
                               program)
                 : fmt::format("{}; {}\n", title, init_advice);
  for (const std::string& argument : arguments)
    if (const std::string name = argument.substr(0, argument.find('='));
        has("flag provided but not defined: ", name + '\n'))
      return fmt::format("`{}` has no option {}\n", program, name);
  std::string out;
  for (const std::string_view title : kOtherTitles)
    if (has("Error: ", title)) out += fmt::format("{}\n", title);
  constexpr size_t kMostLocations = 5;
  static const RE2 kLocation(R"((?m)^  on (\S+\.(?:tf|tofu|tfvars|json)) line (\d+))");
  re2::StringPiece rest(errors.data(), errors.size());
  std::set<std::string> seen;
  for (std::string file, line; seen.size() < kMostLocations && RE2::FindAndConsume(&rest, kLocation, &file, &line);)
    if (const std::string location = fmt::format("at {}:{}\n", file, line); seen.insert(location).second)
      out += location;
  return out + fmt::format("its messages may hold secrets and are not shown; run `{} {}` to read them\n", program,
                           arguments.front());
}

}  // namespace pravo::compare
