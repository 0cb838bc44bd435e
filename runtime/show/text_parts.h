// Takes a published text apart, so that only its secret parts need to be withheld.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace pravo::runtime {

// The text that user data encodes in base64, compressed or not; empty if there is none.
std::string decoded_text(std::string_view text);

// What `text` has in place of each kWithheldText of `outline`. Nothing if the rest differs.
std::optional<std::vector<std::string_view>> parts_in_outline(std::string_view text, std::string_view outline);

}  // namespace pravo::runtime
