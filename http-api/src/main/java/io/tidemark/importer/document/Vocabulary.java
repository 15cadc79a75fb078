package io.tidemark.importer.document;

import io.tidemark.importer.table.Cells;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The words in the cells of accounting exports, in English, German, French, Spanish, Italian,
 * Dutch, Portuguese, Polish and the Scandinavian languages.
 *
 * <p>A status is listed only if it means the same in every system. "Refunded" and "reversed" don't.
 */
final class Vocabulary {

  /** Matches within any word that has to do with cancelling. */
  static final String CANCEL_STEM = "(?:cancel|\\bvoid|storn|ann?ul|makuler)";

  private static final int WORDS_CHARS_MAX = 200;

  private static final Pattern ACCENT = Pattern.compile("\\p{M}");
  private static final Pattern WORD_BREAK =
      Pattern.compile("[^\\p{L}\\p{N}]+|(?<=\\p{Ll})(?=\\p{Lu})");

  private static final Pattern ISSUED =
      anyOf(
          """
          issued, (?:un|not |partially |partly |part |fully |over)?paid(?: in full)?, open, posted,
          closed, overdue, (?:past |not )?due, completed?, processing, (?:un|not )?sent, viewed,
          awaiting payment, in payment, partial, authori[sz]ed, approved, final(?:i[sz]ed)?, booked,
          settled, cleared, deposited, outstanding, uncollect[ia]ble, written off, invoiced, billed,
          active, valid, fulfilled, shipped, delivered, credit note issued,
          (?:un|teil|teilweise |nicht )?bezahlt, offen, (?:ge|ver)bucht, (?:uber|ueber)?fae?llig,
          versendet, gesendet, abgeschlossen, ausgestellt, ausgeglichen, festgeschrieben, gemahnt,
          (?:im|non |partiellement )?payee?, ouverte?, emise?, envoyee?, comptabilisee?, validee?,
          en retard, reglee?, echue?, terminee?,
          (?:im)?pagad[oa], cobrad[oa], abiert[oa], emitid[oa], enviad[oa], vencid[oa], vigente,
          contabilizad[oa], publicad[oa], completad[oa], pag[oa], (?:em )?abert[oa], autorizad[oa],
          (?:non )?pagat[oa], da pagare, apert[oa], emess[oa], inviat[oa], scadut[oa], saldat[oa],
          (?:on)?betaald, openstaand, verzonden, geboekt, te laat, voldaan,
          (?:nie)?(?:za|o)płacon[aye], wystawion[aye], wysłan[aye], [ou]?betal[dt], bokford, sendt
          """);

  private static final Pattern CANCELLED =
      anyOf(
          """
          cancell?ed, cancel, void(?:ed)?, annulled, storniert, annulliert, annulee?, anulad[oa],
          cancelad[oa], annullat[oa], stornat[oa], geannuleerd, anulowan[aye], makuler(?:ad|t),
          annullere?t
          """);

  private static final Pattern DRAFT =
      anyOf(
          """
          draft(?: invoice)?, pro ?forma, entwurf, brouillon, borrador, bozza, concept, rascunho, szkic,
          utkast, kladde
          """);

  private static final Pattern NO =
      anyOf(
          "false, no?, f, [0 ]*, null, none, n a, nein, falsch, non, faux, nee, nao, falso, nie,"
              + " ne[ij]");

  /** Not "t", which is "no" in Indonesian, nor -1, which often stands for a missing value. */
  private static final Pattern YES =
      Pattern.compile(
          "true|yes|y|1|x|ja|j|wahr|waar|oui|vrai|s[iíì]|sim|verdadero|verdadeiro|vero"
              + "|tak|prawda|san[tdn]|[✓✔☑✅]");

  private static final Pattern TOTAL =
      anyOf(
          """
          (?:grand |sub ?|sous |report |overall )?tota(?:ls?|le|al|ux|lt), sum, count, carried forward,
          (?:gesamt|zwischen|end)?summen?, (?:ins)?gesamt, (?:gesamt)?ergebnis, ubertrag, anzahl,
          somme, summ?a, razem
          """);

  private static final Pattern PAGE = anyOf("page, seite, pagina, strona, sid[ae]");

