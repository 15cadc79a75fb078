package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.IOUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class SerialFilterTest {

  private static final AtomicBoolean READ = new AtomicBoolean();

  private record Foreign() implements Serializable {
    Foreign {
      READ.set(true);
    }
  }

  private static final byte[] FOREIGN = IOUtils.object2Bytes(new Foreign());

  @BeforeAll
  static void createTheTransport() {
    new GuardedGrpc().newFactory(new Parameters());
  }

  @Test
  void anExceptionOfAPeerArrivesWhole() {
    IOException sent = new ServerNotReadyException("starting");
    sent.initCause(new IllegalStateException("cause"));
    sent.addSuppressed(new IOException("suppressed"));

    IOException received = GrpcUtil.unwrapException(GrpcUtil.wrapException(sent));

    assertInstanceOf(ServerNotReadyException.class, received);
    assertEquals("cause", received.getCause().getMessage());
    assertEquals("suppressed", received.getSuppressed()[0].getMessage());
  }

  @Test
  void anotherObjectIsCreatedOnlyOutsideRatis() throws Exception {
    assertFalse(isReadFromAResponse());

    try (var in = new ObjectInputStream(new ByteArrayInputStream(FOREIGN))) {
      assertInstanceOf(Foreign.class, in.readObject());
    }
    assertTrue(READ.get());
  }

  @Test
  void itHoldsBesideAnOperatorsFilter() throws Exception {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djdk.serialFilter=*",
                "-cp",
                System.getProperty("java.class.path"),
                SerialFilterTest.class.getName())
            .redirectErrorStream(true)
            .start();
    try (var output = jvm.inputReader()) {
      String text = output.readAllAsString();
      assertTrue(text.contains("read: false"), text);
    } finally {
      jvm.destroy();
    }
  }

  static void main() {
    createTheTransport();
    IO.println("read: " + isReadFromAResponse());
  }

  private static boolean isReadFromAResponse() {
    READ.set(false);
    StatusRuntimeException response = GrpcUtil.wrapException(new IOException("failed"));
    response.getTrailers().put(GrpcUtil.EXCEPTION_OBJECT_KEY, FOREIGN);
    assertEquals("failed", GrpcUtil.unwrapException(response).getMessage());
    return READ.get();
  }
}
