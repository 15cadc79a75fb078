package io.tidemark.tools;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitCallTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.domain.PackageMatcher;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.state.Transition;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.register.compensation.CompensationService;
import io.tidemark.node.register.transaction.TransactionService;
import java.io.Serializable;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Dependencies point inward: HTTP to node to state machine to the core, which uses only the JDK.
 */
@AnalyzeClasses(packages = "io.tidemark", importOptions = DoNotIncludeTests.class)
final class LayeringTest {
  private static final String[] PURE = {
    "io.tidemark.access..",
    "io.tidemark.core..",
    "io.tidemark.layout..",
    "io.tidemark.period..",
    "io.tidemark.template.."
  };

  private static final String CORE = "io.tidemark.core";

  /** The subjects of the core, lowest first. Each may use only those before it. */
  private static final List<String> CORE_SUBJECTS =
      List.of(
          "value",
          "fault",
          "command",
          "state",
          "event",
          "incarnation",
          "window",
          "access",
          "namespace",
          "line",
          "series",
          "document",
          "compensation",
          "transaction",
          "register",
          "lease",
          "tenant",
          "limit",
          "encryption",
          "issuer",
          "archive",
          "time",
          "restore");

  private static final String NODE = "io.tidemark.node";

  /** The subjects of a node, lowest first. Each may use only those before it. */
  private static final List<String> NODE_SUBJECTS =
      List.of(
          "support",
          "config",
          "service",
          "log",
          "recovery",
          "cluster",
          "issue",
          "namespace",
          "register",
          "access",
          "tenant",
          "issuer",
          "operate");

  private static final int FILES_MAX = 30;

  private static final String[] PORTS = {
    "io.tidemark.node.log..", "io.tidemark.node.cluster.peer.."
  };

  private static final String HTTP = "io.tidemark.http..";
  private static final String REDIS = "io.tidemark.redis..";
  private static final String IMPORTER = "io.tidemark.importer..";
  private static final String FINDINGS = "io.tidemark.findings..";
  private static final String STORE = "io.tidemark.store..";
  private static final String ISSUING = "io.tidemark.node.issue..";
  private static final String LEASES = "io.tidemark.node.issue.lease..";
  private static final String CLOCK = "io.tidemark.clock";
  private static final String SETTINGS = "io.tidemark.node.config";
  private static final String REQUESTS = "io.tidemark.node.service..";
  private static final String JUNIT_EXTENSION =
      "io.tidemark.client.(TidemarkExtension|TidemarkTest|Test[A-Z].*)";
  private static final String CLIENT = "io.tidemark.client..";
  private static final String RAFT = "org.apache.ratis..";
  private static final String LMDB = "org.lmdbjava..";

  private static final DescribedPredicate<JavaClass> PRIMITIVES =
      describe("arrays of primitives", of -> of.getBaseComponentType().isPrimitive());

  /** Sources of nondeterminism between machines or between runs. */
  private static final DescribedPredicate<JavaClass> OUTSIDE_WORLD =
      resideInAnyPackage(
              "java.io..",
              "java.net..",
              "java.nio.channels..",
              "java.nio.file..",
              "java.sql..",
              "java.time.zone..",
              "javax..")
          .and(not(type(Serializable.class)))
          .or(
              describe(
                  "clocks, time zones, random sources, threads and processes",
                  of ->
                      Set.of(
                              "java.lang.Process",
                              "java.lang.ProcessBuilder",
                              "java.lang.Runtime",
                              "java.lang.Thread",
                              "java.security.SecureRandom",
                              "java.time.Clock",
                              "java.time.InstantSource",
                              "java.time.ZoneId",
                              "java.time.ZonedDateTime",
                              "java.util.SplittableRandom",
                              "java.util.TimeZone",
                              "java.util.Timer",
                              "java.util.concurrent.ThreadLocalRandom")
                          .contains(of.getName())))
          .or(type(Random.class));

  private static final DescribedPredicate<CodeUnitCallTarget> AMBIENT =
      describe(
          "calls that read a clock, a random source or the environment",
          target ->
              switch (target.getOwner().getName()) {
                case "java.lang.System" ->
                    Set.of("currentTimeMillis", "nanoTime", "getenv", "getProperty")
                        .contains(target.getName());
                case "java.lang.Math", "java.lang.StrictMath" -> target.getName().equals("random");
                case "java.util.Locale" -> target.getName().equals("getDefault");
                case "java.util.UUID" -> target.getName().equals("randomUUID");
                case "java.util.random.RandomGenerator" ->
                    Set.of("of", "getDefault").contains(target.getName());
                default ->
                    target.getOwner().getPackageName().equals("java.time")
                        && target.getName().equals("now");
              });

