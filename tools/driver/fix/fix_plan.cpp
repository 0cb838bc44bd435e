#include "tools/driver/fix/fix_plan.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "frontend/files/disk_cache.h"
#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/hcl/format.h"
#include "ir/base/text_encoding.h"
#include "ir/diagnostics/passes.h"
#include "passes/lint/stored_secrets.h"
#include "tools/driver/check/fixes.h"
#include "tools/driver/compile/documents.h"
#include "tools/driver/fix/fix_scope.h"
#include "tools/driver/fix/replace_file.h"

namespace pravo::driver {

namespace {

// A real path and an offset in that file.
using FilePlace = std::pair<std::string, uint32_t>;

// What remains of checking a root. Files are named by their real paths.
struct RootToFix {
  std::vector<Finding> selected;
  std::map<FilePlace, size_t> secrets;  // the rows of `selected` that are about stored secrets
  std::vector<Finding> errors;
  std::set<std::string> generators;  // the resources of the root module that generate a secret
  std::set<std::string> files;
  DocumentTexts texts;  // of the files that the selected findings edit, as they were read
};
using RootsToFix = std::map<std::string, RootToFix>;  // by directory

// Of one file, which two roots may reach by different paths.
bool is_same_edit(const FindingEdit& a, const FindingEdit& b) {
  return a.location.begin == b.location.begin && a.location.end == b.location.end && a.replacement == b.replacement;
}

// The edits of one round in one file, by their start.
struct FileEdits {
  std::string path;
  SharedText text;
  std::map<uint32_t, const FindingEdit*> edits;

  // Migrations that need the same release raise the same constraint.
  bool has(const FindingEdit& edit) const {
    const auto found = edits.find(edit.location.begin.byte);
    return found != edits.end() && is_same_edit(*found->second, edit);
  }

  // Deletions also conflict across white space, since each one decides which blank lines go with it.
  bool conflicts(const FindingEdit& edit) const {
    auto touch = [&](const FindingEdit& first, const FindingEdit& second) {
      const size_t end = first.location.end.byte;
      const bool deletions = first.replacement.empty() && second.replacement.empty();
      return (deletions ? text->find_first_not_of(" \t\r\n", end) : end) >= second.location.begin.byte;
    };
    const auto next = edits.lower_bound(edit.location.begin.byte);
    return (next != edits.end() && touch(edit, *next->second)) ||
           (next != edits.begin() && touch(*std::prev(next)->second, edit));
  }

  // A file that was formatted stays so: a longer or a missing name changes the alignment of its neighbours.
  std::string result() const {
    std::string out;
    size_t done = 0;
    for (const auto& [begin, edit] : edits) {
      out.append(*text, done, begin - done).append(edit->replacement);
      done = edit->location.end.byte;
    }
    out.append(*text, done);
    const std::string_view plain = without_byte_order_mark(*text);
    if (!hcl::is_formattable(path) || hcl::format_text(plain) != plain) return out;
    const size_t mark = text->size() - plain.size();
    const std::optional<std::string> aligned = hcl::format_text(std::string_view(out).substr(mark));
    return aligned ? out.substr(0, mark) + *aligned : out;
  }
};

struct FixRound {
  std::map<std::string, FileEdits> files;
  std::map<DiagnosticKind, size_t> fixed;
};

struct RootFinding {
  const RootToFix* root;
  const Finding* finding;
};

// One fix, with the finding that carries it in each root that reads the edited files.
using SharedFix = std::vector<RootFinding>;

// Findings that carry the same edits have the same key, and no other fix starts at that place.
std::tuple<std::string, uint32_t, DiagnosticKind> edits_key(const Finding& finding) {
  const FindingLocation& first = finding.fixes.front().location;
  return {first.path, first.begin.byte, finding.kind};
}

// Survives edits elsewhere in the file.
std::string fix_key(const Finding& finding) {
  return fmt::format("{}\n{}\n{}\n{}", diagnostic_id(finding.kind), finding.location.path, finding.address,
                     finding.message);
}

void add_new_errors(const RootToFix& before, const RootToFix& after, std::vector<Finding>& out) {
  std::multiset<std::string> known;
  for (const Finding& error : before.errors) known.insert(fix_key(error));
  for (const Finding& error : after.errors)
    if (known.extract(fix_key(error)).empty()) out.push_back(error);
}

std::set<std::string> secret_generators(const Compilation& compilation) {
  std::set<std::string> out;
  if (!compilation.facts || compilation.facts->stored_secrets == nullptr) return out;
  for (const passes::SecretOrigin& origin : compilation.facts->stored_secrets->origins)
    if (origin.kind == passes::SecretOriginKind::Generated && origin.module.index == 0) out.insert(origin.name);
  return out;
}

class FixPlanner {
 public:
  explicit FixPlanner(const FixRequest& request)
      : request_(request), scope_(request.check.roots.arguments, request.check.root.environment.get("TF_DATA_DIR")) {}

