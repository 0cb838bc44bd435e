#include "tools/driver/preview/base_protection.h"

#include <algorithm>
#include <filesystem>

#include <llvm/ADT/STLExtras.h>

#include "frontend/files/file_system.h"
#include "ir/diagnostics/guards.h"
#include "ir/program/cue_addresses.h"
#include "passes/analysis/static_modules.h"
#include "tools/driver/affected/repository.h"

namespace pravo::driver {

const DocumentTexts* BaseRevision::texts(const std::string& root) {
  std::call_once(is_read_, [&] {
    constexpr std::string_view kSources[] = {".cue", ".json", ".tf", ".tofu", ".yaml", ".yml"};
    const affected::Repository repository = affected::read_repository(root, commit_);
    DocumentTexts texts;
    std::vector<std::string> changed;
    for (const auto& [path, change] : repository.changes) {
      if (change.may_be_tree || !llvm::is_contained(kSources, std::filesystem::path(path).extension().string()))
        continue;
      if (!change.old_blob.empty()) changed.push_back(path);
      texts[path] = std::make_shared<const std::string>(path.ends_with(".json") ? "{}" : "");
    }
    if (!repository.error.empty() || !repository.unreadable_base.empty()) return;
    const std::map<std::string, std::string> old = affected::read_old_texts(repository, changed);
    for (const auto& [path, text] : old) texts[path] = std::make_shared<const std::string>(text);
    if (old.size() == changed.size()) texts_ = std::move(texts);
  });
  return texts_ ? &*texts_ : nullptr;
}

bool BaseProtection::find_blocks() {
  const DocumentTexts* texts = revision_.texts(resolved_path(run_.host().environment.resolve(".")));
  if (texts == nullptr) return false;
  CompileOptions options = run_.compile_options();
  options.schemas = run_.compilation().schemas;
  options.ask = nullptr;
  options.examine = nullptr;
  options.sources = CompileOptions::Sources::Optional;
  options.planning = options.read_variables = options.run_passes = false;
  options.threads = 1;
  DocumentFileSystem files(*texts);
  const load::ScopedFileSystem scope(&files);
  const std::unique_ptr<Compilation> former = compile(options);
  if (!former->program) return false;
  const Program& program = *former->program;
  const passes::StaticModules modules(program);
  bool is_complete = !former->diags.has_errors();
  for (uint32_t m = 0; m < modules.size(); ++m) {
    is_complete &= !llvm::is_contained(modules[m].children, UINT32_MAX);
    for (const ResourceInfo& info : modules.body(m).resources)
      if (info.prevent_destroy) blocks_.insert(in_scope(modules[m].address, resource_address(program, info)));
  }
  return is_complete;
}

bool BaseProtection::operator()(const ResourceAddress& resource) {
  if (!std::exchange(is_searched_, true) && !find_blocks()) run_.diags.emit({}, diag::BaseNotChecked);
  const auto matches = [&](const std::string& block) {
    return is_cue_pattern(block) && match_cue_pattern(block, resource.name).has_value();
  };
  return blocks_.contains(resource.static_text()) ||
         (run_.compilation().is_specification() && std::ranges::any_of(blocks_, matches));
}

}  // namespace pravo::driver
