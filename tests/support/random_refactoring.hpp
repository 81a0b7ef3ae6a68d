// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "hostile_text.hpp"
#include "scratch_directory.hpp"

#include <cstddef>
#include <cstdint>
#include <list>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp_test {

/// A small configuration of `terraform_data` resources and nested modules that changes at random.
/// Its names in the root module start with a prefix, so that many can share one root.
///
/// The root must declare `var.tag`, `var.one` (set to 1) and the provider `terraform.west`.
class RandomRefactoring {
 public:
  RandomRefactoring(Random& random, std::string prefix)
      : random_(random), prefix_(std::move(prefix)) {
    for (int i = random_.between(0, 2); i > 0; --i) add_module(*random_.pick(modules()));
    for (int i = random_.between(2, 3); i > 0; --i) add_block(*random_.pick(modules()));
  }

  /// Makes two to four changes. Most keep every object, and some delete or replace one.
  void change() {
    for (int i = random_.between(2, 4); i > 0; --i) {
      std::vector<std::pair<Node*, Child>> all;
      for (Node* parent : modules()) {
        for (auto node = parent->children.begin(); node != parent->children.end(); ++node)
          if (!node->is_module || !node->children.empty()) all.emplace_back(parent, node);
      }
      if (all.empty()) return add_block(root_);
      const auto [parent, node] = random_.pick(all);
      change(*parent, node);
    }
  }

  /// Adds the files, with paths relative to the root.
  void write(Files& files) const {
    std::string text = body_of(root_, files);
    if (const std::string used = first_object_in(root_); !used.empty()) {
      text += "resource \"terraform_data\" \"" + prefix_ + "user" + std::to_string(user_) +
              "\" {\n  triggers_replace = \"" + prefix_ + "\"\n  input = " + used + ".id\n}\n";
    }
    files[prefix_ + "main.tf"] = text;
  }

 private:
  enum class Form : std::uint8_t { single, count, for_each };

  /// A resource or a module call.
  struct Node {
    bool is_module = false;
    int id = 0;
    std::string name{};
    Form form = Form::single;
    /// What tells its instances apart, and the start of their keys.
    std::vector<std::string> values{};
    std::string key = "k";
    bool is_west = false;
    std::list<Node> children{};
    /// In a module: its own `moved` blocks, the names in their `from`, and names to use again.
    std::string moved{};
    std::set<std::string> pinned{};
    std::vector<std::string> freed{};
  };
  using Child = std::list<Node>::iterator;

  // Changes.

  void change(Node& parent, Child node) {
    const int choice = random_.between(0, 19);
    if (choice < 4) return rename(parent, *node);
    if (choice < 7) return reshape(parent, *node);
    if (choice < 10) return relocate(parent, node, *random_.pick(modules(&*node)));
    if (choice < 12) return relocate(parent, node, add_module(parent));
    if (choice < 15) return move_by_hand(parent, *node);
    if (choice < 16) return split(parent, *node);
    if (choice < 17) return add_block(parent);
    if (choice < 18) return add_block(add_module(parent));
    if (choice < 19 || random_.flip()) {
      ++user_;
    } else if (node->values.size() > 1) {
      node->values.erase(node->values.begin());
    } else {
      parent.children.erase(node);
    }
  }

  std::string fresh_name() { return prefix_ + "n" + std::to_string(++last_); }

  std::string name_in(Node& parent) {
    if (parent.freed.empty() || random_.between(0, 2) == 0) return fresh_name();
    std::string name = parent.freed.back();
    parent.freed.pop_back();
    return name;
  }

  static void release(Node& parent, const std::string& name) {
    if (!parent.pinned.contains(name)) parent.freed.push_back(name);
  }

  void rename(Node& parent, Node& node) {
    release(parent, std::exchange(node.name, name_in(parent)));
  }

  void choose_form(Node& node) {
    node.form = static_cast<Form>(random_.between(node.values.size() == 1 ? 0 : 1, 2));
    const std::vector<std::string> keys = {"k", "a.b", "x[0]", "q\\\" ", "$${é}"};
    node.key = random_.pick(keys);
  }

  void reshape(Node& parent, Node& node) {
    if (parent.pinned.contains(node.name)) rename(parent, node);
    choose_form(node);
  }

  void relocate(Node& parent, Child node, Node& other) {
    if (&parent == &other) return;
    release(parent, std::exchange(node->name, name_in(other)));
    // It keeps its provider, unless the new module forces another on it.
    node->is_west = node->is_west || parent.is_west;
    other.children.splice(other.children.end(), parent.children, node);
  }

  void move_by_hand(Node& parent, Node& node) {
    if (!parent.pinned.insert(node.name).second) return;
    const std::string from = address_of(node);
    const bool adds_count = node.form == Form::single && random_.flip();
    if (adds_count) {
      node.form = Form::count;
    } else {
      node.name = fresh_name();
    }
    parent.moved += "moved {\n  from = " + from + "\n  to = " + address_of(node) +
                    (adds_count ? "[0]" : "") + "\n}\n";
  }

