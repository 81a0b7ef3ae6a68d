#include <tfpp/tfpp.hpp>

#include <iostream>

int main() {
  try {
    tfpp::Lifecycle().set("ignore_change", tfpp::List{"ami"});
  } catch (const tfpp::Error& error) {
    std::cout << error.what() << '\n';
  }
}
