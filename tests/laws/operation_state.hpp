// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "random_slips.hpp"
#include "support/scratch_directory.hpp"
#include <tfpp/all.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tfpp_test {

/// What one operation passes on to the next, and random arguments that mostly fit it.
struct OperationState {
  Random& random;
  tfpp::Schemas schemas{};
  tfpp::Document document{};
  /// The version before the last change, for the calls that take two documents.
  tfpp::Document earlier{};
  /// Values for the variables of the first document.
  tfpp::Object values{};
  std::optional<tfpp::Plan> last_plan{};
  std::optional<ScratchDirectory> scratch{};

  bool one_in(int n) { return random.between(1, n) == 1; }

  void replace(tfpp::Document next) { earlier = std::exchange(document, std::move(next)); }

  /// Returns the document, which the caller is about to change.
  tfpp::Document& changed() {
    earlier = document;
    return document;
  }

  /// Returns a path in a directory that is removed after the last operation.
  std::string file(const std::string& name) {
    if (!scratch) scratch.emplace();
    return (scratch->path() / name).string();
  }

  tfpp::BlockView block() {
    std::vector<tfpp::BlockView> blocks = document.resources();
    if (blocks.empty() || one_in(3)) blocks = document.blocks();
    return blocks.empty() ? tfpp::BlockView() : random.pick(blocks);
  }

  std::string address() {
    const std::vector<tfpp::ArgumentView> locals = document.locals();
    if (!locals.empty() && one_in(5)) return "local." + std::string(random.pick(locals).name);
    return one_in(20) ? "aws_vpc.missing" : block().address();
  }

  /// Returns the path of a value in the block at `address`, a start of it, or a longer path.
  std::string path(const std::string& address) {
    std::vector<std::string> paths{"tags.Team", "ingress", "lifecycle"};
    tfpp::detail::visit_values(document, [&](const tfpp::detail::ValuePosition& at) {
      if (at.block.address() == address) paths.emplace_back(at.path);
    });
    std::string path = random.pick(paths);
    while (one_in(2)) path = path.substr(0, path.find_last_of(".["));
    if (one_in(8)) path += one_in(2) ? "[0]" : ".a";
    return path;
  }

  std::string name(const std::string& address) {
    const std::string whole = path(address);
    return whole.substr(0, whole.find_first_of(".["));
  }

  tfpp::Value value() {
    tfpp::Value plain = value_of(one_in(4) ? random.pick(expressions) : random.pick(literals));
    if (!one_in(16)) return plain;
    const tfpp::List with_text{plain, "${var.env}"};
    return one_in(2) ? tfpp::as_is(with_text) : tfpp::Value(with_text);
  }

  const tfpp::Schemas* maybe_schemas() { return one_in(2) ? &schemas : nullptr; }

  std::optional<tfpp::Target> target() {
    const std::optional<tfpp::Target> targets[] = {
        std::nullopt, std::nullopt, tfpp::target(tfpp::terraform, "1.3"),
        tfpp::target(tfpp::terraform, "1.15"), tfpp::target(tfpp::opentofu, "1.11")};
    return random.pick(targets);
  }

  tfpp::WriteOptions write_options() {
    using tfpp::Layout, tfpp::Order;
    const Layout layouts[] = {Layout::pretty, Layout::pretty, Layout::compact, Layout::as_loaded};
    const Order orders[] = {Order::insertion, Order::insertion, Order::sorted, Order::canonical};
    return {.layout = random.pick(layouts),
            .order = random.pick(orders),
            .target = target(),
            .override_file = one_in(8),
            .schemas = maybe_schemas(),
            .form = one_in(4) ? tfpp::Form::general : tfpp::Form::concise,
            .line_width = one_in(3) ? random.between(1U, 80U) : 0,
            .attributes_as_blocks = one_in(2)};
  }

  tfpp::LoadOptions load_options(const std::string& name) {
    tfpp::LoadOptions options{.name = name, .target = target(), .schemas = maybe_schemas()};
    if (one_in(20)) options.kind = static_cast<tfpp::FileKind>(random.between(0, 5));
    if (one_in(20)) options.override_file = true;
    if (one_in(40)) options.syntax = one_in(2) ? tfpp::Syntax::json : tfpp::Syntax::native;
    return options;
  }

