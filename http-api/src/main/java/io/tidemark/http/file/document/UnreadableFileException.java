package io.tidemark.http.file.document;

/** The file as a whole can't be read. The message names the cause and the remedy. */
public final class UnreadableFileException extends Exception {

  private static final long serialVersionUID = 1;

  UnreadableFileException(String message) {
    super(message);
  }
}
