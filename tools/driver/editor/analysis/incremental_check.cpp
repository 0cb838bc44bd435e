#include "tools/driver/editor/analysis/incremental_check.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/isolation.h"
#include "ir/diagnostics/lower.h"
#include "tools/driver/compile/follow_ups.h"
#include "tools/driver/editor/analysis/analysis_cache.h"
#include "tools/driver/editor/analysis/file_edit.h"
#include "tools/driver/editor/analysis/pace.h"
#include "tools/driver/editor/analysis/slice_file_system.h"
#include "tools/driver/editor/analysis/syntax_check.h"

namespace pravo::driver::incremental {

namespace {

bool is_test_source(std::string_view name) {
  return load::is_test_name(name) || name.find(".tfmock.") != std::string_view::npos;
}

// An empty range at the start of a file stands for its whole module.
bool is_located(SourceRange range) { return range.valid() && range.end > 0; }

void insert_findings(std::vector<Finding> added, FindingsByFile& findings, std::set<std::string>& touched) {
  for (Finding& finding : added) {
    std::vector<Finding>& list = findings[*touched.insert(finding.location.path).first];
    const uint32_t begin = finding.location.begin.byte;
    const auto at =
        std::ranges::partition_point(list, [&](const Finding& other) { return other.location.begin.byte <= begin; });
    list.insert(at, std::move(finding));
  }
}

// A slice holds all of a file with syntax errors, so a large one gets only those errors.
bool is_only_parsed(const Outline& outline) {
  return outline.has_syntax_errors && outline.text().size() > kKeystrokeBytes;
}

// Whether the declarations that a symbol names suffice to load and lower it.
bool can_be_previewed(const Symbol& symbol) {
  return symbol.kind != ItemKind::Call && symbol.kind != ItemKind::Settings && symbol.kind != ItemKind::Refactoring &&
         std::ranges::none_of(symbol.declarations,
                              [](const Item* item) { return item->file->incomplete || is_only_parsed(*item->file); });
}

}  // namespace

struct IncrementalCheck::CheckedSlice {
  Impact impact;
  Slice slice;
  llvm::IntrusiveRefCntPtr<CachingFileSystem> files{};
  ObservedCheck check{};
  FileTable table{};
  std::vector<Finding> findings{};  // the trusted ones
  bool usable = true;
};

IncrementalCheck::Owner IncrementalCheck::owner_of(const FileTable& table, SourceRange range) {
  const ModuleFile* file = range.valid() && range.file.index < table.size() ? table[range.file.index] : nullptr;
  return {file, file == nullptr ? nullptr : SymbolGraph::symbol_at(*file, range.begin)};
}

// Whether such an error counts depends on whether any resource uses the configuration.
bool IncrementalCheck::has_provider_error(const ObservedCheck& check, const FileTable& table) {
  const auto is_in_settings = [&](SourceRange range) {
    const Symbol* symbol = owner_of(table, range).symbol;
    return symbol != nullptr && symbol->kind == ItemKind::Settings;
  };
  return std::ranges::any_of(check.early_errors, is_in_settings) ||
         std::ranges::any_of(check.root->compilation->diags.all(), [&](const Diagnostic& diagnostic) {
           return diagnostic.kind == diag::LatentFault.kind && is_in_settings(diagnostic.range);
         });
}

// --- after a full check

std::unique_ptr<IncrementalCheck> IncrementalCheck::start(const RootOptions& options, ObservedCheck check,
                                                          DocumentFileSystem& files,
                                                          std::unique_ptr<IncrementalCheck> previous) {
  const Compilation& compilation = *check.root->compilation;
  if (!compilation.facts || !compilation.is_terraform() || compilation.configuration->has_test_modules() ||
      compilation.terraform().has_static_evaluation)
    return nullptr;
  auto out = std::make_unique<IncrementalCheck>();
  out->options_ = options;
  FileTable table(compilation.sources.size());
  if (!out->build_graph(compilation, files, previous.get(), table)) return nullptr;
  out->exact_ = out->adopt(check, table, files) && !check.needs_full_check;
  // Slices check no tests, and reuse the schemas that the full check has opened.
  out->options_.tests = false;
  out->options_.whole_root = false;
  out->options_.dialect = compilation.dialect;
  out->options_.schemas = {std::make_shared<provider::SchemaSources>(std::move(check.root->schemas))};
  return out;
}

bool IncrementalCheck::build_graph(const Compilation& compilation, DocumentFileSystem& files,
                                   IncrementalCheck* previous, FileTable& table) {
  const std::deque<load::Module>& modules = compilation.terraform().modules;
  for (const load::Module& module : modules) {
    ModuleSymbols& symbols = graph_.add_module(load::join_path(options_.directory, module.directory));
    for (const FileId id : module.files) {
      // `previous` is being taken apart, and the next keystroke needs one of the two.
      if (previous == nullptr) cancellation_point();
      const std::string_view text = compilation.sources.text(id);
      std::string loader_path = load::join_path(options_.directory, compilation.sources.name(id));
      const std::string& path = files.resolve(loader_path);
      // Override files and JSON are decoded in ways that an outline does not follow.
      if (!load::is_plain_configuration_name(loader_path)) return false;
      std::unique_ptr<Outline> outline = previous == nullptr ? nullptr : previous->graph_.take_outline(path, text);
      if (outline == nullptr) outline = make_outline(path, std::string(text));
      if (outline->incomplete || !graph_.add_file(symbols, std::move(loader_path), std::move(outline))) return false;
      table[id.index] = symbols.files.back();
    }
  }
  for (const load::Module& module : modules) {
    for (const load::ModuleCall& call : module.calls) {
      Symbol* symbol = owner_of(table, call.header).symbol;
      if (symbol == nullptr || symbol->kind != ItemKind::Call || symbol->declarations.size() > 1) return false;
      if (call.status == load::ModuleStatus::NotInstalled) graph_.uninstalled_calls.push_back(symbol);
      if (call.status != load::ModuleStatus::Loaded) continue;
      symbol->callee = &graph_.modules()[call.target];
      symbol->callee->callers.push_back(symbol);
    }
  }
  return true;
}

bool IncrementalCheck::adopt(const ObservedCheck& check, const FileTable& table, DocumentFileSystem& files) {
  const Compilation& compilation = *check.root->compilation;
  const SourceManager& sources = compilation.sources;
  library_ = check.root->library;
  has_tests_ = !compilation.terraform().tests.empty();
  std::set<std::pair<std::string, std::string>> seen;
  for (frontend::ProviderRequirement& required : compilation.configuration->providers(false))
    if (!required.constraints.empty() && seen.emplace(required.address, required.constraints).second)
      constraints_.push_back(std::move(required));
  for (uint32_t i = 0; i < sources.size(); ++i)
    if (sources.secret(FileId(i)))
      variable_files_.insert(files.resolve(load::join_path(options_.directory, sources.name(FileId(i)))));
  for (const std::string& name : compilation.terraform().root_tfvars)
    listed_variable_files_.push_back(load::join_path(options_.directory, name));

  for (const Diagnostic& diagnostic : compilation.diags.all()) {
    if (waits_for_full_check(diagnostic.kind)) continue;
    const SourceRange range = diagnostic.range;
    if (!is_located(range)) return false;
    if (table[range.file.index] == nullptr && !sources.secret(range.file) && !is_test_source(sources.name(range.file)))
      return false;
  }
  for (const SourceRange range : check.early_errors) {
    const Owner owner = owner_of(table, range);
    ++(owner.symbol != nullptr ? errors_in_symbols_[owner.symbol]
       : owner.file != nullptr ? errors_in_files_[owner.file]
                               : other_errors_);
  }
  knows_advice_ = !hides_advice();
  for (const SourceRange range : check.marked)
    if (Symbol* symbol = owner_of(table, range).symbol) symbol->marked = true;
  for (const SourceRange range : check.origins)
    if (Symbol* symbol = owner_of(table, range).symbol) (*graph_.origins.insert(symbol).first)->origin = true;
  for (Symbol* symbol : secret_flow(graph_)) in_secret_flow_.emplace_back(symbol)->secret_flow = true;
  for (const auto& [range, claim] : check.claims) {
    Symbol* symbol = owner_of(table, range).symbol;
    if (symbol == nullptr || !claims_.insert(claim).second) return false;
    claims_of_[symbol].push_back(claim);
  }
  return has_few_errors() && !has_provider_error(check, table);
}

// Lowering stops to suggest names after it has compared 500,000, which a slice would not notice.
bool IncrementalCheck::has_few_errors() const {
  constexpr size_t kMaxComparisons = 400'000;
  size_t errors = 0;
  for (const auto& entry : errors_in_symbols_) errors += entry.second;
  return errors * graph_.item_count() <= kMaxComparisons;
}

// --- after an edit

bool IncrementalCheck::edit(const std::string& path, const std::string& text, FindingsByFile& findings,
                            std::set<std::string>& touched) {
  if (variable_files_.contains(path)) return changes_.values = true;
  ModuleFile* file = graph_.file(path);
  if (file == nullptr) return false;
  if (file->outline->text() == text) return true;
  const EditOutcome outcome = apply_edit(graph_, *file, make_outline(path, text), changes_, findings, touched);
  // Tests name declarations, and an undeclared name is compared with all the declared ones.
  if (outcome.needs_full_check || (outcome.declarations_changed && has_tests_)) exact_ = false;
  if (outcome.declarations_changed)
    for (const auto& entry : errors_in_symbols_) changes_.recheck.insert(entry.first);
  return true;
}

std::optional<size_t> IncrementalCheck::update(const DocumentTexts& documents, FindingsByFile& findings,
                                               std::set<std::string>& touched) {
  const std::optional<size_t> bytes = exact_ ? check_impact(documents, findings, touched) : std::nullopt;
  exact_ = bytes.has_value();
  return bytes;
}

std::optional<size_t> IncrementalCheck::check_impact(const DocumentTexts& documents, FindingsByFile& findings,
                                                     std::set<std::string>& touched) {
  // A larger slice saves too little. Small roots are sliced all the same, so that every user exercises this code.
  constexpr size_t kAlwaysSliced = 400;
  constexpr int kMaxRounds = 4;
  SliceOptions options{std::max(kAlwaysSliced, graph_.item_count() / 4), !variable_files_.empty(), changes_.values, {}};
  for (int round = 0; round < kMaxRounds; ++round) {
    std::optional<Impact> impact = find_impact(graph_, changes_, options.limit);
    std::optional<Slice> slice = impact ? select_slice(graph_, *impact, options) : std::nullopt;
    if (!slice) break;
    const size_t bytes = slice->source_bytes();
    if (bytes > kKeystrokeBytes) break;
    CheckedSlice checked{std::move(*impact), std::move(*slice)};
    if (!checked.slice.files.empty()) check_slice(documents, checked);
    if (!checked.usable || (checked.slice.files.empty() && changes_.values)) break;
    if (learn_marks(checked) || learn_missing_users(checked, options)) continue;

    const bool hid_advice = hides_advice();
    if (!replace_errors(checked) || !replace_claims(checked)) break;
    replace_findings(checked, findings, touched);
    if (hid_advice != hides_advice())
      for (const auto& [path, list] : findings) touched.insert(path);
    finish(checked);
    return bytes;
  }
  return std::nullopt;
}

void IncrementalCheck::prepare_slice(Compilation& compilation, const SliceFileSystem& files, const Slice& slice) const {
  load::Configuration& configuration = compilation.terraform();
  for (load::Module& module : configuration.modules) {
    FileTable table(compilation.sources.size());
    for (const FileId id : module.files)
      table[id.index] = files.file(load::join_path(options_.directory, compilation.sources.name(id)));
    for (load::Resource& resource : module.resources)
      if (Symbol* symbol = owner_of(table, resource.header).symbol; symbol && slice.extent(*symbol) == Extent::Header)
        resource.config.omit();
  }
  // The constraints of all modules decide whether a built-in provider's schema is assumed.
  const load::Name unwritable{compilation.names.intern("<other modules>"), {}};
  for (const frontend::ProviderRequirement& required : constraints_)
    configuration.root().required_providers.push_back({unwritable, required.address, {required.constraints}, {}, {}});
}

bool IncrementalCheck::is_trusted(const CheckedSlice& slice, Owner owner) {
  return owner.symbol != nullptr ? slice.impact.checked.contains(owner.symbol)
                                 : slice.impact.files.contains(owner.file);
}

void IncrementalCheck::compile_slice(const DocumentTexts& documents, CheckedSlice& out) {
  out.files = llvm::makeIntrusiveRefCnt<CachingFileSystem>(documents);
  SliceFileSystem files(out.files, graph_, out.slice, listed_variable_files_);
  const load::ScopedFileSystem scope(&files);
  out.check = observe_check(options_, [&](Compilation& loaded) { prepare_slice(loaded, files, out.slice); });
  const SourceManager& sources = out.check.root->compilation->sources;
  for (uint32_t i = 0; i < sources.size(); ++i)
    out.table.push_back(files.file(load::join_path(options_.directory, sources.name(FileId(i)))));
}

void IncrementalCheck::check_slice(const DocumentTexts& documents, CheckedSlice& out) {
  compile_slice(documents, out);
  const Compilation& compilation = *out.check.root->compilation;
  const SourceManager& sources = compilation.sources;
  out.usable = compilation.facts && !out.check.needs_full_check && out.check.root->library == library_ &&
               !compilation.terraform().has_static_evaluation && !has_provider_error(out.check, out.table);

  RootFindings builder(compilation, options_.directory, *out.files);
  for (const Diagnostic& diagnostic : compilation.diags.all()) {
    if (waits_for_full_check(diagnostic.kind)) continue;
    const Owner owner = owner_of(out.table, diagnostic.range);
    if (!is_located(diagnostic.range) || (owner.file == nullptr && !sources.secret(diagnostic.range.file))) {
      out.usable = false;
      return;
    }
    const bool trusted = owner.file == nullptr                ? out.slice.has_root_variables
                         : diagnostic.kind.has(diag::kUnused) ? out.impact.usage.contains(owner.symbol)
                                                              : is_trusted(out, owner);
    if (trusted) out.findings.push_back(builder.make(diagnostic));
  }
}

// These two return whether the slice has refuted an assumption that it was chosen by.
bool IncrementalCheck::learn_marks(const CheckedSlice& slice) {
  bool refuted = false;
  const auto checked_symbol = [&](SourceRange range) {
    Symbol* symbol = owner_of(slice.table, range).symbol;
    return slice.impact.checked.contains(symbol) ? symbol : nullptr;
  };
  for (const SourceRange range : slice.check.marked) {
    if (Symbol* symbol = checked_symbol(range)) {
      refuted |= !symbol->users.empty() && slice.impact.is_opaque(*symbol);
      symbol->marked = true;
    }
  }
  for (const SourceRange range : slice.check.origins) {
    if (Symbol* symbol = checked_symbol(range)) {
      refuted |= !std::exchange(symbol->origin, true);
      graph_.origins.insert(symbol);
    }
  }
  return refuted;
}

bool IncrementalCheck::learn_missing_users(const CheckedSlice& slice, SliceOptions& options) {
  bool refuted = false;
  for (const Finding& finding : slice.findings) {
    if (!finding.kind.has(diag::kUnused)) continue;
    Symbol* symbol = SymbolGraph::symbol_at(*graph_.file(finding.location.path), finding.location.begin.byte);
    if (std::ranges::any_of(symbol->users,
                            [&](const SymbolUser& user) { return slice.slice.extent(*user.symbol) < Extent::Types; }))
      refuted |= options.with_all_users.insert(symbol).second;
  }
  return refuted;
}

bool IncrementalCheck::replace_errors(const CheckedSlice& slice) {
  for (Symbol* symbol : slice.impact.checked) errors_in_symbols_.erase(symbol);
  for (const ModuleFile* file : slice.impact.files) errors_in_files_.erase(file);
  for (const SourceRange range : slice.check.early_errors)
    if (const Owner owner = owner_of(slice.table, range); is_trusted(slice, owner))
      ++(owner.symbol != nullptr ? errors_in_symbols_[owner.symbol] : errors_in_files_[owner.file]);
  // An error that only the slice has would have cost it the advice.
  return hides_advice() ? has_few_errors() : knows_advice_ && slice.check.early_errors.empty();
}

// Two resources that claim one object are found only by a full check.
bool IncrementalCheck::replace_claims(const CheckedSlice& slice) {
  for (Symbol* symbol : slice.impact.checked) {
    const auto known = claims_of_.find(symbol);
    if (known == claims_of_.end()) continue;
    for (const std::string& claim : known->second) claims_.erase(claim);
    claims_of_.erase(known);
  }
  for (const auto& [range, claim] : slice.check.claims) {
    Symbol* symbol = owner_of(slice.table, range).symbol;
    if (!slice.impact.checked.contains(symbol)) continue;
    if (!claims_.insert(claim).second) return false;
    claims_of_[symbol].push_back(claim);
  }
  return true;
}

void IncrementalCheck::replace_findings(CheckedSlice& slice, FindingsByFile& findings, std::set<std::string>& touched) {
  std::set<std::string> paths;
  if (slice.slice.has_root_variables) paths = variable_files_;
  for (const ModuleFile* file : slice.slice.files) paths.insert(file->outline->path);
  for (const std::string& path : paths) {
    const auto list = findings.find(path);
    if (list == findings.end()) continue;
    const ModuleFile* file = graph_.file(path);
    const size_t removed = std::erase_if(list->second, [&](const Finding& finding) {
      if (file == nullptr) return true;
      if (waits_for_full_check(finding.kind)) return false;
      const Owner owner{file, SymbolGraph::symbol_at(*file, finding.location.begin.byte)};
      return finding.kind.has(diag::kUnused) ? slice.impact.usage.contains(owner.symbol) : is_trusted(slice, owner);
    });
    if (removed > 0) touched.insert(path);
  }
  insert_findings(std::move(slice.findings), findings, touched);
}

void IncrementalCheck::finish(const CheckedSlice& slice) {
  for (Symbol* symbol : slice.impact.checked) {
    symbol->marked = false;
    if (std::exchange(symbol->origin, false)) graph_.origins.erase(symbol);
  }
  learn_marks(slice);
  for (Symbol* symbol : std::exchange(in_secret_flow_, {})) symbol->secret_flow = false;
  for (Symbol* symbol : slice.impact.secret_flow)
    if (symbol->declared()) in_secret_flow_.emplace_back(symbol)->secret_flow = true;

  // A slice with an early error has given no advice and no claims, so the next one has to.
  changes_ = {};
  if (knows_advice_ && !slice.check.early_errors.empty()) {
    for (Symbol* symbol : slice.impact.checked)
      if (symbol->declared()) changes_.recheck.insert(symbol);
    for (Symbol* symbol : slice.impact.usage)
      if (symbol->declared()) changes_.usage.insert(symbol);
  }
  graph_.collect_garbage();
}

// --- when no slice suffices

// The graph does not follow a new or changed `source`, so a slice has the wrong part of that module.
bool IncrementalCheck::has_known_callees(const CheckedSlice& slice) const {
  const std::deque<load::Module>& modules = slice.check.root->compilation->terraform().modules;
  const auto is_known = [&](const load::ModuleCall& call) {
    if (call.status != load::ModuleStatus::Loaded) return true;
    const Symbol* symbol = owner_of(slice.table, call.header).symbol;
    return symbol != nullptr && symbol->callee != nullptr &&
           symbol->callee->loader_path == load::join_path(options_.directory, modules[call.target].directory);
  };
  return std::ranges::all_of(modules,
                             [&](const load::Module& module) { return std::ranges::all_of(module.calls, is_known); });
}

void IncrementalCheck::check_preview(const DocumentTexts& documents, CheckedSlice& out) {
  compile_slice(documents, out);
  const Compilation& compilation = *out.check.root->compilation;
  const bool complete = compilation.facts && has_known_callees(out);
  const auto is_certain = [&](const Diagnostic& diagnostic) {
    if (diagnostic.severity != Severity::Error || !is_located(diagnostic.range)) return false;
    const Owner owner = owner_of(out.table, diagnostic.range);
    if (owner.file == nullptr) return changes_.values && compilation.sources.secret(diagnostic.range.file);
    if (is_syntax_error(diagnostic.kind) && out.impact.files.contains(owner.file)) return true;
    return complete && out.impact.checked.contains(owner.symbol) &&
           std::ranges::any_of(compilation.early_errors, [&](const Diagnostic& early) {
             return early.kind == diagnostic.kind && early.range == diagnostic.range;
           });
  };
  RootFindings builder(compilation, options_.directory, *out.files);
  for (const Diagnostic& diagnostic : compilation.diags.all())
    if (is_certain(diagnostic)) out.findings.push_back(builder.make(diagnostic));
}

void IncrementalCheck::preview(const DocumentTexts& documents, FindingsByFile& findings,
                               std::set<std::string>& touched) {
  CheckedSlice checked;
  for (Symbol* symbol : changes_.edited)
    if (can_be_previewed(*symbol)) checked.impact.checked.insert(symbol);
  for (const ModuleFile* file : changes_.files) {
    if (is_only_parsed(*file->outline))
      std::ranges::move(syntax_errors(file->outline->path, file->outline->text()),
                        std::back_inserter(checked.findings));
    else if (file->outline->has_syntax_errors)
      checked.impact.files.insert(file);
  }
  checked.slice = *select_slice(
      graph_, checked.impact,
      {.limit = SIZE_MAX, .values_changed = changes_.values, .with_all_users = SymbolSet(), .shallow = true});
  if (!checked.slice.files.empty()) check_preview(documents, checked);

  for (auto& entry : findings) {
    const ModuleFile* file = graph_.file(entry.first);
    const size_t removed = std::erase_if(entry.second, [&](const Finding& finding) {
      if (file == nullptr) return changes_.values && variable_files_.contains(entry.first);
      if (is_syntax_error(finding.kind) && changes_.files.contains(file)) return true;
      return finding.severity == Severity::Error &&
             checked.impact.checked.contains(SymbolGraph::symbol_at(*file, finding.location.begin.byte));
    });
    if (removed > 0) touched.insert(entry.first);
  }
  insert_findings(std::move(checked.findings), findings, touched);
}

}  // namespace pravo::driver::incremental
