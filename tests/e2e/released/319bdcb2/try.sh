#!/usr/bin/env bash
fail() { echo "$*"; exit 1; }
in_dir() { local dir=$1; shift; "$PRAVOC" -chdir="$dir" "$@"; }
says() { local text=$1; shift; [[ $(in_dir "$@" 2>&1) == *"$text"* ]]; }
fields() { python3 fields.py "$1" >>fields.now; }
statuses() { python3 -c 'import json, sys; print(*sorted(r["directory"] + "=" + r["status"] for r in json.load(sys.stdin)["roots"]))'; }
id_of() { in_dir "$1" state show "$2" | grep -m1 -E '^ *id\b'; }
export XDG_CACHE_HOME=$PWD/cache XDG_STATE_HOME=$PWD/spare PRAVO_OWN_PROVIDERS=all
unset TF_DATA_DIR TF_ENCRYPTION TF_WORKSPACE PRAVO_ACCEPT_VERSION PRAVO_ENVIRONMENT

# A change set still shows what was reviewed, refuses what was not, and applies in both languages.
export TF_VAR_db_password=marmalade TF_VAR_size=2
in_dir approved show -json changes.json | fields change-set
for form in "" -markdown -html; do
  in_dir approved show $form changes.json >view
  { grep -q '10\.1\.0\.0/16' view && grep -q welcome view && grep -q 'terraform_data.spare' view; } ||
    fail "approved: show $form lost a change"
done
TF_VAR_size=3 says "[change-set-outdated]" approved apply changes.json || fail "approved: another input is not refused"
cp -r approved edited && echo three >edited/app/boot.txt
in_dir edited apply changes.json
grep -q three edited/app/terraform.tfstate && fail "approved: an edited file is applied"
cp -r approved later && in_dir later/network taint terraform_data.vpc
[[ $(in_dir later apply -json changes.json | tee refused.json | statuses) == "app=waiting network=refused site=applied" ]] || fail "approved: a later write is not noticed"
fields deployment <refused.json
[[ $(in_dir approved apply -json changes.json | statuses) == "app=applied network=applied site=applied" ]] || fail "approved: the change set does not apply"
{ grep -q ' two' approved/app/terraform.tfstate && grep -q '"known"' approved/network/terraform.tfstate; } ||
  fail "approved: a change was not made"
unset TF_VAR_db_password TF_VAR_size

# Unfinished change sets continue, and repeat no replacement, although `uuid()` and `timestamp()` give new values.
touch ready
before=$(id_of half/a terraform_data.run; id_of half/b terraform_data.done)
[[ $(in_dir half apply -json changes.json | statuses) == "a=already-applied b=applied c=applied" ]] || fail "half: the change set does not continue"
[[ $before && $before == $(id_of half/a terraform_data.run; id_of half/b terraform_data.done) ]] || fail "half: a finished object is replaced"
grep -q tainted half/b/terraform.tfstate && fail "half: the failed create stays"
# A release with another built-in `local` provider rightly asks for a new plan.
in_dir half-cue apply changes.json >out 2>&1
grep -q '1 added, 0 changed, 0 destroyed\|planned with version 2.9.0' out || fail "half-cue: the change set does not continue"
says "1 added, 0 changed, 1 destroyed" killed apply changes.json || fail "killed: the change set does not continue from its journal"

# Only the states tell that a word was a password, and that another was public.
for root in hidden/hcl hidden/cue; do
  { in_dir $root plan -out=removal.plan && in_dir $root show -markdown removal.plan >view; } ||
    fail "$root: no plan"
  grep marmalade view && fail "$root: the comment shows what the state records as hidden"
  { grep -q platform view && grep -q 'admin (withheld' view; } ||
    fail "$root: the comment hides what the state records as public"
done

# A saved plan knows what each view hides, and which command must stay silent.
in_dir saved show -markdown saved.plan >view
{ grep -q public view && grep -q db_password view && grep -q 'random_password.before' view; } ||
  fail "saved: the comment lost a value or a guess"
grep 'marmalade\|apricot' view && fail "saved: the comment shows a secret"
{ in_dir saved show saved.plan >view && in_dir saved apply saved.plan >>view 2>&1; } ||
  fail "saved: the plan does not apply"
grep apricot view && fail "saved: the text shows another root's sensitive output"
grep -q 'pravo_hidden.*app (withheld)' saved/terraform.tfstate || fail "saved: the apply lost the record of hidden values"

# A failed apply has stored that the file is gone.
for root in drifted/hcl drifted/cue; do
  in_dir $root drift
  [ $? = 2 ] || fail "$root: the stored drift is lost"
done
in_dir drifted/hcl drift -exclude=local_file.motd || fail "drifted: -exclude is ignored"

# One backend record for all environments, a selected environment, a pattern, and the new settings. Nothing runs `init` first.
git init -q selected
in_dir selected/app plan -detailed-exitcode || fail "selected: the selection or the backend record is lost"
in_dir selected plan -environment=pr-7 -only=app -markdown ./... >view
{ grep -q 'second-page' view && ! grep -q postmaster view; } ||
  fail "selected: the pattern, secret_names or public_names is ignored"
{ in_dir selected check -environment=prod ./... && in_dir selected/app drift; } ||
  fail "selected: a setting is refused"
in_dir selected affected -all -groups=prod ./... | fields groups
mkdir guard && echo $'resource "terraform_data" "a" {\n  lifecycle { prevent_destroy = true }\n}' >guard/main.tf
in_dir guard apply -auto-approve && echo '# none' >guard/main.tf && in_dir guard plan -out=saved.plan
in_dir guard show -json saved.plan | fields plan
in_dir guard plan -json ./... | fields preview
mv guard selected && in_dir selected/guard plan && fail "selected: strict is not inherited"
in_dir tunnel validate || fail "tunnel: an argument or an attribute is gone"
says "triggers_replace" tunnel schema terraform_data || fail "schema fails"

# These two need the archive and aws providers, which the core tier lacks.
if [[ ${PEERS:-} ]]; then
  in_dir built init || fail "built: the archive provider is not installed"
  mv built/code.zip code.zip && echo other >built/code.zip
  says "[file-changed-after-plan]" built apply saved.plan || fail "built: another archive is not refused"
  { mv code.zip built && says "1 added" built apply saved.plan; } ||
    fail "built: the saved plan does not apply"

  in_dir gained init || fail "gained: the aws provider is not installed"
  python3 iam.py '{"Statement":[{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"ec2.amazonaws.com"}}]}' 111111111111=AdministratorAccess &
  server=$!
  trap 'kill "$server"' EXIT
  for _ in $(seq 200); do [ -s port ] && break; sleep 0.1; done
  TF_VAR_server=http://127.0.0.1:$(<port)/111111111111 in_dir gained drift
  [ $? = 2 ] || fail "gained: the stored digest no longer names the attached policy"
fi

lost=$(grep -vxFf fields.now json-fields.txt | head -1)
[ -z "$lost" ] || fail "the JSON lost: $lost"

# The new commands, flags and diagnostic ids.
while read -r -a command; do
  [[ $("$PRAVOC" help "${command[@]}") == *"pravoc ${command[*]}"* ]] || fail "the command ${command[*]} is gone"
done <commands.txt
while read -r -a words; do
  [[ $("$PRAVOC" help "${words[@]:1}") =~ [\ ,]${words[0]}([^a-z-]|$) ]] || fail "pravoc ${words[*]:1} lost ${words[0]}"
done <flags.txt
while read -r id; do
  "$PRAVOC" explain "$id" >/dev/null || fail "diagnostic id $id is gone"
done <diagnostic-ids.txt
echo "everything opens"
