#include "tools/driver/editor/cue/cue_environments.h"

#include <filesystem>

#include <llvm/ADT/StringExtras.h>

#include "tools/driver/check/tag_variants.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/editor/cue/cue_instances.h"
#include "tools/driver/secrets/cue_secret_uses.h"

namespace pravo::driver::editor {

namespace {

// Each costs an evaluation.
constexpr size_t kMostCueVariants = 12;

std::vector<TagVariant> cue_variants(const std::string& root, const RootEnvironment& environment) {
  CompileOptions options;
  options.directory = root;
  options.tags = environment.tags;
  std::vector<TagVariant> all = load_tag_variants(load_sources(options), options, false).all;
  // A tag that an environment does not set has its default.
  const bool is_decided = !environment.name.empty() && all.front().assumptions.empty();
  if (is_decided) all.resize(1);
  std::erase_if(all, [](const TagVariant& one) { return one.has_unknown_for_default; });
  return all;
}

std::string variant_label(std::vector<std::string> words, const TagVariant& variant, bool has_others) {
  words.push_back(llvm::join(variant.assumptions, " and "));
  if (variant.assumptions.empty() && has_others) words.emplace_back("defaults");
  std::erase(words, "");
  std::string label = llvm::join(words, " ");
  std::erase(label, '`');
  return label;
}

}  // namespace

ValueTable cue_value_table(Workspace& workspace, const std::vector<std::string>& roots, const std::string& path,
                           uint32_t offset, CueSecretTexts& secrets) {
  ValueTable out;
  std::vector<std::pair<std::string, std::unique_ptr<CueModel>>> models;  // by label; null after errors
  const auto has_room = [&] {
    out.is_complete &= models.size() < kMostCueVariants;
    return models.size() < kMostCueVariants;
  };
  const auto add_environment = [&](const std::string& root, const RootEnvironment& environment) {
    std::vector<TagVariant> variants = cue_variants(root, environment);
    const std::string prefix = roots.size() > 1 ? std::filesystem::path(root).filename().string() : "";
    for (size_t i = 0; i < variants.size() && has_room(); ++i) {
      const std::string label = variant_label({prefix, environment.name}, variants[i], variants.size() > 1);
      std::unique_ptr<CueModel> model;
      if (!variants[i].compilation->diags.has_errors()) {
        model = std::make_unique<CueModel>(root, std::move(variants[i].compilation));
        if (!model->evaluate([&] { add_cue_secret_texts(*model, secrets); })) model = nullptr;
      }
      models.emplace_back(label, std::move(model));
    }
  };
  workspace.with_documents([&] {
    for (const std::string& root : roots) {
      std::vector<RootEnvironment> environments = description_of(root)->environments;
      if (environments.empty()) environments.emplace_back();
      for (const RootEnvironment& environment : environments)
        if (has_room()) add_environment(root, environment);
    }
  });
  for (const auto& one : models) {
    if (one.second == nullptr)
      out.rows.push_back({one.first, "", {}, "not evaluated, since the root has errors"});
    else if (const std::optional<FileId> file = one.second->find(path))
      out.is_complete = one.second->evaluate([&] {
        add_cue_values(*one.second, secrets, {*file, offset, offset}, one.first, out);
      }) && out.is_complete;
  }
  return out;
}

}  // namespace pravo::driver::editor
