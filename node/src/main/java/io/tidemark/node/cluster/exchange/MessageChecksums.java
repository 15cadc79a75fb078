package io.tidemark.node.cluster.exchange;

import java.io.IOException;
import java.io.OutputStream;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Compressor;
import org.apache.ratis.thirdparty.io.grpc.CompressorRegistry;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Adds a CRC-32 to every message between nodes, unless TLS protects it. TCP's 16-bit checksum
 * misses some errors, and a changed number in a log entry or a granted range would cause duplicate
 * IDs.
 *
 * <p>Messages are sent in the gzip format, which has that checksum, and which earlier versions also
 * accept. It is verified when a marshaller reads to the end of the message. A mismatch fails the
 * call.
 */
final class MessageChecksums implements ServerInterceptor {

  static final String ENCODING = "gzip";

  static {
    // This registry belongs to Ratis' private copy of gRPC.
    CompressorRegistry.getDefaultInstance()
        .register(
            new Compressor() {
              @Override
              public String getMessageEncoding() {
                return ENCODING;
              }

              @Override
              public OutputStream compress(OutputStream message) throws IOException {
                return new UncompressedGzipStream(message);
              }
            });
  }

  static boolean areNeededOn(Attributes connection) {
    return connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION) == null;
  }

  /** Returns options that add checksums to a call's requests. */
  static CallOptions addTo(CallOptions options) {
    return options.withCompression(ENCODING);
  }

  /** Adds checksums to a call's responses. */
  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (areNeededOn(call.getAttributes())) {
      call.setCompression(ENCODING);
    }
    return next.startCall(call, headers);
  }
}