  @ArchTest
  static final ArchRule theCoreAndTheLayoutsDependOnlyOnTheJdk =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .dependOnClassesThat(
              not(
                  resideInAnyPackage("java..", "org.jspecify.annotations")
                      .or(resideInAnyPackage(PURE))
                      .or(PRIMITIVES)));

  /** Applications get no transitive dependencies from the client. */
  @ArchTest
  static final ArchRule theClientDependsOnlyOnTheJdk =
      noClasses()
          .that()
          .resideInAPackage(CLIENT)
          .and()
          .haveNameNotMatching(JUNIT_EXTENSION)
          .should()
          .dependOnClassesThat(
              not(
                  resideInAnyPackage(
                          "java..",
                          "javax.crypto..",
                          "javax.net.ssl",
                          "org.jspecify.annotations",
                          CLIENT)
                      .or(PRIMITIVES)));

  /** JUnit is an optional dependency. */
  @ArchTest
  static final ArchRule theClientWorksWithoutItsJunitExtension =
      noClasses()
          .that()
          .resideInAPackage(CLIENT)
          .and()
          .haveNameNotMatching(JUNIT_EXTENSION)
          .should()
          .dependOnClassesThat()
          .haveNameMatching(JUNIT_EXTENSION);

  @ArchTest
  static final ArchRule theCoreAndTheLayoutsDoNotAccessTheEnvironment =
      noClasses().that().resideInAnyPackage(PURE).should().dependOnClassesThat(OUTSIDE_WORLD);

  @ArchTest
  static final ArchRule theCoreAndTheLayoutsUseNoClockOrRandomness =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .callCodeUnitWhere(
              describe("the target " + AMBIENT.getDescription(), c -> AMBIENT.test(c.getTarget())));

  @ArchTest
  static final ArchRule clientFacingCodeDependsOnNeitherRaftNorLmdb =
      noClasses()
          .that()
          .resideInAnyPackage(HTTP, REDIS, IMPORTER, FINDINGS)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(RAFT, LMDB);

  /** These services leave the check of namespace permissions to their guards. */
  @ArchTest
  static final ArchRule clientFacingCodeCallsNoUnguardedService =
      noClasses()
          .that()
          .resideInAnyPackage(HTTP, REDIS, IMPORTER, FINDINGS)
          .should()
          .accessClassesThat(
              type(IssuingService.class)
                  .or(type(TransactionService.class))
                  .or(type(CompensationService.class)));

  @ArchTest
  static final ArchRule onlyTheStoreDependsOnLmdb =
      noClasses()
          .that()
          .resideOutsideOfPackage(STORE)
          .should()
          .dependOnClassesThat()
          .resideInAPackage(LMDB);

  /** Limits what an upgrade of Ratis can affect. */
  @ArchTest
  static final ArchRule theRestOfAReplicaUsesOnlyValueTypesOfRatis =
      noClasses()
          .that()
          .resideInAPackage("io.tidemark.replica..")
          .and()
          .resideOutsideOfPackages("io.tidemark.replica.ratis", "io.tidemark.replica.disk")
          .should()
          .dependOnClassesThat(
              resideInAPackage(RAFT)
                  .and(not(resideInAnyPackage("..proto", "..protobuf")))
                  .and(not(nameMatching(".*\\.(TermIndex|FileInfo|\\w*SnapshotInfo)"))));

  @ArchTest
  static final ArchRule portsDoNotDependOnRaft =
      noClasses()
          .that()
          .resideInAnyPackage(PORTS)
          .should()
          .dependOnClassesThat()
          .resideInAPackage(RAFT);

