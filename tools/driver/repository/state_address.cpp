#include "tools/driver/repository/state_address.h"

#include <algorithm>
#include <filesystem>

#include "runtime/backend/kinds/kinds.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/repository/pattern.h"

namespace pravo::repository {

namespace {

// Goes through each combination of the texts that the settings may have. Only those that a backend asks for count.
class SettingCombinations {
 public:
  explicit SettingCombinations(const Shape& arguments) : arguments_(arguments) {}

  std::optional<std::string> find(std::string_view name) {
    const auto known = std::ranges::find(choices_, name, &Choice::name);
    const Choice& choice = known == choices_.end() ? add(std::string(name)) : *known;
    return choice.texts.empty() ? std::nullopt : std::optional(choice.texts[choice.index]);
  }

  // False after the last one.
  bool advance() {
    for (Choice& choice : choices_) {
      if (++choice.index < choice.texts.size()) return true;
      choice.index = 0;
    }
    return false;
  }

 private:
  struct Choice {
    std::string name;
    std::vector<std::string> texts;
    size_t index = 0;
  };

  const Choice& add(const std::string& name) {
    constexpr size_t kMaxCombinations = 1024;
    const size_t dot = name.find('.');
    const Shape outer = arguments_.at(name.substr(0, dot));
    Shape::Texts texts = (dot == std::string::npos ? outer : (outer | outer.rest()).at(name.substr(dot + 1))).texts();
    if (count_ * texts.size() > kMaxCombinations) texts = Shape::unknown().texts();
    count_ *= std::max<size_t>(texts.size(), 1);
    return choices_.emplace_back(Choice{name, {texts.begin(), texts.end()}});
  }

  const Shape& arguments_;
  std::vector<Choice> choices_;
  size_t count_ = 1;
};

StateName name_local_state(const remote::KnownSettings& settings, const std::string& workspace,
                           const std::string& directory) {
  const load::LocalBackend usual;
  const std::string path = driver::workspace_state_path(
      {settings.text_or_default("path", usual.path), settings.text("workspace_dir", usual.workspace_dir)}, workspace);
  // The links come first, since a `..` may follow one.
  const std::string real = path.starts_with(kAnyText) ? path : without_links(std::filesystem::path(directory) / path);
  return {"local", "", "", absolute_pattern(directory, real)};
}

StateNames name_states(const BackendSettings& backend, const Shape& workspace, const Environment* variables) {
  if (backend.type.empty()) return {StateName()};
  Shape::Texts workspaces = workspace.texts();
  if (std::ranges::any_of(workspaces, [](const std::string& name) { return overlap(name, "default"); }))
    workspaces.insert("default");
  SettingCombinations combinations(backend.arguments);
  const remote::KnownSettings settings{[&](std::string_view name) { return combinations.find(name); }, variables};
  StateNames out;
  do {
    for (const std::string& name : workspaces)
      out.insert(backend.type == "local" ? name_local_state(settings, name, backend.directory)
                                         : remote::name_remote_backend_state(backend.type, settings, name));
  } while (combinations.advance());
  return out;
}

}  // namespace

bool are_namesakes(const StateName& a, const StateName& b) {
  return a.key == b.key && a.container == b.container && a.backend == b.backend && is_exact(a.container) &&
         is_exact(a.key);
}

Sameness compare_states(const StateName& a, const StateName& b) {
  if (are_namesakes(a, b)) return a.server == b.server && is_exact(a.server) ? Sameness::Same : Sameness::Unknown;
  return overlap(a.key, b.key) && overlap(a.container, b.container) && overlap(a.backend, b.backend)
             ? Sameness::Unknown
             : Sameness::Different;
}

StateNames BackendSettings::possible_states(const Shape& workspace) const {
  return name_states(*this, workspace, nullptr);
}

StateName BackendSettings::state(const Shape& workspace, const Environment& variables) const {
  const StateNames names = name_states(*this, workspace, &variables);
  return names.size() == 1 ? *names.begin() : StateName();
}

StateAddress address_of_writer(const BackendSettings& backend, const std::string& workspace) {
  return {backend.state(Shape::text(workspace.empty() ? "default" : workspace)),
          backend.possible_states(Shape::text({kAnyName})),
          workspace.empty() ? StateNames() : backend.possible_states(Shape::text(workspace))};
}

StateAddress address_of_reader(BackendSettings backend, const Shape& workspace) {
  const Shape usual = Shape::text("default");
  const Shape own = workspace.texts().empty() ? usual : workspace;
  const bool is_local = backend.type == "local";
  if (is_local && backend.arguments.at("path").texts().empty())
    backend.arguments |= Shape::object({{"path", Shape::text(load::LocalBackend().path)}});
  // The default state of a local backend says nothing about the others, which are in `workspace_dir`.
  return {backend.state(own), backend.possible_states(is_local ? usual | own : usual), backend.possible_states(own)};
}

}  // namespace pravo::repository
