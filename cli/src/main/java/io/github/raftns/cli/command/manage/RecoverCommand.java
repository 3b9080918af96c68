package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.HttpFallback;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.ListConverter;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.RecoverCluster;
import io.github.raftns.rpc.wire.RecoveryPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Implements {@code ns recover}, which plans or carries out the recovery of a cluster that has lost its majority. */
@Command(
        name = "recover",
        description = {
            "Recovers a cluster that has lost its majority for good, from the surviving node with the newest log.",
            "Without --confirm it changes nothing and prints the plan, what may be lost,"
                    + " and the command that carries it out."
        },
        footer = {"  ns recover", "  ns recover --confirm HISTORY_ID --lost 2,3"})
public final class RecoverCommand implements Callable<Integer> {
    /** The printed command repeats all other options, so that it reaches the same nodes with the same rights. */
    private static final List<String> NOT_REPEATED = List.of("--json", "--confirm", "--lost");

    @Mixin
    private AdminOptions admin;

    @Mixin
    private HttpFallback http;

    @Option(names = "--confirm", paramLabel = "HISTORY_ID", description = "Carry out the plan that names this history.")
    private String confirm;

    @Option(
            names = "--lost",
            paramLabel = "ID",
            converter = ListConverter.Words.class,
            description = "A voter that does not answer and is lost for good. Every silent voter must be named.")
    private List<String> lost;

    @Spec
    private CommandSpec spec;

    RecoverCommand() {}

    @Override
    public Integer call() throws CliFailure {
        if (confirm != null && confirm.isBlank()) {
            throw new ParameterException(
                    spec.commandLine(), "--confirm is empty; give the history id that 'ns recover' prints");
        }
        NsContext ns = admin.ns();
        AdminRequest request = AdminRequest.newBuilder()
                .setRecover(RecoverCluster.newBuilder()
                        .setConfirm(confirm == null ? "" : confirm)
                        .addAllLost(lost == null ? List.of() : lost))
                .build();
        AdminReply reply;
        try (AdminCaller caller = admin.open(http.addresses(ns.addresses()))) {
            reply = caller.call(request, new OnlyWaitOnceBegun()).done();
        }
        if (confirm != null || !reply.hasPlan()) {
            Summaries.printDone(ns, reply);
        } else if (ns.json()) {
            PlanJson plan = new PlanJson(reply.getPlan(), command(reply.getPlan()));
            Json.print(ns.out(), new Report(reply.getMessage(), plan, Summaries.cluster(reply)));
        } else {
            print(ns, reply);
        }
        return 0;
    }

    private void print(NsContext ns, AdminReply reply) {
        RecoveryPlan plan = reply.getPlan();
        Summaries.print(ns, reply.getCluster());
        ns.print("");
        ns.print("Plan: history " + plan.getHistoryId() + " ends. A new one continues from node " + plan.getSourceId()
                + ", whose log ends at index " + plan.getLastLogIndex() + " in term " + plan.getLastLogTerm() + ".");
        if (plan.getSilentVotersCount() > 0) {
            ns.print("Voters that do not answer and are declared lost: "
                    + String.join(", ", plan.getSilentVotersList()));
        }
        if (plan.getMayBeLostCount() > 0) {
            ns.print("What may be lost:");
            plan.getMayBeLostList().forEach(line -> ns.print("- " + line));
        }
        ns.print("");
        ns.print("Nothing has changed. To carry out the plan, run:");
        ns.print(command(plan));
    }

    private record Report(String message, PlanJson plan, Optional<Summaries.ClusterJson> cluster) {}

    private record PlanJson(
            String historyId,
            String source,
            long lastLogTerm,
            long lastLogIndex,
            List<String> silentVoters,
            List<String> mayBeLost,
            String command) {
        PlanJson(RecoveryPlan plan, String command) {
            this(
                    plan.getHistoryId(),
                    plan.getSourceId(),
                    plan.getLastLogTerm(),
                    plan.getLastLogIndex(),
                    plan.getSilentVotersList(),
                    plan.getMayBeLostList(),
                    command);
        }
    }

    private String command(RecoveryPlan plan) {
        List<String> words = new ArrayList<>(List.of("ns", "recover", "--confirm", plan.getHistoryId()));
        plan.getSilentVotersList().forEach(id -> words.addAll(List.of("--lost", id)));
        words.addAll(repeatedOptions(spec.root().commandLine().getParseResult()));
        return words.stream().map(ShellText::quoted).collect(Collectors.joining(" "));
    }

    /** Returns the options that the printed command must repeat. They may stand before or after the command's name. */
    static List<String> repeatedOptions(ParseResult root) {
        List<String> words = new ArrayList<>();
        for (ParseResult given = root; given != null; given = given.subcommand()) {
            for (OptionSpec option : given.matchedOptionsSet()) {
                String name = Stream.of(option.names())
                        .filter(each -> each.startsWith("--"))
                        .findFirst()
                        .orElseThrow();
                if (NOT_REPEATED.contains(name)) {
                    continue;
                }
                if (option.arity().max() == 0) {
                    words.add(name);
                } else {
                    option.originalStringValues().forEach(value -> words.addAll(List.of(name, value)));
                }
            }
        }
        return words;
    }

    /**
     * Makes retries only wait once the recovery has begun. The recovering node may stop answering for a while, and
     * another node must not conclude that it is lost and start a second recovery.
     */
    private static final class OnlyWaitOnceBegun implements AdminCaller.Repetition {
        @Override
        public AdminRequest next(AdminRequest sent, AdminReply reply) {
            return reply.getResult() == AdminResult.PENDING
                    ? sent.toBuilder()
                            .setRecover(sent.getRecover().toBuilder().setWaitOnly(true))
                            .build()
                    : sent;
        }
    }
}
