// The review as a pull request comment in GitHub Flavored Markdown. The user's text appears only in code spans and code
// blocks, where markup, mentions, issue references and links are not interpreted.
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "tools/driver/review/review.h"

namespace pravo::driver {

namespace {

// GitHub accepts 65,536 characters. The rest is for the headings, the note on omissions and the CI job's own text.
constexpr size_t kCommentEntryBytes = 58'000;
constexpr size_t kCommentDiffBytes = 8'000;
constexpr size_t kCommentLineBytes = 500;

std::string clipped_line(std::string_view text) {
  if (text.size() <= kCommentLineBytes) return std::string(text);
  size_t end = kCommentLineBytes;
  while ((static_cast<unsigned char>(text[end]) & 0xC0) == 0x80) --end;
  return fmt::format("{} [{} more bytes]", text.substr(0, end), text.size() - end);
}

std::string comment_code(std::string_view text) {
  // Renderers limit the length of a delimiter, so a longer run of backticks is interrupted.
  constexpr size_t kLongestRun = 16;
  std::string content;
  size_t run = 0;
  size_t longest = 0;
  for (const char c : clipped_line(text)) {
    run = c == '`' ? run + 1 : 0;
    if (run > kLongestRun) {
      content += "\\u0060";
      run = 0;
    } else {
      content += c;
    }
    longest = std::max(longest, run);
  }
  const bool padded = longest > 0 || content.empty() || content.front() == ' ';
  return fmt::format("{0}{1}{2}{1}{0}", std::string(longest + 1, '`'), padded ? " " : "", content);
}

// Every line starts with a mark or with four spaces, so none can close the fence. GitHub colours a mark only in the
// first column, and knows `!` instead of `~`.
std::string fenced_diff(const std::vector<ReviewLine>& lines) {
  std::string out = "  ```diff\n";
  size_t shown = 0;
  for (; shown < lines.size() && out.size() < kCommentDiffBytes; ++shown) {
    const ReviewLine& line = lines[shown];
    std::string text = clipped_line(line.text);
    if (line.mark != ' ' && line.column < std::min(text.size(), kCommentLineBytes)) text[line.column] = ' ';
    const bool may_close = line.mark == ' ' && text.find('`') < 3;
    out += fmt::format("  {}{}{}\n", line.mark == '~' ? '!' : line.mark, may_close ? "   " : "", text);
  }
  if (shown < lines.size()) out += fmt::format("  # {} more lines are left out\n", lines.size() - shown);
  return out + "  ```\n";
}

struct CommentSection {
  std::string_view title;
  std::string_view noun;  // of its entries, in the note on omissions
  bool folded = true;
  std::vector<std::string> entries{};
  std::vector<const ReviewChange*> changes{};  // of the entries, if they have diffs
  size_t listed = 0;
  size_t with_diff = 0;
  bool folds_diffs = true;

  // Both take what they use from `room`, and leave `reserve`.
  void list(size_t& room, size_t reserve) {
    for (; listed < entries.size() && entries[listed].size() + reserve <= room; ++listed)
      room -= entries[listed].size();
  }
  void add_diffs(size_t& room, size_t reserve) {
    for (; with_diff < std::min(listed, changes.size()); ++with_diff) {
      if (changes[with_diff]->diff.empty()) continue;
      std::string diff = fenced_diff(changes[with_diff]->diff);
      // One click shows any diff.
      if (folds_diffs && !folded) diff = fmt::format("  <details><summary>Diff</summary>\n\n{}\n  </details>\n", diff);
      if (diff.size() + reserve > room) return;
      room -= diff.size();
      entries[with_diff] += diff;
    }
  }

  std::string text() const {
    if (entries.empty()) return {};
    std::string body;
    for (size_t i = 0; i < listed; ++i) body += entries[i];
    if (listed < entries.size()) body += fmt::format("- *{} more are left out*\n", entries.size() - listed);
    if (!folded) return fmt::format("#### {} ({})\n\n{}\n", title, entries.size(), body);
    return fmt::format("<details><summary><b>{} ({})</b></summary>\n\n{}\n</details>\n\n", title, entries.size(), body);
  }

