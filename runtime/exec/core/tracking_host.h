// Keeps an apply from using a file that is not the one that was planned (docs/decisions/invariant-values.md).
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include "ir/functions/functions.h"
#include "runtime/exec/core/planned_inputs.h"
#include "runtime/interp/world_host.h"

namespace pravo::runtime {

inline constexpr std::string_view kNoFile = "none";  // in place of the digest of a missing file

// For messages, as in `the file "code.zip"`.
std::string shown_path(const PlannedFile& file);

class TrackingHost : public WorldHost {
 public:
  TrackingHost(const Options& options, Diagnostics& diags);

  // Calls a function that reads files. A plan records what it reads. In an apply `fileset` and `fileexists` give the
  // planned answers; contents that have changed are reported, and the result is unknown. A file that the plan has
  // missed and the apply has built is read. `of_loops` count as marks of every argument.
  Result<Value> call(CallSite site, SourceRange range, FunctionId function, std::span<const Value> arguments,
                     MarkSet of_loops);

  // Whether the plan has read anything; and after a plan, what these calls have read.
  bool has_reads() const { return !recorded_.empty(); }
  std::vector<PlannedFile> read_by(const std::set<CallSite>& sites) const;
  std::vector<PlannedFile> all_reads() const;
  // After a plan: the calls that would find other contents now, or a file where there was none.
  struct StaleRead {
    PlannedFile file;
    CallSite site;
    SourceRange range;
  };
  std::vector<StaleRead> stale_reads();

  // Before an apply: these calls must find these files. Reports those that have changed already, and returns false.
  bool expect(const std::vector<PlannedFile>& files, std::set<CallSite> sites);
  // For a value that contradicts its plan: reports the built files that these calls have read. False: there are none.
  bool report_built(const std::set<CallSite>& sites);

  Result<bool> read_file(std::string_view path, TakePart take) override;
  Result<FileKind> file_kind(std::string_view path) override;

 private:
  using Key = std::tuple<PlannedFile::Kind, std::string, std::string>;
  struct Recorded {
    PlannedFile file;
    std::set<CallSite> sites;  // in an apply, only those that have found the file built
    SourceRange range;         // of the last call that has found other contents
    bool reported = false;
    std::map<std::pair<CallSite, std::string>, SourceRange> answers;  // in a plan, by call and digest
  };

  // What `action` reads.
  std::vector<PlannedFile> observe(llvm::function_ref<void()> action);
  // Of the contents at this moment; empty for a pipe or a device.
  std::string current_digest(const std::string& path);
  Result<Value> call_fileset(std::span<const Value> arguments);
  PlannedFile new_read(PlannedFile::Kind kind, std::string_view path) const;
  // What the plan has recorded for the same read; null during the plan.
  Recorded* planned(const PlannedFile& read);
  void report_changed(Recorded& recorded);

  Diagnostics& diags_;
  bool applying_;
  const std::chrono::system_clock::time_point start_ = std::chrono::system_clock::now();
  std::string root_;                               // the absolute path of the root module, with a final slash
  std::optional<std::vector<PlannedFile>> reads_;  // during observe()
  std::map<Key, Recorded> recorded_;
  std::set<CallSite> checked_sites_;
};

}  // namespace pravo::runtime
