#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# in_place.sh PREFIX: applies two hand-written roots, and converts them in place with the commands of
# docs/converting.md. Terraform must plan no change that the script has not made.
set -euo pipefail
source_dir=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
# shellcheck source=/dev/null
source "$source_dir/tests/docs/fences.sh"
judges=$source_dir/build/judges
[[ -f $judges/offline.tfrc ]] || { echo 'run ./dev judges'; exit 77; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export CMAKE_PREFIX_PATH=$1 TF_CLI_CONFIG_FILE=$judges/offline.tfrc PATH=$1/bin:$judges/bin:$PATH
export GIT_CONFIG_GLOBAL=/dev/null CMAKE_GENERATOR=Ninja
export GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@example.com GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@example.com
unset TFPP_TERRAFORM
mkdir "$work/guide" "$work/reference" "$work/recipe"
split_fences "$source_dir/docs/converting.md" "$work/guide"
split_section "$source_dir/docs/converting.md" "Convert a colleague's change" "$work/reference"
split_fences "$source_dir/docs/recipes/ci.md" "$work/recipe"

fail() { echo "$1" && exit 1; }
commit() { git add -A && git commit -qm "$1"; }
generate() { cmake --build infra/build --target generate && infra/build/generate "$@"; }
# plans ROOT TEXT
plans() { [[ $(terraform -chdir="envs/$1" plan -no-color | tee -a /dev/stderr) == *"$2"* ]] || fail "$1 does not plan $2"; }
# printed TITLE: the lines that a later run has printed below a title.
printed() { sed -n "/^Add this $1/,/^\(Add this\|Build the\)/{//!p}" "$work/steps"; }

echo '== apply the original, and commit its states'
cp -R "$source_dir/tests/build/package/adopted" "$work/repository"
cd "$work/repository"
git init -q -b main
sed -i 's/^  env /\n&/' envs/dev/main.tf # The generator must keep this blank line.
printf '.terraform/\n*.backup\n*.auto.tfvars\n' >.gitignore
echo 'owner = "hunter2"' >envs/prod/owner.auto.tfvars
for root in dev prod; do
  terraform -chdir=envs/$root init >/dev/null
  terraform -chdir=envs/$root apply -auto-approve >/dev/null
done
commit original

echo '== convert one root, and review it'
git switch -qc convert
bash -e "$work/guide/01.sh" | tee "$work/log"
grep -q 'validate \..*Passed' "$work/log"
git status --short | diff - "$work/guide/02.text"
commit convert
# The other checkout lacks the file that Git ignores, so `tfpp diff` exits with 1.
bash "$work/guide/03.sh" | tee "$work/log"
grep -q 'No changes' "$work/log"
[[ $(grep '^ *[-+~] ' "$work/log") == '+ file prod/owner.auto.tfvars' ]] || fail 'the conversion changes a file'
sh "$work"/recipe/*.bash

echo "== take in a colleague's change"
git switch -q main
printf '\nresource "terraform_data" "queue" {\n  input = "jobs"\n}\n' >>envs/dev/main.tf
terraform -chdir=envs/dev apply -auto-approve >/dev/null
git commit -qam queue
git switch -q convert
git merge -q --no-edit main
! infra/build/generate 2>"$work/log" || fail 'the edit was overwritten'
grep 'terraform_data.queue' "$work/log"
bash -e "$work/reference/01.sh"
plans dev 'No changes'
commit 'take the queue'

echo "== take in a colleague's change after the conversion is merged"
git switch -q main
git merge -q --no-edit convert
sed -i 's/^  input = "jobs"$/  # Agreed with the team.\n  input = "tasks"/' envs/dev/main.tf
terraform -chdir=envs/dev apply -auto-approve >/dev/null
git commit -qam tasks
git switch -q convert
git merge -q --no-edit main
bash -e "$work/reference/01.sh"
git diff --quiet envs || fail 'the guide changes what the colleague wrote'
commit 'take the tasks'

echo '== convert more, and rename before the first save of the new files'
bash -e "$work/guide/04.sh" | tee "$work/steps"
[[ $(git status --porcelain --untracked-files=no) == ' M .tfpp-manifest.json' ]] || fail 'a later run rewrote a file'
infra/build/tests
printed 'at the end of CMakeLists' >>infra/CMakeLists.txt
printed 'at the end of known_findings' >>infra/known_findings.txt
printed 'to configuration.cpp' >"$work/declarations"
printed 'to that function' >"$work/folders"
sed -i -e "/^using tfpp::Document/r $work/declarations" -e "/project.laid_over/r $work/folders" infra/configuration.cpp
sed -i 's/"queue"/"jobs_queue"/' infra/src/envs/dev/main.cpp
sed -i 's/"terraform_data", "database"/"terraform_data", "store"/' infra/src/envs/prod/database.cpp
generate --accept-moves
plans dev 'terraform_data.queue has moved to terraform_data.jobs_queue'
plans prod 'terraform_data.database has moved to terraform_data.store'
terraform -chdir=envs/dev apply -auto-approve >/dev/null
commit more

echo '== undo an applied rename, as docs/refactoring.md does'
sed -i 's/Module("web")/Module("site")/' infra/src/envs/dev/main.cpp
generate --accept-moves
terraform -chdir=envs/dev init >/dev/null
terraform -chdir=envs/dev apply -auto-approve >/dev/null
commit rename
! indented_lines "$source_dir/docs/refactoring.md" 'Undo a rename' | (cd infra && bash -e) || fail 'a move was saved unasked'
generate --accept-moves
terraform -chdir=envs/dev init >/dev/null
plans dev 'has moved to module.web.'

echo '== mark a file as generated'
indented_lines "$source_dir/docs/converting.md" 'Mark a file as generated' >"$work/mark"
sed -i "/Document doc;/r $work/mark" infra/src/envs/dev/main.cpp
generate
head -n 1 envs/dev/main.tf | grep '^# Generated from'

echo '== a root that Terraform rejects fails validate, also if init rejects it'
echo 'terraform { required_version = "< 1.0" }' >envs/dev/version.tf
[[ $(infra/build/validate || echo "status $?") == *'status 1' ]] || fail 'validate accepts another version'
! cmake --build infra/build --target install_modules >"$work/log" 2>&1 || fail 'install_modules hides a failure'
grep 'Installing the modules of envs/prod' "$work/log"
rm envs/dev/version.tf

echo '== leave'
rm -r infra .tfpp-manifest.json
for root in dev prod; do plans $root '0 to add, 0 to change, 0 to destroy'; done
