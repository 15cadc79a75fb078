package io.tidemark.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

final class ServingTest {

  @Test
  void anExceptionWhileOpeningHaltsTheNode() {
    RuntimeException bug = new ArithmeticException();
    MeterRegistry registry = new SimpleMeterRegistry();
    registry
        .config()
        .onMeterAdded(meter -> {
          if (meter.getId().getName().equals("tidemark.time.held")) {
            throw bug;
          }
        });

    Exception halt = assertThrows(IllegalStateException.class, () -> new InMemoryNode(registry));

    assertEquals("halted: the node could not start serving", halt.getMessage());
    assertSame(bug, halt.getCause().getCause());
  }
}
