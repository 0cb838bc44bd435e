// The file of `plan -out=FILE DIR/...` (docs/decisions/change-sets.md).
#pragma once

#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "tools/driver/preview/preview.h"

namespace pravo::driver {

// The only version that is written and applied. Raise it when an apply starts to rely on a new member, or when an older
// pravoc would misread a change set.
inline constexpr uint64_t kChangeSetVersion = 3;

bool looks_like_change_set(std::string_view text);
// False for a pipe, which can be read only once.
bool is_change_set_file(const std::string& path);
std::string format_change_set(Preview change_set);
// Fails if the file is damaged or has a future version.
std::expected<Preview, std::string> parse_change_set(std::string_view text);

}  // namespace pravo::driver