  tfpp::CompareOptions compare_options() {
    return {.comments = one_in(2), .schemas = maybe_schemas()};
  }

  tfpp::CheckOptions check_options() {
    tfpp::CheckOptions options{.target = target(), .schemas = maybe_schemas()};
    options.lint = one_in(2);
    if (one_in(6)) options.directory = file("");
    if (one_in(6)) options.disabled = {"undeclared-variable"};
    if (one_in(6)) options.errors = {"unused-local"};
    const auto rule = [](const tfpp::Document& module, tfpp::RuleReport& report) {
      tfpp::detail::visit_values(
          module, [&](const tfpp::detail::ValuePosition& at) { report.warning(at, "A value"); });
    };
    if (one_in(8)) options.rules = {{"every-value", rule}};
    return options;
  }

  tfpp::OfflineOptions offline_options() {
    tfpp::OfflineOptions options{.schemas = maybe_schemas(), .target = target()};
    if (one_in(2)) {
      options.variables = values;
    } else if (one_in(4)) {
      tfpp::VariableValues::from(values).save(file("given.tfvars"));
      options.variable_files = {file("given.tfvars")};
    }
    if (one_in(3)) options.mocks = tfpp::with_iam_policy_documents();
    if (one_in(6)) options.mocks.data("aws_vpc", {{"cidr_block", value()}}).optional();
    if (one_in(6)) options.mocks.resource("aws_vpc", {{"id", value()}}).optional();
    if (one_in(6)) options.mocks.module("module.queue", {{"name", value()}}).optional();
    if (one_in(10)) options.mocks.function("timestamp", value()).optional();
    if (one_in(30)) options.mocks.add(earlier);
    if (one_in(6)) options.workspace = "test";
    if (one_in(6)) options.directory = file("");
    options.allow_deferral = one_in(2);
    options.ignore_imports = one_in(2);
    options.unknown_workspace = one_in(4);
    options.allow_missing_files = one_in(2);
    return options;
  }

  tfpp::ProjectOptions project_options() {
    tfpp::ProjectOptions options{.dry_run = one_in(4),
                                 .overwrite_edits = one_in(4),
                                 .source_map = one_in(4),
                                 .keep_layout = one_in(2)};
    if (one_in(3)) options.write = write_options();
    if (one_in(2)) options.moves = {random.between(1U, 3U), random.between(0U, 1U)};
    if (!one_in(4)) options.accepted_moves = {one_in(4) ? address() : "*"};
    if (!one_in(4)) options.accepted_losses = {one_in(4) ? address() : "*"};
    return options;
  }

  tfpp::testing::Matcher matcher(int depth = 2) {
    using namespace tfpp::testing;
    if (depth == 0 || one_in(3)) return Matcher(value());
    const Matcher inner = matcher(depth - 1);
    const Matcher all[] = {anything(),
                           absent(),
                           unknown(),
                           known_after_apply(),
                           literal("tcp"),
                           expr_equal("var.size"),
                           Matcher({{"from_port", inner}}),
                           superset({{"a", inner}}),
                           exactly(inner),
                           elements(inner),
                           contains(inner),
                           contains_in_order(inner, inner),
                           is_or_contains(inner),
                           one_of(inner, 22),
                           all_of(inner, anything()),
                           not_(inner),
                           substring("a"),
                           source_text(inner),
                           json_text(inner),
                           less_than(3),
                           close_to(1.5, 0.1),
                           satisfies([](int n) { return n > 1; })};
    return random.pick(all);
  }

  tfpp::testing::Expectation expectation() {
    const std::string at = path(block().address());
    return one_in(5) ? tfpp::testing::without(at) : tfpp::testing::with(at, matcher());
  }

  /// Returns a project with one root module, which has `main`, and the module that samples call.
  tfpp::Project project(const tfpp::Document& main, const std::string& name = "main.tf") {
    using namespace tfpp;
    LocalModule queue("app/queue");
    queue.add(Variable("name"), Variable("rules"), Output("name").value(var("name")));
    return Project().add(Root("app").file(name, main), queue);
  }

  const tfpp::Plan& plan() {
    if (!last_plan) last_plan = plan_offline(document, offline_options());
    return *last_plan;
  }
};

}  // namespace tfpp_test
