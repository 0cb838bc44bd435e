#include "tools/driver/repository/module_units.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <set>

#include <llvm/ADT/StringRef.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/isolation.h"
#include "runtime/support/digest.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/repository/directories.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/terragrunt_unit.h"

namespace pravo::repository {

namespace {

struct UnitIndex {
  std::string top;
  std::map<std::string, std::set<std::string>> units;                    // by module
  std::map<std::string, std::set<std::string>, std::less<>> unresolved;  // whose source is not known, by their names
  std::set<std::string> read_files;                                      // patterns of configuration files
  std::chrono::steady_clock::time_point made;
};

std::shared_ptr<const UnitIndex> index_units(const std::string& top) {
  // The editor would take every directory that is listed here for an input of the root.
  const load::ScopedFileSystem disk(nullptr);
  auto index = std::make_shared<UnitIndex>();
  index->top = top;
  const std::shared_ptr<const RootCandidates> found = directories_of_repository(top);
  // No search selects a hidden unit, but its module still needs the files that it generates.
  std::vector<std::string> directories = find_hidden_units(*found);
  directories.append_range(found->units);
  for (const std::string& directory : directories) {
    cancellation_point();
    const std::shared_ptr<const TerragruntUnit> unit = terragrunt_unit(directory);
    for (const std::string& file : unit->files) {
      if (!load::is_configuration_name(file)) continue;
      if (auto real = is_exact(file) ? load::real_path(file) : without_links(file))
        index->read_files.insert(std::move(*real));
    }
    std::set<std::string> modules = unit->modules;
    for (const std::string& path : unit->packaged) modules.insert(load::join_path(top, path));
    if (modules.empty() && (unit->opaque || unit->unreadable))
      index->unresolved[std::string(last_name(directory))].insert(directory);
    for (const std::string& module : modules)
      if (const std::optional<std::string> real = load::real_path(module)) index->units[*real].insert(directory);
  }
  index->made = std::chrono::steady_clock::now();
  return index;
}

// The roots of one run, and the keystrokes of one word, share an index. The lock is not held while it is made, since
// the editor may cancel that.
std::shared_ptr<const UnitIndex> recent_index(const std::string& top) {
  constexpr std::chrono::seconds kLifetime{10};
  static std::mutex mutex;
  static std::shared_ptr<const UnitIndex> last;
  {
    const std::lock_guard lock(mutex);
    if (last != nullptr && last->top == top && std::chrono::steady_clock::now() - last->made < kLifetime) return last;
  }
  std::shared_ptr<const UnitIndex> index = index_units(top);
  const std::lock_guard lock(mutex);
  return last = std::move(index);
}

}  // namespace

std::vector<std::string> units_of_module(const std::string& module, const std::string& top) {
  const std::shared_ptr<const UnitIndex> index = recent_index(top);
  const auto found = index->units.find(module);
  if (found != index->units.end()) return {found->second.begin(), found->second.end()};
  const auto namesakes = index->unresolved.find(last_name(module));
  if (namesakes == index->unresolved.end()) return {};
  return {namesakes->second.begin(), namesakes->second.end()};
}

std::vector<std::string> selected_units_of_module(const std::string& module, const std::string& top) {
  std::vector<std::string> out = units_of_module(module, top);
  std::erase_if(out, [&](const std::string& unit) {
    return unit.find("/.", top.size()) != std::string::npos || terragrunt_unit(unit)->is_excluded;
  });
  return out;
}

bool is_read_by_unit(const std::string& file, const std::string& top) {
  const std::shared_ptr<const UnitIndex> index = recent_index(top);
  return std::ranges::any_of(index->read_files, [&](const std::string& pattern) { return overlap(pattern, file); });
}

std::vector<std::string> runnable_units(const RootCandidates& found) {
  std::set<std::string> out;
  std::set<std::string> shared;
  for (const std::string& directory : found.units) {
    const std::string real = load::real_path(directory).value_or("");
    if (real.empty() || driver::description_of(real)->is_excluded) continue;
    const std::shared_ptr<const TerragruntUnit> unit = terragrunt_unit(real);
    if (!unit->is_template && !unit->is_excluded) out.insert(real);
    for (const std::string& file : unit->includes)
      if (last_name(file) == load::kUnitFile) shared.insert(parent_of(file));
  }
  for (const std::string& file : found.hcl_files)
    if (const std::string name(last_name(file)); is_terragrunt_name(name) && name != load::kUnitFile)
      shared.merge(std::set(terragrunt_unit(parent_of(load::real_path(file).value_or("/")))->templates));
  std::erase_if(out, [&](const std::string& unit) { return shared.contains(unit); });
  return {out.begin(), out.end()};
}

std::optional<FetchedSource> fetched_source(const std::string& unit) {
  constexpr size_t kKeyDigits = 12;
  const std::shared_ptr<const TerragruntUnit> read = terragrunt_unit(unit);
  llvm::StringRef text = read->source;
  if (text.empty() || text.front() == '.' || text.front() == '/' || read->source.starts_with("file://") ||
      load::file_kind(absolute_pattern(unit, read->source)) == load::FileKind::Directory)
    return std::nullopt;
  FetchedSource out;
  if (text.consume_front("tfr://")) {
    const auto [address, version] = text.split("?version=");
    out.package = parse_versioned_source(address.ltrim('/'));
    out.version = version.empty() ? read->source_version : version.str();
  } else {
    out.package = parse_module_source(text);
  }
  if (out.package.kind == ModuleSource::Kind::Invalid || out.package.is_local()) return std::nullopt;
  const std::string inner = std::exchange(out.package.directory, {});
  const std::string top = driver::work_tree_top(unit);
  out.folder = (top.empty() ? unit : top) + "/.terraform/units";
  out.key = runtime::sha256_hex(out.package.to_string() + out.version).substr(0, kKeyDigits);
  out.module = absolute_pattern(out.folder + '/' + out.key, "./" + inner);
  return is_within(out.module, out.folder) ? std::optional(std::move(out)) : std::nullopt;
}

std::string module_of_unit(const std::string& unit) {
  const std::shared_ptr<const TerragruntUnit> read = terragrunt_unit(unit);
  const std::optional<FetchedSource> fetched = fetched_source(unit);
  const std::string module = fetched                     ? fetched->module
                             : !read->has_source         ? unit
                             : read->modules.size() == 1 ? *read->modules.begin()
                                                         : "";
  return !module.empty() && !read->unreadable && driver::has_sources(module) ? load::real_path(module).value_or("")
                                                                             : "";
}

}  // namespace pravo::repository
