#include "runtime/exec/core/tracking_host.h"

#include <algorithm>
#include <utility>

#include <sys/stat.h>

#include "ir/diagnostics/dialect.h"
#include "ir/diagnostics/runtime.h"
#include "ir/functions/fileset.h"
#include "ir/value/quoted.h"
#include "runtime/support/digest.h"

namespace pravo::runtime {

std::string shown_path(const PlannedFile& file) {
  if (file.sensitive) return "a file with a sensitive path";
  std::string out = "the file ";
  append_quoted(out, file.path);
  return out;
}

namespace {

bool overlap(const std::set<CallSite>& a, const std::set<CallSite>& b) {
  return std::ranges::any_of(a, [&](CallSite site) { return b.contains(site); });
}

void warn_of_surprising_file(EvalHost& host, const PlannedFile& read, SourceRange range, Diagnostics& diags) {
  if (read.kind != PlannedFile::Kind::Listing || read.sensitive) return;
  const auto file = functions::find_surprising_file(host, read.path, read.pattern, read.names);
  if (!file) return;
  std::string name;
  append_quoted(name, file->name);
  diags.emit(range, diag::SurprisingFileset, host.dialect() == Dialect::OpenTofu ? "OpenTofu" : "Terraform",
             file->is_included ? "includes" : "omits", name);
}

}  // namespace

TrackingHost::TrackingHost(const Options& options, Diagnostics& diags)
    : WorldHost(options), diags_(diags), applying_(!options.defer_impure) {
  if (Result<std::string> directory = working_directory(); directory.ok()) root_ = *directory + '/';
}

Result<Value> TrackingHost::call(CallSite site, SourceRange range, FunctionId function,
                                 std::span<const Value> arguments, MarkSet of_loops) {
  if (applying_ && !checked_sites_.contains(site)) return call_function(function, arguments, *this);
  Result<Value> result = Value();
  std::vector<PlannedFile> reads = observe([&] {
    result = function == FunctionId::Fileset ? call_fileset(arguments) : call_function(function, arguments, *this);
  });
  MarkSet all_marks = MarkSet::None;
  for (const Value& argument : arguments) all_marks |= argument.deep_marks();
  for (PlannedFile& file : reads) {
    // A template's own path is the first argument. Paths that it reads may come from its variables.
    const bool is_template = function == FunctionId::Templatefile && &file == reads.data();
    const MarkSet marks = of_loops | (is_template ? arguments[0].deep_marks() : all_marks);
    if (any(marks & MarkSet::Ephemeral)) continue;
    if (applying_) {
      Recorded* before = planned(file);
      if (before == nullptr || before->file.digest == file.digest) continue;
      before->range = range;
      // expect() has found it missing, so this apply has built it. Its users compare their values with the plan.
      if (before->file.digest == kNoFile) {
        before->sites.insert(site);
        continue;
      }
      report_changed(*before);
      return Value::unknown();  // `try` would catch an error, and its fallback would be applied
    }
    Recorded& recorded = recorded_[{file.kind, file.path, file.pattern}];
    file.sensitive = recorded.file.sensitive || any(marks & MarkSet::Sensitive);
    file.is_template = is_template;
    if (recorded.sites.empty()) warn_of_surprising_file(*this, file, range, diags_);
    recorded.answers.try_emplace({site, file.digest}, range);
    recorded.file = std::move(file);
    recorded.sites.insert(site);
  }
  return result;
}

std::vector<PlannedFile> TrackingHost::read_by(const std::set<CallSite>& sites) const {
  std::vector<PlannedFile> out;
  for (const auto& [key, recorded] : recorded_)
    if (overlap(recorded.sites, sites)) out.push_back(recorded.file);
  return out;
}

std::vector<PlannedFile> TrackingHost::all_reads() const {
  std::vector<PlannedFile> out;
  for (const auto& [key, recorded] : recorded_) out.emplace_back(recorded.file).sites = recorded.sites;
  return out;
}

std::string TrackingHost::current_digest(const std::string& path) {
  const std::vector<PlannedFile> now =
      observe([&] { static_cast<void>(read_file(path, [](std::string_view) { return true; })); });
  return now.empty() ? std::string() : now.front().digest;
}

std::vector<TrackingHost::StaleRead> TrackingHost::stale_reads() {
  // The clock of a file system is coarser than ours.
  const time_t earliest_write = std::chrono::system_clock::to_time_t(start_) - 2;
  std::vector<StaleRead> out;
  for (const auto& [key, recorded] : recorded_) {
    const PlannedFile& file = recorded.file;
    if (struct stat info{}; file.kind == PlannedFile::Kind::Listing || ::stat(resolve(file.path).c_str(), &info) != 0 ||
                            !S_ISREG(info.st_mode) || info.st_ctime < earliest_write)
      continue;
    const std::string now = file.kind == PlannedFile::Kind::Contents ? current_digest(file.path) : "";
    for (const auto& [answer, range] : recorded.answers)
      if (answer.second != now) out.push_back({file, answer.first, range});
  }
  return out;
}

bool TrackingHost::expect(const std::vector<PlannedFile>& files, std::set<CallSite> sites) {
  checked_sites_ = std::move(sites);
  bool unchanged = true;
  for (const PlannedFile& file : files) {
    recorded_[{file.kind, file.path, file.pattern}].file = file;
    if (file.kind != PlannedFile::Kind::Contents) continue;
    const std::string digest = current_digest(file.path);
    // On another machine the configuration may compute another absolute path, in the home directory for instance.
    if (digest == file.digest || (digest == kNoFile && file.path.starts_with('/'))) continue;
    diags_.emit({}, diag::FileChangedAfterPlan, shown_path(file));
    unchanged = false;
  }
  return unchanged;
}

bool TrackingHost::report_built(const std::set<CallSite>& sites) {
  bool found = false;
  for (auto& [key, recorded] : recorded_) {
    if (!overlap(recorded.sites, sites)) continue;
    report_changed(recorded);
    found = true;
  }
  return found;
}

void TrackingHost::report_changed(Recorded& recorded) {
  if (std::exchange(recorded.reported, true)) return;
  auto report = diags_.emit(recorded.range, diag::FileChangedAfterPlan, shown_path(recorded.file));
  if (recorded.file.digest == kNoFile)
    report.help(
        "the plan did not find the file, and its contents contradict a planned value; plan again now that it exists");
}

std::vector<PlannedFile> TrackingHost::observe(llvm::function_ref<void()> action) {
  reads_.emplace();
  action();
  std::vector<PlannedFile> reads = std::move(*reads_);
  reads_.reset();
  return reads;
}

PlannedFile TrackingHost::new_read(PlannedFile::Kind kind, std::string_view path) const {
  // A saved plan may be applied in a copy of the directory.
  if (!root_.empty() && path.starts_with(root_)) path.remove_prefix(root_.size());
  PlannedFile read;
  read.kind = kind;
  read.path = path.empty() || std::string(path) + '/' == root_ ? "." : path;
  return read;
}

TrackingHost::Recorded* TrackingHost::planned(const PlannedFile& read) {
  const auto found = recorded_.find({read.kind, read.path, read.pattern});
  return applying_ && found != recorded_.end() ? &found->second : nullptr;
}

Result<bool> TrackingHost::read_file(std::string_view path, TakePart take) {
  if (!reads_) return WorldHost::read_file(path, take);
  // A pipe or a device cannot be read twice.
  if (const Result<FileKind> kind = WorldHost::file_kind(path); kind.ok() && *kind == FileKind::Other)
    return WorldHost::read_file(path, take);
  Sha256 hash;
  bool complete = true;
  Result<bool> result = WorldHost::read_file(path, [&](std::string_view part) {
    hash.add(part);
    return complete = take(part);
  });
  if (complete)
    reads_->emplace_back(new_read(PlannedFile::Kind::Contents, path)).digest =
        result.ok() ? hash.finish_hex() : std::string(kNoFile);
  return result;
}

Result<EvalHost::FileKind> TrackingHost::file_kind(std::string_view path) {
  Result<FileKind> kind = WorldHost::file_kind(path);
  if (!reads_) return kind;
  PlannedFile read = new_read(PlannedFile::Kind::Existence, path);
  if (const Recorded* before = planned(read))
    return before->file.digest == kNoFile ? FileKind::None : FileKind::Regular;
  if (!kind.ok() || (*kind != FileKind::None && *kind != FileKind::Regular)) return kind;
  if (*kind == FileKind::None) read.digest = kNoFile;
  reads_->push_back(std::move(read));
  return kind;
}

// The listing is not compared but reused: the run itself adds files to the directory, its journal for one.
Result<Value> TrackingHost::call_fileset(std::span<const Value> arguments) {
  Result<Value> result = call_function(FunctionId::Fileset, arguments, *this);
  auto is_string = [](const Value& value) { return value.kind() == ValueKind::String; };
  if (!result.ok() || !std::all_of(arguments.begin(), arguments.end(), is_string)) return result;
  PlannedFile read = new_read(PlannedFile::Kind::Listing, arguments[0].as_string());
  read.pattern = arguments[1].as_string();
  if (const Recorded* before = planned(read)) {
    std::vector<Value> names;
    names.reserve(before->file.names.size());
    for (const std::string& name : before->file.names) names.push_back(Value::string(name));
    return Value::set(Type::string(), std::move(names)).with_marks(result->marks());
  }
  for (const Value& name : result->elements()) read.names.emplace_back(name.as_string());
  reads_->push_back(std::move(read));
  return result;
}

}  // namespace pravo::runtime
