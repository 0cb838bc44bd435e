// Archives from elsewhere: zip, and tar with any usual compression.
#pragma once

#include <atomic>
#include <string>
#include <vector>

namespace pravo::install {

// Unpacks into an existing directory. Empty, or why it failed; then some of the files may be there. Nothing is written
// outside of the directory, whatever names and links the archive holds. `stop` ends it.
// A symbolic link that points outside is an error. With `replaced_links`, each link becomes a file and is listed.
std::string unpack(const std::string& archive, const std::string& directory, const std::atomic<int>* stop,
                   std::vector<std::string>* replaced_links = nullptr);

}  // namespace pravo::install
