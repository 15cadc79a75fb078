package io.tidemark.client;

import java.time.Duration;
import java.time.LocalDate;

public final class TransactionRequest {
  private TransactionRequest() {}

  public static native TransactionRequest named(String a);

  public static native TransactionRequest unnamed();

  public native TransactionRequest numbers(String a, int b);

  public native TransactionRequest numbersAtOnce(String a, int b);

  public native TransactionRequest item(TransactionRequest.Item a);

  public native TransactionRequest ref(String a);

  public native TransactionRequest timeToLive(Duration a);

  public static final class Item {
    private Item() {}

    public static native TransactionRequest.Item of(String a);

    public native TransactionRequest.Item count(int a);

    public native TransactionRequest.Item atOnce();

    public native TransactionRequest.Item date(LocalDate a);

    public native TransactionRequest.Item series(String a);

    public native TransactionRequest.Item corrects(String a);

    public native TransactionRequest.Item corrects(String a, String b);
  }
}
