package io.tidemark.findings;

import io.tidemark.findings.CheckResult.Level;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks that the cluster would survive the loss of any one zone. */
final class ZoneCheck {

  private static final String CHECK = "zones";

  private ZoneCheck() {}

  static CheckResult judge(Cluster cluster) {
    List<Member> voters =
        cluster.members().stream().filter(member -> "voter".equals(member.role())).toList();
    if (voters.stream()
        .allMatch(voter -> voter.zone() == null && voter.preferredLeaderZone() == null)) {
      return new CheckResult(CHECK, Level.OK, "no voter reports a zone", List.of());
    }
    SortedMap<String, List<String>> zones = group(voters, Member::zone);
    List<String> warnings = new ArrayList<>(majorities(voters));
    List<Member> up = voters.stream().filter(ZoneCheck::isUp).toList();
    name(up, voter -> voter.zone() == null, "no zone is set on ", warnings);
    name(voters, voter -> !isUp(voter), "nothing known of ", warnings);
    SortedMap<String, List<String>> preferred = group(up, Member::preferredLeaderZone);
    if (preferred.size() > 1) {
      warnings.add("the voters prefer different leader zones: " + describe(preferred));
    } else if (preferred.size() == 1) {
      name(
          up,
          voter -> voter.preferredLeaderZone() == null,
          "no preferred leader zone is set on ",
          warnings);
      if (up.size() == voters.size() && !zones.containsKey(preferred.firstKey())) {
        warnings.add("no voter is in the preferred leader zone " + preferred.firstKey());
      }
    }
    return warnings.isEmpty()
        ? new CheckResult(CHECK, Level.OK, "the voters are in " + describe(zones), List.of())
        : new CheckResult(CHECK, Level.WARNING, String.join("; ", warnings), List.of());
  }

  /** Describes the zones whose loss would leave no majority. */
  static List<String> majorities(List<Member> voters) {
    return group(voters, Member::zone).entrySet().stream()
        .filter(zone -> 2 * zone.getValue().size() >= voters.size())
        .map(zone ->
            "zone %s holds %d of %d voters, so its loss would leave no majority"
                .formatted(zone.getKey(), zone.getValue().size(), voters.size()))
        .toList();
  }

  private static boolean isUp(Member voter) {
    return "up".equals(voter.state());
  }

  /** Adds a warning that names the affected voters, if there are any. */
  private static void name(
      List<Member> voters, Predicate<Member> affected, String prefix, List<String> warnings) {
    List<String> names = voters.stream().filter(affected).map(Member::name).toList();
    if (!names.isEmpty()) {
      warnings.add(prefix + String.join(", ", names));
    }
  }

  private static SortedMap<String, List<String>> group(
      List<Member> voters, Function<Member, @Nullable String> zoneOf) {
    SortedMap<String, List<String>> names = new TreeMap<>();
    for (Member voter : voters) {
      String zone = zoneOf.apply(voter);
      if (zone != null) {
        names.computeIfAbsent(zone, _ -> new ArrayList<>()).add(voter.name());
      }
    }
    return names;
  }

  private static String describe(SortedMap<String, List<String>> zones) {
    return zones.entrySet().stream()
        .map(zone -> "%s (%s)".formatted(zone.getKey(), String.join(", ", zone.getValue())))
        .collect(Collectors.joining(", "));
  }
}