  private static final Pattern OTHER_CANCEL_STEMS =
      Pattern.compile(
          "kansell|iptal|zrus|mitat[oi]i|peruut|sztorn|ervenytelen|batal|отмен|анн?ул|скасов|сторн|ακυρ|取消|作废|作廢|無効|キャンセル");

  private static final List<String> CANCEL_SYLLABLES =
      List.of("cancel", "void", "storn", "nul", "makul");

  private static final Pattern CANCEL_WORD = Pattern.compile("\\b(?:ge)?" + CANCEL_STEM);
  private static final Pattern NOTE_END = Pattern.compile(":| - |$");
  private static final int NOTE_CHARS_MAX = 30;

  private Vocabulary() {}

  /** Compiles patterns that are separated by commas. */
  static Pattern anyOf(String patterns) {
    return Pattern.compile(
        "(?:" + patterns.strip().replaceAll(",\\s+", "|") + ")\\b",
        Pattern.UNICODE_CHARACTER_CLASS);
  }

  /** Returns the first words of a text in lower case, without accents and punctuation. */
  static String words(String text) {
    String start = text.substring(0, Math.min(text.length(), WORDS_CHARS_MAX));
    String plain = ACCENT.matcher(Normalizer.normalize(start, Normalizer.Form.NFKD)).replaceAll("");
    return WORD_BREAK.matcher(plain).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
  }

  /** Returns the meaning of an unambiguous status, or else null. */
  static @Nullable RowState stateOf(String status) {
    String words = words(status);
    if (ISSUED.matcher(words).matches()) {
      return RowState.ISSUED;
    }
    return (CANCELLED.matcher(words).matches() && !status.contains("?"))
        ? RowState.CANCELLED
        : null;
  }

  /** Returns whether a heading may be about cancelling, in a language that is not read. */
  static boolean hasOtherCancelStem(String heading) {
    return OTHER_CANCEL_STEMS.matcher(words(heading)).find();
  }

  static boolean isStatus(String text) {
    return stateOf(text) != null || isDraft(text);
  }

  static boolean isDraft(String text) {
    return DRAFT.matcher(words(text)).matches();
  }

  /**
   * Returns whether a cell's first words have to do with cancelling. Fast enough for every cell.
   */
  static boolean mentionsCancelling(String cell) {
    String start =
        cell.substring(0, Math.min(cell.length(), NOTE_CHARS_MAX)).toLowerCase(Locale.ROOT);
    for (String syllable : CANCEL_SYLLABLES) {
      if (start.contains(syllable)) {
        return CANCEL_WORD.matcher(words(start)).find();
      }
    }
    return false;
  }

  /** Returns the beginning of a cell that says "cancelled", such as "VOID: twice", or else null. */
  static @Nullable String cancelNote(String cell) {
    Matcher end = NOTE_END.matcher(cell);
    return (end.find() && stateOf(cell.substring(0, end.start())) == RowState.CANCELLED)
        ? cell.substring(0, end.end())
        : null;
  }

  /** Returns whether a cell under a heading such as "Cancelled" certainly agrees with it. */
  static boolean isYes(String cell) {
    return YES.matcher(Cells.folded(cell)).matches() || stateOf(cell) == RowState.CANCELLED;
  }

  /** Returns whether a cell is neither empty nor a way to say "no", such as a date of zeros. */
  static boolean mayMeanYes(String cell) {
    if (cell.chars().allMatch(c -> Character.getType(c) == Character.DASH_PUNCTUATION)) {
      return false;
    }
    String words = words(cell);
    return words.isEmpty() || !NO.matcher(words).matches();
  }

  static boolean beginsTotal(String text) {
    return text.chars().allMatch(c -> c == '*') || TOTAL.matcher(words(text)).lookingAt();
  }

  static boolean isTotal(String text) {
    return TOTAL.matcher(words(text)).matches();
  }

  /** Spreadsheets label a subtotal "Oak Ltd Total". */
  static boolean endsTotal(String text) {
    return isTotal(text.substring(text.lastIndexOf(' ') + 1));
  }

  static boolean beginsPageNumber(String text) {
    return PAGE.matcher(words(text)).lookingAt();
  }
}
