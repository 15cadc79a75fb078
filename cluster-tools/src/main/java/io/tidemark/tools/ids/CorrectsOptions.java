package io.tidemark.tools.ids;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name the document which a new one corrects. */
public final class CorrectsOptions {

  @Option(
      names = "--corrects",
      paramLabel = "ID",
      description = "The document that this one corrects, such as the invoice of a credit note.")
  private @Nullable String id;

  @Option(
      names = "--corrects-namespace",
      paramLabel = "NAME",
      description = "The namespace of the corrected document (default: the same).")
  private @Nullable String namespace;

  public @Nullable String id() {
    return id;
  }

  public @Nullable String namespace() {
    return namespace;
  }
}
