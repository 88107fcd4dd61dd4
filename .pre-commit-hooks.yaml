# The hook for https://pre-commit.com; docs/check-manifests.md shows its use.
- id: check-manifests
  name: myriad check manifests
  description: Upgrades a throwaway cluster from the last commit to the staged manifests or chart, and reports what breaks.
  entry: myriad check manifests
  args: [., --since, HEAD]
  language: script
  files: \.(ya?ml|json|tpl|lock|tgz|env)$
  pass_filenames: false
  require_serial: true
