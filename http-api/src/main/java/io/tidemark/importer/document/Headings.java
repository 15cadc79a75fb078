package io.tidemark.importer.document;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The usual headings of columns. They are matched as {@linkplain Vocabulary#words words}. */
enum Headings {
  DOCUMENT_NUMBER(
      """
      (?:invoice|inv|document|doc|bill(?:ing)?|credit note|voucher|vch) ?(?:number|no|nr|num)?,
      bill(?:ing)? doc(?:ument)?, (?:rechnungs?|beleg|re|factuur|faktura) ?(?:nummer|nr)?,
      belegfeld 1, (?:(?:n|no|nr|num|numero?) )?(?:d[aei] )?(?:factur[ea]|fatt?ura|faktury)
      """),
  NUMBER("number, num, no, nr, n, nummer, numero?, folio, (?:inv|invoice|piece) ref"),
  KEY("(?:invoice |document )?id"),
  DOCUMENT_DATE(
      """
      (?:invoice|invoice bill|inv|document|doc|bill(?:ing)?|issued?|voucher|vch|piece) ?date,
      issued(?: on)?, (?:invoiced|billed) (?:on|at), date of invoice,
      date (?:issued|of issue), (?:rechnungs|beleg|faktura|factuur|ausstellungs) ?dat(?:um|o),
      date (?:de |d )?(?:factur(?:e|ation)|emission), fecha (?:de )?(?:factura|emision),
      data (?:d[aei] )?(?:fatt?ura|documento|emissione|emissao|wystawienia)
      """),
  DATE("date, datum, fecha, data, dato"),
  BOOKING_DATE(
      """
      (?:posting|transaction|txn|order|creation|created|ecriture) ?date, created(?: at| on)?, date created,
      buchungsdatum, erstellt(?: am)?
      """),
  STATUS(
      """
      (?:invoice|document|doc|rechnungs|beleg)? ?(?:status|state), statut, etat, estado, estatus,
      stato, situacao, zustand, stav, tila, durum, статус
      """),
  OTHER_STATUS(".*status, (?:status|statut|etat|estado|stato) .*, payment state"),
  CANCELLATION(
      "(?:(?:is|date|invoice|document|fecha|data|d[aei]?) ){0,3}"
          + "(?:cancel(?:l?ed|l?ation|ad[oa]|acion|amento)?|void(?:ed)?|storn(?:o|iert|ierungs?)"
          + "|(?:ge)?ann?ull?(?:ee?|ation|ad[oa]|acion|at[oa]|amento|eerd|owan[ao]))(?:"
          + " ?(?:at|on|date|time|flag|reason|y"
          + " n|am|datum|kennzeichen|kz|grund|le|el|il|em|op)){0,2}"),
  /** May be a cancellation, or only its fee or deadline. */
  ABOUT_CANCELLING(".*(?:" + Vocabulary.CANCEL_STEM + "|revers(?:ed|al)|deleted|geloscht).*"),
  /** Printed lists cut a heading to the width of its cells. */
  SHORT_CANCELLATION("canc?, sto, stor"),
  TYPE(
      """
      (?:transaction|txn|document|doc|invoice|billing|voucher|vch|move|entry)? ?type, bill ?t, kind,
      journal(?: code)?,
      (?:beleg|faktura|rechnungs)?(?:art|typ), tipo(?: de)?(?: documento)?, diario, dagboek
      """),
  /** Amounts, and the numbers of other things. */
  OTHER_NUMBER(
      """
      .*(?:amount|total|balance|price|quantity|betrag|umsatz|konto|montant|importe|phone).*,
      net(?:to)?, gross, brutto, tax, vat, qty, menge, zip, year, period, ref, transaction, corrects,
      corrected by, (?:customer|account|kunden) ?(?:id|no|nr|number|nummer)?
      """);

  private static final int LENGTH_MAX = 80;
  private static final Pattern IN_UTC = Pattern.compile(" (?:utc|gmt)$");
  private static final Pattern INVOICE =
      Pattern.compile("\\binv(?:oice|\\b)|rechnung|fa[ckt]?tuu?r");
  private static final Pattern PREFIX = Pattern.compile("invoice|doc|rechnungs|beleg");
  private static final Pattern STATUS_OF =
      Pattern.compile(" ?status$|^(?:status|statut|etat|estado|stato) (?:\\w{1,3} )*");

  private static final Pattern ORDER_OR_PAYMENT =
      Vocabulary.anyOf(
          """
          (?:order|payment|financial|billing)(?: state)?, bestell(?:ung)?, auftrags?, zahl(?:ungs?)?,
          commande, paiement, pedido, pago, pagamento, ordine, bestel(?:ling)?, betaal, betaling
          """);

  private final Pattern pattern;

  Headings(String patterns) {
    this.pattern = Vocabulary.anyOf(patterns);
  }

  boolean includes(String heading) {
    return pattern.matcher(words(heading)).matches();
  }

  /** Returns whether a cell is a heading that doesn't also occur as a value. */
  static boolean isUsual(String cell) {
    String words = words(cell);
    return !Set.of("no", "n", "invoice", "issued").contains(words)
        && Stream.of(DOCUMENT_NUMBER, NUMBER, KEY, DOCUMENT_DATE, DATE, BOOKING_DATE, STATUS, TYPE)
            .anyMatch(kind -> kind.pattern.matcher(words).matches());
  }

  static boolean isNumber(String heading) {
    return Stream.of(DOCUMENT_NUMBER, NUMBER, KEY).anyMatch(kind -> kind.includes(heading));
  }

  static boolean isInvoiceNumber(String heading) {
    return isNumber(heading) && mentionsInvoice(heading);
  }

  /** Returns whether a column is about amounts, dates or other things that resemble IDs. */
  static boolean isOtherValue(String heading) {
    return Stream.of(OTHER_NUMBER, CANCELLATION, DOCUMENT_DATE, DATE, BOOKING_DATE)
        .anyMatch(kind -> kind.includes(heading));
  }

  /** Tells "Invoice date" from "Billing date". */
  static boolean mentionsInvoice(String heading) {
    return INVOICE.matcher(words(heading)).find();
  }

  /** Returns whether a {@link #STATUS} says that it is the document's. */
  static boolean hasPrefix(String heading) {
    return PREFIX.matcher(words(heading)).lookingAt();
  }

  /** Tells "Status" and "Statut de la facture" from the status of an order or a subscription. */
  static boolean isDocumentStatus(String heading) {
    String subject = subjectOfStatus(heading);
    return STATUS.includes(heading)
        || (DOCUMENT_NUMBER.includes(subject) && !subject.equals("billing"));
  }

  /** Tells the status of an order or its payment from that of a delivery or a subscription. */
  static boolean isOrderStatus(String heading) {
    return ORDER_OR_PAYMENT.matcher(subjectOfStatus(heading)).matches();
  }

  private static String subjectOfStatus(String heading) {
    return STATUS_OF.matcher(words(heading)).replaceFirst("");
  }

  /** Recognizes "issued_at" and "Invoice created", but not "Invoice due". */
  static boolean resemblesDocumentDate(String heading) {
    List<String> words = List.of(words(heading).split(" "));
    Predicate<String> isAboutDocument =
        word ->
            mentionsInvoice(word)
                || Stream.of(
                        word + " date",
                        word + " on",
                        "date " + word,
                        "fecha " + word,
                        "data " + word)
                    .anyMatch(DOCUMENT_DATE::includes);
    return words.stream().anyMatch(isAboutDocument)
        && words.stream().filter(isAboutDocument.negate()).noneMatch(Vocabulary::isStatus)
        && !ABOUT_CANCELLING.includes(heading);
  }

  static boolean saysUtc(String heading) {
    return IN_UTC.matcher(Vocabulary.words(heading)).find();
  }

  private static String words(String heading) {
    return heading.length() > LENGTH_MAX
        ? ""
        : IN_UTC.matcher(Vocabulary.words(heading)).replaceFirst("");
  }
}
