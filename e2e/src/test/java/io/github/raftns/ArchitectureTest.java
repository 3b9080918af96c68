package io.github.raftns;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between packages and the coding rules that {@code docs/design/architecture.md} describes. */
class ArchitectureTest {
    private static final String ROOT = "io.github.raftns.";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar") && !location.contains("/jmh_generated/"))
            .importPackages("io.github.raftns");

    /** The layers of the node, from the top. The generated messages lie below them all. */
    private static final List<String> LAYERS =
            List.of("node", "server", "broker", "request", "replication", "state", "metrics", "wire");

    /** The part of the replication layer that runs JRaft. */
    private static final String[] RAFT = Stream.of("", ".apply", ".config", ".disk", ".peer")
            .map(name -> ROOT + "namesrv.replication" + name)
            .toArray(String[]::new);

    /** For each of our packages, the other packages of ours that it may use. Every package must be listed. */
    private static final Map<String, Set<String>> ALLOWED = new TreeMap<>();

    static {
        allow("rpc.model");
        allow("rpc.time");
        allow("rpc.wire");
        allow("rpc.inspect", "rpc.model", "rpc.wire");
        allow("rpc.message", "rpc.model");
        allow("rpc.codec", "rpc.message", "rpc.model", "rpc.wire");
        allow("rpc.transport", "rpc.codec", "rpc.message");
        allow("rpc.tls", "rpc.model");
        allow("rpc.auth", "rpc.message", "rpc.model", "rpc.time");
        allow("rpc.server", "rpc.auth", "rpc.tls", "rpc.transport", "rpc.codec", "rpc.message", "rpc.model");
        allow(
                "rpc.client",
                "rpc.auth",
                "rpc.tls",
                "rpc.transport",
                "rpc.codec",
                "rpc.message",
                "rpc.model",
                "rpc.time");

        allow("store");
        allow("store.rocksdb", "store");
        allow("store.memory", "store");
        allow("store.checkpoint", "store");

        allow("namesrv.wire");
        allow("namesrv.metrics");
        allow("namesrv.server");
        allow("namesrv.broker");
        allow("namesrv.state");
        allow("namesrv.state.cluster", "rpc.model");
        allow(
                "namesrv.replication.lifecycle",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "rpc.model",
                "rpc.time",
                "rpc.wire");
        allow(
                "namesrv.request.access",
                "namesrv.state.cluster",
                "rpc.auth",
                "rpc.message",
                "rpc.model",
                "rpc.server",
                "rpc.time",
                "rpc.wire");
        allow(
                "namesrv.server.admin",
                "namesrv.replication.lifecycle",
                "namesrv.request",
                "namesrv.request.access",
                "rpc.model",
                "rpc.wire");
        allow(
                "namesrv.replication.backup",
                "namesrv.replication.leadership",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.machine",
                "rpc.model",
                "rpc.time",
                "rpc.wire",
                "store");
        allow(
                "namesrv.replication.disk",
                "namesrv.replication.backup",
                "namesrv.replication.config",
                "namesrv.replication.lifecycle",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.machine",
                "rpc.model",
                "rpc.time",
                "store",
                "store.checkpoint",
                "store.rocksdb");
        allow("namesrv.state.command", "namesrv.state.cluster", "namesrv.wire", "rpc.model");
        allow("namesrv.request.admission", "namesrv.metrics", "rpc.time");
        allow(
                "namesrv.replication.leadership",
                "namesrv.metrics",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "rpc.model",
                "rpc.wire");
        allow("namesrv.broker.probe", "rpc.client", "rpc.message", "rpc.model", "rpc.time");
        allow(
                "namesrv.broker.liveness",
                "namesrv.broker.probe",
                "namesrv.metrics",
                "namesrv.replication.leadership",
                "namesrv.request.health",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "rpc.model",
                "rpc.time");
        allow(
                "namesrv.state.machine",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.wire",
                "rpc.model",
                "store");
        allow(
                "namesrv.state.view",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "rpc.codec",
                "rpc.message",
                "rpc.model");
        allow(
                "namesrv.state.inspect",
                "namesrv.state.command",
                "namesrv.state.view",
                "rpc.codec",
                "rpc.inspect",
                "rpc.message",
                "rpc.model",
                "rpc.wire");
        allow("namesrv.replication.config", "namesrv.replication.leadership", "namesrv.state.cluster", "rpc.model");
        allow(
                "namesrv.replication.apply",
                "namesrv.metrics",
                "namesrv.replication.config",
                "namesrv.replication.leadership",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.machine",
                "rpc.model",
                "rpc.time",
                "store",
                "store.checkpoint");
        allow(
                "namesrv.replication.peer",
                "namesrv.replication.config",
                "namesrv.replication.leadership",
                "namesrv.replication.lifecycle",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.wire",
                "rpc.model",
                "rpc.time",
                "rpc.tls",
                "rpc.transport",
                "rpc.wire");
        allow(
                "namesrv.replication",
                "store.checkpoint",
                "namesrv.metrics",
                "namesrv.replication.apply",
                "namesrv.replication.config",
                "namesrv.replication.disk",
                "namesrv.replication.leadership",
                "namesrv.replication.peer",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.machine",
                "rpc.model",
                "rpc.time",
                "store");
        allow(
                "namesrv.request",
                "namesrv.replication.leadership",
                "namesrv.request.access",
                "namesrv.request.session",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.view",
                "rpc.codec",
                "rpc.message",
                "rpc.model",
                "rpc.server",
                "rpc.time",
                "rpc.wire");
        allow(
                "namesrv.request.health",
                "rpc.model",
                "namesrv.metrics",
                "namesrv.replication.leadership",
                "namesrv.request",
                "namesrv.state.cluster",
                "rpc.server",
                "rpc.time");
        allow(
                "namesrv.replication.forwarding",
                "namesrv.metrics",
                "namesrv.replication.leadership",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "rpc.model",
                "rpc.time");
        allow(
                "namesrv.broker.proposal",
                "namesrv.broker.liveness",
                "namesrv.metrics",
                "namesrv.replication.leadership",
                "namesrv.request",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.view",
                "rpc.model",
                "rpc.time");
        allow(
                "namesrv.broker.address",
                "namesrv.replication.leadership",
                "namesrv.request",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.view",
                "rpc.model",
                "rpc.time",
                "rpc.wire");
        allow(
                "namesrv.broker.failover",
                "namesrv.broker.address",
                "rpc.inspect",
                "namesrv.broker.probe",
                "namesrv.metrics",
                "namesrv.replication.leadership",
                "namesrv.request",
                "namesrv.request.health",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.view",
                "rpc.codec",
                "rpc.message",
                "rpc.model",
                "rpc.time",
                "rpc.wire");
        allow(
                "namesrv.broker.provisional",
                "namesrv.broker.address",
                "namesrv.broker.proposal",
                "namesrv.request",
                "namesrv.state.command",
                "namesrv.state.machine",
                "namesrv.state.view",
                "rpc.model",
                "rpc.time",
                "store",
                "store.memory");
        allow(
                "namesrv.broker.registration",
                "namesrv.broker.address",
                "namesrv.broker.provisional",
                "namesrv.broker.proposal",
                "namesrv.broker.liveness",
                "namesrv.metrics",
                "namesrv.replication.forwarding",
                "namesrv.replication.leadership",
                "namesrv.request",
                "namesrv.request.access",
                "namesrv.request.admission",
                "namesrv.request.health",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.view",
                "rpc.codec",
                "rpc.message",
                "rpc.model",
                "rpc.server",
                "rpc.time");
        allow(
                "namesrv.server.handler",
                "namesrv.broker.address",
                "namesrv.broker.provisional",
                "namesrv.broker.proposal",
                "namesrv.broker.liveness",
                "namesrv.broker.registration",
                "namesrv.metrics",
                "namesrv.replication.forwarding",
                "namesrv.replication.leadership",
                "namesrv.request",
                "namesrv.request.access",
                "namesrv.request.admission",
                "namesrv.request.health",
                "namesrv.server.watch",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.inspect",
                "namesrv.state.view",
                "rpc.codec",
                "rpc.message",
                "rpc.model",
                "rpc.server",
                "rpc.time",
                "rpc.transport",
                "rpc.wire",
                "namesrv.broker.failover");
        allow(
                "namesrv.server.watch",
                "namesrv.metrics",
                "namesrv.state.command",
                "namesrv.state.view",
                "rpc.message",
                "rpc.model",
                "rpc.server",
                "rpc.time",
                "rpc.transport",
                "rpc.wire");
        allow(
                "namesrv.broker.notify",
                "namesrv.metrics",
                "namesrv.replication.leadership",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.view",
                "rpc.client",
                "rpc.message",
                "rpc.model",
                "rpc.time");
        allow(
                "namesrv.request.session",
                "namesrv.metrics",
                "namesrv.replication.leadership",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.view",
                "rpc.model",
                "rpc.time");
        allow(
                "namesrv.server.addresses",
                "namesrv.replication.leadership",
                "namesrv.state.cluster",
                "rpc.client",
                "rpc.message",
                "rpc.model",
                "rpc.time",
                "rpc.wire");
        allow(
                "namesrv.server.http",
                "rpc.transport",
                "namesrv.metrics",
                "namesrv.replication.leadership",
                "namesrv.request",
                "namesrv.request.access",
                "namesrv.state.cluster",
                "namesrv.state.view",
                "rpc.model",
                "rpc.time",
                "rpc.tls");
        allow(
                "namesrv.server.console",
                "namesrv.state.inspect",
                "namesrv.request.access",
                "namesrv.server.http",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "namesrv.state.view",
                "rpc.client",
                "rpc.codec",
                "rpc.inspect",
                "rpc.message",
                "rpc.model",
                "rpc.time",
                "rpc.wire");
        allow(
                "namesrv.node.config",
                "namesrv.replication.disk",
                "store",
                "namesrv.replication.leadership",
                "namesrv.request.access",
                "namesrv.state.cluster",
                "namesrv.state.command",
                "rpc.auth",
                "rpc.model",
                "rpc.tls");
        allow("client.api", "rpc.message", "rpc.model");
        allow("client.leader", "rpc.model");
        allow(
                "client.cluster",
                "client.api",
                "client.leader",
                "rpc.client",
                "rpc.message",
                "rpc.model",
                "rpc.time",
                "rpc.wire");
        allow(
                "client.call",
                "rpc.auth",
                "client.api",
                "client.cluster",
                "rpc.client",
                "rpc.codec",
                "rpc.message",
                "rpc.model",
                "rpc.time",
                "rpc.wire");
        allow(
                "client.route",
                "client.api",
                "client.call",
                "rpc.codec",
                "rpc.message",
                "rpc.model",
                "rpc.time",
                "rpc.wire");
        allow(
                "client.watch",
                "client.api",
                "client.cluster",
                "rpc.client",
                "rpc.message",
                "rpc.model",
                "rpc.time",
                "rpc.wire");
        allow("client.observe", "client.api");
        allow(
                "client.proxy",
                "rpc.auth",
                "client.api",
                "client.call",
                "rpc.message",
                "rpc.model",
                "rpc.server",
                "rpc.time",
                "rpc.transport");
        allow(
                "client",
                "rpc.auth",
                "rpc.tls",
                "client.api",
                "client.cluster",
                "client.leader",
                "client.call",
                "client.registration",
                "client.route",
                "client.watch",
                "client.proxy",
                "rpc.client",
                "rpc.codec",
                "rpc.message",
                "rpc.model",
                "rpc.time",
                "rpc.transport");
        allow("client.registration", "client.api", "client.call", "rpc.codec", "rpc.message", "rpc.model", "rpc.time");
        allow(
                "client.node",
                "rpc.auth",
                "rpc.tls",
                "rpc.client",
                "rpc.message",
                "rpc.model",
                "rpc.time",
                "rpc.transport",
                "rpc.wire");
        allow(
                "client.cli",
                "rpc.auth",
                "rpc.tls",
                "client",
                "client.api",
                "client.node",
                "client.proxy",
                "rpc.codec",
                "rpc.inspect",
                "rpc.message",
                "rpc.model",
                "rpc.time",
                "rpc.wire");
        ALLOWED.put("namesrv.node", new TreeSet<>(ALLOWED.keySet())); // the composition root sees all
        TreeSet<String> product = new TreeSet<>(ALLOWED.keySet());
        ALLOWED.put("bench.load", product);
        ALLOWED.put(
                "bench.micro",
                with(product, "bench.cluster", "lab.rocketmq", "bench.load", "bench.scenario", "testkit"));
        allow("testkit");
        allow("lab.process", "testkit");
        allow("lab.network", "lab.process", "rpc.model");
        allow(
                "lab.traffic",
                "lab.process",
                "client",
                "client.api",
                "client.registration",
                "rpc.codec",
                "rpc.message",
                "rpc.model",
                "rpc.time",
                "rpc.wire",
                "testkit");
        allow("lab.node", "lab.network", "lab.process", "lab.traffic", "rpc.model");
        allow(
                "lab.rocketmq",
                "lab.network",
                "lab.process",
                "lab.traffic",
                "rpc.auth",
                "rpc.model",
                "rpc.codec",
                "rpc.message",
                "rpc.wire");
        allow(
                "bench.cluster",
                "rpc.auth",
                "rpc.tls",
                "lab.node",
                "lab.process",
                "lab.rocketmq",
                "lab.traffic",
                "rpc.message",
                "rpc.model",
                "rpc.wire",
                "store");
        allow(
                "bench.scenario",
                "lab.process",
                "rpc.auth",
                "rpc.tls",
                "bench.cluster",
                "bench.load",
                "rpc.message",
                "rpc.model");
        allow(
                "bench.outage",
                "bench.cluster",
                "lab.network",
                "lab.process",
                "lab.rocketmq",
                "bench.scenario",
                "rpc.model",
                "lab.node");
        allow("bench.report", "bench.scenario");
        allow(
                "bench",
                "bench.cluster",
                "lab.process",
                "lab.rocketmq",
                "bench.outage",
                "bench.report",
                "bench.scenario");
    }

