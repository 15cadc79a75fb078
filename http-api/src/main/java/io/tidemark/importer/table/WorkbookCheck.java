package io.tidemark.importer.table;

import com.fasterxml.aalto.UncheckedStreamException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Reads a whole workbook before fastexcel does, which has no limits of its own. It keeps all shared
 * strings, styles and shared formulas, and fills a list up to any column or string index that a
 * cell names.
 *
 * <p>The check uses the same ZIP and XML parsers, and trusts neither the names of the parts nor
 * their stated sizes. It also collects what must be known before the first row is read.
 */
final class WorkbookCheck {

  private static final int PARTS_MAX = 10_000;
  private static final int SHEETS_MAX = 1_000;
  private static final int SHEET_NAME_CHARS_MAX = 255;
  private static final int DEPTH_MAX = 100;
  private static final int NAMES_CHARS_MAX = 200_000;
  private static final int VALUE_CHARS_MAX = 32_767;

  /** The XML of one row, one shared string, or one token elsewhere. */
  private static final int ITEM_BYTES_MAX = 1 << 20;

  /** Each cell is looked up among all array formulas. */
  private static final int ARRAY_FORMULAS_MAX = 1_000;

  /** Real sheets shrink to about a tenth. Small ones may have any ratio. */
  private static final int RATIO_MAX = 200;

  private static final int SMALL_BYTES = 16 << 20;

  /** The memory for an item that the library keeps, apart from its text. */
  private static final int ITEM_OVERHEAD_BYTES = 48;

  private static final Set<String> KEPT = Set.of("si", "xf", "numFmt", "sheet", "Relationship");
  private static final Pattern CELL_ADDRESS = Pattern.compile("\\$?[A-Za-z]{1,3}\\$?\\d{1,9}");

  private final FileLimits limits;
  private final long unpackedBytesMax;
  private final Set<String> names = new HashSet<>();
  private final Map<String, long[]> mergedRanges = new HashMap<>();
  private long namesChars;
  private long unpackedBytes;
  private long itemStart;
  private long sharedBytes;
  private long strings;
  private long stringIndexMax = -1;
  private int arrayFormulas;
  private int sheets;
  private boolean hasStyles;
  private boolean hasStrike;
  private boolean countsFrom1904;

  private WorkbookCheck(FileLimits limits, long packedBytes) {
    this.limits = limits;
    this.unpackedBytesMax =
        Math.min(limits.unpackedBytesMax(), Math.max(SMALL_BYTES, packedBytes * RATIO_MAX));
  }

  /** Checks a workbook, and throws if it is damaged or too large. */
  static WorkbookCheck of(FileContent content, FileLimits limits) {
    try {
      require(countParts(content) <= PARTS_MAX);
      try (ZipFile zip = WorkbookParts.archive(content)) {
        WorkbookCheck check = new WorkbookCheck(limits, content.size());
        check.readParts(zip);
        return check;
      }
    } catch (UnreadableFileException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      limits.deadline().run(); // Its exception is no sign of damage.

      throw Workbook.damaged();
    }
  }

  /** Counts the signatures of directory entries, because opening the archive loads them all. */
  private static int countParts(FileContent content) throws IOException {
    int parts = 0;
    int lastFour = 0;
    byte[] buffer = new byte[8192];
    try (InputStream in = content.open()) {
      for (int length; (length = in.read(buffer)) >= 0; ) {
        for (int i = 0; i < length; i++) {
          lastFour = (lastFour << 8) | Byte.toUnsignedInt(buffer[i]);
          parts += lastFour == 0x504b0102 ? 1 : 0;
        }
      }
    }
    return parts;
  }

  boolean hasStyles() {
    return hasStyles;
  }

  boolean hasStrike() {
    return hasStrike;
  }

  /** Returns the ranges of a sheet's part, for {@link MergedCells}. */
  long[] mergedRanges(String part) {
    return mergedRanges.getOrDefault(WorkbookParts.key(part), new long[0]);
  }

  boolean countsFrom1904() {
    return countsFrom1904;
  }

