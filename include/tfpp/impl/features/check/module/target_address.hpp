// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/diagnostic/finding.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// An address in a `moved`, `removed` or `import` block, or the target of a test.
struct TargetAddress {
  /// `module` if the address names a whole module.
  AddressKind kind = AddressKind::module;
  /// The first module call in the address; empty for a resource in the current module.
  std::string_view call{};
  std::string_view type{};
  std::string_view name{};
  /// The index of the step with the resource's instance key, or 0 if there is no key.
  std::size_t key = 0;
};

/// An error in a target address.
struct TargetProblem : Finding {
  /// The last step to highlight.
  std::size_t step = 0;
};

/// Parses a `TargetAddress` from the steps of a reference.
class TargetReader {
 public:
  TargetReader(const CheckedModule& module, const ReferenceSteps& steps)
      : module_(module), steps_(steps) {}

  /// Reads a module, a resource or an instance of either, as used in `moved` and `import`.
  [[nodiscard]] std::optional<TargetAddress> read_instance() {
    if (read_modules(true) && at_ < steps_.size()) read_resource_instance();
    return result();
  }

  /// Reads a module or resource without instance keys, as used in `removed`.
  [[nodiscard]] std::optional<TargetAddress> read_whole() {
    if (read_modules(false) && at_ < steps_.size()) read_resource();
    return result();
  }

  /// Reads what a test overrides, targets or replaces. Both products read it in the same way.
  [[nodiscard]] std::optional<TargetAddress> read_test_target() {
    is_in_test_ = true;
    return read_instance();
  }

  /// Returns the reason why reading failed.
  [[nodiscard]] TargetProblem& problem() noexcept { return *problem_; }

 private:
  [[nodiscard]] std::optional<TargetAddress> result() const {
    return problem_ ? std::nullopt : std::optional(address_);
  }

  bool fail(Finding finding, std::size_t step) {
    problem_ = TargetProblem{std::move(finding), step};
    return false;
  }
  bool fail_operator(std::string_view detail) {
    return fail({rules::invalid_address_operator, std::string(detail)}, at_);
  }
  bool fail_address(std::string detail, std::size_t step) {
    return fail({rules::invalid_address, std::move(detail)}, step);
  }
  [[nodiscard]] std::string_view product_summary(std::string_view terraform,
                                                 std::string_view opentofu) const noexcept {
    return module_.is_for_opentofu() ? opentofu : terraform;
  }

  /// Reads the leading `module.NAME` steps.
  bool read_modules(bool takes_keys) {
    for (; steps_.is_name(at_) && root_kind(steps_[at_]) == AddressKind::module;
         at_ = steps_.skip_key(at_ + 1)) {
      if (!steps_.is_name(++at_))
        return fail_operator(
            "Expected the name of a module call after \"module\", as in module.net.");
      if (address_.call.empty()) address_.call = steps_[at_];
      if (!takes_keys && steps_.is_key(at_ + 1)) {
        return fail({rules::removed_module_instance,
                     product_summary("Module instance keys not allowed",
                                     "Module instance address with keys is not allowed"),
                     "A removed block applies to all instances of a module. Remove the index."},
                    at_ + 1);
      }
    }
    return at_ == steps_.size() || steps_.is_name(at_) ||
           fail_operator("Expected a dot and a name after the module instance.");
  }

  bool read_resource_instance() {
    address_.kind = AddressKind::resource;
    const std::string_view word = steps_[at_];
    // OpenTofu has neither the prefix `resource.` nor reserved words.
    const bool is_opentofu = module_.is_for_opentofu() && !is_in_test_;
    const bool is_type = is_opentofu && root_kind(word) == AddressKind::resource;
    const bool is_list = word == grammar::list_block.name && module_.has(grammar::list_block.since);
    if (is_resource_mode(root_kind(word)) && !is_type) {
      address_.kind = root_kind(word);
      ++at_;
    } else if (is_list && !is_in_test_ && (module_.target() || steps_.size() - at_ > 2)) {
      address_.kind = AddressKind::unknown;
      ++at_;
    } else if (is_reserved_in_targets(word) && !is_opentofu) {
      return fail_address(
          joined({"Expected the address of a resource or module, but \"", word,
                  "\" is a reserved word. If it is a resource type, write resource.", word, "."}),
          at_);
    }
    if (!read_type_and_name()) return false;
    if (at_ == steps_.size()) return true;
    if (!steps_.is_key(at_)) {
      return fail_address(
          joined({"Expected a whole resource or resource instance. Remove the attribute \"",
                  steps_[at_], "\"."}),
          at_);
    }
    address_.key = at_;
    ++at_;
    return at_ == steps_.size() ||
           fail_address("The address must end with the instance key. Remove everything after it.",
                        at_);
  }

  bool read_resource() {
    address_.kind = AddressKind::resource;
    if (root_kind(steps_[at_]) == AddressKind::data) {
      address_.kind = AddressKind::data;
      ++at_;
    } else if (root_kind(steps_[at_]) == AddressKind::ephemeral && module_.is_for_opentofu() &&
               module_.has(grammar::ephemeral_block.since)) {
      return fail({rules::removed_data, "Ephemeral resource address is not allowed",
                   "Ephemeral resources are never stored, so they do not need a removed block."},
                  at_);
    }
    if (!read_type_and_name()) return false;
    if (at_ != steps_.size()) {
      return fail({rules::removed_instance,
                   product_summary("Resource instance keys not allowed",
                                   "Resource instance address with keys is not allowed"),
                   "A removed block applies to all instances of a resource. Write only the type "
                   "and name, as in aws_instance.web."},
                  at_);
    }
    return address_.kind != AddressKind::data ||
           fail({rules::removed_data,
                 product_summary("Data source address not allowed",
                                 "Data source address is not allowed"),
                 "Data sources are never destroyed, so they do not need a removed block. Just "
                 "delete the data block."},
                at_ - 1);
  }

  bool read_type_and_name() {
    const ObjectSteps object = ObjectSteps::read(steps_, at_, nullptr);
    if (!object.is_complete)
      return fail_address("Expected a resource type and name, as in aws_instance.web.", at_ + 1);
    address_.type = object.type;
    address_.name = object.name;
    at_ = object.end;
    return true;
  }

  const CheckedModule& module_;
  const ReferenceSteps& steps_;
  std::size_t at_ = 0;
  bool is_in_test_ = false;
  TargetAddress address_{};
  std::optional<TargetProblem> problem_{};
};

}  // namespace tfpp::detail
