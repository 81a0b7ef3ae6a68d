// SPDX-License-Identifier: BSL-1.0
// The program of the team in histories.test.cpp: what it generates, and which object each address
// is meant to hold.
#pragma once

#include "history_addresses.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <array>
#include <cstddef>
#include <filesystem>
#include <format>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace laws_histories_tests {

inline constexpr std::array root_names{"app", "ops"};
inline constexpr const char* module_path = "shared";

/// `prod` reads the generated `prod.tfvars`, and `dev` uses the defaults.
enum class Stage { dev, prod };
inline constexpr std::array stages{Stage::dev, Stage::prod};

/// How a block is repeated.
enum class Shape {
  single,
  count_one,      ///< `count = 1`
  optional,       ///< `count = var.on ? 1 : 0`
  listed,         ///< `count = length(local.list)`
  keyed,          ///< `for_each` over a literal map
  from_variable,  ///< `for_each` over a variable that `prod.tfvars` sets
  numbered        ///< a C++ loop writes the blocks `name_0`, `name_1` and so on
};

/// Where the configuration shows which object an instance is. A changed trigger always causes a
/// question, so it would hide the faults that the other two kinds reveal.
enum class Identity {
  trigger,
  input,  ///< like the name of a file
  none    ///< like a random password
};

enum class Status {
  declared,
  deleted,
  released,  ///< replaced by `Removed(...).destroy(false)`
  removed    ///< replaced by `Removed(...).destroy(true)`
};

/// One instance of a block. Its `id` never changes.
struct Entry {
  int id = 0;
  std::string key{};
  int size = 1;
  bool is_only_in_prod = false;

  friend bool operator==(const Entry&, const Entry&) = default;
};

/// A name, with the `Moved` lines that the user wrote for the block.
struct Naming {
  std::string name{};
  std::vector<std::string> former{};
  std::vector<std::pair<std::string, std::string>> moved_lines{};

  friend bool operator==(const Naming&, const Naming&) = default;
};

/// A resource, or a call of the shared module.
struct Block {
  std::string place{};  ///< a root's name or `module_path`
  bool is_call = false;
  Naming naming{};
  Shape shape = Shape::single;
  Identity identity = Identity::trigger;
  Status status = Status::declared;
  std::vector<Entry> entries{};
  std::vector<std::string> former_keys{};
  int input = 0;
  bool is_off_in_prod = false;

  [[nodiscard]] bool is_declared() const { return status == Status::declared; }
  [[nodiscard]] bool is_repeated() const { return shape >= Shape::listed; }
  [[nodiscard]] bool has_keys() const {
    return shape == Shape::keyed || shape == Shape::from_variable;
  }
  [[nodiscard]] std::string address_for(const std::string& name) const {
    return (is_call ? "module." : "terraform_data.") + name;
  }
  [[nodiscard]] std::string address() const { return address_for(naming.name); }

  /// Returns the step and the id of each instance.
  [[nodiscard]] std::vector<std::pair<Step, int>> instances(Stage stage) const {
    std::vector<std::pair<Step, int>> out;
    if (!is_declared() || (shape == Shape::optional && is_off_in_prod && stage == Stage::prod))
      return out;
    for (const Entry& entry : entries) {
      if (shape == Shape::from_variable && entry.is_only_in_prod && stage == Stage::dev) continue;
      Step step{.block = address()};
      if (shape == Shape::numbered) {
        step.block += std::format("_{}", out.size());
      } else if (has_keys()) {
        step.key = std::format("[\"{}\"]", entry.key);
      } else if (shape != Shape::single) {
        step.key = std::format("[{}]", out.size());
      }
      out.emplace_back(step, entry.id);
    }
    return out;
  }

  friend bool operator==(const Block&, const Block&) = default;
};

/// The object at each address. An object is named after its root and ids, as in `app/o3-o7`.
using Objects = std::map<Address, std::string>;

/// Adds one `Block` to a document.
class BlockWriter {
 public:
  BlockWriter(int number, const Block& block, tfpp::Document& document)
      : suffix_(std::to_string(number)), block_(block), document_(document) {}

  /// Adds the blocks, and appends their values for `prod.tfvars` to `values`.
  void write(std::string& values) {
    for (const auto& [from, to] : block_.naming.moved_lines)
      document_.add(tfpp::Moved(block_.address_for(from), block_.address_for(to)));
    if (block_.status == Status::released || block_.status == Status::removed)
      document_.add(tfpp::Removed(block_.address()).destroy(block_.status == Status::removed));
    if (!block_.is_declared()) return;
    declare_inputs(values);
    const std::size_t blocks = block_.shape == Shape::numbered ? block_.entries.size() : 1;
    for (std::size_t i = 0; i < blocks; ++i) {
      std::string name = block_.naming.name;
      if (block_.shape == Shape::numbered) name += std::format("_{}", i);
      add_block(name, block_.entries[i]);
    }
  }

 private:
  [[nodiscard]] tfpp::Object map_of(Stage stage) const {
    tfpp::Object out;
    for (const Entry& entry : block_.entries) {
      if (entry.is_only_in_prod && stage == Stage::dev) continue;
      out.set(entry.key, tfpp::Object{{"id", std::format("o{}", entry.id)}, {"size", entry.size}});
    }
    return out;
  }

