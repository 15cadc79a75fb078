package io.tidemark.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NetworkTest {

  private static Network network(String text) {
    return Network.parse(text).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "10.1.0.0/16, 10.1.255.255, true",
    "10.1.0.0/16, 10.2.0.0, false",
    "10.1.2.3, 10.1.2.3, true",
    "10.1.2.3, 10.1.2.2, false",
    "0.0.0.0/0, 203.0.113.9, true",
    "0.0.0.0/0, ::1, false",
    "192.0.2.128/25, 192.0.2.127, false",
    "192.0.2.128/25, 192.0.2.200, true",
    "2001:db8::/33, 2001:db8:7fff::1, true",
    "2001:db8::/33, 2001:db8:8000::1, false",
    "2001:db8::/32, ffff:ffff::1, false",
    "fd00::/8, fd12::1, true",
    "fd00::/8, ff12::1, false",
    "8000::/1, 7fff::1, false",
    "::/0, fd12::1, true",
    "::/0, 10.1.2.3, false",
    "::1, ::1, true",
    "::1, ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff, false",
    "10.0.0.0/8, 255.255.255.255, false",
    "10.1.0.0/16, ::ffff:10.1.2.3, true",
  })
  void aNetworkContainsTheAddressesWithItsPrefix(String text, String address, boolean contained) {
    assertEquals(contained, network(text).contains(InetAddress.ofLiteral(address)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "/",
        "10.1.2.3/16",
        "10.0.0.0/33",
        "10.0.0.0/-1",
        "10.0.0.0/08",
        "10.0.0.0/",
        "localhost",
        "example.org/8",
        "fe80::1%eth0",
        "2001:db8::/129",
        "10.0.0.0/8/8",
        " 10.0.0.1"
      })
  void malformedNetworksAreRejected(String text) {
    assertEquals(Optional.empty(), Network.parse(text));
  }

  @Test
  void formattingAndParsingRoundTrip() {
    for (String text : new String[] {"10.1.0.0/16", "10.1.2.3", "0.0.0.0/0"}) {
      assertEquals(text, network(text).toString());
    }
    assertTrue(network(network("2001:db8::/32").toString()).equals(network("2001:db8::/32")));
  }
}
