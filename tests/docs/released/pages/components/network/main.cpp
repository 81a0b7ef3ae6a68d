#include <network/subnet.hpp>
int main() { network::subnet("vpc-1").save("main.tf.json"); }
