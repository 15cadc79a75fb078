package io.tidemark.node.cluster.exchange;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerMethodDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Limits the heap that the calls of all issuers occupy together, because an issuer must not be able
 * to end a member. Thread-safe.
 *
 * <ol>
 *   <li>A request counts while it is read, before it is decoded.
 *   <li>It counts until its handler has finished, even if the caller has left.
 *   <li>A call that doesn't fit fails with RESOURCE_EXHAUSTED, and isn't handled.
 * </ol>
 */
final class IssuerCallLimit {

  /** What gRPC and the handler keep for a call, whatever its request. */
  static final int CALL_BYTES = 8 << 10;

  /** The most heap that one byte of a request takes, in a list of tiny elements. */
  static final int DECODED_BYTES_MAX = 32;

  /** A proposal has no such list, only an encoded entry. */
  private static final int DECODED_ENTRY_BYTES_MAX = 8;

  static final Status FULL =
      Status.RESOURCE_EXHAUSTED.withDescription(
          "requests of issuers fill their share of this member's heap; retry later");

  /** Leaves the decoding to the call, which counts the bytes. */
  private static final MethodDescriptor.Marshaller<InputStream> UNDECODED =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(InputStream request) {
          return request;
        }

        @Override
        public InputStream parse(InputStream request) {
          return request;
        }
      };

  private final Semaphore freeBytes;

  IssuerCallLimit(long heapBytesMax) {
    freeBytes = new Semaphore(Math.clamp(heapBytesMax, 0, Integer.MAX_VALUE));
  }

  /** Defines a unary method whose calls count towards this limit. */
  <Q, A> ServerMethodDefinition<InputStream, A> define(PeerRpc<Q, A> rpc, PeerExchange exchange) {
    MethodDescriptor<Q, A> method = rpc.descriptor();
    return ServerMethodDefinition.create(
        method.toBuilder(UNDECODED, method.getResponseMarshaller()).build(),
        (call, _) -> new Call<>(call, rpc, exchange).start());
  }

  /** Counts bytes until they are {@linkplain #release released}, unless they don't fit. */
  boolean tryAcquire(int bytes) {
    return freeBytes.tryAcquire(bytes);
  }

  void release(int bytes) {
    freeBytes.release(bytes);
  }

  private static final class FullException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** gRPC calls these methods one at a time. */
  private final class Call<Q, A> extends ServerCall.Listener<InputStream> {
    private final ServerCall<InputStream, A> call;
    private final PeerRpc<Q, A> rpc;
    private final PeerExchange exchange;
    private @Nullable Q request;
    private int heldBytes;
    private boolean refused;

    Call(ServerCall<InputStream, A> call, PeerRpc<Q, A> rpc, PeerExchange exchange) {
      this.call = call;
      this.rpc = rpc;
      this.exchange = exchange;
    }

    Call<Q, A> start() {
      if (tryHold(CALL_BYTES)) {
        // gRPC reports the end of the request only once it has delivered all messages.
        call.request(2);
      } else {
        refuse(FULL);
      }
      return this;
    }

    @Override
    public void onMessage(InputStream message) {
      if (refused) {
        return;
      }
      if (request != null) {
        refuse(Status.INTERNAL.withDescription("more than one request"));
        return;
      }
      try {
        request = rpc.descriptor().parseRequest(new Counted(message));
      } catch (FullException _) {
        refuse(FULL);
      }
    }

    @Override
    public void onHalfClose() {
      if (refused) {
        return;
      }
      if (request == null) {
        refuse(Status.INTERNAL.withDescription("no request"));
        return;
      }
      CompletableFuture<A> outcome = rpc.handle(exchange, request);
      int handledBytes = heldBytes;
      heldBytes = 0;
      request = null;
      var _ =
          outcome.whenComplete((response, thrown) -> {
            freeBytes.release(handledBytes);
            if (thrown == null) {
              call.sendHeaders(new Metadata());
              call.sendMessage(response);
            }
            call.close(
                thrown == null ? Status.OK : ExchangeService.failure(thrown), new Metadata());
          });
    }

    @Override
    public void onCancel() {
      release();
    }

    @Override
    public void onComplete() {
      release();
    }

    private boolean tryHold(int bytes) {
      boolean fits = freeBytes.tryAcquire(bytes);
      if (fits) {
        heldBytes += bytes;
      }
      return fits;
    }

    private void refuse(Status status) {
      refused = true;
      release();
      call.close(status, new Metadata());
    }

    private void release() {
      request = null;
      freeBytes.release(heldBytes);
      heldBytes = 0;
    }

    /** The marshaller reads only into arrays. */
    private final class Counted extends FilterInputStream {
      private final int decodedBytesMax =
          rpc.equals(PeerRpc.ISSUER_PROPOSE) ? DECODED_ENTRY_BYTES_MAX : DECODED_BYTES_MAX;

      Counted(InputStream message) {
        super(message);
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = super.read(bytes, offset, length);
        if (count > 0 && !tryHold(count * decodedBytesMax)) {
          throw new FullException();
        }
        return count;
      }
    }
  }
}
