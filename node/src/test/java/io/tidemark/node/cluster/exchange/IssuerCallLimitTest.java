package io.tidemark.node.cluster.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerMethodDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.Test;

final class IssuerCallLimitTest {
  private static final int CALLS_MAX = 10;
  private static final int HEAP_BYTES = CALLS_MAX * IssuerCallLimit.CALL_BYTES;

  /** One request of this size fits, but two don't. */
  private static final int LARGE_BYTES = HEAP_BYTES / 2 / IssuerCallLimit.DECODED_BYTES_MAX;

  private final CompletableFuture<IssuerWatch.Response> response = new CompletableFuture<>();
  private final ServerMethodDefinition<InputStream, IssuerWatch.Response> method =
      new IssuerCallLimit(HEAP_BYTES).define(PeerRpc.ISSUER_WATCH, new WaitingExchange());

  @Test
  void callsWithoutARequestCountUntilTheyAreCancelled() {
    Call first = new Call();
    assertEquals(CALLS_MAX - 1, callsThatFit());

    first.listener.onCancel();

    assertEquals(1, callsThatFit());
  }

  @Test
  void aRequestCountsUntilItIsHandledEvenIfItsCallerHasLeft() {
    new Call().send(LARGE_BYTES).listener.onCancel();
    assertEquals(Status.Code.RESOURCE_EXHAUSTED, new Call().send(LARGE_BYTES).status);

    response.complete(new IssuerWatch.Response(true, 0, null, true, null));

    Call answered = new Call().send(LARGE_BYTES);
    answered.listener.onComplete();
    assertEquals(Status.Code.OK, answered.status);
    assertTrue(answered.received.changed());
    assertEquals(CALLS_MAX, callsThatFit());
  }

  @Test
  void aRequestThatDoesNotFitIsNotReadToItsEnd() {
    Call call = new Call();
    ByteArrayInputStream request = new ByteArrayInputStream(new byte[1 << 20]);

    call.listener.onMessage(request);

    assertEquals(Status.Code.RESOURCE_EXHAUSTED, call.status);
    assertTrue(request.available() > (1 << 20) - HEAP_BYTES);
    assertEquals(CALLS_MAX, callsThatFit());
  }

  @Test
  void failedCallsStopCounting() {
    response.completeExceptionally(new IllegalStateException("on purpose"));
    assertEquals(Status.Code.INTERNAL, new Call().send(1).status);

    Call empty = new Call();
    empty.listener.onHalfClose();
    assertEquals(Status.Code.INTERNAL, empty.status);

    Call malformed = new Call();
    InputStream garbage = new ByteArrayInputStream(new byte[] {-1});
    assertThrows(StatusRuntimeException.class, () -> malformed.listener.onMessage(garbage));
    malformed.listener.onCancel();

    assertEquals(CALLS_MAX, callsThatFit());
  }

  private int callsThatFit() {
    int count = 0;
    while (new Call().status == null) {
      assertFalse(++count > CALLS_MAX);
    }
    return count;
  }

  private final class WaitingExchange extends ExchangeTest.EchoExchange implements IssuerExchange {
    @Override
    public IssuerExchange issuers() {
      return this;
    }

    @Override
    public CompletableFuture<Propose.Response> propose(IssuerPropose.Request request) {
      return STARTING.propose(request);
    }

    @Override
    public CompletableFuture<IssuerPoll.Response> poll(IssuerPoll.Request request) {
      return STARTING.poll(request);
    }

    @Override
    public CompletableFuture<IssuerWatch.Response> watch(IssuerWatch.Request request) {
      return response;
    }
  }

  private final class Call extends ServerCall<InputStream, IssuerWatch.Response> {
    final ServerCall.Listener<InputStream> listener;
    Status.Code status;
    IssuerWatch.Response received;

    Call() {
      listener = method.getServerCallHandler().startCall(this, new Metadata());
    }

    Call send(int bytes) {
      IssuerWatch.Request request =
          new IssuerWatch.Request(1, "x".repeat(bytes), 0, 0, List.of(), null);
      listener.onMessage(PeerRpc.ISSUER_WATCH.descriptor().streamRequest(request));
      listener.onHalfClose();
      return this;
    }

    @Override
    public void request(int messages) {}

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public void sendMessage(IssuerWatch.Response message) {
      received = message;
    }

    @Override
    public void close(Status closed, Metadata trailers) {
      status = closed.getCode();
    }

    @Override
    public boolean isCancelled() {
      return false;
    }

    @Override
    public MethodDescriptor<InputStream, IssuerWatch.Response> getMethodDescriptor() {
      return method.getMethodDescriptor();
    }
  }
}
