package io.tidemark.importer.table;

import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.xml.stream.XMLStreamException;
import org.dhatim.fastexcel.reader.CellAddress;

/**
 * The formatting that changes what a cell says: strike-through, and formats that add to a text,
 * such as {@code "INV-"@}. fastexcel reports neither, so a second cursor follows it through the
 * sheet. Nothing is kept per cell. Conditional formatting is not evaluated.
 */
final class CellStyles {

  private final BitSet struckStyles = new BitSet();
  private final Map<Integer, String> textFormats = new HashMap<>();

  /** The shared strings whose own fonts override the cell's. */
  private final BitSet struckStrings = new BitSet();

  private final BitSet unstruckStrings = new BitSet();
  private final boolean hasStrike;

  /** Whether a whole text is struck through. */
  private enum Strike {
    YES,
    AS_CELL,
    NO
  }

  /**
   * @param hasStrike whether any font of the workbook is struck through
   */
  CellStyles(WorkbookParts parts, boolean hasStrike) throws IOException, XMLStreamException {
    this.hasStrike = hasStrike;
    if (parts.has(parts.styles())) {
      try (XmlPart xml = parts.open(parts.styles())) {
        readStyles(xml);
      }
    }
    if (hasStrike && parts.has(parts.sharedStrings())) {
      try (XmlPart xml = parts.open(parts.sharedStrings())) {
        for (int index = 0; xml.next("si", "sst"); index++) {
          Strike strike = readRichText(xml);
          struckStrings.set(index, strike == Strike.YES);
          unstruckStrings.set(index, strike == Strike.NO);
        }
      }
    }
  }

  /** Returns whether a font's switch with this {@code val}, which may be empty, is on. */
  static boolean isOn(String value) {
    return !value.equals("0") && !value.equals("false");
  }

  /** Returns whether {@link #apply} would change no row, as in most workbooks. */
  boolean arePlain() {
    return !hasStrike && textFormats.isEmpty();
  }

  private void readStyles(XmlPart xml) throws XMLStreamException {
    BitSet struckFonts = new BitSet();
    Map<String, String> formats = new HashMap<>();
    while (xml.nextIn("styleSheet")) {
      switch (xml.name()) {
        case "numFmt" -> {
          String format = xml.attribute("formatCode");
          if (NumberFormats.addsToText(format)) {
            formats.put(xml.attribute("numFmtId"), format);
          }
        }
        case "fonts" -> {
          for (int font = 0; xml.next("font", "fonts"); font++) {
            struckFonts.set(font, readFont(xml) == Strike.YES);
          }
        }
        case "cellXfs" -> {
          for (int style = 0; xml.next("xf", "cellXfs"); style++) {
            struckStyles.set(style, struckFonts.get(xml.index("fontId")));
            String format = formats.get(xml.attribute("numFmtId"));
            if (format != null) {
              textFormats.put(style, format);
            }
          }
        }
        default -> {}
      }
    }
  }

  private static Strike readFont(XmlPart xml) throws XMLStreamException {
    boolean isStruck = false;
    for (String font = xml.name(); xml.next("strike", font); ) {
      isStruck = isOn(xml.attribute("val"));
    }
    return isStruck ? Strike.YES : Strike.NO;
  }

  /** A run without a font of its own has the cell's. */
  private static Strike readRichText(XmlPart xml) throws XMLStreamException {
    Strike whole = Strike.YES;
    Strike run = Strike.AS_CELL;
    for (String text = xml.name(); xml.nextIn(text); ) {
      switch (xml.name()) {
        case "r" -> run = Strike.AS_CELL;
        case "rPr" -> run = readFont(xml);
        case "rPh" -> xml.skip(); // A pronunciation.
        case "t" -> {
          if (!Cells.text(xml.text()).isEmpty() && run != Strike.YES && whole != Strike.NO) {
            whole = run;
          }
        }
        default -> {}
      }
    }
    return whole;
  }

  /**
   * Reads the sheet's next row, and returns it as it is shown.
   *
   * @param cells the values of the same row, which this method changes
   */
  TableRow apply(XmlPart sheet, int number, List<String> cells) throws XMLStreamException {
    if (!sheet.next("row", "sheetData")) {
      throw Workbook.damaged();
    }
    Set<Integer> struck = new HashSet<>();
    BitSet seen = new BitSet();
    int column = -1;
    while (sheet.next("c", "row")) {
      String address = sheet.attribute("r");
      column = address.isEmpty() ? column + 1 : new CellAddress(address).getColumn();
      if (column >= cells.size() || seen.get(column) || Cells.text(cells.get(column)).isEmpty()) {
        continue;
      }
      seen.set(column);
      int style = sheet.index("s");
      String type = sheet.attribute("t");
      String format = textFormats.get(style);
      if (format != null && Set.of("s", "str", "inlineStr").contains(type)) {
        cells.set(column, NumberFormats.formattedText(cells.get(column), format));
      }
      Strike strike = readContent(sheet, type);
      if (strike == Strike.YES || (strike == Strike.AS_CELL && struckStyles.get(style))) {
        struck.add(column);
      }
    }
    return new TableRow(number, cells, struck);
  }

  private Strike readContent(XmlPart sheet, String type) throws XMLStreamException {
    if (type.equals("inlineStr") && sheet.next("is", "c")) {
      return readRichText(sheet);
    } else if (type.equals("s") && sheet.next("v", "c")) {
      int index = Integer.parseInt(sheet.text());
      return struckStrings.get(index)
          ? Strike.YES
          : unstruckStrings.get(index) ? Strike.NO : Strike.AS_CELL;
    }
    return Strike.AS_CELL;
  }
}
