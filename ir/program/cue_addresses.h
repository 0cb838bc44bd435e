// The addresses of specifications. An address is a CUE path, such as `site.token`, `pool[0]` or `zones."south-1"`. It
// is the whole name of a resource in the root module, without an instance key, and it tells neither type nor mode.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "ir/program/address_syntax.h"

namespace pravo {

// Its parser gives addresses with an empty type and the managed mode. Addresses are equal if their paths are.
const AddressSyntax& cue_addresses();
inline bool is_cue(const AddressSyntax& syntax) { return &syntax == &cue_addresses(); }

// Extend a path, which may be empty. Addresses are compared as text, so every path must be built with these.
void append_cue_label(std::string& path, std::string_view label);
void append_cue_index(std::string& path, uint64_t index);

// A string literal on one line.
void append_cue_string(std::string& out, std::string_view text);
// Reads the literal that `rest` starts with, and removes it from `rest`. Nothing if it is malformed.
std::optional<std::string> take_cue_string(std::string_view& rest);

// The spelling that append_cue_label() and append_cue_index() give to a path as users type it: also `zones["south-1"]`,
// `zones."north"`, and what is left of these when a shell has removed the quotes. Nothing if it is malformed.
std::optional<std::string> normalize_cue_path(std::string_view text);

// Whether `address` is `prefix`, lies below it, or names a superseded object at such a path.
bool cue_path_contains(std::string_view prefix, std::string_view address);
// The order of texts, except that `pool[2]` comes before `pool[10]`.
std::strong_ordering compare_cue_paths(std::string_view left, std::string_view right);

// A resource with an instance for each key is named by a pattern: a path with `[*]` in place of one label, or `[#]` in
// place of one index. Further patterns at one place have an ordinal, as in `[*2]`. Its instances have ordinary paths.
void append_cue_placeholder(std::string& path, bool is_index, unsigned earlier);
bool is_cue_pattern(std::string_view name);
// The path of the instance with a key.
std::string fill_cue_pattern(std::string_view pattern, std::string_view key);
// The key of the instance at a path. Nothing if none can have that path.
std::optional<std::string> match_cue_pattern(std::string_view pattern, std::string_view path);
// Whether both are patterns with the same placeholder, so that instances with one key lie in one element.
bool share_cue_placeholder(std::string_view left, std::string_view right);
// Whether `prefix` contains some instances that the pattern may have, but not all.
bool selects_in_cue_pattern(std::string_view prefix, std::string_view pattern);

// An object whose path now declares something else is recorded as `PATH@TYPE` until it is destroyed. No path is spelled
// like that. `ordinal` counts from 1, for the case that such an address is taken.
std::string superseded_address(std::string_view path, std::string_view type, unsigned ordinal);
// The path of such an address; empty for any other.
std::string_view superseded_path(std::string_view address);

}  // namespace pravo
