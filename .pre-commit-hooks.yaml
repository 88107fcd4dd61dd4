# The hook for https://pre-commit.com; docs/check-manifests.md shows its use.
- id: check-manifests
  name: myriad check manifests
  description: Upgrades a throwaway cluster from the last commit to each chart, kustomization or directory that the staged change affects, and reports what breaks.
  entry: myriad check manifests
  args: [., --since, HEAD]
  language: script
  # Any file may be the input of a generator, and pre-commit does not match deleted files.
  always_run: true
  pass_filenames: false
  require_serial: true
