package io.tidemark.encoding;

/** Thrown when this version can't decode some bytes. No part of them has been used. */
public abstract sealed class EncodingException extends RuntimeException
    permits MalformedEncodingException, UnsupportedVersionException {

  private static final long serialVersionUID = 1L;

  EncodingException(String message) {
    super(message);
  }

  EncodingException(String message, Throwable cause) {
    super(message, cause);
  }
}
