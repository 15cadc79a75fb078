package io.tidemark.tools.snapshot;

import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.RestoreHistory;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of a restore that treat single namespaces differently. */
final class NamespaceBoundOptions {

  @Option(
      names = "--raise-namespace",
      paramLabel = "PATTERN=N",
      converter = BoundConverter.class,
      description =
          "Raise the matching sequences by N values instead of the general bound. PATTERN is NAME"
              + " or TENANT/NAME; both parts may end in *. Repeatable; the largest matching N"
              + " applies.")
  List<RestoreHistory.Bound> bounds = new ArrayList<>();

  @Option(
      names = "--hold",
      paramLabel = "PATTERN",
      converter = PatternConverter.class,
      description =
          "Don't raise the matching gapless sequences. They issue nothing until you have imported"
              + " their missing documents and run 'tidemark namespace resume'. Repeatable.")
  List<NamespacePattern> holds = new ArrayList<>();

  static final class PatternConverter implements ITypeConverter<NamespacePattern> {
    @Override
    public NamespacePattern convert(String text) {
      return NamespacePattern.parse(text)
          .orElseThrow(
              () ->
                  new TypeConversionException(
                      "'%s' is not a pattern like invoices, invoices-* or acme/*".formatted(text)));
    }
  }

  static final class BoundConverter implements ITypeConverter<RestoreHistory.Bound> {
    @Override
    public RestoreHistory.Bound convert(String text) {
      if (!text.matches("[^=]*=[0-9]{1,18}")) {
        throw new TypeConversionException(
            "'%s' is not a pattern and a number of values, like invoices=500".formatted(text));
      }
      int equals = text.indexOf('=');
      return new RestoreHistory.Bound(
          new PatternConverter().convert(text.substring(0, equals)),
          Long.parseLong(text.substring(equals + 1)));
    }
  }
}
