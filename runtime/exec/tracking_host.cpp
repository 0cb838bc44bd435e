#include "runtime/exec/tracking_host.h"

#include <algorithm>
#include <array>
#include <utility>

#include "ir/diagnostics/runtime.h"
#include "ir/quoted.h"
#include "runtime/state/digest.h"

namespace pravo::runtime {

namespace {

constexpr std::string_view kNoFile = "none";

std::string shown_path(const PlannedFile& file) {
  if (file.sensitive) return "a file with a sensitive path";
  std::string out = file.kind == PlannedFile::Kind::Listing ? "the set of files in " : "the file ";
  append_quoted(out, file.path);
  return out;
}

}  // namespace

TrackingHost::TrackingHost(const Options& options, Diagnostics& diags)
    : WorldHost(options), diags_(diags), applying_(!options.defer_impure) {
  if (Result<std::string> directory = working_directory(); directory.ok()) root_ = *directory + '/';
}

Result<Value> TrackingHost::call(CallSite site, SourceRange range, FunctionId function,
                                 std::span<const Value> arguments) {
  if (applying_ && !checked_sites_.contains(site)) return call_function(function, arguments, *this);
  Result<Value> result = Value();
  std::vector<PlannedFile> reads = observe([&] { result = call_observed(function, arguments); });
  MarkSet all_marks = MarkSet::None;
  for (const Value& argument : arguments) all_marks |= argument.deep_marks();
  for (PlannedFile& file : reads) {
    // A template's own path is the first argument. Paths that it reads may come from its variables.
    const bool is_template = function == FunctionId::Templatefile && &file == reads.data();
    const MarkSet marks = is_template ? arguments[0].deep_marks() : all_marks;
    if (any(marks & MarkSet::Ephemeral)) continue;
    const Key key{file.kind, file.path, file.pattern};
    if (applying_) {
      const auto planned = recorded_.find(key);
      if (planned == recorded_.end() || planned->second.file.digest == file.digest) continue;
      if (!std::exchange(planned->second.reported, true))
        diags_.emit(range, diag::FileChangedAfterPlan, shown_path(planned->second.file));
      return Value::unknown();  // `try` would catch an error, and its fallback would be applied
    }
    Recorded& recorded = recorded_[key];
    file.sensitive = recorded.file.sensitive || any(marks & MarkSet::Sensitive);
    recorded.file = std::move(file);
    recorded.sites.insert(site);
  }
  return result;
}

std::vector<PlannedFile> TrackingHost::read_by(const std::set<CallSite>& sites) const {
  std::vector<PlannedFile> out;
  for (const auto& [key, recorded] : recorded_)
    if (std::any_of(recorded.sites.begin(), recorded.sites.end(), [&](CallSite site) { return sites.contains(site); }))
      out.push_back(recorded.file);
  return out;
}

bool TrackingHost::expect(const std::vector<PlannedFile>& files, std::set<CallSite> sites) {
  checked_sites_ = std::move(sites);
  bool unchanged = true;
  for (const PlannedFile& file : files) {
    recorded_[{file.kind, file.path, file.pattern}].file = file;
    // On another machine the configuration may compute another absolute path, in the home directory for instance.
    if (file.path.starts_with('/')) {
      const Result<FileKind> kind = WorldHost::file_kind(file.path);
      if (kind.ok() && *kind == FileKind::None) continue;
    }
    const std::vector<PlannedFile> now = observe([&] {
      if (file.kind == PlannedFile::Kind::Contents)
        static_cast<void>(read_file(file.path, [](std::string_view) { return true; }));
      else if (file.kind == PlannedFile::Kind::Existence)
        static_cast<void>(file_kind(file.path));
      else
        static_cast<void>(
            call_observed(FunctionId::Fileset, std::array{Value::string(file.path), Value::string(file.pattern)}));
    });
    if (!now.empty() && now.front().digest == file.digest) continue;
    diags_.emit({}, diag::FileChangedAfterPlan, shown_path(file));
    unchanged = false;
  }
  return unchanged;
}

std::vector<PlannedFile> TrackingHost::observe(llvm::function_ref<void()> action) {
  reads_.emplace();
  action();
  return *std::exchange(reads_, std::nullopt);
}

void TrackingHost::add_read(PlannedFile::Kind kind, std::string_view path, std::string digest,
                            std::string_view pattern) {
  // A saved plan may be applied in a copy of the directory.
  if (!root_.empty() && path.starts_with(root_)) path.remove_prefix(root_.size());
  if (path.empty() || std::string(path) + '/' == root_) path = ".";
  reads_->push_back({kind, std::string(path), std::string(pattern), std::move(digest), false});
}

Result<bool> TrackingHost::read_file(std::string_view path, TakePart take) {
  if (!reads_) return WorldHost::read_file(path, take);
  // A pipe or a device cannot be read twice.
  if (const Result<FileKind> kind = WorldHost::file_kind(path); kind.ok() && *kind == FileKind::Other)
    return WorldHost::read_file(path, take);
  Sha256 hash;
  bool complete = true;
  Result<bool> read = WorldHost::read_file(path, [&](std::string_view part) {
    hash.add(part);
    return complete = take(part);
  });
  if (complete) add_read(PlannedFile::Kind::Contents, path, read.ok() ? hash.finish_hex() : std::string(kNoFile));
  return read;
}

Result<EvalHost::FileKind> TrackingHost::file_kind(std::string_view path) {
  Result<FileKind> kind = WorldHost::file_kind(path);
  if (reads_)
    add_read(PlannedFile::Kind::Existence, path,
             std::string(kind.ok() && *kind == FileKind::Regular ? "file" : kNoFile));
  return kind;
}

// Only the names that match count: a run adds files of its own to the directory.
Result<Value> TrackingHost::call_observed(FunctionId function, std::span<const Value> arguments) {
  Result<Value> result = call_function(function, arguments, *this);
  auto is_string = [](const Value& value) { return value.kind() == ValueKind::String; };
  if (function != FunctionId::Fileset || !result.ok() || !result->is_wholly_known() ||
      !std::all_of(arguments.begin(), arguments.end(), is_string))
    return result;
  Sha256 hash;
  for (const Value& name : result->elements()) hash.add(std::string(name.as_string()) + '\0');
  add_read(PlannedFile::Kind::Listing, arguments[0].as_string(), hash.finish_hex(), arguments[1].as_string());
  return result;
}

}  // namespace pravo::runtime
