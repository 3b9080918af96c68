package io.github.raftns;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.Architectures;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between packages and the coding rules that {@code docs/design/architecture.md} describes. */
class ArchitectureTest {
    private static final String ROOT = "io.github.raftns.";

    private static final JavaClasses ALL = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar") && !location.contains("/jmh_generated/"))
            .importPackages("io.github.raftns");

    /** The agent runs inside applications, can use nothing of the other modules, and has rules of its own. */
    private static final JavaClasses AGENT = ALL.that(in("agent.."));

    private static final JavaClasses CLASSES = ALL.that(not(in("agent..")));

    /** The layers of the node, from the top. The generated messages lie below them all. */
    private static final List<String> LAYERS =
            List.of("node", "server", "broker", "request", "replication", "state", "metrics", "wire");

    /** The part of the replication layer that runs JRaft. */
    private static final DescribedPredicate<JavaClass> RAFT =
            in("namesrv.replication", "namesrv.replication.[apply|config|disk|peer]");

    /** The modules that only test and measure the product. */
    private static final DescribedPredicate<JavaClass> TEST_TOOLS = in("testkit..", "lab..", "bench..");

    private static final JavaClasses PRODUCT = CLASSES.that(not(TEST_TOOLS));

    /** The part of {@code rpc} that works with connections. */
    private static final DescribedPredicate<JavaClass> NETWORK = in("rpc.[transport|tls|server|client]");

    /** What needs no package to wrap it: our own code, the JDK, logging, and the base of the generated messages. */
    private static final DescribedPredicate<JavaClass> USABLE_ANYWHERE = resideInAnyPackage(
            "io.github.raftns..", "java..", "javax..", "com.sun.management", "org.slf4j..", "com.google.protobuf..");

    /** Names the one place that may use a library for one purpose. */
    private record Library(String packages, String purpose, DescribedPredicate<JavaClass> user) {
        boolean allows(JavaClass origin, JavaClass target) {
            return user.test(origin) && resideInAnyPackage(packages).test(target);
        }
    }

    private static final List<Library> LIBRARIES = List.of(
            new Library("com.alipay.sofa.jraft..", "Raft", RAFT),
            new Library("com.alipay.remoting..", "the Raft port", in("namesrv.replication.peer")),
            new Library("com.caucho..", "the Raft port", in("namesrv.replication.peer")),
            new Library("com.codahale..", "JRaft's metrics", in("namesrv.replication")),
            new Library("org.rocksdb..", "the state", in("store.rocksdb")),
            new Library("org.rocksdb..", "JRaft's log", in("namesrv.replication.disk")),
            new Library("org.pcollections..", "the view", in("namesrv.state.view")),
            new Library("io.netty..", "the remoting protocol", NETWORK.or(in("rpc.codec"))),
            new Library("io.netty..", "the Raft port", in("namesrv.replication.peer")),
            new Library("io.netty..", "the HTTP port", in("namesrv.server.http")),
            new Library("tools.jackson..", "the remoting protocol", in("rpc.codec")),
            new Library("tools.jackson..", "the HTTP port", in("namesrv.server.[http|console]")),
            new Library("tools.jackson..", "files and output", in("namesrv.node", "cli..")),
            new Library(
                    "com.fasterxml.jackson.annotation",
                    "records that are JSON",
                    in("rpc.codec", "namesrv.server.[http|console]", "cli..")),
            new Library("io.micrometer..", "the node's metrics", in("namesrv.metrics")),
            new Library("io.micrometer..", "the client's metrics", in("client.observe")),
            new Library("io.prometheus..", "the node's metrics", in("namesrv.metrics")),
            new Library("ch.qos.logback..", "the log of a process", in("namesrv.node", "rpc.log")),
            new Library("org.apache.commons.io..", "byte-order marks", simpleName("FileText")),
            new Library("org.yaml.snakeyaml..", "key files", in("cli.command")),
            new Library("picocli..", "command lines", in("namesrv.node", "cli", "cli.cluster", "cli.command..")));