  FixPlan run() {
    roots_ = check(request_.check.roots, {});
    plan_.unknown_rotations = request_.check.root.rotate;
    for (const auto& entry : roots_)
      for (const std::string& name : entry.second.generators) plan_.unknown_rotations.erase(name);
    for (bool changed = true; changed;) {
      for (FixRound round = safe_round(); !round.files.empty(); round = safe_round())
        if (std::vector<Finding> errors = attempt(round); !errors.empty())
          return {{}, {}, {}, {}, {}, std::move(errors)};
      changed = false;
      for (const auto& entry : roots_) changed |= apply_by_id(entry.second);
    }
    for (auto& [real, file] : originals_) {
      file.after = *texts_.at(real);
      plan_.files.push_back(std::move(file));
    }
    list_unfixed();
    return std::move(plan_);
  }

 private:
  std::string real(const FindingEdit& edit) { return links_.resolve(edit.location.path).real; }
  FilePlace place(const FindingLocation& at) { return {links_.resolve(at.path).real, at.begin.byte}; }

  bool is_selected(DiagnosticKind kind) const {
    return (request_.safe && fix_safety(kind) == FixSafety::Safe) ||
           request_.ids.contains(std::string(diagnostic_id(kind)));
  }

  RootToFix summarise(const Compilation& compilation, const std::vector<Finding>& findings,
                      const DocumentTexts& overlay) {
    RootToFix out;
    out.generators = secret_generators(compilation);
    std::vector<Finding> reported = findings;
    if (request_.suppress) request_.suppress(reported);
    std::map<std::tuple<std::string, uint32_t, DiagnosticKind>, int> in_baseline;
    for (const Finding& finding : findings)
      if (finding.fixes.size() > 1) ++in_baseline[edits_key(finding)];
    for (const Finding& finding : reported)
      if (finding.fixes.size() > 1) --in_baseline[edits_key(finding)];
    std::set<std::string> edited;
    for (const Finding& finding : findings)
      if (finding.severity == Severity::Error) out.errors.push_back(finding);
    for (const Finding& finding : reported) {
      if (!is_selected(finding.kind)) continue;
      if (finding.kind == diag::SecretInState.kind) out.secrets.emplace(place(finding.location), out.selected.size());
      Finding& kept = out.selected.emplace_back(finding);
      if (finding.fixes.size() > 1 && in_baseline[edits_key(finding)] > 0) {
        kept.fixes.clear();
        kept.fix_obstacle = "another finding about the same secret is in the baseline";
      }
      for (const FindingEdit& edit : kept.fixes) edited.insert(real(edit));
    }
    for (uint32_t i = 0; i < compilation.sources.size(); ++i) {
      const std::string path = load::join_path(compilation.prefix + ".", compilation.sources.name(FileId(i)));
      const std::string& file = *out.files.insert(links_.resolve(path).real).first;
      PRAVOC_CHECK(!overlay.contains(file) || *overlay.at(file) == compilation.sources.text(FileId(i)));
      if (edited.contains(file))
        out.texts.try_emplace(file, std::make_shared<std::string>(compilation.sources.text(FileId(i))));
    }
    return out;
  }

