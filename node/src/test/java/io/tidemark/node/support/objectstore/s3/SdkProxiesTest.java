package io.tidemark.node.support.objectstore.s3;

import static io.tidemark.node.support.objectstore.s3.StoreProcess.LISTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.cluster.tls.TestingAuthority;
import io.tidemark.node.support.outbound.TunnelProxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SdkProxiesTest {

  @Test
  void theStoreAndItsTokenServiceFollowTheVariables(@TempDir Path home) throws Exception {
    TestingAuthority authority = new TestingAuthority(home);
    try (FakeAws aws = new FakeAws(authority.https("aws.test"));
        TunnelProxy proxy = new TunnelProxy(aws.port());
        StoreProcess process =
            new StoreProcess(
                home,
                authority.file(),
                Map.of(
                    "HTTPS_PROXY", proxy.url(),
                    "NO_PROXY", ".direct.test",
                    "AWS_ENDPOINT_URL_STS", "https://aws.test:1",
                    "AWS_ROLE_ARN", "r",
                    "AWS_WEB_IDENTITY_TOKEN_FILE",
                        Files.writeString(home.resolve("token"), "jwt").toString()))) {
      assertEquals(LISTED, process.list("https://aws.test:2"));

      String blocked = process.list("https://blocked.test");
      assertTrue(blocked.contains("of HTTPS_PROXY"), blocked);

      String unresolved = process.list("https://store.direct.test");
      assertTrue(unresolved.contains("UnknownHost"), unresolved);
      assertFalse(unresolved.contains("proxy"), unresolved);
      assertEquals(Set.of("aws.test:1", "aws.test:2"), Set.copyOf(proxy.tunnels));
    }
  }
}