  void split(Node& parent, Node& node) {
    if (node.is_module || node.values.size() == 1) return;
    Node& part = parent.children.emplace_back(Node{.id = ++last_, .name = name_in(parent)});
    part.values = {node.values.back()};
    part.is_west = node.is_west;
    node.values.pop_back();
  }

  void add_block(Node& parent) {
    Node& node = parent.children.emplace_back(Node{.id = ++last_, .name = name_in(parent)});
    const bool are_twins = random_.between(0, 9) == 0;
    for (int i = random_.flip() ? 1 : 2; i > 0; --i)
      node.values.push_back(prefix_ + (are_twins ? "twin" : std::to_string(++last_)));
    if (first_ == 0) first_ = node.id;
    node.is_west = random_.between(0, 4) == 0;
    choose_form(node);
  }

  Node& add_module(Node& parent) {
    Node& node = parent.children.emplace_back(
        Node{.is_module = true, .id = ++last_, .name = name_in(parent), .values = {""}});
    if (random_.between(0, 11) == 0) node.values.emplace_back("+");
    node.is_west = random_.between(0, 11) == 0;
    if (node.values.size() > 1 || random_.between(0, 2) == 0) choose_form(node);
    return node;
  }

  std::vector<Node*> modules(const Node* except = nullptr) {
    std::vector<Node*> all{&root_};
    for (std::size_t i = 0; i < all.size(); ++i) {
      for (Node& child : all[i]->children)
        if (child.is_module && &child != except) all.push_back(&child);
    }
    return all;
  }

  // Text.

  static std::string address_of(const Node& node) {
    return (node.is_module ? "module." : "terraform_data.") + node.name;
  }

  /// Returns a reference to one whole resource instance, or nothing if the module lacks it.
  [[nodiscard]] std::string first_object_in(const Node& module) const {
    for (const Node& node : module.children) {
      if (node.id != first_ && first_object_in(node).empty()) continue;
      std::string reference = address_of(node);
      if (node.form == Form::count) reference += "[0]";
      if (node.form == Form::for_each) reference += "[\"" + node.key + "0\"]";
      return reference + (node.is_module ? ".object" : "");
    }
    return {};
  }

  /// Returns `count` or `for_each`, and the template for the value of an instance.
  static std::pair<std::string, std::string> repetition_of(const Node& node) {
    std::string list;
    std::string map;
    for (std::size_t i = 0; i < node.values.size(); ++i) {
      list += '"' + node.values[i] + "\", ";
      map += '"' + node.key + std::to_string(i) + "\" = \"" + node.values[i] + "\", ";
    }
    if (node.form == Form::for_each) return {"  for_each = {" + map + "}\n", "${each.value}"};
    if (node.form == Form::single) return {"", node.values[0]};
    return {"  count = var.one * " + std::to_string(node.values.size()) + '\n',
            "${[" + list + "][count.index]}"};
  }

  std::string body_of(const Node& module, Files& files) const {
    std::string text = module.moved;
    for (const Node& node : module.children) {
      const auto [repetition, value] = repetition_of(node);
      text += node.is_module ? "module \"" : R"(resource "terraform_data" ")";
      text.append(node.name).append("\" {\n").append(repetition);
      text.append(node.is_module ? "  tag" : "  triggers_replace").append(" = \"${var.tag}");
      text.append(value).append("\"\n");
      if (node.is_module) text += call_of(node, &module == &root_, files);
      text += !node.is_module && node.is_west ? "  provider = terraform.west\n}\n" : "}\n";
    }
    return text;
  }

  /// Writes a module, and returns the rest of the arguments of its call.
  std::string call_of(const Node& module, bool is_in_root, Files& files) const {
    const std::string folder = prefix_ + std::to_string(module.id);
    std::string text = body_of(module, files) + R"(
variable "tag" {}
variable "one" {}
terraform {
  required_providers {
    terraform = {
      source                = "terraform.io/builtin/terraform"
      configuration_aliases = [terraform.west]
    }
  }
}
)";
    if (const std::string used = first_object_in(module); !used.empty())
      text += "output \"object\" { value = " + used + " }\n";
    files["modules/" + folder + "/main.tf"] = text;
    return "  source = \"" + std::string(is_in_root ? "./modules/" : "../") + folder +
           "\"\n  one = var.one\n  providers = { terraform.west = terraform.west, terraform = " +
           (module.is_west ? "terraform.west" : "terraform") + " }\n";
  }

  Random& random_;
  std::string prefix_;
  Node root_{.is_module = true};
  int last_ = 0;
  /// The resource that the root's last resource refers to, and the number in that one's name.
  int first_ = 0;
  int user_ = 0;
};

}  // namespace tfpp_test
