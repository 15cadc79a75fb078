package io.tidemark.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NetworkTextTest {

  @ParameterizedTest
  @CsvSource({
    "10.0.0.0/8, 10.1.0.0/16, true",
    "10.0.0.0/8, 10.255.2.3, true",
    "10.1.0.0/16, 10.0.0.0/8, false",
    "10.0.0.0/16, 10.0.0.0/15, false",
    "10.0.0.0/9, 10.128.0.0/16, false",
    "10.1.2.3, 10.1.2.3, true",
    "10.1.2.3, 10.1.2.30, false",
    "0.0.0.0/0, 192.168.0.1, true",
    "0.0.0.0/0, 0:0:0:0:0:0:0:1, false",
    "0:0:0:0:0:0:0:0/0, 10.1.2.3, false",
    "2001:db8:0:0:0:0:0:0/32, 2001:db8:ffff:0:0:0:0:0/48, true",
    "2001:db8:0:0:0:0:0:0/32, 2001:db9:0:0:0:0:0:1, false",
    "0.0.0.0/0, nonsense, false",
    "999.0.0.0/999, 10.1.2.3, false"
  })
  void aNetworkContainsThoseThatBeginWithItsBits(String outer, String inner, boolean contains) {
    assertEquals(contains, NetworkText.contains(outer, inner));
  }
}
