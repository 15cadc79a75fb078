package io.tidemark.node.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.access.Permission;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StartupAuthorizerTest {

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, true",
    "::1, true",
    "::ffff:127.0.0.1, true",
    "127.0.0.6, false",
    "::6, false",
    "0.0.0.0, false",
    "192.0.2.7, false"
  })
  void onlyLocalCallersMayOperateAStartingNode(String address, boolean allowed) {
    StartupAuthorizer starting = new StartupAuthorizer(() -> null);
    Caller caller =
        starting.authenticateCached(new Credential(null, InetAddress.ofLiteral(address)));
    assertEquals(allowed, starting.refusal(caller, Permission.OPERATE, null) == null);
  }
}
