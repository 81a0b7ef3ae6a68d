// SPDX-License-Identifier: BSL-1.0
#include <tfpp/refactor.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>

namespace refactoring_program {

using namespace tfpp;

int run() {
  Document before;
  before.add(Resource("aws_s3_bucket", "a").set("bucket", "acme-logs"),
             Resource("aws_s3_bucket", "b").set("bucket", "acme-media"));

  Document after;
  after.add(Resource("aws_s3_bucket", "all")
                .for_each(List{"logs", "media"})
                .set("bucket", tmpl("acme-{}", expr("each.key"))));

  const MoveSuggestions found = suggest_moves(before, after);
  for (const auto& move : found.moves) std::cout << move.from << ' ' << move.to << '\n';
  after.add(found.blocks());
  std::cout << suggest_moves(before, after).moves.size() << '\n';
  return 0;
}

}  // namespace refactoring_program
