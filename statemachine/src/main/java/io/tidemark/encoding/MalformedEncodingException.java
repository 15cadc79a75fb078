package io.tidemark.encoding;

/** Thrown when bytes are truncated, corrupt or in a different format. */
public final class MalformedEncodingException extends EncodingException {

  private static final long serialVersionUID = 1L;

  MalformedEncodingException(String message) {
    super(message);
  }

  MalformedEncodingException(String message, Throwable cause) {
    super(message, cause);
  }
}
