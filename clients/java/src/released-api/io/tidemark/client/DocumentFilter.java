package io.tidemark.client;

import java.time.LocalDate;

public final class DocumentFilter {
  private DocumentFilter() {}

  public static native DocumentFilter all();

  public native DocumentFilter period(String a);

  public native DocumentFilter series(String a);

  public native DocumentFilter state(Document.State a);

  public native DocumentFilter from(LocalDate a);

  public native DocumentFilter to(LocalDate a);

  public native DocumentFilter pageSize(int a);

  public native String toString();

  public native DocumentFilter newestFirst();
}