  private void readParts(ZipFile zip) throws IOException {
    if (zip.getEntry("content.xml") != null) {
      throw new UnreadableFileException(
          "is an OpenDocument file (.ods); save the sheet as CSV or .xlsx");
    }
    XMLInputFactory parsers = XmlPart.parsers();
    long previousEnd = 0;
    for (ZipArchiveEntry entry : Collections.list(zip.getEntriesInPhysicalOrder())) {
      require(entry.getMethod() == ZipEntry.DEFLATED || entry.getMethod() == ZipEntry.STORED);
      require(entry.getLocalHeaderOffset() >= previousEnd);
      try (Unpacked in = new Unpacked(zip.getInputStream(entry))) {
        itemStart = unpackedBytes;
        try {
          Part part = new Part(parsers.createXMLStreamReader(in));
          part.read();
          mergedRanges.put(
              WorkbookParts.key(entry.getName()), part.merged.build().sorted().toArray());
        } catch (XMLStreamException | UncheckedStreamException e) {
          // A picture, for example. The library would get no further either.
        }
        do {
          itemStart = unpackedBytes;
        } while (in.skip(ITEM_BYTES_MAX) > 0);
        require(in.getChecksum().getValue() == entry.getCrc());
      }
      previousEnd = entry.getDataOffset() + entry.getCompressedSize();
    }
    require(stringIndexMax < strings);
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw Workbook.damaged();
    }
  }

  private void keep(long bytes) {
    sharedBytes += bytes;
    if (sharedBytes > limits.sharedBytesMax()) {
      throw tooLarge((limits.sharedBytesMax() >> 20) + " MiB of shared strings and formatting");
    }
  }

  private static UnreadableFileException tooLarge(String amount) {
    return new UnreadableFileException(
        "is too large: it has more than %s; save the sheet as CSV".formatted(amount));
  }

  /** The parser keeps every name and namespace that it has seen. */
  private void countName(@Nullable String prefix, String name) {
    String qualified = (prefix == null || prefix.isEmpty()) ? name : prefix + ":" + name;
    if (names.add(qualified)) {
      namesChars += qualified.length();
      require(namesChars <= NAMES_CHARS_MAX);
    }
  }

  /** One XML file of the workbook. */
  private final class Part {
    private final XMLStreamReader xml;
    private final LongStream.Builder merged = LongStream.builder();
    private int depth;

    /** The depth of the open row or shared string; 0 outside. */
    private int itemDepth;

    private boolean inSharedString;
    private boolean inCell;
    private boolean cellHasStringIndex;
    private int formulaCharsMax;
    private long rowFormulaChars;

    Part(XMLStreamReader xml) {
      this.xml = xml;
    }

    void read() throws XMLStreamException {
      while (xml.hasNext()) {
        switch (xml.next()) {
          case XMLStreamConstants.START_ELEMENT -> start(xml.getLocalName());
          case XMLStreamConstants.END_ELEMENT -> end();
          case XMLStreamConstants.PROCESSING_INSTRUCTION -> countName(null, xml.getPITarget());
          default -> keep((inSharedString && xml.hasText()) ? 2L * xml.getTextLength() : 0);
        }
        if (itemDepth == 0) {
          itemStart = unpackedBytes;
        }
      }
    }

    private void start(String name) throws XMLStreamException {
      require(++depth <= DEPTH_MAX);
      countTag(name);
      switch (name) {
        case "row", "si" -> startItem(name.equals("si"));
        case "sheet" ->
            require(++sheets <= SHEETS_MAX && attribute("name").length() <= SHEET_NAME_CHARS_MAX);
        case "c" -> startCell();
        case "v" -> readValue();
        case "f" -> readFormula();
        case "strike" -> hasStrike |= CellStyles.isOn(attribute("val"));
        case "mergeCell" -> {
          keep(3L * Long.BYTES); // Sorting copies it twice.
          MergedCells.pack(attribute("ref")).ifPresent(merged);
        }
        case "Override" ->
            hasStyles |= attribute("ContentType").endsWith("spreadsheetml.styles+xml");
        case "workbookPr" -> countsFrom1904 |= Set.of("1", "true").contains(attribute("date1904"));
        default -> {}
      }
    }

    private void countTag(String name) {
      boolean isKept = KEPT.contains(name);
      keep(isKept ? ITEM_OVERHEAD_BYTES : 0);
      countName(xml.getPrefix(), name);
      for (int i = 0; i < xml.getAttributeCount(); i++) {
        countName(xml.getAttributePrefix(i), xml.getAttributeLocalName(i));
        keep(isKept ? ITEM_OVERHEAD_BYTES + 2L * xml.getAttributeValue(i).length() : 0);
      }
      for (int i = 0; i < xml.getNamespaceCount(); i++) {
        countName(xml.getNamespacePrefix(i), String.valueOf(xml.getNamespaceURI(i)));
      }
    }

    private void end() {
      inCell &= !xml.getLocalName().equals("c");
      if (depth-- == itemDepth) {
        itemDepth = 0;
        inSharedString = false;
      }
    }

    private void startItem(boolean isSharedString) {
      require(itemDepth == 0);
      itemDepth = depth;
      inSharedString = isSharedString;
      strings += isSharedString ? 1 : 0;
      rowFormulaChars = 0;
    }

    private void startCell() {
      if (itemDepth == 0) {
        return; // The chain of calculations has such elements too.
      }
      String address = attribute("r");
      require(
          !inCell
              && !inSharedString
              && (address.isEmpty() || CELL_ADDRESS.matcher(address).matches()));
      if (attribute("t").equals("d")) {
        throw new UnreadableFileException(
            "stores its dates as Strict Open XML does; save the sheet as CSV or as an ordinary"
                + " .xlsx workbook");
      }
      inCell = true;
      cellHasStringIndex = attribute("t").equals("s");
    }

    private void readValue() throws XMLStreamException {
      String value = inCell ? elementText() : "";
      if (cellHasStringIndex && !value.isEmpty()) {
        stringIndexMax = Math.max(stringIndexMax, Integer.parseInt(value));
      }
    }

    private void readFormula() throws XMLStreamException {
      if (!inCell) {
        return;
      }
      if (attribute("t").equals("array") && ++arrayFormulas > ARRAY_FORMULAS_MAX) {
        throw tooLarge(ARRAY_FORMULAS_MAX + " array formulas");
      }
      boolean isKept = !attribute("ref").isEmpty();
      int length = elementText().length();
      keep(isKept ? 4 * ITEM_OVERHEAD_BYTES + 2L * length : 0);
      // The library copies a shared formula into each cell that uses it.
      formulaCharsMax = Math.max(formulaCharsMax, length);
      rowFormulaChars += formulaCharsMax;
      require(rowFormulaChars <= ITEM_BYTES_MAX);
    }

    private String elementText() throws XMLStreamException {
      StringBuilder text = new StringBuilder();
      while (xml.next() != XMLStreamConstants.END_ELEMENT) {
        require(xml.isCharacters() || xml.getEventType() == XMLStreamConstants.CDATA);
        require(text.append(xml.getText()).length() <= VALUE_CHARS_MAX);
      }
      end();
      return text.toString();
    }

    private String attribute(String name) {
      return Objects.toString(xml.getAttributeValue(null, name), "");
    }
  }

  /** Counts the bytes of a part as they are unpacked. */
  private final class Unpacked extends CheckedInputStream {
    Unpacked(InputStream in) {
      super(in, new CRC32());
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      limits.deadline().run();
      int count = super.read(buffer, offset, length);
      unpackedBytes += Math.max(count, 0);
      if (unpackedBytes > unpackedBytesMax) {
        throw tooLarge((unpackedBytesMax >> 20) + " MiB when unpacked");
      } else if (unpackedBytes - itemStart > ITEM_BYTES_MAX) {
        throw tooLarge((ITEM_BYTES_MAX >> 20) + " MiB in one row or text when unpacked");
      }
      return count;
    }
  }
}
