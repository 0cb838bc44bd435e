// Keeps the findings of a root in the Terraform language up to date by checking only the slice that edits can affect.
// Wherever that cannot be shown to equal a full check, or would take too long, it can only preview the edited text.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <llvm/ADT/DenseMap.h>

#include "tools/driver/compile/documents.h"
#include "tools/driver/editor/analysis/findings_by_file.h"
#include "tools/driver/editor/analysis/observed_check.h"
#include "tools/driver/editor/analysis/slice.h"

namespace pravo::driver::incremental {

class SliceFileSystem;

// Every `findings` is the list of the full check that it was started with, as this class has since changed it.
class IncrementalCheck {
 public:
  // Null if the root cannot be sliced. `previous` (may be null) gives up the outlines of unchanged files.
  static std::unique_ptr<IncrementalCheck> start(const RootOptions& options, ObservedCheck check,
                                                 DocumentFileSystem& files, std::unique_ptr<IncrementalCheck> previous);

  // The next three add the files whose findings may have changed to `touched`. All but edit() may be cancelled.

  // False if the file is neither part of a module nor a variable file.
  bool edit(const std::string& path, const std::string& text, FindingsByFile& findings, std::set<std::string>& touched);
  // Returns the size of the slice in bytes. Nothing if no slice suffices; then none will for later edits either.
  std::optional<size_t> update(const DocumentTexts& documents, FindingsByFile& findings,
                               std::set<std::string>& touched);
  // After update() has failed: renews the syntax errors, and the errors of loading and lowering in the edited symbols.
  void preview(const DocumentTexts& documents, FindingsByFile& findings, std::set<std::string>& touched);

  // After an early error `check` gives no advice. The findings keep it, for when the error is repaired.
  bool hides_advice() const { return other_errors_ > 0 || !errors_in_symbols_.empty() || !errors_in_files_.empty(); }

 private:
  // The file and the symbol that a range starts in; either may be null.
  struct Owner {
    const ModuleFile* file = nullptr;
    Symbol* symbol = nullptr;
  };
  using FileTable = std::vector<const ModuleFile*>;  // by FileId of a compilation
  struct CheckedSlice;

  static Owner owner_of(const FileTable& table, SourceRange range);

  static bool is_trusted(const CheckedSlice& slice, Owner owner);
  static bool has_provider_error(const ObservedCheck& check, const FileTable& table);

  bool build_graph(const Compilation& compilation, DocumentFileSystem& files, IncrementalCheck* previous,
                   FileTable& table);
  bool adopt(const ObservedCheck& check, const FileTable& table, DocumentFileSystem& files);
  void prepare_slice(Compilation& compilation, const SliceFileSystem& files, const Slice& slice) const;
  std::optional<size_t> check_impact(const DocumentTexts& documents, FindingsByFile& findings,
                                     std::set<std::string>& touched);
  void compile_slice(const DocumentTexts& documents, CheckedSlice& out);
  void check_slice(const DocumentTexts& documents, CheckedSlice& out);
  bool has_known_callees(const CheckedSlice& slice) const;
  void check_preview(const DocumentTexts& documents, CheckedSlice& out);
  bool learn_marks(const CheckedSlice& slice);
  bool learn_missing_users(const CheckedSlice& slice, SliceOptions& options);
  bool replace_errors(const CheckedSlice& slice);
  bool replace_claims(const CheckedSlice& slice);
  void replace_findings(CheckedSlice& slice, FindingsByFile& findings, std::set<std::string>& touched);
  void finish(const CheckedSlice& slice);
  bool has_few_errors() const;

  RootOptions options_;
  SymbolGraph graph_;
  Changes changes_;
  bool exact_ = false;  // a slice can still make the findings equal to those of a full check
  bool library_ = false;
  bool has_tests_ = false;
  std::vector<frontend::ProviderRequirement> constraints_;  // of all modules
  std::set<std::string> variable_files_;                    // resolved
  std::vector<std::string> listed_variable_files_;          // as the loader names them

  // The early errors.
  llvm::DenseMap<Symbol*, size_t> errors_in_symbols_;
  std::map<const ModuleFile*, size_t> errors_in_files_;  // between blocks
  size_t other_errors_ = 0;                              // in test files
  // False after a full check with an early error: then advice and claims are missing everywhere.
  bool knows_advice_ = false;

  std::set<std::string> claims_;  // no two are equal
  llvm::DenseMap<Symbol*, std::vector<std::string>> claims_of_;
  std::vector<Symbol*> in_secret_flow_;
};

}  // namespace pravo::driver::incremental
