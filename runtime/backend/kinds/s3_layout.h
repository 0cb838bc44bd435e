// Which object holds the state of which workspace.
#pragma once

#include <string>
#include <string_view>

namespace pravo::remote::s3 {

struct Layout {
  std::string key;
  std::string workspace_prefix;  // may be empty

  std::string object_of(std::string_view workspace) const;
  // What the objects of all workspaces but `default` start with.
  std::string listing_prefix() const;
  // Empty if the object is not the state of such a workspace.
  std::string workspace_of(std::string_view object) const;
};

}  // namespace pravo::remote::s3
