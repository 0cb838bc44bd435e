// InstanceObject::hidden in the state of a specification. Released versions refuse unknown fields, so it is a comment,
// which they skip and do not write again.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace pravo::runtime {

// By the name of an output, or by the key of a deposed object; that of the current object is empty.
using HiddenRecords = std::map<std::string, std::string>;
// Beside those: InstanceObject::deployment of the current object, or State::applies.
inline constexpr const char* kAppliesKey = "[applies]";
// Likewise InstanceObject::write_only.
inline constexpr const char* kWriteOnlyKey = "[write-only]";

// At the end of a file. Empty records are left out.
void append_hidden_comment(std::string& out, const HiddenRecords& records);
// Empty if the comment is missing or malformed.
HiddenRecords read_hidden_comment(std::string_view file);

}  // namespace pravo::runtime
