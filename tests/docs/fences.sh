# SPDX-License-Identifier: BSL-1.0
# shellcheck shell=bash
# Sourced by the tests of the README.
#   split_fences README FOLDER    writes each fenced block to FOLDER/NUMBER.LANGUAGE, in order
# If the paragraph before a block is only a file name, as in `teams.json`:, FOLDER/NUMBER.name holds it.
split_fences() {
  awk -v folder="$2" '
    function name(  path) {
      path = sprintf("%s/%02d.name", folder, number)
      if (paragraph ~ /^`[A-Za-z0-9_][A-Za-z0-9_.\/-]*\.[A-Za-z0-9]+`:$/) {
        print substr(paragraph, 2, length(paragraph) - 3) >path
        close(path)
      }
      paragraph = ""
    }
    /^```/ && file == "" { file = sprintf("%s/%02d.%s", folder, ++number, substr($0, 4)); name(); next }
    /^```/ { close(file); file = ""; next }
    file != "" { print >file; next }
    NF == 0 { ended = 1; next }
    { paragraph = ended ? $0 : paragraph $0; ended = 0 }
    END { exit file != "" || number == 0 }' "$1"
}

# split_section PAGE HEADING FOLDER: like split_fences, for one section of a page.
split_section() {
  split_fences <(sed -n "/^## $2\$/,/^## /p" "$1") "$3"
}

# indented_lines PAGE HEADING: prints the indented blocks of a section, without their indentation.
indented_lines() {
  sed -n "/^#* $2\$/,/^## /s/^    //p" "$1" | grep .
}
