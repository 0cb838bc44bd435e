// The names of the files that make up the state of a specification (docs/reference/specification-state.md).
#pragma once

#include <string>
#include <string_view>

namespace pravo::runtime {

inline constexpr std::string_view kMetaFile = "meta.cue";
inline constexpr std::string_view kOutputsFile = "outputs.json";
inline constexpr std::string_view kTransactionsFile = "transactions.cue";
inline constexpr std::string_view kRecordFolder = "resources/";
inline constexpr std::string_view kEncryptedFile = "encrypted.json";  // in place of all these

// `resources/NAME.cue`. Different addresses get different names, also where the file system ignores case.
std::string record_file_name(std::string_view address);

// Whether it is one of the names above. Such a name cannot lead out of the state's directory.
bool is_state_file_name(std::string_view name);

}  // namespace pravo::runtime
