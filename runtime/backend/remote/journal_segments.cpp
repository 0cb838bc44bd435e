#include "runtime/backend/remote/journal_segments.h"

#include <algorithm>
#include <cerrno>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "runtime/state/state.h"
#include "runtime/support/parallel.h"

namespace pravo::remote {

namespace {

// `journal-RUN-NUMBER`.
constexpr std::string_view kSegmentPrefix = "journal-";
constexpr size_t kSegmentDigits = 9;

uint64_t segment_number(llvm::StringRef name) {
  uint64_t number = 0;
  return name.take_back(kSegmentDigits).getAsInteger(10, number) ? 0 : number;
}

}  // namespace

Segments find_segments(std::vector<std::string> names) {
  std::ranges::sort(names);
  Segments out;
  for (std::string& name : names) {
    const size_t around = kSegmentPrefix.size() + 1 + kSegmentDigits;
    // The id of the run becomes part of a path.
    const bool plain = std::ranges::all_of(name, [](unsigned char c) { return std::isalnum(c) != 0 || c == '-'; });
    if (!plain || !name.starts_with(kSegmentPrefix) || name.size() <= around || segment_number(name) == 0) continue;
    out[name.substr(kSegmentPrefix.size(), name.size() - around)].push_back(std::move(name));
  }
  return out;
}

std::string new_run_id(std::string begun, const LeaseName* lease) {
  std::erase_if(begun, [](char separator) { return separator == '-' || separator == ':'; });
  return begun + '-' + runtime::new_uuid().substr(0, 8) + (lease == nullptr ? "" : '-' + lease->text());
}

std::optional<LeaseName> lease_of_run(std::string_view run) {
  return LeaseName::parse(llvm::StringRef(run).split('-').second.split('-').second);
}

std::expected<std::string, Failure> download_journal(SideStore& store, const RetryPolicy& retries,
                                                     const std::vector<std::string>& names) {
  constexpr size_t kAtOnce = 8;
  std::vector<std::expected<std::optional<std::string>, Failure>> segments(names.size(), std::optional<std::string>());
  install::run_parallel(names.size(), kAtOnce,
                        [&](size_t i) { segments[i] = with_retries(retries, [&] { return store.get(names[i]); }); });
  std::string text;
  for (const auto& segment : segments) {
    if (!segment) return std::unexpected(segment.error());
    if (*segment) text.append(**segment, text.empty() ? 0 : (*segment)->find('\n') + 1);
  }
  return text;
}

void MirrorRefusal::set(const std::string& why) {
  const std::lock_guard lock(mutex_);
  if (why_.empty()) why_ = why;
}

std::string MirrorRefusal::get() const {
  const std::lock_guard lock(mutex_);
  return why_;
}

std::expected<void, runtime::FileError> SegmentMirror::upload(std::string_view records, uint64_t position) {
  if (!is_working()) return {};
  const bool first = !begun_.exchange(true);
  const uint64_t number = run_.segments.empty() ? 1 : segment_number(run_.segments.back()) + 1;
  const std::string name = fmt::format("{}{}-{:0{}}", kSegmentPrefix, run_.id, number, kSegmentDigits);
  // Many policies allow writing but not deleting. Such a journal would stay, and be recovered by every later run.
  Status failure = first ? with_retries(retries_, [&] { return store_.remove({&name, 1}); }) : std::nullopt;
  if (!failure) {
    run_.segments.push_back(name);
    failure = with_retries(retries_, [&] { return store_.put(name, run_.header + std::string(records)); });
  }
  if (!failure) {
    // Without this file, a later recovery only repeats more.
    std::ignore = runtime::write_file_atomic(run_.progress_file, std::to_string(position), {.durable = false});
    return {};
  }
  if (first && failure->kind != Failure::Kind::Transient) {
    run_.segments.clear();
    refusal_.set(failure->what);
    run_.on_refusal();
    return {};
  }
  return std::unexpected(runtime::FileError{EIO, failure->what});
}

void SegmentMirror::remove() {
  // What stays ends in a checkpoint, by which the next run knows that the state has all of it.
  remove_with_retries(store_, retries_, run_.segments);
}

}  // namespace pravo::remote
