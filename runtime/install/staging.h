// Directories that are filled out of sight and then appear as a whole, so that a run that is killed leaves nothing that
// looks complete.
#pragma once

#include <atomic>
#include <expected>
#include <string>

#include "runtime/install/observer.h"
#include "runtime/support/file_io.h"

namespace pravo::install {

// A new directory below `base`, which is removed with all that is left in it.
class Staging {
 public:
  explicit Staging(const std::string& base);
  ~Staging();
  Staging(const Staging&) = delete;
  Staging& operator=(const Staging&) = delete;

  const std::string& fault() const { return fault_; }  // why there is none, or empty
  std::string path(const std::string& name) const { return path_ + "/" + name; }
  // Makes a directory in it. Empty, or why not.
  std::string make(const std::string& name) const;
  // Moves what is at `name` to its final place, in the place of what is there. Empty, or why not.
  std::string publish(const std::string& name, const std::string& place) const;
  // The same with a new link to the directory `target`, unless `place` already is that directory.
  std::string publish_link(const std::string& target, const std::string& place) const;

 private:
  std::string path_;
  std::string fault_;
};

// Keeps other runs out of a directory, which is made if need be, and removes what killed ones left staged. `observer`
// is told when that means to wait; `stop` ends the wait. Fails if that is not possible.
std::expected<runtime::FileHandle, std::string> lock_directory(const std::string& directory, InstallObserver& observer,
                                                               const std::atomic<int>* stop);

}  // namespace pravo::install
