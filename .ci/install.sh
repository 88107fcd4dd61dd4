# shellcheck shell=bash
# Sourced by the scripts of CI.

# install PACKAGE...: installs packages of Debian.
install() {
  echo "Installing $*" >&2
  # An unreachable package source that is not needed must not fail the run.
  apt-get update -q || true
  DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "$@"
}

conda_programs=${XDG_CACHE_HOME:-$HOME/.cache}/myriad-ci

# install_from_conda_forge PROGRAM VERSION: installs a program that is too old in Debian 12 into $conda_programs/PROGRAM/bin.
install_from_conda_forge() {
  echo "Installing $1 $2" >&2
  command -v micromamba > /dev/null || { echo "install $1 $2, or micromamba to get it from conda-forge" >&2; return 1; }
  micromamba create --quiet --yes --prefix "$conda_programs/$1" --channel conda-forge "$1=$2"
}