  RootsToFix check(const repository::RootCandidates& candidates, const DocumentTexts& overlay) {
    CheckRequest request = request_.check;
    request.roots = candidates;
    request.root.fixes = FixDetail::Explained;
    request.root.prove = false;
    request.excerpts = Excerpts::None;
    request.visit = nullptr;
    RootsToFix seen;
    std::mutex mutex;
    request.filter = [&](const CheckedRoot& root, std::vector<Finding>& findings) {
      if (request_.check.filter) request_.check.filter(root, findings);
      RootToFix summary = summarise(*root.compilation, findings, overlay);
      findings.clear();
      const std::lock_guard lock(mutex);
      seen[root.directory] = std::move(summary);
    };
    RootsToFix roots;
    for (const RootSummary& root : check_roots(request).roots) roots.insert(seen.extract(root.directory));
    return roots;
  }

  std::vector<std::string> readers_of(const std::set<std::string>& files) const {
    std::vector<std::string> directories;
    for (const auto& root : roots_)
      if (std::any_of(files.begin(), files.end(), [&](const auto& file) { return root.second.files.contains(file); }))
        directories.push_back(root.first);
    return directories;
  }

  // Checks the roots that read an edited file, and keeps the edits unless they cause errors, which it returns.
  std::vector<Finding> attempt(const FixRound& round) {
    DocumentTexts texts = texts_;
    std::set<std::string> edited;
    for (const auto& [file, edits] : round.files) {
      texts[file] = std::make_shared<std::string>(edits.result());
      edited.insert(file);
    }
    const std::vector<std::string> directories = readers_of(edited);
    std::vector<RootToFix> checked(directories.size());
    load::parallel_for(directories.size(), 0, [&](size_t i) {
      DocumentFileSystem overlay(texts);
      // It holds for this thread only, on which check_roots() checks a single root.
      const load::ScopedFileSystem scope(&overlay);
      checked[i] =
          std::move(check({request_.check.roots.arguments, {directories[i]}, false, ""}, texts).at(directories[i]));
    });
    std::vector<Finding> errors;
    for (size_t i = 0; i < checked.size(); ++i) add_new_errors(roots_.at(directories[i]), checked[i], errors);
    if (!errors.empty()) return errors;
    for (size_t i = 0; i < checked.size(); ++i) roots_[directories[i]] = std::move(checked[i]);
    for (const auto& [file, edits] : round.files) originals_.try_emplace(file, FixedFile{edits.path, *edits.text, ""});
    for (const auto& [kind, count] : round.fixed) plan_.fixed[kind] += count;
    texts_ = std::move(texts);
    return {};
  }

  // Empty if the finding has a fix that may be tried, as far as its own root can tell.
  std::string obstacle(const Finding& finding) {
    if (finding.fixes.empty())
      return finding.fix_obstacle.empty() ? "no edit is known that is certain to be right" : finding.fix_obstacle;
    if (const auto refused = refused_.find(fix_key(finding)); refused != refused_.end()) return refused->second;
    const bool depends_on_module =
        finding.kind == diag::UnusedLocal.kind || fix_safety(finding.kind) != FixSafety::Safe;
    std::set<std::string> files;
    std::set<std::string> modules;
    for (const FindingEdit& edit : finding.fixes) {
      const std::string& file = *files.insert(real(edit)).first;
      modules.insert(parent_directory(file));
      if (std::string reason = scope_.obstacle(file); !reason.empty()) return reason;
      if (depends_on_module && scope_.is_linked(file))
        return fmt::format("a symbolic link makes `{}` a part of another module", edit.location.path);
      if (depends_on_module && scope_.is_copied(file))
        return fmt::format("Terragrunt may copy `{}` into another module", edit.location.path);
    }
    if (finding.kind != diag::SecretInState.kind && modules.size() > 1 && readers_of(files).size() > 1)
      return "it would change the interface of a module that several root modules call";
    return {};
  }