  void declare_inputs(std::string& values) {
    if (block_.shape == Shape::optional) {
      document_.add(tfpp::Variable("on" + suffix_).default_(true));
      if (block_.is_off_in_prod) values += "on" + suffix_ + " = false\n";
    } else if (block_.shape == Shape::listed) {
      tfpp::List ids;
      for (const Entry& entry : block_.entries) ids.add(std::format("o{}", entry.id));
      document_.add(tfpp::Locals().set("list" + suffix_, ids));
    } else if (block_.shape == Shape::from_variable) {
      document_.add(tfpp::Variable("map" + suffix_).default_(map_of(Stage::dev)));
      values += "map" + suffix_ + " = {\n";
      for (const Entry& entry : block_.entries)
        values +=
            std::format("  {} = {{ id = \"o{}\", size = {} }}\n", entry.key, entry.id, entry.size);
      values += "}\n";
    }
  }

  [[nodiscard]] tfpp::Value id_of(const Entry& entry) const {
    tfpp::Value id = std::format("o{}", entry.id);
    if (block_.has_keys()) id = tfpp::expr("each.value.id");
    if (block_.shape == Shape::listed) id = tfpp::expr("local.list" + suffix_ + "[count.index]");
    if (block_.place == module_path) return tfpp::tmpl("{}-{}", tfpp::var("owner"), id);
    return id;
  }

  template <class Repeated>
  void add_repeated(Repeated out) {
    if (block_.shape == Shape::count_one) out.count(1);
    if (block_.shape == Shape::optional) out.count(tfpp::expr("var.on" + suffix_ + " ? 1 : 0"));
    if (block_.shape == Shape::listed) out.count(tfpp::expr("length(local.list" + suffix_ + ')'));
    if (block_.shape == Shape::keyed) out.for_each(map_of(Stage::prod));
    if (block_.shape == Shape::from_variable) out.for_each(tfpp::var("map" + suffix_));
    document_.add(out);
  }

  void add_block(const std::string& name, const Entry& entry) {
    const tfpp::Value size = block_.has_keys() ? tfpp::expr("each.value.size") : tfpp::Value(1);
    if (block_.is_call) {
      tfpp::Module call(name);
      call.source(std::string("../") + module_path).set("owner", id_of(entry)).set("size", size);
      return add_repeated(call);
    }
    tfpp::Resource resource("terraform_data", name);
    if (block_.identity == Identity::input) {
      resource.set("input", id_of(entry));
    } else {
      resource.set("input", {{"release", block_.input}, {"size", size}});
    }
    if (block_.identity == Identity::trigger) resource.set("triggers_replace", id_of(entry));
    add_repeated(resource);
  }

  std::string suffix_;
  const Block& block_;
  tfpp::Document& document_;
};

/// Two root modules and a module that both may call.
struct Program {
  std::map<int, Block> blocks{};  ///< A deleted block keeps its number.
  int outputs = 1;
  std::string file = "main.tf.json";

  [[nodiscard]] tfpp::Project project(const std::filesystem::path& folder) const {
    tfpp::Project out;
    out.laid_over(folder);
    for (const char* name : root_names) {
      tfpp::Root root(name);
      root.document(file).add(tfpp::Variable("stage").default_("dev"));
      root.file("prod.tfvars", "stage = \"prod\"\n" + write(name, root.document(file)));
      out.add(root);
    }
    tfpp::LocalModule module(module_path);
    module.document(file).add(tfpp::Variable("owner"), tfpp::Variable("size"));
    write(module_path, module.document(file));
    out.add(module);
    return out;
  }

  [[nodiscard]] Objects objects(Stage stage) const {
    Objects out;
    for (const auto& [number, block] : blocks) {
      if (block.place == module_path) continue;
      for (const auto& [step, id] : block.instances(stage)) {
        const std::string name = std::format("{}/o{}", block.place, id);
        if (!block.is_call) out[{block.place, {step}}] = name;
        for (const auto& [inner_number, inner] : blocks) {
          if (!block.is_call || inner.place != module_path) continue;
          for (const auto& [inner_step, inner_id] : inner.instances(stage))
            out[{block.place, {step, inner_step}}] = std::format("{}-o{}", name, inner_id);
        }
      }
    }
    return out;
  }

  /// Returns the objects of both stages, which agree wherever both have an address.
  [[nodiscard]] Objects objects() const {
    Objects out = objects(Stage::dev);
    out.merge(objects(Stage::prod));
    return out;
  }

  /// Whether a block with this status, `released` or `removed`, names `object`.
  [[nodiscard]] bool has_removed_line(Status status, const Address& object) const {
    for (const auto& [number, block] : blocks) {
      if (block.status != status) continue;
      const bool is_inside = block.place == module_path && object.steps.size() == 2;
      if (is_inside && object.steps.back().block == block.address()) return true;
      if (block.place == object.root && object.steps.front().block == block.address()) return true;
    }
    return false;
  }

  [[nodiscard]] std::vector<Move> moved_lines() const {
    std::vector<Move> out;
    for (const auto& [number, block] : blocks) {
      for (const auto& [from, to] : block.naming.moved_lines)
        out.push_back({block.place == module_path,
                       parse_address(block.place, block.address_for(from)),
                       parse_address(block.place, block.address_for(to))});
    }
    return out;
  }

 private:
  /// Adds the blocks of `place`. Returns their values for `prod.tfvars`.
  std::string write(std::string_view place, tfpp::Document& document) const {
    std::string values;
    for (const auto& [number, block] : blocks)
      if (block.place == place) BlockWriter(number, block, document).write(values);
    for (int i = 0; i < outputs; ++i) document.add(tfpp::Output(std::format("out{}", i)).value(i));
    return values;
  }
};

}  // namespace laws_histories_tests