  /** This keeps it possible for a node to issue IDs without voting. */
  @ArchTest
  static final ArchRule issuingDependsOnlyOnPorts =
      noClasses()
          .that()
          .resideInAPackage(ISSUING)
          .and()
          .resideOutsideOfPackage(LEASES)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(RAFT, LMDB)
                  .or(
                      resideInAPackage("io.tidemark..")
                          .and(not(resideInAnyPackage(PURE)))
                          .and(not(resideInAnyPackage(PORTS)))
                          .and(not(resideInAnyPackage(ISSUING, CLOCK, SETTINGS, REQUESTS)))));

  @ArchTest
  static final ArchRule packagesFormNoCycles =
      slices().matching("io.tidemark.(**)").should().beFreeOfCycles();

  @ArchTest
  static void subjectsOfTheCoreUseOnlyLowerOnes(JavaClasses classes) {
    assertLayered(classes, CORE, CORE_SUBJECTS);
  }

  @ArchTest
  static void subjectsOfANodeAreListedAndUseOnlyLowerOnes(JavaClasses classes) {
    for (JavaPackage subject : classes.getPackage(NODE).getSubpackages()) {
      assertTrue(NODE_SUBJECTS.contains(subject.getRelativeName()), subject.getName());
    }
    assertLayered(classes, NODE, NODE_SUBJECTS);
  }

  private static void assertLayered(JavaClasses classes, String root, List<String> subjects) {
    for (int i = 0; i < subjects.size(); i++) {
      Stream<String> higher = subjects.stream().skip(i + 1L).map(name -> root + "." + name + "..");
      noClasses()
          .that()
          .resideInAPackage(root + "." + subjects.get(i) + "..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(Stream.concat(Stream.of(root), higher).toArray(String[]::new))
          .check(classes);
    }
  }

  @ArchTest
  static void everyPackageOfTheCoreIsAListedSubjectAndSmall(JavaClasses classes) {
    JavaPackage core = classes.getPackage(CORE);
    for (JavaPackage subject : core.getSubpackagesInTree()) {
      assertTrue(CORE_SUBJECTS.contains(subject.getRelativeName()), subject.getName());
    }
    for (JavaPackage each :
        Stream.concat(Stream.of(core), core.getSubpackages().stream()).toList()) {
      long files =
          each.getClasses().stream()
              .filter(type -> type.isTopLevelClass() && !type.isArray())
              .count();
      assertTrue(files <= FILES_MAX, each.getName() + " has " + files + " files");
    }
  }

  /** Transition is public only because the rules that write through it span several packages. */
  @ArchTest
  static final ArchRule onlyTheCoreUsesTransition =
      noClasses()
          .that()
          .resideOutsideOfPackage(CORE + "..")
          .should()
          .dependOnClassesThat(type(Transition.class));

  /** The root interfaces span packages and can't be sealed, so the compiler doesn't check this. */
  @ArchTest
  static void everySubjectIsSealedDispatchedAndEncoded(JavaClasses classes) {
    assertHandles(classes.get(CORE + ".Dispatcher"), classes.get(Command.class));
    assertEncoded(classes, Command.class);
    assertEncoded(classes, Outcome.class);
  }

  /** A union names each of its types with a class literal. */
  private static void assertEncoded(JavaClasses classes, Class<?> root) {
    Set<JavaClass> declared = new HashSet<>();
    for (JavaClass encoding : classes.getPackage("io.tidemark.encoding").getClasses()) {
      encoding.getReferencedClassObjects().forEach(literal -> declared.add(literal.getValue()));
    }
    for (JavaClass type : classes.get(root).getAllSubclasses()) {
      if (type.isInterface()) {
        assertTrue(type.reflect().isSealed(), type.getName() + " is not sealed");
      } else if (!type.isEquivalentTo(Command.Unrecognized.class)) {
        assertTrue(declared.contains(type), type.getName() + " has no encoding");
      }
    }
  }

  private static void assertHandles(JavaClass handler, JavaClass root) {
    Set<JavaClass> used = new HashSet<>();
    handler.getDirectDependenciesFromSelf().forEach(each -> used.add(each.getTargetClass()));
    // A case may only pass the matched value on.
    handler
        .getMethodCallsFromSelf()
        .forEach(call -> used.addAll(call.getTarget().getRawParameterTypes()));
    for (JavaClass subject : root.getSubclasses()) {
      boolean builtIn = subject.getEnclosingClass().filter(root::equals).isPresent();
      assertTrue(builtIn || subject.reflect().isSealed(), subject.getName() + " is not sealed");
      assertTrue(
          builtIn
              || used.contains(subject)
              || subject.getSubclasses().stream().anyMatch(used::contains),
          handler.getName() + " does not handle " + subject.getName());
    }
  }

  /** A rule passes vacuously if its package was renamed. */
  @ArchTest
  static void everyPackageNamedInARuleExists(JavaClasses classes) {
    Set<String> there = new HashSet<>();
    for (JavaClass known : classes) {
      there.add(known.getPackageName());
      known
          .getDirectDependenciesFromSelf()
          .forEach(dependency -> there.add(dependency.getTargetClass().getPackageName()));
    }
    Stream.of(
            PURE,
            PORTS,
            new String[] {
              CLIENT, HTTP, REDIS, IMPORTER, FINDINGS, STORE, ISSUING, LEASES, CLOCK, SETTINGS,
              REQUESTS, RAFT, LMDB
            })
        .flatMap(Stream::of)
        .forEach(
            named -> assertTrue(there.stream().anyMatch(PackageMatcher.of(named)::matches), named));
  }
}
