package io.tidemark.client;

/** Supplies credentials that change, such as short-lived tokens. */
@FunctionalInterface
public interface CredentialProvider {
  /**
   * Returns a token or an API key. The client asks for each call, so cache the value until shortly
   * before it expires. After a 401 it asks once more, and repeats the request if the value differs.
   *
   * <p>This runs on the client's threads, possibly on several at once, and is interrupted at the
   * call's deadline. It must not use the client that it serves.
   */
  String get() throws Exception;
}
