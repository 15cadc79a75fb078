package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

final class AppendStreamsTest {

  private static final int NEVER = 10_000;

  private long seconds;
  private final AppendStreams streams = new AppendStreams(() -> TimeUnit.SECONDS.toNanos(seconds));
  private final List<Status> reported = new ArrayList<>();
  private final FakeCall entries = new FakeCall();
  private final FakeCall heartbeats = new FakeCall();

  @Test
  void aFailedStreamEndsItsSiblingAndIsReportedOnce() {
    entries.send(1);
    heartbeats.close(Status.UNAVAILABLE);
    assertTrue(entries.context.isCancelled());
    FakeCall next = new FakeCall();
    entries.close(Status.CANCELLED);
    assertEquals(List.of(Status.UNAVAILABLE), reported);
    assertFalse(next.context.isCancelled());
    assertTrue(streams.pollResponsesLost());
    assertFalse(streams.pollResponsesLost());
  }

  /** Ratis also abandons both streams when a snapshot transfer fails. */
  @Test
  void aNewPairEndsTheOneBefore() {
    assertFalse(new FakeCall().context.isCancelled());
    assertTrue(entries.context.isCancelled() && heartbeats.context.isCancelled());
    entries.close(Status.CANCELLED);
    assertEquals(List.of(), reported);
    assertFalse(streams.pollResponsesLost());
  }

  @Test
  void anOrderlyEndLetsTheLastEntriesArrive() {
    heartbeats.close(Status.OK);
    assertFalse(entries.context.isCancelled());
  }

  @Test
  void theTimeoutDoublesUntilEntriesAreAnswered() {
    assertEquals(NEVER, secondsUntilStalled());
    entries.send(1);
    for (int expected : List.of(10, 20, 40, 80, 160, 160)) {
      assertEquals(expected, secondsUntilStalled());
    }
    entries.respond();
    assertEquals(NEVER, secondsUntilStalled());
    entries.send(1);
    assertEquals(10, secondsUntilStalled());
  }

  @Test
  void eachRequestOnASlowLinkGetsTimeForItsSize() {
    entries.send(1);
    entries.send(1_000_000);
    seconds += 9;
    entries.respond();
    assertEquals(30, secondsUntilStalled());
  }

  private int secondsUntilStalled() {
    int waited = 0;
    for (; waited < NEVER && !streams.pollStalled(); waited++) {
      heartbeats.send(0);
      heartbeats.respond();
      seconds++;
    }
    return waited;
  }

  /** The transport's end of a stream, which is opened on construction. */
  private final class FakeCall extends ClientCall<AppendEntriesRequestProto, String> {

    private final ClientCall<AppendEntriesRequestProto, String> watched;
    private Context context;
    private Listener<String> listener;

    FakeCall() {
      watched =
          streams.open(() -> {
            context = Context.current();
            return this;
          });
      watched.start(
          new Listener<>() {
            @Override
            public void onClose(Status status, Metadata trailers) {
              reported.add(status);
            }
          },
          new Metadata());
    }

    void send(int bytes) {
      var content =
          StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(new byte[bytes]));
      watched.sendMessage(
          AppendEntriesRequestProto.newBuilder()
              .addEntries(LogEntryProto.newBuilder().setStateMachineLogEntry(content))
              .build());
    }

    void respond() {
      listener.onMessage("response");
    }

    void close(Status status) {
      listener.onClose(status, new Metadata());
    }

    @Override
    public void start(Listener<String> given, Metadata headers) {
      listener = given;
    }

    @Override
    public void request(int messages) {}

    @Override
    public void cancel(String message, Throwable cause) {}

    @Override
    public void halfClose() {}

    @Override
    public void sendMessage(AppendEntriesRequestProto message) {}
  }
}