  std::vector<const FindingEdit*> edits_in(const std::string& file, const Finding& finding) {
    std::vector<const FindingEdit*> edits;
    for (const FindingEdit& edit : finding.fixes)
      if (real(edit) == file) edits.push_back(&edit);
    std::ranges::sort(edits, {}, [](const FindingEdit* edit) { return edit->location.begin.byte; });
    return edits;
  }

  // A migration depends on the values and the lock file of a root. So every root that reads an edited file must have
  // planned the same edits for it. `fix` starts with one root, and gets the others.
  std::string obstacle_in_any_root(SharedFix& fix) {
    const Finding& first = *fix.front().finding;
    if (std::string reason = obstacle(first); !reason.empty() || first.kind != diag::SecretInState.kind) return reason;
    std::set<std::string> files;
    for (size_t i = 0; i < fix.size(); ++i) {
      const Finding& planned = *fix[i].finding;
      for (const FindingEdit& edit : planned.fixes) {
        const std::string file = real(edit);
        if (!files.insert(file).second) continue;
        for (const std::string& directory : readers_of({file})) {
          const RootToFix& reader = roots_.at(directory);
          if (&reader == fix[i].root) continue;
          const std::string reason = disagreement(reader, planned, file);
          if (!reason.empty())
            return fmt::format("several root modules read `{}`, and in `{}` {}", edit.location.path, directory, reason);
          if (std::ranges::count(fix, &reader, &RootFinding::root) == 0)
            fix.push_back({&reader, &reader.selected[reader.secrets.at(place(planned.location))]});
        }
      }
    }
    return {};
  }

  std::string disagreement(const RootToFix& root, const Finding& planned, const std::string& file) {
    const auto row = root.secrets.find(place(planned.location));
    if (row == root.secrets.end()) return "this finding is not reported";
    const Finding& own = root.selected[row->second];
    if (std::string reason = obstacle(own); !reason.empty()) return reason;
    auto same = [](const FindingEdit* a, const FindingEdit* b) { return is_same_edit(*a, *b); };
    return std::ranges::equal(edits_in(file, own), edits_in(file, planned), same) ? "" : "it needs other edits";
  }

  // A fix that conflicts with another one is left for a later round, which has its new position.
  bool add(FixRound& round, const SharedFix& fix) {
    bool is_new = false;
    for (const auto& [root, finding] : fix) {
      for (const FindingEdit& edit : finding->fixes) {
        const auto text = root->texts.find(real(edit));
        const auto file = round.files.find(real(edit));
        if (text == root->texts.end()) return false;
        const bool is_first = file == round.files.end();
        if (!is_first && file->second.text != text->second && *file->second.text != *text->second) return false;
        if (!is_first && file->second.has(edit)) continue;
        if (!is_first && file->second.conflicts(edit)) return false;
        is_new = true;
      }
    }
    if (!is_new) return false;
    for (const auto& [root, finding] : fix) {
      for (const FindingEdit& edit : finding->fixes) {
        FileEdits& file = round.files[real(edit)];
        file.path = edit.location.path;
        file.text = root->texts.at(real(edit));
        file.edits.emplace(edit.location.begin.byte, &edit);
      }
    }
    return true;
  }

  FixRound safe_round() {
    FixRound round;
    for (const auto& [directory, root] : roots_)
      for (const Finding& finding : root.selected)
        if (fix_safety(finding.kind) == FixSafety::Safe && obstacle(finding).empty() && add(round, {{&root, &finding}}))
          ++round.fixed[finding.kind];
    return round;
  }

