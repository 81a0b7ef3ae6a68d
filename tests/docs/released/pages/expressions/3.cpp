#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  const auto disks = Variable("disks").type(types::map(types::number));
  const auto web =
      Resource("aws_instance", "web")
          .for_each(List{"blue", "green"})
          .set("ami", "ami-1")
          .set("tags", {{"Name", tmpl("web-{}", each::key)}})
          .dynamic(Dynamic("ebs_block_device").for_each(disks).content([](Body& body, const Iterator& disk) {
            body.set("device_name", disk.key).set("volume_size", disk.value);
          }));
  const auto ips = for_map(web, [](Expr color, Expr it) { return entry(color, it.attr("public_ip")); });
  Document().add(disks, web, Output("ips").value(ips)).save("main.tf");
if (std::getenv("BLOCK_17")) {
const Data zones("aws_availability_zones", "all");
const auto disk = Resource("aws_ebs_volume", "data").for_each(fn::toset(zones.attr("names"))).set("availability_zone", each::key);
const auto address = Resource("aws_eip", "web").for_each(web).set("instance", each::value.attr("id"));
std::cout << to_hcl(Document().add(zones, disk, address));
} else if (std::getenv("BLOCK_19")) {
const auto cert = Resource("aws_acm_certificate", "site").set("domain_name", "example.com").set("validation_method", "DNS");
const auto by_domain = for_map(cert.attr("domain_validation_options"), [](Expr it) { return entry(it.attr("domain_name"), it); });
const auto record = Resource("aws_route53_record", "proof")
                        .for_each(by_domain)
                        .set("zone_id", var("zone_id"))
                        .set("name", each::value.attr("resource_record_name"))
                        .set("type", each::value.attr("resource_record_type"))
                        .set("records", List{each::value.attr("resource_record_value")})
                        .set("ttl", 60);
const auto issued = Resource("aws_acm_certificate_validation", "site")
                        .set("certificate_arn", cert.attr("arn"))
                        .set("validation_record_fqdns", record.splat("fqdn"));
std::cout << to_hcl(Document().add(cert, record, issued));
}
}
