package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.client.Transaction.State;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

final class TransactionBlockTest {
  private final TidemarkClient client = new FakeTidemark().client();

  private State stateAfter(TransactionBody<Exception> body) {
    String id = UUID.randomUUID().toString();
    TransactionRequest order = TransactionRequest.named(id);
    assertThrows(Exception.class, () -> client.inTransaction(order, body));
    Thread.interrupted();
    return client.transaction(id).orElseThrow().state();
  }

  private static TransactionBody<Exception> throwing(Exception failure) {
    return opened -> {
      throw failure;
    };
  }

  @Test
  void theApplicationsOwnFailureVoids() {
    assertEquals(State.VOIDED, stateAfter(throwing(new IOException())));
    assertEquals(State.VOIDED, stateAfter(throwing(new SocketTimeoutException())));
  }

  @Test
  void interruptionsAndErrorsOfTheClientLeaveItOpen() {
    for (Exception failure :
        List.of(
            new InterruptedException(),
            new InterruptedIOException(),
            new ClosedByInterruptException(),
            new CancellationException(),
            TidemarkException.unavailable("no_quorum", ""))) {
      assertEquals(State.OPEN, stateAfter(throwing(failure)));
      assertEquals(State.OPEN, stateAfter(throwing(new IllegalStateException(failure))));
    }
  }

  @Test
  void anInterruptedThreadNeitherCommitsNorVoids() {
    assertEquals(State.OPEN, stateAfter(opened -> Thread.currentThread().interrupt()));
    assertEquals(
        State.OPEN,
        stateAfter(opened -> {
          Thread.currentThread().interrupt();
          throw new IOException();
        }));
  }

  @Test
  void aSecondDeliveryDoesNotVoidTheFirst() {
    TransactionRequest order = TransactionRequest.named("a").numbers("invoices", 1);
    TransactionBody<Exception> duplicate = throwing(new IOException());

    Transaction paid =
        client.inTransaction(
            order,
            opened ->
                assertThrows(IOException.class, () -> client.inTransaction(order, duplicate)));

    assertEquals(List.of("1"), paid.ids("invoices"));
  }
}
