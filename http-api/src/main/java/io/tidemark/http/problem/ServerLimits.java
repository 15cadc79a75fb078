package io.tidemark.http.problem;

/** Limits on requests and connections. */
public final class ServerLimits {

  /** The maximum size of a body. */
  public static final int BODY_BYTES_MAX = 1 << 20;

  /** The maximum size of a body that is a file to import or reconcile. */
  public static final int UPLOAD_BYTES_MAX = 10 << 20;

  /** The maximum size of a request line. */
  public static final int REQUEST_LINE_BYTES_MAX = 8_192;

  /** The maximum total size of the headers. */
  public static final int HEADERS_BYTES_MAX = 16_384;

  /**
   * The maximum number of concurrent streams per HTTP/2 connection. This is the lowest value that
   * RFC 9113 section 6.5.2 recommends, because each stream may buffer a 400 KB response that the
   * client does not read.
   */
  public static final int STREAMS_MAX = 100;

  /** How long a connection may be idle. */
  public static final long IDLE_MILLIS_MAX = 120_000;

  private ServerLimits() {}
}
