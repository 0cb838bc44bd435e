// A specification as the editor has it, loaded and ready for evaluation even if it has errors.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "frontend/cue/eval/evaluator.h"
#include "frontend/cue/spec/definitions.h"
#include "tools/driver/editor/analysis/workspace.h"
#include "tools/driver/editor/queries.h"
#include "tools/driver/secrets/cue_evaluation.h"

namespace pravo::driver::editor {

// Texts that replace those of the workspace, by path.
using CueTexts = std::map<std::string, std::string>;

class CueModel final : public CueEvaluation {
 public:
  CueModel(Workspace& workspace, std::string root, CueTexts texts = {});
  // Of a specification that was loaded without errors, with its tags.
  CueModel(std::string root, const std::shared_ptr<Compilation>& loaded);
  CueModel(const CueModel&) = delete;
  CueModel& operator=(const CueModel&) = delete;
  ~CueModel() override;

  // Every use of a vertex belongs inside `work`. False if the specification cannot be evaluated or exceeds a limit.
  bool evaluate(llvm::function_ref<void()> work);
  // Only within evaluate().
  cue::Evaluator& evaluator() override { return *evaluator_; }

  // The evaluator was stopped, by a limit or by a cancellation.
  bool is_exhausted() const { return exhausted_; }

  const std::string& root() const { return root_; }
  // False if lines were dropped or names left unresolved.
  bool is_intact() const { return intact_; }
  const SourceManager& sources() const override { return *sources_; }
  const cue::Packages& packages() const override { return *packages_; }
  const ProviderSchema* provider_schema(std::string_view address) const override;

  std::optional<FileId> find(const std::string& path) const;
  Location location(SourceRange range) const { return {paths_[range.file.index], {range.begin, range.end}}; }

 private:
  class Schemas;
  Diagnostics load(Workspace& workspace, const CueTexts& texts);
  void note_paths();
  void start_evaluator();

  std::string root_;
  bool intact_ = true;
  std::shared_ptr<SourceManager> sources_;
  std::vector<std::string> paths_;  // by FileId
  std::shared_ptr<cue::Packages> packages_;
  std::unique_ptr<Schemas> schemas_;
  std::unique_ptr<cue::Evaluator> evaluator_;  // null: it cannot be evaluated
  std::unique_ptr<cue::Definitions> definitions_;
  bool exhausted_ = false;
};

}  // namespace pravo::driver::editor
