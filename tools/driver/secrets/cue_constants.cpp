#include "tools/driver/secrets/cue_constants.h"

#include <llvm/ADT/StringExtras.h>

#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/pending.h"
#include "frontend/cue/frontend.h"
#include "frontend/cue/spec/objects.h"
#include "ir/cue/pending/boxing.h"
#include "runtime/plan/secret_flow.h"
#include "tools/driver/secrets/cue_origins.h"
#include "tools/driver/secrets/cue_secret_uses.h"
#include "tools/driver/secrets/cue_secrets.h"
#include "tools/driver/secrets/cue_values.h"

namespace pravo::driver {

namespace {

using runtime::TextSet;

void add_words(llvm::StringRef text, TextSet& out) {
  const auto is_letter = [](char c) { return llvm::isAlnum(c) || c == '_' || !llvm::isASCII(c); };
  for (text = text.drop_until(is_letter); !text.empty(); text = text.drop_while(is_letter).drop_until(is_letter))
    out.emplace(text.take_while(is_letter));
}

void add_scalar_texts(const Value& value, TextSet& out) {
  value.walk([&](std::span<const PathStep>, const Value& part) {
    out.insert(runtime::scalar_text(part));
    return true;
  });
}

// Most specifications are spared the second evaluation.
bool may_hold_secret(std::string_view path, std::string_view text) {
  TextSet words;
  add_words(text, words);
  return !path.ends_with(".cue") || passes::suspicion_of_path(path) > passes::Suspicion::None ||
         !passes::secret_parts(text).empty() || llvm::any_of(words, [](llvm::StringRef word) {
           return passes::suspicion_of(word.ltrim('_')) > passes::Suspicion::None || passes::has_random_word(word);
         });
}

class ConstantSearch final : public CueEvaluation {
 public:
  ConstantSearch(const Compilation& c, cue::Packages& packages, SchemaSource* schemas)
      : c_(c),
        packages_(packages),
        schemas_(schemas),
        evaluator_(packages),
        definitions_(evaluator_.context(), schemas) {
    evaluator_.context().native_package = [this](const cue::Package& package) {
      return &definitions_.package(package);
    };
  }

  void run(passes::SecretSources& out) {
    secret_names = out.names;
    add_tags();
    Diagnostics ignored;
    const bool is_complete = evaluator_.run(ignored, [&] {
      add_cue_secret_texts(*this, origins_);
      CueSecrets secrets(*this, origins_);
      const cue::Objects objects(evaluator_, ignored);
      add_fields(evaluator_.root(), secrets);
      for (cue::Vertex* member : objects.table_members()) add_fields(*member, secrets);
    });
    // What could not be searched counts as a secret.
    for (const Value& constant : c_.program->body(ModuleId(0)).constants)
      if (!is_complete) add_scalar_texts(constant, withheld_);
    std::erase_if(withheld_, [&](const std::string& text) { return text.empty() || plain_.contains(text); });
    withheld_.insert(origins_.begin(), origins_.end());
    for (const std::string& text : plain_) add_words(text, public_words_);
    for (const std::string& text : withheld_) out.constants.emplace(text, runtime::kWithheldText);
    add_outlines(out);
    out.constant_names = std::move(names_);
  }

  cue::Evaluator& evaluator() override { return evaluator_; }
  const SourceManager& sources() const override { return c_.sources; }
  const cue::Packages& packages() const override { return packages_; }
  const ProviderSchema* provider_schema(std::string_view address) const override {
    return schemas_ == nullptr ? nullptr : schemas_->find(address);
  }

 private:
  // `-t api_token=...` names a credential, whatever its field is called.
  void add_tags() {
    for (const llvm::StringRef tag : c_.tags) {
      const auto [name, text] = tag.split('=');
      const passes::Suspicion suspicion =
          secret_names.secret.contains(name.str()) ? passes::Suspicion::Password : passes::suspicion_of(name);
      if (secret_names.plain.contains(name.str()) || !passes::is_named_secret(Value::string(text.str()), suspicion))
        continue;
      origins_.emplace(text);
      names_.emplace(name);
    }
  }

