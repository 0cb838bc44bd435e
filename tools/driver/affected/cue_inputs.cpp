#include "tools/driver/affected/cue_inputs.h"

#include <filesystem>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "frontend/cue/load/embed.h"
#include "frontend/cue/load/module.h"
#include "frontend/cue/load/package.h"
#include "tools/driver/repository/pattern.h"

namespace pravo::affected {

namespace {

void note_cue_text(std::string_view text, CueSources& out) {
  out.has_tags |= cue::mentions(text, "@tag(") || cue::mentions(text, "@if(");
  out.reads_states |= cue::mentions(text, "#RemoteOutputs");
  for (size_t at = text.find("\"../"); at != std::string_view::npos; at = text.find("\"../", at + 1)) {
    const size_t end = text.find_first_of("\"\\\n", at + 1);
    // Open at its end, since more may be interpolated or added.
    out.outer_paths.insert(std::string(text.substr(at + 1, end - at - 1)) + repository::kAnyText);
  }
}

// In each element of a glob, all from the first special character to the last matches any name.
std::string pattern_of(const cue::EmbeddedPath& path) {
  if (!path.is_glob) return path.text;
  std::string pattern;
  for (const std::filesystem::path& element : std::filesystem::path(path.text)) {
    const std::string& name = element.native();
    const size_t special = name.find_first_of("*?[\\");
    pattern.append(pattern.empty() ? "" : "/").append(name, 0, special);
    if (special != std::string::npos)
      pattern.append(1, repository::kAnyName).append(name, name.find_last_of("*?]\\") + 1);
  }
  return pattern;
}

}  // namespace

CueSources find_cue_sources(const std::string& directory) {
  using Path = std::filesystem::path;
  CueSources out;
  SourceManager sources;
  Diagnostics ignored;
  cue::Module module(directory, sources, ignored);
  const Path top = module.with_ancestors(directory).front();
  const auto add_files = [&](const Path& place) {
    out.inputs.insert({Input::Kind::Guess, fmt::format("{}/{}.cue", place.string(), repository::kAnyName), ""});
  };
  for (const Path& above : module.with_ancestors(directory))
    out.inputs.insert({Input::Kind::Guess, (above / "cue.mod/module.cue").string(), ""});

  std::set<Path> seen;
  std::vector<Path> waiting{directory};
  const auto add_import = [&](const std::string& path) {
    if (cue::is_library_path(path) || cue::is_pravo_path(path)) return;
    if (const auto own = module.own_directory(path)) waiting.push_back(*own);
    for (Path& vendored : module.vendored_directories(path)) waiting.push_back(std::move(vendored));
    // Also the one of these directories that has just been deleted.
    add_files(top / "cue.mod" / std::string{repository::kAnyName} / path.substr(0, path.find('@')));
  };
  while (!waiting.empty()) {
    const Path package = std::move(waiting.back());
    waiting.pop_back();
    if (!seen.insert(package).second) continue;
    std::set<std::string_view> names;
    for (const cue::File& file : module.headers(package)) names.insert(file.package_name());
    for (const Path& above : module.with_ancestors(package)) {
      // Whatever its package is now: a file may just have left this one.
      add_files(above);
      for (const cue::File& file : module.headers(above)) {
        if (above != package && (file.package_name().empty() || !names.contains(file.package_name()))) continue;
        note_cue_text(sources.text(file.id), out);
        for (const cue::EmbeddedPath& path : cue::embedded_paths(sources, file))
          out.inputs.insert({Input::Kind::Read, fmt::format("{}/{}", above.string(), pattern_of(path)), ""});
        for (const cue::Import& imported : file.imports) add_import(imported.path);
      }
    }
  }
  return out;
}

}  // namespace pravo::affected
