// Which directories hold configurations, and which of them call or import which, as `check FOLDER/...` sees it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/compile/documents.h"
#include "tools/driver/repository/directories.h"
#include "tools/driver/repository/roles.h"

namespace pravo::driver {

bool is_source_file_name(std::string_view path);

// All paths are resolved. Only update() reads files; it may be cancelled and called again.
class RootIndex {
 public:
  void set_folders(std::set<std::string> folders);
  // Those of the open documents: they are indexed also if no folder holds them.
  void set_extra_directories(std::set<std::string> directories);
  void edited(const std::string& path, SharedText text);
  // A file or a directory has appeared, disappeared or changed in an unknown way.
  void changed(const std::string& path);

  bool is_current() const { return current_ && edits_.empty(); }
  // Reads through the scoped file system.
  void update();
  // After an internal error in update(): leaves out the directory that it was reading.
  void skip_failed();

  bool has_configuration(const std::string& directory) const;
  std::vector<std::string> roots_of(const std::string& file) const;
  std::vector<std::string> roots() const;
  std::vector<std::string> source_files() const;

 private:
  struct Directory {
    bool configuration = false;
    bool has_cue = false;
    std::vector<std::string> files;
    repository::RoleFacts facts;
    std::set<std::string> uses;   // as modules or packages
    std::set<std::string> reads;  // other directories that a specification reads, and the targets of linked files
  };

  void apply_edit(const std::string& path, const std::string& text);
  void walk(const std::string& directory, repository::SearchFilter& filter);
  const Directory& scan(const std::string& directory);
  static void read_calls(const std::string& directory, Directory& out);
  void link();
  bool is_root(const std::string& directory) const;

  std::set<std::string> folders_;
  std::set<std::string> extra_;
  std::map<std::string, SharedText> edits_;
  std::map<std::string, std::string> call_signatures_;  // of edited files
  std::set<std::string> to_walk_;
  std::set<std::string> found_;  // the directories with source files in the folders
  std::map<std::string, Directory> scanned_;
  std::string in_progress_;
  bool current_ = true;

  // Made by link().
  std::set<std::string> candidates_;
  std::set<std::string> used_;
  std::map<std::string, std::set<std::string>> readers_;  // of a directory or a linked file
};

}  // namespace pravo::driver