    @Test
    void everyClassOfTheNodeIsInALayerAndUsesNoneAboveIt() {
        Architectures.LayeredArchitecture rule = Architectures.layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .ensureAllClassesAreContainedInArchitecture();
        for (String layer : LAYERS) {
            rule = rule.layer(layer).definedBy(ROOT + "namesrv." + layer + "..");
        }
        for (int depth = 0; depth < LAYERS.size(); depth++) {
            rule = rule.whereLayer(LAYERS.get(depth))
                    .mayOnlyAccessLayers(LAYERS.subList(depth, LAYERS.size()).toArray(String[]::new));
        }
        rule.check(CLASSES.that(resideInAnyPackage(ROOT + "namesrv..")));
    }

    @Test
    void packagesFormNoCycle() {
        ArchRule rule = slices().matching("io.github.raftns.(**)").should().beFreeOfCycles();
        rule.check(ALL);
    }

    @Test
    void theAgentsDecisionsAndItsReflectionDoNotKnowEachOther() {
        noClasses()
                .that(in("agent.[decision|client]"))
                .should()
                .dependOnClassesThat(in("agent", "agent.stock").or(resideInAnyPackage("java.lang.reflect")))
                .check(AGENT);
        noClasses()
                .that(in("agent.[stock|client]"))
                .should()
                .dependOnClassesThat(in("agent", "agent.decision"))
                .check(AGENT);
    }

