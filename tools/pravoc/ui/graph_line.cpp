#include "tools/pravoc/ui/graph_line.h"

#include <fmt/format.h>

#include "ir/program/address_syntax.h"

namespace pravo::cli {

void GraphLine::completed(const runtime::Observer::Event& event) {
  using Kind = runtime::Observer::Operation;
  if (event.operation == Kind::Open) ++opened_;
  if (event.operation == Kind::Read || event.operation == Kind::Refresh) read_.insert(event.address.to_string());
}

std::string GraphLine::text(const Program& program, const runtime::Plan& plan) const {
  std::set<std::string> objects = read_;
  for (const runtime::InstanceChange& change : plan.changes)
    if (!change.unread || plan.reading == runtime::ReadScope::Minimal) objects.insert(change.address.to_string());
  const size_t planned = objects.size();
  for (const runtime::InstanceChange& change : plan.changes) objects.insert(change.address.to_string());
  plan.prior.for_each([&](const runtime::StateResource& record) {
    if (record.address.mode == ResourceMode::Data) objects.insert(record.address.to_string());
  });
  for (const ResourceInfo& info : program.body(ModuleId(0)).resources)
    if (!info.expand.valid() || info.mode == ResourceMode::Ephemeral) objects.insert(resource_address(program, info));
  const std::string opened = opened_ == 0 ? "" : fmt::format(", {} ephemeral opened", opened_);
  return runtime::GraphCounts{objects.size(), planned, plan.unread}.summary() + opened + ".\n";
}

}  // namespace pravo::cli
