// SPDX-License-Identifier: BSL-1.0
// Compares edits that keep the layout of a large file with plainly loading and writing it.
#pragma once

#include "comparison.hpp"
#include "inputs.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>

#include <functional>
#include <string>

namespace bench::growth {

inline std::string large_file() {
  tfpp::Document document;
  for (int i = 0; i < 10'000; ++i) {
    document.add(tfpp::Resource("aws_instance", numbered("n#", i))
                     .set("ami", "ami-1")
                     .set("count", i)
                     .set("tags", {{"Name", "n"}, {"Ids", tfpp::List{1, 2, 3}}})
                     .block("ebs_block_device", {{"device_name", "/dev/sdb"}}));
  }
  return tfpp::to_json(document);
}

inline Seconds load_and_write() {
  const std::string text = large_file();
  return timed([&] { require(tfpp::to_json(*tfpp::load(text)) == text); });
}

/// Times applying `edit` to the large file and writing it in its original layout.
inline Seconds time_rewrite(const std::function<void(tfpp::Document&)>& edit) {
  const std::string text = large_file();
  tfpp::Loaded loaded = tfpp::load(text);
  return timed([&] {
    edit(*loaded);
    require(tfpp::to_json(*loaded, {.layout = tfpp::Layout::as_loaded}) != text);
  });
}

inline Seconds one_edit() {
  return time_rewrite([](tfpp::Document& document) {
    document.edit<tfpp::Resource>("aws_instance.n5000",
                                  [](tfpp::Resource& server) { server.set("ami", "ami-2"); });
  });
}

inline Seconds many_edits() {
  return time_rewrite([](tfpp::Document& document) {
    document.erase_if([](const tfpp::BlockView& block) { return block.address().ends_with('7'); });
    for (int i = 0; i < 1'000; ++i)
      document.add(tfpp::Resource("aws_vpc", numbered("n#", i)).set("cidr", "10.0.0.0/8"));
  });
}

inline Seconds rename_all(int count) {
  const auto version = [&](const char* pattern) {
    tfpp::Document document;
    for (int i = 0; i < count; ++i)
      document.add(tfpp::Resource("t", numbered(pattern, i)).set("name", numbered("q#", i)));
    return document;
  };
  const std::string text = tfpp::to_json(version("blue_#"));
  const tfpp::Document renamed = version("green_#");
  return timed([&] { require(tfpp::rewrite(text, renamed) != text); });
}

inline Comparisons rewrite_comparisons() {
  return {
      {.name = "rewrite/one_edit", .subject = one_edit, .baseline = load_and_write, .bar = 8},
      {.name = "rewrite/many_edits", .subject = many_edits, .baseline = load_and_write, .bar = 15},
      linear("rewrite/rename_all", rename_all, 20'000),
  };
}

}  // namespace bench::growth
