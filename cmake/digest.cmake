# SPDX-License-Identifier: BSL-1.0
# Writes a digest of all that the static libraries are compiled from to the file ${digest_file}.
get_filename_component(digest_root ${CMAKE_CURRENT_LIST_DIR} DIRECTORY)
file(GLOB_RECURSE digest_paths ${digest_root}/include/*.[hi]pp ${digest_root}/include/*.def ${digest_root}/src/*.[ch]pp)
list(FILTER digest_paths EXCLUDE REGEX "/src/generate/[^/]*$")
set(digest_text "")
foreach(digest_path IN LISTS digest_paths)
  file(SHA1 ${digest_path} digest_part)
  string(APPEND digest_text ${digest_part})
endforeach()
string(SHA1 digest_text "${digest_text}")
file(WRITE ${digest_file} "sources=${digest_text}\n")
