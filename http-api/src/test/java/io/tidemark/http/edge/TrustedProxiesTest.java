package io.tidemark.http.edge;

import static io.tidemark.node.service.request.Credential.UNKNOWN_ADDRESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpHeaders;
import io.tidemark.node.config.Network;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TrustedProxiesTest {
  private static final String PROXY = "10.0.0.1";
  private static final List<Network> NETWORKS =
      Stream.of("10.0.0.0/24", "fd00::/64", "127.0.0.1")
          .map(text -> Network.parse(text).orElseThrow())
          .toList();
  private static final TrustedProxies PROXIES = new TrustedProxies(NETWORKS);
  private static final String[] FRAGMENTS =
      "10.0.0.2|127.0.0.1|192.0.2.7|::ffff:|fd00|::|:|.|,| |\t|[|]|%|/|0|1|256|a|x|é|\""
          .split("\\|", -1);

  private static InetSocketAddress socket(String address) {
    return new InetSocketAddress(InetAddress.ofLiteral(address), 1);
  }

  private static InetAddress client(String peer, String... lines) {
    HttpHeaders headers =
        DefaultHttpHeadersFactory.headersFactory().withValidation(false).newHeaders();
    return PROXIES.client(socket(peer), headers.add("x-forwarded-for", List.of(lines)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10.0.0.1  | 192.0.2.7                          | 192.0.2.7
          10.0.1.1  | 192.0.2.7                          | 10.0.1.1
          10.0.1.1  | nonsense                           | 10.0.1.1
          10.0.0.1  | 192.0.2.1, 192.0.2.7 ,10.0.0.2     | 192.0.2.7
          10.0.0.1  | 192.0.2.1;192.0.2.7;fd00::2        | 192.0.2.7
          fd00::1   | 192.0.2.7:4711                     | 192.0.2.7
          10.0.0.1  | 2001:DB8::7                        | 2001:db8::7
          10.0.0.1  | [2001:db8::7]                      | 2001:db8::7
          10.0.0.1  | [2001:db8::7]:4711                 | 2001:db8::7
          10.0.0.1  | ::ffff:192.0.2.7, [::ffff:a00:2]:1 | 192.0.2.7
          127.0.0.1 | 192.0.2.7                          | 192.0.2.7
          127.0.0.1 | 127.0.0.1                          | 127.0.0.1
          """)
  void theClientIsTheRightmostUntrustedHop(String peer, String lines, String expected) {
    assertEquals(InetAddress.ofLiteral(expected), client(peer, lines.split(";", -1)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "unknown",
        "localhost",
        "cafe",
        "7",
        "192.7",
        "192.0.2.07",
        "192.0.2.256",
        "192.0.2.7:",
        "192.0.2.7/32",
        "[192.0.2.7]",
        "fe80::1%1",
        "[2001:db8::7",
        ":::",
        "::"
      })
  void anInvalidHopIsNotSkipped(String hop) {
    assertEquals(UNKNOWN_ADDRESS, client("127.0.0.1", "192.0.2.1," + hop));
    assertEquals(UNKNOWN_ADDRESS, client(PROXY, "192.0.2.1", hop, "10.0.0.2"));
  }

  @Test
  void aProxyOnAnotherMachineIsNeverTheClient() {
    assertEquals(UNKNOWN_ADDRESS, client(PROXY));
    assertEquals(UNKNOWN_ADDRESS, client(PROXY, "10.0.0.2"));
    assertEquals(UNKNOWN_ADDRESS, PROXIES.client(socket(PROXY)));
    assertEquals(InetAddress.ofLiteral(PROXY), TrustedProxies.NONE.client(socket(PROXY)));
  }

  @Test
  void onlyThisMachineHasLoopbackAddresses() {
    assertEquals(InetAddress.ofLiteral("127.0.0.1"), client("127.0.0.1"));
    assertEquals(UNKNOWN_ADDRESS, client(PROXY, "::1"));
    assertEquals(UNKNOWN_ADDRESS, client(PROXY, "192.0.2.7, 127.0.0.1"));
    assertEquals(UNKNOWN_ADDRESS, client("127.0.0.1", "127.0.0.2, 10.0.0.2"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          127.0.0.6 |                      | 0.0.0.0
          127.0.0.6 | 127.0.0.1            | 0.0.0.0
          127.0.0.6 | ::1                  | 0.0.0.0
          127.0.0.1 | 127.0.0.1, 127.0.0.6 | 0.0.0.0
          127.0.0.1 | ::1                  | ::1
          127.0.0.6 | 192.0.2.7            | 192.0.2.7
          127.0.0.6 | 192.0.2.7, 127.0.0.1 | 192.0.2.7
          """)
  void noClientBehindASidecarIsLocal(String peer, String line, String expected) {
    TrustedProxies loopback =
        new TrustedProxies(List.of(Network.parse("127.0.0.0/8").orElseThrow()));
    HttpHeaders headers = DefaultHttpHeadersFactory.headersFactory().newHeaders();
    if (line != null) {
      headers.add("x-forwarded-for", line);
    }
    assertEquals(InetAddress.ofLiteral(expected), loopback.client(socket(peer), headers));
  }

  @Test
  void randomTextGainsNothing() throws Exception {
    Random random = new Random(7239);
    for (int i = 0; i < 20_000; i++) {
      String text = randomText(random);
      InetAddress named = client(PROXY, text);
      assertFalse(named.isLoopbackAddress(), text);
      assertFalse(NETWORKS.stream().anyMatch(network -> network.contains(named)), text);

      byte[] bytes = new byte[random.nextBoolean() ? 4 : 16];
      random.nextBytes(bytes);
      bytes[0] = 32; // Neither trusted nor loopback.
      InetAddress real = InetAddress.getByAddress(bytes);
      assertEquals(real, client(PROXY, text + ", " + real.getHostAddress()), text);
      assertEquals(real, client(PROXY, text, real.getHostAddress(), "10.0.0.2"), text);
      assertEquals(real, client(real.getHostAddress(), text), text);
    }
  }

  private static String randomText(Random random) {
    StringBuilder text = new StringBuilder();
    random.ints(random.nextInt(10), 0, FRAGMENTS.length).forEach(i -> text.append(FRAGMENTS[i]));
    return text.toString();
  }
}