  void add_omissions(std::vector<std::string>& out) const {
    if (listed < entries.size())
      out.push_back(fmt::format("{} of {} {}", entries.size() - listed, entries.size(), noun));
    if (!changes.empty() && with_diff < listed)
      out.push_back(fmt::format("the diffs of {} listed {}", listed - with_diff, noun));
  }
};

std::string change_entry(const ReviewChange& change) {
  std::string out = fmt::format("- **{}** {}", runtime::row_kind_text(change.kind), comment_code(change.address));
  if (!change.type.empty()) out += fmt::format(" ({})", comment_code(change.type));
  const bool names_attributes = !change.attributes.empty() && !change.destroys();
  if (names_attributes) out += ": " + comment_code(change.attributes);
  if (!change.reasons.empty())
    out += (names_attributes ? " — " : ": ") + comment_code(fmt::format("{}", fmt::join(change.reasons, "; ")));
  return out + "\n";
}

std::string warning_entry(const ReviewWarning& warning) {
  return fmt::format("- **{}**{}{}\n", warning.sentence,
                     warning.detail.empty() ? "" : " " + comment_code(warning.detail),
                     warning.help.empty() ? "" : " — " + comment_code(warning.help));
}

std::string comment_heading(const Review& review) {
  const size_t destroyed = review.count(runtime::RowKind::Destroy);
  const size_t replaced = review.count(runtime::RowKind::Replace);
  std::string out = fmt::format("### {}\n\n", review.summary);
  if (destroyed + replaced > 0)
    out += fmt::format("> [!CAUTION]\n> **This plan destroys {}{} {}**: {} without a replacement, {} with one.\n\n",
                       review.failed ? "at least " : "", destroyed + replaced,
                       destroyed + replaced == 1 ? "object" : "objects", destroyed, replaced);
  if (review.footer.empty())
    out += fmt::format("{} {}.\n\n",
                       review.root.empty() ? "Workspace" : "Root " + comment_code(review.root) + ", workspace",
                       comment_code(review.workspace));
  if (review.failed && review.footer.empty())
    out += review.changes.empty()
               ? "It cannot be applied.\n\n"
               : "It cannot be applied. Only the changes that were planned before the failure are listed.\n\n";
  else if (review.changes.empty() && review.footer.empty())
    out += review.partial ? "No changes to the objects that this plan is limited to.\n\n" : "No changes.\n\n";
  return out;
}

std::string comment_footer(const Review& review, const std::vector<std::string>& omissions) {
  std::string out;
  if (!omissions.empty())
    out += fmt::format("**Left out to fit in a comment:** {}. `pravoc {}` shows everything.\n\n",
                       fmt::join(omissions, "; "),
                       review.footer.empty()   ? "show -html"
                       : review.is_about_drift ? "drift"
                                               : "plan DIR/...` or `pravoc show FILE");
  if (const std::string note = review.withheld_note(); !note.empty()) out += note + "\n\n";
  if (!review.footer.empty()) return out + review.footer;
  if (!review.preflight.empty()) out += fmt::format("Pre-flight: {}. ", review.preflight.summary());
  return out + fmt::format("Planned at {}.\n", comment_code(review.created));
}

}  // namespace

std::string review_markdown(const Review& review) {
  CommentSection errors{"Errors", "errors", false};
  CommentSection warnings{"Warnings", "warnings", false};
  CommentSection destroys{"Destroys and replacements", "destroys and replacements", false};
  CommentSection findings{"Pre-flight findings", "pre-flight findings", false};
  CommentSection actions{"Actions to invoke", "actions", false};
  CommentSection deferred{"Deferred", "deferred blocks", false};
  CommentSection updates{"Updates", "updates", false};
  CommentSection others{"Other changes", "other changes"};
  CommentSection outputs{"Outputs", "outputs"};
  CommentSection drift{"Changed outside of this configuration", "outside changes", !review.is_about_drift};
  CommentSection stored{"Secrets that this plan adds to the state", "stored secrets"};
  std::ranges::transform(review.errors, std::back_inserter(errors.entries), warning_entry);
  std::ranges::transform(review.warnings, std::back_inserter(warnings.entries), warning_entry);
  for (const ReviewChange& change : review.changes) {
    if (change.kind == runtime::RowKind::Defer) {
      deferred.entries.push_back(change_entry(change));
      continue;
    }
    CommentSection& section = change.destroys()                         ? destroys
                              : change.kind <= runtime::RowKind::Update ? updates
                              : change.kind == runtime::RowKind::Invoke ? actions
                              : change.kind == runtime::RowKind::Output ? outputs
                              : change.kind == runtime::RowKind::Drift  ? drift
                                                                        : others;
    section.entries.push_back(change_entry(change));
    section.changes.push_back(&change);
  }
  for (const runtime::PreflightResult& result : review.preflight.checks)
    if (result.status != runtime::PreflightStatus::Passed && result.status != runtime::PreflightStatus::Waiting)
      findings.entries.push_back(fmt::format("- **{}** {}: {}\n", runtime::preflight_status_text(result.status),
                                             comment_code(result.address), comment_code(result.message)));
  for (const ReviewStoredSecret& secret : review.stored)
    if (secret.is_new)
      stored.entries.push_back(fmt::format("- {}: {}\n", comment_code(secret.address), comment_code(secret.reason)));

  // About two screens.
  constexpr size_t kMaxOpenLines = 80;
  size_t lines = 0;
  for (const ReviewChange& change : review.changes) lines += 3 + change.diff.size();
  if (lines <= kMaxOpenLines)
    for (CommentSection* section : {&destroys, &actions, &updates, &others, &outputs, &drift})
      section->folded = section->folds_diffs = false;

  // In the order of importance. Except for the list of destroys, no part may take all the room on its first turn.
  size_t room = kCommentEntryBytes;
  errors.list(room, room - room / 5);
  warnings.list(room, room - room / 10);
  destroys.list(room, 0);
  findings.list(room, room / 2);
  actions.list(room, room / 2);
  deferred.list(room, room / 2);
  destroys.add_diffs(room, room / 2);
  updates.list(room, room / 4);
  others.list(room, room / 4);
  for (CommentSection* section : {&outputs, &drift, &stored}) section->list(room, room - room / 4);
  for (CommentSection* section :
       {&errors, &warnings, &findings, &destroys, &actions, &deferred, &updates, &others, &outputs, &drift, &stored}) {
    section->list(room, 0);
    section->add_diffs(room, 0);
  }

  std::string out = comment_heading(review);
  std::vector<std::string> omissions;
  for (const CommentSection* section :
       {&errors, &warnings, &destroys, &findings, &actions, &deferred, &updates, &others, &outputs, &drift, &stored}) {
    out += section->text();
    section->add_omissions(omissions);
  }
  return out + comment_footer(review, omissions);
}

}  // namespace pravo::driver