    /** For each library, the packages of ours that may use it. */
    private static final Map<String, Set<String>> LIBRARIES = new TreeMap<>();

    static {
        library(
                "com.alipay..",
                "namesrv.replication.disk",
                "namesrv.replication",
                "namesrv.replication.apply",
                "namesrv.replication.config",
                "namesrv.replication.peer");
        library("com.caucho..", "namesrv.replication.peer");
        library("org.rocksdb..", "store.rocksdb", "namesrv.replication.disk"); // there: JRaft's own log
        library("com.codahale..", "namesrv.replication"); // JRaft's metrics, read as plain numbers
        library(
                "io.netty.buffer..",
                "bench.load",
                "bench.micro",
                "rpc.codec",
                "rpc.tls",
                "rpc.transport",
                "rpc.server",
                "rpc.client",
                "namesrv.server.http",
                "namesrv.replication.peer",
                "lab.traffic");
        library(
                "io.netty.channel..",
                "bench.load",
                "rpc.tls",
                "rpc.transport",
                "rpc.server",
                "rpc.client",
                "namesrv.server.http",
                "namesrv.replication.peer");
        library(
                "com.fasterxml.jackson..",
                "namesrv.node",
                "rpc.codec",
                "namesrv.server.http",
                "namesrv.server.console",
                "client.cli",
                "bench.report");
        library("org.pcollections..", "namesrv.state.view");
        library("org.HdrHistogram..", "bench.load", "bench.scenario");
        library("org.openjdk.jmh..", "bench.micro");
        library("com.sun.jna..", "lab.network");
        library("picocli..", "client.cli", "namesrv.node");
        library("io.micrometer..", "namesrv.metrics", "client.observe");
        library("io.prometheus..", "namesrv.metrics");
        library("com.sun.net.httpserver.."); // the HTTP port is served with Netty
        library(
                "com.google.protobuf..",
                "namesrv.server.admin",
                "namesrv.replication.lifecycle",
                "namesrv.replication.backup",
                "namesrv.replication.disk",
                "rpc.codec",
                "rpc.model",
                "rpc.wire",
                "namesrv.wire",
                "namesrv.server.console",
                "namesrv.state.command",
                "namesrv.state.machine",
                "namesrv.replication.apply",
                "namesrv.replication.peer",
                "namesrv.server.handler",
                "lab.traffic",
                "namesrv.server.watch",
                "namesrv.server.addresses",
                "client.cluster",
                "client.call",
                "client.route",
                "client.watch",
                "client.node",
                "client.cli");
    }

