package io.tidemark.http.json;

/** The spellings of a boolean in a query. Generated PHP clients send 1 and 0. */
public final class BooleanText {

  private BooleanText() {}

  public static boolean isTrue(String text) {
    return text.equals("true") || text.equals("1");
  }

  public static boolean isValid(String text) {
    return isTrue(text) || text.equals("false") || text.equals("0");
  }
}