  void add_fields(cue::Vertex& top, CueSecrets& secrets) {
    for (cue::Vertex* field : cue_fields_below(context(), top)) {
      // A sensitive argument is hidden by its own mark, and its text may be public elsewhere.
      if (is_cue_compound(cue_view(context(), *field)) || cue_has_secret_labels(*this, *field)) continue;
      const Value value = cue_scalar_value(context(), *field);
      if (value.is_known()) {
        const std::string text = runtime::scalar_text(value);
        (secrets.is_withheld(*field) ? withheld_ : plain_).insert(text);
        if (origins_.contains(text)) add_name(*field, secrets);
      } else if (!origins_.empty() && secrets.is_withheld(*field)) {
        const cue::Operand pending = cue::term_of(context(), *field, *field);
        context().reads = nullptr;
        if (pending.fault == nullptr) add_operands(*pending.term);
      }
    }
  }

  void add_name(cue::Vertex& field, CueSecrets& secrets) {
    const auto is_written = [](const cue::Conjunct& one) { return one.expression->kind == cue::NodeKind::Literal; };
    if (!any_conjunct(field, is_written) && cue::enclosing_object(field) != nullptr) return;
    cue::Vertex* named = &field;
    while (named != nullptr && named->label.valid() && (named->label.is_index() || secrets.has_secret_label(*named)))
      named = named->parent;
    if (named != nullptr && named->label.valid()) names_.emplace(context().syntax.name(named->label));
  }

  // Of a value that a run completes, as in "\(strings.ToUpper(_password))@\(db.host)".
  void add_operands(const cue::Term& term) {
    if (!seen_.insert(&term).second) return;
    if (term.form == cue::Term::Form::Constant)
      if (const Result<Value> value = cue::to_plain_value(*term.constant); value.ok())
        add_scalar_texts(*value, operands_);
    for (const cue::Term* operand : term.operands) add_operands(*operand);
  }

  std::string without_origins(std::string_view text) const {
    std::string out;
    while (!text.empty()) {
      // The longest origin that the text starts with.
      std::string start(text.substr(0, longest_origin_));
      while (!start.empty() && !origins_.contains(start)) {
        const auto after = origins_.upper_bound(start);
        start.erase(after == origins_.begin() ? start.begin() : std::ranges::mismatch(start, *std::prev(after)).in1,
                    start.end());
      }
      out += start.empty() ? text.substr(0, 1) : runtime::kWithheldText;
      text.remove_prefix(std::max<size_t>(start.size(), 1));
    }
    return out;
  }

  // The rest of a text is shown only if the source or a public field has each of its words, since a function may have
  // changed the secret.
  void add_outlines(passes::SecretSources& out) {
    for (const std::string& origin : origins_) longest_origin_ = std::max(longest_origin_, origin.size());
    for (const FileId file : packages_.sources) {
      if (origins_.empty() || !sources().name(file).ends_with(".cue")) continue;
      const std::string text = without_origins(sources().text(file));
      for (const llvm::StringRef line : llvm::split(text, "\\n")) add_words(line, public_words_);
    }
    add_words(runtime::kWithheldText, public_words_);
    for (const TextSet* texts : {&withheld_, &operands_}) {
      for (const std::string& text : *texts) {
        const std::string outline = without_origins(text);
        TextSet words;
        add_words(outline, words);
        if (llvm::any_of(words, [&](const std::string& word) { return !public_words_.contains(word); }))
          out.constants[text] = runtime::kWithheldText;
        else if (outline != text)
          out.constants[text] = outline;
      }
    }
  }

  const Compilation& c_;
  cue::Packages& packages_;
  SchemaSource* schemas_;
  cue::Evaluator evaluator_;
  cue::Definitions definitions_;
  CueSecretTexts origins_;  // secrets in themselves
  size_t longest_origin_ = 0;
  TextSet withheld_;  // computed from one
  TextSet operands_;  // possibly computed from one
  TextSet plain_;
  TextSet names_;
  TextSet public_words_;
  std::set<const cue::Term*> seen_;
};

}  // namespace

void add_secret_constants(const Compilation& compilation, SchemaSource* schemas, passes::SecretSources& out) {
  cue::Packages* packages = frontend::specification_packages(*compilation.configuration);
  if (packages == nullptr || compilation.diags.has_errors()) return;
  const SourceManager& files = compilation.sources;
  if (!out.uses.empty() || !out.names.secret.empty() ||
      llvm::any_of(packages->sources, [&](FileId file) { return may_hold_secret(files.name(file), files.text(file)); }))
    ConstantSearch(compilation, *packages, schemas).run(out);
}

}  // namespace pravo::driver
