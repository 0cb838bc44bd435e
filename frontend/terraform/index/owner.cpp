#include "frontend/terraform/index/owner.h"

#include <string_view>
#include <utility>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/index/document.h"
#include "ir/base/environment.h"

namespace pravo::tfindex {

std::vector<std::string> owner_candidates(const std::string& path) {
  // How far below its module a variable or test file may lie.
  constexpr size_t kMaxDistance = 4;
  const FileKind kind = file_kind(path);
  std::vector<std::string> out{load::join_path(path, "..")};
  while (kind != FileKind::Configuration && kind != FileKind::Other && out.size() <= kMaxDistance && out.back() != "/")
    out.push_back(load::join_path(out.back(), ".."));
  // Terraform runs `tests/*.tftest.hcl` from the directory above, whatever else lies beside them.
  if (kind == FileKind::Test && file_name(out[0]) == "tests") std::swap(out[0], out[1]);
  return out;
}

std::string data_directory_of(const std::string& root) {
  return load::join_path(root, Environment().get("TF_DATA_DIR", ".terraform"));
}

std::optional<std::string> installing_root(const std::string& path) {
  if (const size_t at = path.find("/.terraform/"); at != std::string::npos) return path.substr(0, at);
  if (Environment().get("TF_DATA_DIR").empty()) return std::nullopt;
  // The name of the directory says too little: it may be `data`, or a link. Its manifest marks it.
  constexpr std::string_view kModules = "/modules/";
  for (size_t at = path.find(kModules); at != std::string::npos; at = path.find(kModules, at + 1)) {
    const std::string data = path.substr(0, at);
    if (load::file_kind(data + "/modules/modules.json") != load::FileKind::Regular) continue;
    const std::string below = data_directory_of("/");
    const std::string root = data.ends_with(below) ? data.substr(0, data.size() - below.size()) : "";
    return data_directory_of(root) == data ? root : "";
  }
  return std::nullopt;
}

}  // namespace pravo::tfindex
