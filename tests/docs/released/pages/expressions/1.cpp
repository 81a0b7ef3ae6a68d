#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

void show(const auto&... values) { ((std::cout << to_native(values) << '\n'), ...); }

int main() {
  const Module net("net");
  show(net.attr("subnet_ids")[0]);
  show(var("sizes")["prod"], local("name"), module("db").attr("port"));
  show(resource("aws_instance", "web").splat("id"), data("aws_ami", "debian").attr("id"));
  show(each::value.attr("port"), count::index, self.attr("id"), path::module, terraform::workspace);
if (std::getenv("BLOCK_3")) {
show(tmpl("https://{}:{}", net.attr("host"), 8443));
show(tmpl("home/{}/${{aws:username}}", var("env")));
show(tmpl("web{}", template_if(var("blue"), "-blue")));
show(template_for(var("hosts"), [](Expr host) { return tmpl("server {};", host); }));
} else if (std::getenv("BLOCK_5")) {
show((var("replicas") + 1) * 2);
show(cond(var("env") == "prod" && !var("paused"), "m5.large", nullptr));
show(fn::lookup(var("sizes"), terraform::workspace, "t3.micro"));
} else if (std::getenv("BLOCK_7")) {
show(fn::join(",", var("zones")));
show(fn::split(":", var("arn"))[4]);
show(fn::try_(var("settings").attr("port"), 80));
show(fn::max(expand(var("sizes"))));
show(fn::jsonencode({{"Effect", "Allow"}, {"Resource", net.attr("arn")}}));
show(fn::file(tmpl("{}/init.sh", path::module)));
show(fn::filebase64("user_data.sh"));
show(fn::templatefile(tmpl("{}/init.tftpl", path::module), {{"port", 8080}}));
show(fn::convert(var("ports"), types::set(types::number)));  // Terraform 1.15 or later
show(call("provider::aws::arn_parse", var("arn")));
} else if (std::getenv("BLOCK_9")) {
show(for_list(var("names"), [](Expr name) { return fn::upper(name); }, where([](Expr name) { return name != ""; })));
show(for_map(var("users"), [](Expr user) { return entry(user.attr("name"), user); }));
} else if (std::getenv("BLOCK_11")) {
show("length(var.names) >= 2 ? slice(var.names, 0, 2) : []"_tf);
show(expr("var.replicas*2"));
}
}
