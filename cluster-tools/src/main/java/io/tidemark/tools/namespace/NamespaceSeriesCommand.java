package io.tidemark.tools.namespace;

import picocli.CommandLine.Command;

/** {@code tidemark series list}, among the namespace commands. */
@Command(
    name = "series",
    footer = {"", "Example:", "  tidemark namespace series invoices"})
final class NamespaceSeriesCommand extends SeriesListCommand {}
