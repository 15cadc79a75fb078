package io.tidemark.node.cluster.exchange;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import org.apache.ratis.thirdparty.io.grpc.Decompressor;

/**
 * Reads what {@link UncompressedGzipStream} writes. No release compresses its messages, and a few
 * kilobytes that are compressed could fill megabytes of heap.
 */
final class NonExpandingGzip implements Decompressor {

  @Override
  public String getMessageEncoding() {
    return MessageChecksums.ENCODING;
  }

  @Override
  public InputStream decompress(InputStream message) throws IOException {
    int sentBytes = message.available(); // gRPC has received the whole message.
    return new GZIPInputStream(message) {
      private long readBytes;

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = super.read(bytes, offset, length);
        readBytes += Math.max(count, 0);
        if (readBytes > sentBytes) {
          throw new IOException("the message is compressed");
        }
        return count;
      }
    };
  }
}
