# SPDX-License-Identifier: BSL-1.0
# shellcheck shell=bash
# Finds and installs missing Debian packages. Sourced by `dev` and `.ci/run`.
#   want PROGRAM PACKAGE; want_header HEADER PACKAGE; want_boost; want_functions;
#   want_command_line; want_compiler; want_version PROGRAM PACKAGE OLDEST; install_missing
missing_packages=()
too_old=()

want() {
  command -v "$1" >/dev/null || missing_packages+=("$2")
}

# offered_version PACKAGE: prints nothing before apt's first update. apt takes a name that it does not know
# for a pattern, and g++ matches many packages, so only the entry with that very name counts.
offered_version() {
  apt-cache policy "$1" 2>/dev/null | grep -A 2 -xF "$1:" |
    sed -nE 's/^ *Candidate: ([0-9]+:)?([0-9]+\.[0-9]+).*/\2/p'
}

# Without the program, the version that apt offers counts.
want_version() {
  local found
  want "$1" "$2"
  if command -v "$1" >/dev/null; then
    found=$("$1" --version | sed -nE '1s/^(.*[ )])?([0-9]+\.[0-9]+)\.[0-9]+.*/\2/p')
  else
    found=$(offered_version "$2") || true
  fi
  [[ -z $found || $(printf '%s\n' "$3" "$found" | sort -V | head -n 1) == "$3" ]] ||
    too_old+=("$1 $3 or newer, but this machine has $found")
}

# The compiler that CMake would choose, and that `./dev demo` uses.
compiler() {
  # shellcheck disable=SC2086 # CXX may have options.
  ${CXX:-g++} "$@"
}

want_compiler() {
  local program=${CXX:-g++}
  program=${program%% *}
  if [[ -n ${CXX:-} ]] && ! command -v "$program" >/dev/null; then
    too_old+=("a compiler, but CXX names $program, which does not exist")
  elif [[ $(compiler --version 2>/dev/null) == *clang* ]]; then
    want_version "$program" clang-22 22.0
  elif [[ -z ${CXX:-} || $("$program" --version) == *'Free Software'* ]]; then
    want_version "$program" g++ 16.0
  fi
}

want_header() {
  compiler -x c++ -E - <<<"#include <$1>" >/dev/null 2>&1 || missing_packages+=("$2")
}

# Trusts a Boost location that the user has set. Otherwise asks the compiler, which also finds
# installations that dpkg does not know.
boost_works() {
  [[ -z ${BOOST_ROOT:-}${Boost_ROOT:-}${Boost_DIR:-} ]] || return 0
  local prefix
  while IFS= read -r -d : prefix; do
    [[ -z $prefix ]] || ! compgen -G "$prefix/include/boost*" >/dev/null || return 0
  done <<<"${CMAKE_PREFIX_PATH:-}:"
  compiler -x c++ - -o /dev/null -lboost_json -lboost_unit_test_framework 2>/dev/null <<'EOF'
#include <boost/version.hpp>
#if BOOST_VERSION < 108100
#error too old
#endif
int main() {}
EOF
}

want_boost() {
  boost_works || missing_packages+=(boost)
}

# The libraries of tfpp::functions.
want_functions() {
  want_header re2/re2.h libre2-dev
  want_header yaml.h libyaml-dev
  want_header openssl/core_names.h libssl-dev
  want_header zlib.h zlib1g-dev
  want_header utf8proc.h libutf8proc-dev
}

# The libraries of the command line.
want_command_line() {
  want_header CLI/CLI.hpp libcli11-dev
  want_functions
}

# Prints the installed Boost version if it is new enough, because versions conflict. Otherwise
# prints the newest suitable version that apt offers, if any.
boost_package_version() {
  local versions
  versions=$(dpkg-query --show --showformat '${Package} ${db:Status-Status}\n' 'libboost1.*-dev' \
    2>/dev/null | sed -nE 's/^libboost(1\.[0-9]+)-dev installed$/\1/p' | recent_enough)
  [[ -n $versions ]] || versions=$(apt-cache search --names-only '^libboost-json1\.[0-9]+-dev$' |
    sed -nE 's/^libboost-json(1\.[0-9]+)-dev .*/\1/p' | recent_enough)
  tail -n 1 <<<"$versions"
}

