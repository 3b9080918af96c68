package io.github.raftns.cli.command.config;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.Converters;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.PropertiesBody;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.NearNames;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns config}, which shows and changes the cluster settings. */
@Command(
        name = "config",
        description = "Lists the settings that hold for the whole cluster, with their meanings and defaults.",
        synopsisSubcommandLabel = "[COMMAND]",
        footer = {"  ns config", "  ns config set orderMessageEnable true"},
        subcommands = {ConfigCommand.Get.class, ConfigCommand.Change.class})
public final class ConfigCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    ConfigCommand() {}

    /** Reads the key of a cluster setting. */
    static final class Key implements CommandLine.ITypeConverter<ClusterSetting> {
        @Override
        public ClusterSetting convert(String text) {
            List<String> keys =
                    Stream.of(ClusterSetting.values()).map(ClusterSetting::key).toList();
            return Stream.of(ClusterSetting.values())
                    .filter(setting -> setting.key().equals(text))
                    .findFirst()
                    .orElseThrow(() -> new CommandLine.TypeConversionException("'" + text
                            + "' is none of the settings that 'ns config' lists, and any other key is set in a node's file"
                            + NearNames.question(text, keys)));
        }
    }

    /** Reads true or false as a text, because picocli would take an empty boolean for false. */
    static final class Value implements CommandLine.ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return Converters.converted(text, typed -> Converters.oneOf(typed, "true", "false"));
        }
    }

    @Command(
            name = "get",
            description = "Prints the value of one cluster setting.",
            footer = "  ns config get orderMessageEnable")
    static final class Get implements Callable<Integer> {
        @ParentCommand
        private ConfigCommand parent;

        @Parameters(paramLabel = "KEY", converter = Key.class, description = "The setting's key.")
        private ClusterSetting setting;

        @Override
        public Integer call() throws CliFailure {
            String value = parent.read().get(setting);
            parent.print(setting, value, value);
            return 0;
        }
    }

    @Command(
            name = "set",
            description = "Changes one setting for the whole cluster, durably and at once.",
            footer = "  ns config set orderMessageEnable true")
    static final class Change implements Callable<Integer> {
        @ParentCommand
        private ConfigCommand parent;

        @Parameters(index = "0", paramLabel = "KEY", converter = Key.class, description = "The setting's key.")
        private ClusterSetting setting;

        @Parameters(
                index = "1",
                arity = "1",
                paramLabel = "VALUE",
                converter = Value.class,
                description = "true or false.")
        private String value;

        @Override
        public Integer call() throws CliFailure {
            NsContext ns = parent.ns;
            try (Nodes nodes = ns.connect()) {
                ns.signWithTokenIfPossible(nodes);
                FirstAnswer.toChange(
                        ns,
                        nodes,
                        ClusterStatus.take(nodes, ns.addresses()).leaderFirst(),
                        node -> node.changeSetting(setting.key(), value));
            }
            parent.print(setting, value, "the cluster has " + setting.key() + "=" + value);
            return 0;
        }
    }

    @Override
    public Integer call() throws CliFailure {
        Map<ClusterSetting, String> values = read();
        if (ns.json()) {
            Json.print(
                    ns.out(),
                    values.entrySet().stream()
                            .map(each -> new SettingJson(each.getKey(), each.getValue()))
                            .toList());
        } else {
            Table table = new Table("KEY", "VALUE", "DEFAULT", "MEANING WHEN TRUE");
            values.forEach((setting, value) ->
                    table.row(setting.key(), value, Boolean.toString(setting.initialValue()), setting.meaning()));
            table.printTo(ns.out());
        }
        return 0;
    }

    private Map<ClusterSetting, String> read() throws CliFailure {
        try (Nodes nodes = ns.connect()) {
            ClusterStatus clusterStatus = ClusterStatus.take(nodes, ns.addresses());
            Answer<EncodedBody> answer =
                    FirstAnswer.of(ns, nodes, clusterStatus.leaderFirst(), NodeConnection::configuration);
            FirstAnswer.warnUnlessFromLeader(ns, clusterStatus, answer, "the values may be out of date");
            Map<String, String> all = PropertiesBody.decode(answer.value().buffer());
            Map<ClusterSetting, String> values = new EnumMap<>(ClusterSetting.class);
            for (ClusterSetting setting : ClusterSetting.values()) {
                values.put(setting, all.get(setting.key()));
            }
            return values;
        } catch (BodyException unreadable) {
            throw new CliFailure("the node's configuration cannot be read: " + unreadable.getMessage());
        }
    }

    private void print(ClusterSetting setting, String value, String line) {
        if (ns.json()) {
            Json.print(ns.out(), new SettingJson(setting, value));
        } else {
            ns.print(line);
        }
    }

    private record SettingJson(
            String key,
            boolean value,
            @JsonProperty("default") boolean initial,
            String meaning) {
        SettingJson(ClusterSetting setting, String value) {
            this(setting.key(), Boolean.parseBoolean(value), setting.initialValue(), setting.meaning());
        }
    }
}
