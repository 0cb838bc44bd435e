# Hooks for pre-commit (docs/reference/ci.md). They run the pravoc on PATH.
- id: pravoc-check
  name: pravoc check
  description: Check every root module and specification of the repository
  language: system
  entry: pravoc check
  args: [./...]
  # A change in a module can cause a finding in any of its callers, so the changed files do not select what is checked.
  pass_filenames: false
  files: &checked (\.(tf|tfvars|tftest|tfmock)(\.json|\.hcl)?|\.cue|(^|/)pravoc\.hcl|(^|/)[^/]*baseline[^/]*\.json)$

- id: pravoc-gate
  name: pravoc check -fail-on=mistake
  description: The same as pravoc-check, whatever `fail_on` says in pravoc.hcl
  language: system
  entry: pravoc check
  args: [-fail-on=mistake, ./...]
  pass_filenames: false
  files: *checked

- id: pravoc-fmt
  name: pravoc fmt
  description: Format the changed Terraform files
  language: system
  entry: pravoc fmt
  # The file names follow, and one may start with a dash.
  args: [--]
  files: \.(tf|tfvars|tftest\.hcl|tfmock\.hcl|tfquery\.hcl)$
  exclude: (^|/)\.terraform/
