package io.tidemark.client;

import java.time.Duration;

public final class TransactionRequest {
  private TransactionRequest() {}

  public static native TransactionRequest named(String a);

  public static native TransactionRequest unnamed();

  public native TransactionRequest numbers(String a, int b);

  public native TransactionRequest numbersAtOnce(String a, int b);

  public native TransactionRequest ref(String a);

  public native TransactionRequest timeToLive(Duration a);
}
