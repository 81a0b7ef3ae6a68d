// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <iostream>
#include <string>

namespace computed_mocks_program {

using namespace tfpp;
using namespace tfpp::testing;

int run() {
  const Resource logs("aws_s3_bucket", "logs");
  const auto role = Data("aws_iam_role", "reader").set("name", "reader");
  Document doc;
  doc.add(logs, role, Output("role").value(role.attr("arn")),
          Resource("aws_s3_bucket_public_access_block", "logs")
              .set("bucket", logs.attr("id"))
              .set("block_public_acls", true),
          Resource("aws_backup_selection", "logs").set("resources", List{logs.attr("arn")}));
  Mocks mocks;
  mocks.resource("aws_s3_bucket", [](const MockedInstance& it) {
    return Object{{"id", it.address}, {"arn", "arn:" + it.type}};
  });
  mocks.data("aws_iam_role", [](const MockedInstance& it) {
    return Object{{"arn", "role/" + it.arguments["name"].as<std::string>()}};
  });
  const Plan mocked = plan_offline(doc, {.mocks = mocks});
  const Plan plain = plan_offline(doc);

  const ChangeSelector buckets = creates("aws_s3_bucket");
  const ChangeSelector blocks = creates("aws_s3_bucket_public_access_block");
  for (const Verdict& verdict :
       {output_is(mocked, "role", "role/reader"),
        each_has(mocked, buckets, blocks, {"bucket"}, with("block_public_acls", true)),
        each_has(mocked, buckets, blocks, {"bucket"}, with("block_public_acls", false)),
        each_has(mocked, buckets, creates("aws_backup_selection"), {"resources", "arn"}),
        each_has(plain, buckets, blocks, {"bucket"}),
        all(plain, blocks, with("bucket", known_after_apply())),
        all(mocked, blocks, with("bucket", known_after_apply()))})
    std::cout << static_cast<bool>(verdict) << ' ' << verdict.undecided() << '\n';
  return 0;
}

}  // namespace computed_mocks_program
