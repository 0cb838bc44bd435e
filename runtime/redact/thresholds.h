// The shortest secrets that the two searches look for. A shorter text occurs by chance, and hiding it would spoil a
// message or a diff, and show where the secret equals a public word.
#pragma once

#include <cstddef>
#include <cstdint>

namespace pravo::runtime {

inline constexpr size_t kShortestSecret = 3;

// For SecretFilter, which hides the fragments of secrets in messages.
struct FragmentPolicy {
  size_t whole = kShortestSecret;
  size_t piece = 5;  // at most 7, so that it fits a word with its length
};
// A message about the call that got the secrets may quote any piece of them.
inline constexpr FragmentPolicy kOwnCall;
// A server quotes credentials as a whole, and short pieces of long keys are everywhere.
inline constexpr FragmentPolicy kCredentials{.piece = 7};
// Guessed secrets and the notes on a lease include settings, such as `dev`.
inline constexpr FragmentPolicy kUncertain{.whole = 4, .piece = 7};
// A message about something else meets all secrets of the run, and so many more coincidences.
inline constexpr FragmentPolicy kOtherCalls{.whole = 6, .piece = 7};

// For SecretCopies, which finds whole secrets in values.
struct CopyPolicy {
  size_t inside;           // within a longer text
  size_t equal = inside;   // as the whole text
  bool has_parts = false;  // whatever is no common word counts too, with the strings of its JSON and its lines
  bool ignores_case = false;
};
// With letters and digits, a text of this length tells something where it stands as a word.
inline constexpr size_t kShortestWord = 5;
// Unrelated scripts have shorter lines in common, such as `set -e`.
inline constexpr size_t kShortestPlainLine = 16;
// Nothing connects the value with the secret, so only such parts count.
inline constexpr CopyPolicy kAnyObject{.inside = 8, .equal = SIZE_MAX, .has_parts = true};
// A match alters a stored value, so it must be certain.
inline constexpr CopyPolicy kVerbatim{.inside = 8};
// The object has received the secret, so a short match is likely a copy.
inline constexpr CopyPolicy kRepeated{.inside = kShortestWord, .equal = kShortestSecret};
inline constexpr CopyPolicy kOwnObject{.inside = kShortestWord, .equal = kShortestSecret, .has_parts = true};
// The literals of source code include settings. A label is often made with `strings.ToLower`.
inline constexpr CopyPolicy kLiteral{.inside = 6, .ignores_case = true};

}  // namespace pravo::runtime
