#include <tfpp/tfpp.hpp>
using namespace tfpp;

int main() {
  const auto web = Resource("aws_security_group", "web")
                       .block("ingress", {{"from_port", 80}, {"to_port", 80}, {"protocol", "tcp"}});
  Document().add(web).save("main.tf.json");
}
