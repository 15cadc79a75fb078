package io.tidemark.client;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

public final class Documents {
  private Documents() {}

  public native Optional<Document> find(String a);

  public native Document cancel(String a, String b);

  public native DocumentPage page(DocumentFilter a, String b);

  public native Iterable<Document> list(DocumentFilter a);

  public native long export(DocumentFilter a, CsvFormat b, OutputStream c) throws IOException;

  public native ImportResult importAll(List<ImportedDocument> a);

  public native ImportResult checkImport(List<ImportedDocument> a);

  public native void continueAfter(String a);

  public native void resume(List<String> a);

  public native Document cancelById(String a, String b);

  public native void resumeWithNothingElseIssued(List<String> a);
}
