#include <tfpp/blocks/encryption.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

Document encryption() {
  const auto passphrase = Variable("passphrase").type(types::string).sensitive();
  const auto key = KeyProvider("pbkdf2", "main").set("passphrase", passphrase);
  const auto aes = EncryptionMethod("aes_gcm", "main").set("keys", key);
  const EncryptionTarget encrypted(aes);
  const auto settings = Encryption().key_provider(key).method(aes).state(encrypted).remote_states(encrypted);
  return Document().add(passphrase, Terraform().encryption(settings));
}

int main() {
  Root network("network");
  network.add(encryption(), Output("cidr").value("10.0.0.0/16"));
  Root app("app");
  app.add(encryption(), Output("network_cidr").value(app.read(network).attr("cidr")));
  std::cout << Project().add(network, app).save("out");
}
