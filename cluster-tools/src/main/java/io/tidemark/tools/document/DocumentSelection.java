package io.tidemark.tools.document;

import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.namespace.NamespacePath;
import io.tidemark.tools.output.Pages;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The namespace and the filters of a list of documents. The server validates them. */
final class DocumentSelection {

  @Parameters(index = "0", paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Option(
      names = "--period",
      paramLabel = "LABEL",
      description = "Only documents of this period, such as 2026-12 (default: all periods).")
  private @Nullable String period;

  @Option(names = "--series", paramLabel = "SERIES", description = "Only documents of this series.")
  private @Nullable String series;

  @MayBeEmpty
  @Option(
      names = "--state",
      paramLabel = "STATE",
      description = "Only documents in this state: issued or cancelled.")
  private @Nullable String state;

  @MayBeEmpty
  @Option(
      names = "--from",
      paramLabel = "DATE",
      description = "The first document date, such as 2026-12-01.")
  private @Nullable String from;

  @MayBeEmpty
  @Option(names = "--to", paramLabel = "DATE", description = "The last document date, inclusive.")
  private @Nullable String to;

  @MayBeEmpty
  @Option(
      names = "--order",
      paramLabel = "ORDER",
      description = "Which come first: oldest (the default) or newest.")
  private @Nullable String order;

  /** Returns the path and query of the list. */
  String path() {
    String path = NamespacePath.of(name) + "/documents";
    path = Pages.withParameter(path, "period", period);
    path = Pages.withParameter(path, "series", series);
    path = Pages.withParameter(path, "state", state);
    path = Pages.withParameter(path, "from", from);
    path = Pages.withParameter(path, "to", to);
    return Pages.withParameter(path, "order", order);
  }
}
