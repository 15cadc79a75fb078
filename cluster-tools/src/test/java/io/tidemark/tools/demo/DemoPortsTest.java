package io.tidemark.tools.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DemoPortsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | 0     | 0    | 0    | false |
          1 | 65535 | 0    |      | false |
          3 | 8080  | 7400 | 6379 | true  |
          1 | -1    | 0    |      | false | --http-port -1: give 1 to 65535, or 0 for a free port
          1 | 80    | 0    | 80   | false | --http-port 80 and --redis-port 80: give each its own port
          3 | 0     | 7400 |      | false | --http-port 0: only --nodes 1 chooses free ports
          3 | 80    | 82   |      | false | --http-port 80 and --raft-port 82: the ranges of 3 ports overlap
          3 | 65533 | 7400 |      | true  | --http-port 65533: the range of 4 ports must lie within 1 to 65535
          3 | 8080  | 7400 | 8083 | true  | --redis-port 8083: the sample shop needs port 8083
          """)
  void portsThatCanNeverWorkAreNamed(
      int nodes, int http, int raft, Integer redis, boolean webhooks, String mistake) {
    assertEquals(
        Optional.ofNullable(mistake), new DemoPorts(nodes, http, raft, redis).mistake(webhooks));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aReservedPortStaysBoundWhileServersComeAndGo() throws IOException {
    try (ReservedPorts reserved = new ReservedPorts();
        ServerSocket exclusive = new ServerSocket()) {
      int port = reserved.resolve(0);

      assertEquals(Optional.empty(), DemoPorts.fault(port));
      exclusive.setReuseAddress(false);
      assertThrows(
          BindException.class,
          () -> exclusive.bind(new InetSocketAddress(InetAddress.ofLiteral(DemoNode.HOST), port)));
    }
  }
}
