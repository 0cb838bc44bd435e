#include "tools/driver/editor/terraform/linked_roots.h"

#include "tools/driver/check/state_summary.h"
#include "tools/driver/check/value_sets.h"
#include "tools/driver/compile/documents.h"
#include "tools/driver/repository/root_states.h"

namespace pravo::driver::editor::terraform {

void LinkedRoots::list_candidates() {
  for (const std::string& directory : workspace_.roots())
    workspace_.with_documents([&] {
      cancellation_point();
      const std::string real = resolved_path(directory);
      if (is_specification_directory(real)) return;
      Candidate& candidate = candidates_.emplace_back(Candidate{directory, {}});
      const std::shared_ptr<const repository::RootBackend> backend = repository::backend_of(real);
      candidate.without_loading.add(backend->written_in({}));
      for (const auto declared = description_of(real); const RootEnvironment& one : declared->environments)
        candidate.without_loading.add(backend->written_in(one));
    });
}

std::string LinkedRoots::writer_of(const repository::StateAddress& read) {
  if (candidates_.empty()) list_candidates();
  repository::StateWriters writers;
  std::vector<size_t> owners;
  for (size_t i = 0; i < candidates_.size(); ++i) {
    Candidate& candidate = candidates_[i];
    // Only the roots that are not ruled out are loaded.
    if (candidate.without_loading.resolve(read).empty()) continue;
    RootOptions options;
    options.directory = resolved_path(candidate.directory);
    options.threads = 1;
    options.tests = false;
    if (!candidate.written)
      workspace_.with_documents([&] { candidate.written = summarise_loaded_root(*load_root(options)).written; });
    for (const repository::StateAddress& one : *candidate.written) writers.add(one);
    owners.resize(owners.size() + candidate.written->size(), i);
  }
  const std::optional<size_t> found = only_writer(writers.resolve(read), owners);
  return found ? candidates_[*found].directory : "";
}

const ValueSet* writing_set(const Snapshot& writer, const repository::StateAddress& read, std::string_view workspace) {
  if (writer.value_sets == nullptr) return nullptr;
  const std::vector<ValueSet>& all = *writer.value_sets;
  if (all.size() == 1 && !all.front().environment) return all.front().complete ? all.data() : nullptr;
  const repository::RootBackend backend = repository::backend_of(*writer.compilation, resolved_path(writer.root));
  repository::StateWriters writers;
  std::vector<size_t> owners;
  for (size_t i = 0; i < all.size(); ++i) {
    if (!all[i].environment) continue;
    RootEnvironment own = *all[i].environment;
    // A variable file alone does not tell which state it is for.
    if (own.is_guessed && own.workspace.empty()) {
      if (own.name == workspace)
        own.workspace = own.name;
      else if (!own.sets_backend())
        continue;
    }
    writers.add(backend.written_in(own));
    owners.push_back(i);
  }
  const std::optional<size_t> found = only_writer(writers.resolve(read), owners);
  return found && all[*found].is_known ? &all[*found] : nullptr;
}

}  // namespace pravo::driver::editor::terraform