    private static void allow(String name, String... mayUse) {
        ALLOWED.put(name, new TreeSet<>(Set.of(mayUse)));
    }

    private static Set<String> with(Set<String> packages, String... others) {
        TreeSet<String> all = new TreeSet<>(packages);
        all.addAll(Set.of(others));
        return all;
    }

    private static void library(String packages, String... users) {
        LIBRARIES.put(packages, new TreeSet<>(Set.of(users)));
    }

    private static String packageOf(JavaClass type) {
        return type.getPackageName().startsWith(ROOT) ? type.getPackageName().substring(ROOT.length()) : "";
    }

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
    void everyPackageIsListed() {
        ArchRule rule = classes().should(new ArchCondition<>("be in a listed package") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                if (!ALLOWED.containsKey(packageOf(type))) {
                    events.add(SimpleConditionEvent.violated(
                            type, type.getName() + " is in a package that ArchitectureTest does not list"));
                }
            }
        });
        rule.check(CLASSES);
    }

    @Test
    void packagesUseOnlyWhatTheyAreAllowed() {
        ArchRule rule = classes().should(new ArchCondition<>("use only allowed packages") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                String own = packageOf(type);
                Set<String> allowed = ALLOWED.getOrDefault(own, Set.of());
                type.getDirectDependenciesFromSelf().forEach(dependency -> {
                    String other = packageOf(dependency.getTargetClass());
                    if (!other.isEmpty() && !other.equals(own) && !allowed.contains(other)) {
                        events.add(SimpleConditionEvent.violated(
                                type, own + " may not use " + other + ": " + dependency.getDescription()));
                    }
                });
            }
        });
        rule.check(CLASSES);
    }

    @Test
    void packagesFormNoCycle() {
        ArchRule rule = slices().matching("io.github.raftns.(**)").should().beFreeOfCycles();
        rule.check(CLASSES);
    }

    @Test
    void eachLibraryIsConfinedToItsPackages() {
        ArchRule rule = classes().should(new ArchCondition<>("use a library only where that is allowed") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                LIBRARIES.forEach((packages, users) -> {
                    DescribedPredicate<JavaClass> foreign = resideInAnyPackage(packages);
                    type.getDirectDependenciesFromSelf().forEach(dependency -> {
                        if (foreign.test(dependency.getTargetClass().getBaseComponentType())
                                && !users.contains(packageOf(type))) {
                            events.add(SimpleConditionEvent.violated(
                                    type,
                                    packages + " may only be used in " + users + ": " + dependency.getDescription()));
                        }
                    });
                });
            }
        });
        rule.check(CLASSES);
    }

    @Test
    void onlyReplicationTheProvisionalCopyAndNodeKnowTheMachine() {
        ArchRule rule = noClasses()
                .that()
                .resideOutsideOfPackages(
                        ROOT + "namesrv.state.machine",
                        ROOT + "namesrv.broker.provisional",
                        ROOT + "namesrv.replication.backup",
                        ROOT + "namesrv.node",
                        ROOT + "bench..")
                .and()
                .resideOutsideOfPackages(RAFT)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + "namesrv.state.machine");
        rule.check(CLASSES);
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
                .resideInAnyPackage(ROOT + "namesrv.state.machine", ROOT + "namesrv.state.command")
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

    /** Their iteration order is salted and changes with every start of a JVM: two replicas would write different bytes. */
    @Test
    void machineCallsNoSaltedFactory() {
        ArchRule rule = noClasses()
                .that()
                .resideInAnyPackage(ROOT + "namesrv.state.machine", ROOT + "namesrv.state.command")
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
    void nobodySleeps() {
        ArchRule rule = noClasses().should().callMethod(Thread.class, "sleep", long.class);
        rule.check(CLASSES);
    }

    @Test
    void onlyEntryPointsUseTheProcessEnvironment() {
        ArchRule rule = noClasses()
                .that()
                .resideOutsideOfPackages(
                        ROOT + "namesrv.node", ROOT + "client.cli", ROOT + "bench..", ROOT + "lab..", ROOT + "testkit")
                .and()
                .resideOutsideOfPackages(RAFT) // JRaft and bolt are configured by system properties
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
                .resideInAnyPackage(ROOT + "rpc.model", ROOT + "rpc.message", ROOT + "namesrv.state.command")
                .and()
                .areNotAnonymousClasses()
                .and()
                .doNotHaveFullyQualifiedName(ROOT + "rpc.model.TopicSetBuilder")
                .and()
                .doNotHaveFullyQualifiedName(ROOT + "rpc.model.TopicChunk$Builder")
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
                .areDeclaredInClassesThat()
                .resideOutsideOfPackages(RAFT)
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
