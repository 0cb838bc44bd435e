#include "tools/driver/editor/terraform/project.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <system_error>

#include <fmt/format.h>

#include "frontend/files/files.h"
#include "frontend/terraform/load/file_names.h"
#include "frontend/terraform/load/manifest.h"
#include "ir/base/module_source.h"
#include "tools/driver/compile/choose_dialect.h"
#include "tools/driver/compile/documents.h"
#include "tools/driver/editor/analysis/workspace.h"

namespace pravo::driver::editor::terraform {

namespace {

constexpr uint64_t kRequestsToKeep = 200;

template <class Visit>
void each_entry(const std::string& directory, const Visit& visit) {
  std::error_code error;
  for (std::filesystem::directory_iterator at(directory, error), end; !error && at != end; at.increment(error))
    visit(*at);
}

void add_once(Modules& modules, const Module* module) {
  if (module != nullptr && std::ranges::count(modules, module) == 0) modules.push_back(module);
}

}  // namespace

void Project::begin_request(const std::string& path) {
  ++request_;
  auto is_old = [&](const auto& entry) { return entry.second.request + kRequestsToKeep < request_; };
  std::erase_if(modules_, is_old);
  std::erase_if(documents_, is_old);
  path_ = path;
  real_directory_ = resolved_path(parent_directory(path));
  folders_.clear();
  for (const std::string& folder : workspace_.folders()) folders_.emplace_back(folder, resolved_path(folder));
  if (const std::string own = parent_directory(path); folders_.empty() && !path.empty())
    folders_.emplace_back(own, resolved_path(own));
  open_.clear();
  for (const std::string& open : workspace_.open_documents())
    if (file_kind(open) != FileKind::Other) open_[canonical(parent_directory(open))].emplace_back(file_name(open));
  spellings_.clear();
  consumers_.clear();
  installed_.clear();
  all_.reset();
}

std::shared_ptr<const Document> Project::load(const std::string& path) {
  auto& entry = documents_[path];
  if (entry.value && entry.request == request_) return entry.value;
  const std::shared_ptr<const std::string> text = workspace_.text(path);
  if (!entry.value || !text || text->empty() || entry.value->text() != *text) {
    auto document = std::make_shared<Document>(path, text ? *text : "");
    if (!text) document->first_error = 0;
    entry.value = std::move(document);
  }
  entry.request = request_;
  return entry.value;
}

// One spelling for each directory, and if possible the client's, since it keys its open documents by that.
std::string Project::canonical(const std::string& directory) const {
  std::string real = resolved_path(directory);
  if (!path_.empty() && real == real_directory_) return parent_directory(path_);
  for (const auto& [spelled, real_folder] : folders_)
    if (is_at_or_below(real, real_folder)) return spelled + real.substr(real_folder.size());
  return real;
}

// A module has no lock file of its own, so the directory of the request counts too.
bool Project::prefers_tofu_files(const std::string& directory) const {
  return load::is_tofu_name(path_) || directory_dialect(directory, Environment()) == Dialect::OpenTofu ||
         (!path_.empty() && directory_dialect(real_directory_, Environment()) == Dialect::OpenTofu);
}

bool Project::is_ignored_twin(const Document& document) {
  const std::vector<std::string>& others = module(parent_directory(document.path)).other_files;
  return document.kind == FileKind::Configuration && std::ranges::count(others, document.path) > 0;
}

void Project::list(Module& module, std::vector<std::string>& configuration) {
  std::set<std::string> paths;
  module.links.clear();
  each_entry(module.directory, [&](const std::filesystem::directory_entry& entry) {
    std::error_code error;
    if (file_kind(entry.path().native()) == FileKind::Other || !entry.is_regular_file(error)) return;
    paths.insert(entry.path().string());
    if (entry.is_symlink(error)) module.links.push_back(entry.path().string());
  });
  if (const auto open = open_.find(module.directory); open != open_.end())
    for (const std::string& name : open->second) paths.insert(load::join_path(module.directory, name));
  module.other_files.clear();
  std::set<std::string> ignored;  // the files that the dialect does not read
  for (const std::string& path : paths) {
    if (!load::is_tofu_name(path)) continue;
    const bool reads_tofu =
        path_ == path || (path_ != load::replaced_name(path) && prefers_tofu_files(module.directory));
    ignored.insert(reads_tofu ? load::replaced_name(path) : path);
  }
  for (const std::string& path : paths)
    (file_kind(path) == FileKind::Configuration && !ignored.contains(path) ? configuration : module.other_files)
        .push_back(path);
}

const Module& Project::module(const std::string& directory) {
  const Module*& known = spellings_[directory];
  if (known != nullptr) return *known;
  std::string key = canonical(directory);
  auto& entry = modules_[key];
  Module& result = entry.value;
  known = &result;
  if (entry.request == request_) return result;
  result.directory = std::move(key);
  std::vector<std::string> paths;
  list(result, paths);
  std::vector<std::shared_ptr<const Document>> files;
  files.reserve(paths.size());
  for (const std::string& path : paths) files.push_back(load(path));
  std::stable_partition(files.begin(), files.end(), [](const auto& file) { return !file->is_override(); });
  result.set_files(std::move(files));
  entry.request = request_;
  return result;
}

const Module& Project::owner(const Document& document) {
  for (const std::string& directory : tfindex::owner_candidates(document.path))
    if (!module(directory).files.empty()) return module(directory);
  return module(parent_directory(document.path));
}

const Modules& Project::consumers(const Document& document) {
  auto [at, fresh] = consumers_.try_emplace(document.path);
  Modules& result = at->second;
  if (!fresh) return result;
  const Module& root = owner(document);
  if (document.kind == FileKind::Test) {
    for (const Item& item : document.items)
      if (item.is_block("run")) add_once(result, run_module(document, item));
    if (result.empty()) result.push_back(&root);
    return result;
  }
  result.push_back(&root);
  if (document.kind == FileKind::Configuration || document.kind == FileKind::Foreign) return result;
  for (const Module* holder : {&root, &module(root.directory + "/tests")})
    for (const std::string& path : holder->other_files)
      if (file_kind(path) == FileKind::Test)
        for (const Module* tested : consumers(this->document(path))) add_once(result, tested);
  return result;
}

const Module* Project::local_module(const Module& base, const std::optional<Word>& source) {
  if (!source) return nullptr;
  const ModuleSource parsed = parse_module_source(source->text);
  std::string directory;
  if (source->text.starts_with('/'))
    directory = source->text;
  else if (parsed.is_local())
    directory = load::join_path(base.directory, parsed.path);
  else
    return nullptr;
  const Module& found = module(directory);
  return found.files.empty() ? nullptr : &found;
}

const Module* Project::local_callee(const Module& caller, const std::string& call) {
  return local_module(caller, caller.literal(Declared::Call, call, "source"));
}

const Module* Project::run_module(const Document& test, const Item& run) {
  for (const Item& item : run.items)
    if (item.is_block("module")) return local_module(owner(test), item.literal("source"));
  return &owner(test);
}

void Project::find_installed(const Module& root) {
  auto [at, fresh] = installed_.try_emplace(&root);
  if (!fresh) return;
  const load::Manifest manifest(tfindex::data_directory_of(root.directory));
  std::vector<std::pair<const Module*, std::string>> queue = {{&root, ""}};
  std::set<const Module*> seen = {&root};
  for (size_t i = 0; i < queue.size(); ++i) {
    const auto [caller, prefix] = queue[i];
    for (const std::string& call : caller->names(Declared::Call)) {
      const InstalledModule* entry = manifest.find(prefix + call);
      if (entry == nullptr) continue;
      const Module& called = module(load::join_path(root.directory, entry->directory));
      if (!called.is_installed() && local_callee(*caller, call) != &called) continue;  // the manifest is outdated
      if (!called.files.empty()) at->second[{caller, call}] = &called;
      if (seen.insert(&called).second) queue.emplace_back(&called, prefix + call + ".");
    }
  }
}

const Module* Project::callee(const Module& caller, const std::string& call) {
  if (const Module* local = local_callee(caller, call)) return local;
  if (caller.find(Declared::Call, call) == nullptr) return nullptr;
  auto installed_by = [&](const std::string& directory) -> const Module* {
    if (std::error_code error; !std::filesystem::exists(tfindex::data_directory_of(directory), error)) return nullptr;
    const Module& root = module(directory);
    find_installed(root);
    const auto at = installed_[&root].find({&caller, call});
    return at == installed_[&root].end() ? nullptr : at->second;
  };
  const std::string own_root = tfindex::installing_root(caller.directory).value_or(caller.directory);
  if (const Module* found = own_root.empty() ? nullptr : installed_by(own_root)) return found;
  for (const std::string& root : workspace_.roots_of(caller.files.front()->path))
    if (const Module* found = installed_by(root)) return found;
  return nullptr;
}

// The disk is listed anew each time: a client may not report changes, and a rename must see every caller.
std::vector<std::string> Project::source_directories() const {
  std::vector<std::string> result;
  std::vector<std::string> queue;
  queue.reserve(folders_.size());
  for (const auto& folder : folders_) queue.push_back(folder.first);
  while (!queue.empty()) {
    const std::string directory = std::move(queue.back());
    queue.pop_back();
    const bool is_installed = tfindex::installing_root(directory).has_value();
    bool has_sources = false;
    each_entry(directory, [&](const std::filesystem::directory_entry& entry) {
      std::error_code error;
      const std::string_view name = file_name(entry.path().native());
      has_sources |= file_kind(name) != FileKind::Other;
      if (name != ".terraform" && name != ".git" && name != ".terragrunt-cache" && name != "node_modules" &&
          !entry.is_symlink(error) && entry.is_directory(error) &&
          (is_installed || !tfindex::installing_root(entry.path().native())))
        queue.push_back(entry.path().string());
    });
    if (has_sources) result.push_back(directory);
  }
  std::sort(result.begin(), result.end());
  return result;
}

const Modules& Project::all_modules() {
  if (all_) return *all_;
  Modules result;
  std::set<const Module*> seen;
  auto add = [&](const Module* found) {
    if (found != nullptr && seen.insert(found).second) result.push_back(found);
  };
  for (const std::string& directory : source_directories()) add(&module(directory));
  for (const auto& open : open_) add(&module(open.first));
  for (size_t i = 0; i < result.size(); ++i) {
    const Module& caller = *result[i];
    for (const std::string& call : caller.names(Declared::Call)) add(local_callee(caller, call));
    if (!caller.files.empty() && !in_folders(caller.directory)) add(&module(caller.directory + "/tests"));
  }
  return all_.emplace(std::move(result));
}

Modules Project::callers(const Module& called) {
  std::multimap<const Module*, const Module*> edges;
  for (const Module* caller : all_modules())
    for (const std::string& call : caller->names(Declared::Call))
      edges.emplace(called.is_installed() ? callee(*caller, call) : local_callee(*caller, call), caller);
  Modules result = {&called};
  for (size_t i = 0; i < result.size(); ++i)
    for (auto at = edges.lower_bound(result[i]); at != edges.end() && at->first == result[i]; ++at)
      add_once(result, at->second);
  result.erase(result.begin());
  return result;
}

bool Project::in_folders(const std::string& directory) const {
  return std::ranges::any_of(folders_, [&](const auto& folder) { return is_at_or_below(directory, folder.first); });
}

std::string Project::relative(const std::string& path) const {
  for (const auto& folder : folders_)
    if (is_at_or_below(path, folder.first))
      return std::filesystem::path(path).lexically_relative(folder.first).string();
  return path;
}

std::string Project::place(const Document& document, uint32_t offset) const {
  return fmt::format("{}:{}", relative(document.path), document.line(offset));
}

}  // namespace pravo::driver::editor::terraform