    @Test
    void theAgentsDecisionsAreGivenTheirClockAndTheirThreads() {
        noClasses()
                .that(in("agent.decision"))
                .should()
                .callMethodWhere(clockOrEnvironment())
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Thread.class)
                .check(AGENT);
    }

    @Test
    void theAgentsInterfacesOfAClientHaveNoUntypedValue() {
        assertThat(AGENT.that(in("agent.client")).stream()
                        .flatMap(type -> Stream.of(type.reflect().getDeclaredMethods()))
                        .filter(method ->
                                !method.isSynthetic() && !method.getName().equals("equals"))
                        .map(Method::toGenericString))
                .isNotEmpty()
                .noneMatch(signature -> signature.contains("java.lang.Object") || signature.contains("?"));
    }

    /** A library that is not listed may be used nowhere. */
    @Test
    void eachLibraryIsUsedOnlyByThePackageThatWrapsIt() {
        List<String> violations = PRODUCT.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(dependency -> !mayUse(
                        dependency.getOriginClass(), dependency.getTargetClass().getBaseComponentType()))
                .map(Dependency::getDescription)
                .toList();

        assertThat(violations)
                .as("uses of a library that LIBRARIES does not allow")
                .isEmpty();
    }

    /** The mapper's first use takes up to half a second, too long for a lookup, a registration or a start. */
    @Test
    void onlyCodeThatCanWaitForTheMapperKnowsIt() {
        only(
                in("cli..").or(nameMatching(".*\\.(http\\.Response|ReplicasInfoBody)")),
                describe("hold the mapper", type -> type.getName().startsWith(ROOT + "rpc.codec.JsonRecords")));
    }

    /** The provisional routes run a second state machine, in memory. */
    @Test
    void onlyRaftBackupsTheProvisionalCopyAndTheWiringKnowTheStateMachine() {
        only(
                RAFT.or(in("namesrv.replication.backup", "namesrv.node..")).or(nameMatching(".*\\.StateCopy(\\$.*)?")),
                in("namesrv.state.machine"));
    }

    @Test
    void onlyThePackagesThatKnowTheStateMachineKnowTheStore() {
        only(
                RAFT.or(in(
                        "namesrv.replication.backup",
                        "namesrv.broker.provisional",
                        "namesrv.state.machine",
                        "namesrv.node..")),
                in("store.."));
    }

    @Test
    void onlyTheDataDirectoryAndTheWiringChooseRocksDb() {
        only(in("namesrv.replication.disk", "namesrv.node"), in("store.rocksdb"));
    }

    /** All others reach Raft through interfaces in {@code leadership} and {@code lifecycle}, which tests simulate. */
    @Test
    void onlyTheWiringKnowsThePackagesThatRunJRaft() {
        only(in("namesrv.node.."), RAFT);
    }

    /** The liveness messages have no codec, and the rules read them as they are. */
    @Test
    void onlyTheCodecsKnowTheMessagesOfTheLogAndTheLifecycle() {
        only(
                in("namesrv.state.[codec|machine]", "namesrv.replication.[peer|disk]"),
                in("namesrv.wire").and(not(nameMatching(".*\\.LivenessWire(\\$.*)?"))));
    }

    @Test
    void theStateMachineReplicationAndLivenessDoNotKnowTheView() {
        forbid(
                in("namesrv.state.machine", "namesrv.replication..", "namesrv.broker.liveness"),
                in("namesrv.state.[view|inspect]"));
    }

    /** They share facts through other packages. A wrong election loses messages, so no decision builds on another's. */
    @Test
    void theThreeDetectorsOfDeadBrokersDoNotKnowEachOther() {
        DescribedPredicate<JavaClass> detectors = in("namesrv.broker.[liveness|failover|provisional]..");
        for (String name : List.of("liveness", "failover", "provisional")) {
            DescribedPredicate<JavaClass> detector = in("namesrv.broker." + name + "..");
            forbid(detectors.and(not(detector)), detector);
        }
    }

    @Test
    void messagesStateAndDecisionsKnowNoConnection() {
        forbid(
                in("rpc..")
                        .and(not(NETWORK))
                        .or(in(
                                "namesrv.state..",
                                "namesrv.replication.[leadership|lifecycle|forwarding]",
                                "namesrv.broker.[proposal|liveness|failover|provisional]")),
                NETWORK);
    }

    @Test
    void theModelAndTheClientsApiKnowOnlyValues() {
        forbid(
                in("rpc.[model|message]", "client.api"),
                resideInAnyPackage("io.github.raftns..").and(not(in("rpc.[model|message]", "client.api"))));
    }

    @Test
    void theCommandLineUsesOnlyThePublicPackagesOfTheClient() {
        forbid(
                in("cli.."),
                in("client..")
                        .and(not(in("client", "client.[api|proxy]")))
                        .and(not(nameMatching(".*\\.Broker(Profile|Registration)")))); // the manual shows these too
    }

    @Test
    void threadsAreMadeAsNamedDaemons() {
        ArchRule rule = noClasses()
                .that()
                .haveNameNotMatching(
                        ".*\\.(DaemonThreads|NodeProcess|ProxyCommand)") // the last two make shutdown hooks
                .and()
                .resideOutsideOfPackage(ROOT + "lab..")
                .should()
                .callConstructorWhere(describe(
                        "a thread is made", call -> call.getTargetOwner().isEquivalentTo(Thread.class)));
        rule.check(CLASSES);
    }

    @Test
    void machineAndCommandAreDeterministic() {
        ArchRule rule = noClasses()
                .that()
                .resideInAnyPackage(
                        ROOT + "namesrv.state.machine", ROOT + "namesrv.state.[command|row|outcome|request|codec]")
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "java.time..",
                                "java.util.concurrent.atomic",
                                "java.util.concurrent.locks",
                                "java.io..",
                                "java.nio.file..",
                                "java.net..",
                                "java.util.random..",
                                "org.slf4j..",
                                "io.micrometer..")
                        .or(describe(
                                "threads, randomness and identity",
                                type -> Set.of(
                                                "java.util.Random",
                                                "java.security.SecureRandom",
                                                "java.util.IdentityHashMap",
                                                "java.lang.Thread",
                                                "java.util.concurrent.ThreadLocalRandom",
                                                "java.util.concurrent.ExecutorService")
                                        .contains(type.getName()))));
        rule.check(CLASSES);
    }

    /** Their iteration order is salted and changes with every start of a JVM: two nodes would write different bytes. */
    @Test
    void machineCallsNoSaltedFactory() {
        ArchRule rule = noClasses()
                .that()
                .resideInAnyPackage(
                        ROOT + "namesrv.state.machine", ROOT + "namesrv.state.[command|row|outcome|request|codec]")
                .should()
                .callMethodWhere(describe("a collection factory with a salted order", call -> {
                    String owner = call.getTargetOwner().getName();
                    String name = call.getName();
                    boolean salted = owner.equals("java.util.Map") || owner.equals("java.util.Set");
                    return (salted && (name.equals("of") || name.equals("copyOf") || name.equals("ofEntries")))
                            || (owner.equals("java.util.stream.Collectors")
                                    && (name.equals("toUnmodifiableSet") || name.equals("toUnmodifiableMap")));
                }))
                .orShould()
                .callMethodWhere(clockOrEnvironment())
                .orShould()
                .callMethod(UUID.class, "randomUUID");
        rule.check(CLASSES);
    }

    @Test
    void oneClassReadsTheClock() {
        ArchRule rule = noClasses()
                .that()
                .doNotHaveFullyQualifiedName(ROOT + "rpc.time.SystemTime")
                .and()
                .resideOutsideOfPackages(ROOT + "bench..", ROOT + "lab..")
                .should()
                .callMethodWhere(describe("a machine clock", call -> isClock(call)));
        rule.check(CLASSES);
    }

    @Test
    void onlyTheCommandLineCallsThreadSleep() {
        ArchRule rule = noClasses()
                .that(not(in("cli..")))
                .should()
                .callMethodWhere(describe(
                        "a thread sleeps",
                        call -> call.getTargetOwner().isEquivalentTo(Thread.class)
                                && call.getName().equals("sleep")));
        rule.check(CLASSES);
    }

    @Test
    void onlyEntryPointsUseTheProcessEnvironment() {
        ArchRule rule = noClasses()
                .that()
                .resideOutsideOfPackages(
                        ROOT + "namesrv.node",
                        ROOT + "cli",
                        ROOT + "cli.cluster",
                        ROOT + "cli.command..",
                        ROOT + "bench..",
                        ROOT + "lab..",
                        ROOT + "testkit")
                .and(not(RAFT)) // JRaft and bolt are configured by system properties
                .should()
                .callMethodWhere(describe("the process's environment", call -> {
                    String owner = call.getTargetOwner().getName();
                    String name = call.getName();
                    return owner.equals("java.lang.System")
                            && (name.equals("exit")
                                    || name.equals("getenv")
                                    || name.equals("getProperty")
                                    || name.equals("setProperty"));
                }))
                .orShould()
                .accessField(System.class, "out")
                .orShould()
                .accessField(System.class, "err");
        rule.check(CLASSES);
    }

    @Test
    void messagesAndCommandsAreImmutable() {
        ArchRule rule = classes()
                .that()
                .resideInAnyPackage(
                        ROOT + "rpc.model",
                        ROOT + "rpc.message",
                        ROOT + "namesrv.state.[command|row|outcome|request|codec]")
                .and()
                .areNotAnonymousClasses()
                .and()
                .doNotHaveFullyQualifiedName(ROOT + "rpc.model.TopicSetBuilder")
                .and()
                .doNotHaveFullyQualifiedName(ROOT + "rpc.model.PackedBucket$Builder")
                .should(new ArchCondition<>("be records, enums, interfaces, or final without mutable fields") {
                    @Override
                    public void check(JavaClass type, ConditionEvents events) {
                        boolean value = type.isRecord() || type.isEnum() || type.isInterface();
                        boolean sealedClass = type.getModifiers().contains(JavaModifier.FINAL)
                                && type.getFields().stream()
                                        .allMatch(field -> field.getModifiers().contains(JavaModifier.FINAL));
                        boolean throwable = type.isAssignableTo(Throwable.class);
                        if (!value && !sealedClass && !throwable) {
                            events.add(SimpleConditionEvent.violated(type, type.getName() + " is not a value"));
                        }
                    }
                });
        rule.check(CLASSES);
    }

    @Test
    void staticFieldsAreFinal() {
        ArchRule rule = fields().that()
                .areStatic()
                .and()
                .areDeclaredInClassesThat()
                .resideOutsideOfPackages(ROOT + "rpc.wire", ROOT + "namesrv.wire")
                .should()
                .beFinal();
        rule.check(CLASSES);
    }

    @Test
    void thereAreNoPublicSetters() {
        ArchRule rule = methods()
                .that()
                .areDeclaredInClassesThat()
                .resideOutsideOfPackages(ROOT + "rpc.wire", ROOT + "namesrv.wire")
                .and()
                .areDeclaredInClassesThat(not(RAFT))
                .and()
                .arePublic()
                .should()
                .haveNameNotMatching("set[A-Z].*");
        rule.check(CLASSES);
    }

    @Test
    void noClassOrPackageHasACatchAllName() {
        ArchRule rule = classes()
                .that()
                .resideOutsideOfPackages(ROOT + "rpc.wire", ROOT + "namesrv.wire")
                .should()
                .haveNameNotMatching(".*(Util|Utils|Helper|Impl)")
                .andShould()
                .haveNameNotMatching(".*\\.(Abstract|Base)[A-Z].*")
                .andShould()
                .resideOutsideOfPackages("..common..", "..util..");
        rule.check(CLASSES);
    }

    @Test
    void onlyTheirOwnPackageSeesTheHandlers() {
        ArchRule rule = classes()
                .that()
                .resideInAPackage(ROOT + "namesrv.server.handler")
                .and()
                .haveSimpleNameEndingWith("Handler")
                .should()
                .bePackagePrivate();
        rule.check(CLASSES);
    }

    @Test
    void onlyTheWiringSeesAllDependenciesOfTheHandlers() {
        ArchRule rule = noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + "namesrv.node")
                .and()
                .haveNameNotMatching(".*\\.(HandlerWiring|HandlerDependencies)")
                .should()
                .dependOnClassesThat()
                .haveSimpleName("HandlerDependencies");
        rule.check(CLASSES);
    }

    /** Matches the classes in these packages of ours. {@code a..} includes subpackages, and {@code [a|b]} is either. */
    private static DescribedPredicate<JavaClass> in(String... packages) {
        return resideInAnyPackage(Stream.of(packages).map(name -> ROOT + name).toArray(String[]::new));
    }

    /** Checks that, apart from each other, the used classes are known only to these users. */
    private static void only(DescribedPredicate<JavaClass> users, DescribedPredicate<JavaClass> used) {
        forbid(not(users.or(used)), used);
    }

    private static void forbid(DescribedPredicate<JavaClass> users, DescribedPredicate<JavaClass> used) {
        assertThat(PRODUCT.that(used)).as("classes that %s", used).isNotEmpty();
        noClasses().that(users).should().dependOnClassesThat(used).check(PRODUCT);
    }

    private static boolean mayUse(JavaClass origin, JavaClass target) {
        return USABLE_ANYWHERE.test(target) || LIBRARIES.stream().anyMatch(library -> library.allows(origin, target));
    }

    private static DescribedPredicate<JavaMethodCall> clockOrEnvironment() {
        return describe(
                "a clock or the environment",
                call -> isClock(call)
                        || (call.getTargetOwner().getName().equals("java.lang.System")
                                && (call.getName().equals("getProperty")
                                        || call.getName().equals("getenv"))));
    }

    private static boolean isClock(JavaMethodCall call) {
        String owner = call.getTargetOwner().getName();
        String name = call.getName();
        return (owner.equals("java.lang.System") && (name.equals("nanoTime") || name.equals("currentTimeMillis")))
                || (owner.startsWith("java.time.") && name.equals("now"));
    }
}
