package io.tidemark.client;

import java.time.LocalDate;

public final class ImportedDocument {
  private ImportedDocument() {}

  public static native ImportedDocument of(String a);

  public native ImportedDocument ref(String a);

  public native ImportedDocument date(LocalDate a);

  public native ImportedDocument cancelled();

  public native ImportedDocument transaction(String a);

  public native String toString();

  public native ImportedDocument cancelled(String a);

  public native ImportedDocument corrects(String a);

  public native ImportedDocument corrects(String a, String b);
}
