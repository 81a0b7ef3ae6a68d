// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>
#include <tfpp/fill.hpp>

#include <iostream>
#include <string>

namespace template_settings_program {

using namespace tfpp;

Document load_template(const std::string& name) {
  return load_file("../../inputs/templates/" + name).value();
}

bool is_refused(const Document& model, const ValueView& values) {
  try {
    static_cast<void>(render_template(model, values));
  } catch (const Error&) {
    return true;
  }
  return false;
}

void keep_a_local_value() {
  const Document teams = load_template("teams.tf");
  const List names{"shop", "search"};
  Document doc;
  Scope(doc, "kept")
      .add(render_template(teams, {{"teams", names}, {"local.names", local("names")}}));
  Scope(doc, "inlined").add(render_template(teams, {{"teams", names}}));
  doc.save("teams.tf", {.write = {.layout = Layout::as_loaded}});
  std::cout << is_refused(teams, {{"teams", names}, {"local.names", names}}) << '\n';
}

void set_meta_arguments() {
  const Document server = load_template("server.tf");
  render_template(server, Object{}).save("plain_server.tf");
  const Document full = render_template(
      server,
      {{"provider_name", "aws.west"}, {"scaled", true}, {"commands", List{"uptime", "date"}}});
  full.save("full_server.tf");
  full.save("full_server.tf.json");
  render_template(load_template("dns.tf"), {{"provider_name", "aws.west"}}).save("dns.tf");
  std::cout << is_refused(server, {{"scaled", var("scaled")}}) << '\n';
}

void pass_a_resource_to_a_data_source() {
  Document doc;
  const Resource hub("aws_vpc", "hub");
  doc.add(hub);
  doc.add(render_template(load_template("lookup.tf"), {{"id", hub.attr("id")}}));
  doc.save("lookup.tf");
  doc.erase("data.aws_vpc.given");
  doc.save("erased_lookup.tf");
}

int run() {
  keep_a_local_value();
  set_meta_arguments();
  pass_a_resource_to_a_data_source();
  return 0;
}

}  // namespace template_settings_program