recent_enough() {
  awk -F. '$2 >= 81' | sort -V
}

# quietly COMMAND...: prints the command's output only if it fails.
quietly() {
  local output
  output=$("$@" 2>&1) || {
    printf '%s\n' "$output" >&2
    return 1
  }
}

as_root() {
  if ((EUID == 0)); then
    "$@"
  else
    sudo "$@"
  fi
}

# Prints the commands that install the missing packages on macOS.
advise_homebrew() {
  local package formulas=()
  for package in "${missing_packages[@]}"; do
    case $package in
      g++ | make | git) echo 'Please run: xcode-select --install' >&2 ;;
      ninja-build) formulas+=(ninja) ;;
      python3) formulas+=(python) ;;
      nodejs | npm) formulas+=(node) ;;
      pkg-config) formulas+=(pkgconf) ;;
      libssl-dev) formulas+=(openssl@3) ;;
      libyaml-dev) formulas+=(libyaml) ;;
      zlib1g-dev) formulas+=(zlib) ;;
      libcli11-dev | libre2-dev | libutf8proc-dev) package=${package#lib} && formulas+=("${package%-dev}") ;;
      boost | ccache | cmake | doxygen | graphviz | openssl | shellcheck) formulas+=("$package") ;;
      *) echo "Please install $package, for which no Homebrew formula is known." >&2 ;;
    esac
  done
  ((${#formulas[@]} == 0)) || echo "Please run: brew install ${formulas[*]}" >&2
}

install_missing() {
  if ((${#missing_packages[@]} > 0)); then
    printf 'These packages are missing (Debian names): %s\n' "${missing_packages[*]}" >&2
    [[ " ${missing_packages[*]} " != *' boost '* ]] ||
      echo 'boost means Boost 1.81 or newer with Boost.JSON and Boost.Test.' >&2
  fi
  if ((${#too_old[@]} > 0)); then
    printf 'tfpp needs %s.\n' "${too_old[@]}" >&2
    echo 'Install a newer release, and put it first on PATH. docs/installing.md says how.' >&2
    return 1
  fi
  ((${#missing_packages[@]} > 0)) || return 0
  [[ $(uname) != Darwin ]] || { advise_homebrew; return 1; }
  command -v apt-get >/dev/null || { echo 'Please install them.' >&2; return 1; }
  if ((EUID != 0)) && ! command -v sudo >/dev/null; then
    echo 'Please install them as root; sudo is not available.' >&2
    return 1
  fi
  # On a new machine, automatic updates often hold apt's lock. Wait up to five minutes.
  local wait=(-o DPkg::Lock::Timeout=300)
  quietly as_root apt-get "${wait[@]}" update -qq ||
    echo 'apt-get update failed; going on with the lists that apt has.' >&2

  local package version packages=()
  for package in "${missing_packages[@]}"; do
    if [[ $package == boost ]]; then
      version=$(boost_package_version)
      if [[ -z $version ]]; then
        printf '%s\n' 'apt offers no Boost 1.81 or newer with Boost.JSON. Install one from' \
          'https://www.boost.org/releases/latest/ and set BOOST_ROOT to its location.' >&2
        return 1
      fi
      packages+=("libboost$version-dev" "libboost-json$version-dev" "libboost-test$version-dev")
    else
      packages+=("$package")
    fi
  done
  printf 'Installing %s\n' "${packages[*]}"
  # Installing one Boost version removes another. That is acceptable only on a disposable machine.
  local keep=(--no-remove)
  [[ ${CI:-} != true ]] || keep=()
  if ! quietly as_root env DEBIAN_FRONTEND=noninteractive \
    apt-get "${wait[@]}" install -y -qq --no-install-recommends "${keep[@]}" "${packages[@]}"; then
    printf 'Please run: apt-get install %s\n' "${packages[*]}" >&2
    return 1
  fi
  if [[ " ${missing_packages[*]} " == *' boost '* ]] && ! boost_works; then
    printf '%s\n' "Debian's Boost is installed, but ${CXX:-g++} cannot use it. If that compiler is from conda-forge," \
      'get the libraries there too, as docs/installing.md describes.' >&2
    return 1
  fi
  missing_packages=()
}