  // At most `limit` fixes of a root. `fixed` gets each finding that they remove.
  FixRound by_id_round(const RootToFix& root, size_t limit, size_t& count, std::vector<Finding>& fixed) {
    FixRound round;
    std::map<std::tuple<std::string, uint32_t, DiagnosticKind>, bool> added;
    std::set<const RootToFix*> roots = {&root};
    for (const Finding& finding : root.selected) {
      if (fix_safety(finding.kind) != FixSafety::ById || finding.fixes.empty() || count == limit) continue;
      const auto [at, fresh] = added.try_emplace(edits_key(finding), false);
      SharedFix fix = {{&root, &finding}};
      if (!fresh || !obstacle_in_any_root(fix).empty() || !add(round, fix)) continue;
      ++count;
      for (const RootFinding& part : fix) {
        added[edits_key(*part.finding)] = true;
        roots.insert(part.root);
      }
    }
    std::set<FilePlace> places;
    for (const auto& entry : roots_) {
      if (!roots.contains(&entry.second)) continue;
      for (const Finding& finding : entry.second.selected) {
        if (finding.fixes.empty() || !added[edits_key(finding)] || !places.insert(place(finding.location)).second)
          continue;
        ++round.fixed[finding.kind];
        fixed.push_back(finding);
      }
    }
    return round;
  }

  // Applies all fixes of a root at once. If that causes an error, it tries half as many, until it has the one to blame.
  // `root` is replaced by each success. Returns whether there was one.
  bool apply_by_id(const RootToFix& root) {
    bool changed = false;
    for (size_t limit = SIZE_MAX;;) {
      size_t count = 0;
      std::vector<Finding> fixed;
      const FixRound round = by_id_round(root, limit, count, fixed);
      if (count == 0) return changed;
      const std::vector<Finding> errors = attempt(round);
      limit = errors.empty() ? 2 * count : (count + 1) / 2;
      changed |= errors.empty();
      for (const Finding& finding : fixed) {
        if (errors.empty())
          note_consequences(finding);
        else if (count == 1)
          refused_[fix_key(finding)] =
              fmt::format("the edit would cause an error in `{}`: {} [{}]", errors[0].location.path, errors[0].message,
                          diagnostic_id(errors[0].kind));
      }
    }
  }

  void note_consequences(const Finding& fixed) {
    std::vector<std::string>& known = plan_.caveats[fixed.kind];
    for (const std::string_view caveat : fix_caveats(fixed))
      if (std::ranges::count(known, caveat) == 0) known.emplace_back(caveat);
  }

  void list_unfixed() {
    std::set<std::tuple<std::string, uint32_t, DiagnosticKind>> listed;
    for (const auto& [directory, root] : roots_)
      for (const Finding& finding : root.selected) {
        // Most errors of a kind have no fix, and `check` reports them anyway.
        if (finding.severity == Severity::Error && finding.fixes.empty() && finding.fix_obstacle.empty()) continue;
        SharedFix fix = {{&root, &finding}};
        if (listed.emplace(finding.location.path, finding.location.begin.byte, finding.kind).second)
          plan_.unfixed.push_back({finding.kind, finding.location, obstacle_in_any_root(fix)});
      }
  }

  const FixRequest& request_;
  FixScope scope_;
  load::DiskCache links_;
  RootsToFix roots_;
  DocumentTexts texts_;  // of the edited files
  std::map<std::string, FixedFile> originals_;
  std::map<std::string, std::string> refused_;  // by fix_key()
  FixPlan plan_;
};

}  // namespace

FixPlan plan_fixes(const FixRequest& request) { return FixPlanner(request).run(); }

std::string write_fixes(const FixPlan& plan) {
  for (const FixedFile& file : plan.files)
    if (const std::string obstacle = obstacle_to_replacing(file.path, file.before); !obstacle.empty())
      return fmt::format("cannot write `{}`: {}; no file was changed", file.path, obstacle);
  for (auto file = plan.files.begin(); file != plan.files.end(); ++file) {
    const std::string fault = replace_file(file->path, file->before, file->after);
    if (fault.empty()) continue;
    // A fix can span files, and half of it is worse than none.
    std::string left;
    for (auto written = plan.files.begin(); written != file; ++written)
      if (!replace_file(written->path, written->after, written->before).empty())
        left += fmt::format("; `{}` was changed and could not be restored", written->path);
    return fmt::format("cannot write `{}`: {}{}", file->path, fault, left.empty() ? "; no file was changed" : left);
  }
  return {};
}

}  // namespace pravo::driver
