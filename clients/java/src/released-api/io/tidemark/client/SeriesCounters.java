package io.tidemark.client;

import java.util.List;
import java.util.Map;

public final class SeriesCounters {
  private SeriesCounters() {}

  public native String next(String a);

  public native String next(String a, String b);

  public native List<String> nextInEach(List<String> a);

  public native List<String> nextInEach(List<String> a, String b);

  public native Map<String, String> last(List<String> a);

  public native void delete(String a);
}
