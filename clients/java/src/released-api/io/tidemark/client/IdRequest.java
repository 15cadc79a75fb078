package io.tidemark.client;

import java.time.LocalDate;

public final class IdRequest {
  private IdRequest() {}

  public static native IdRequest of(String a);

  public static native IdRequest ofFormat(String a);

  public native IdRequest count(int a);

  public native IdRequest date(LocalDate a);

  public native IdRequest series(String a);

  public native IdRequest ref(String a);

  public native IdRequest once();

  public native IdRequest once(String a);

  public native String toString();

  public native IdRequest corrects(String a);

  public native IdRequest corrects(String a, String b);
}
