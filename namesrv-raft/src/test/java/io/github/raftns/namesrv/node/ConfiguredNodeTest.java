package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.node.config.ConfigFile;
import io.github.raftns.namesrv.server.handler.ConfigRefused;
import io.github.raftns.namesrv.state.row.ClusterSettings;
import io.github.raftns.rpc.model.ClusterSetting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfiguredNodeTest {
    @TempDir
    Path directory;

    @Test
    void clusterSettingsAreShownWithTheirReplicatedValuesWhateverTheFileSays() throws Exception {
        ConfiguredNode node = node("orderMessageEnable=true\nserverSocketBacklog=77\n");

        assertThat(node.values(ClusterSettings.DEFAULT.with(ClusterSetting.SUPPORT_ACTING_MASTER, true)))
                .containsEntry("orderMessageEnable", "false")
                .containsEntry("supportActingMaster", "true")
                .containsEntry("serverSocketBacklog", "77")
                .containsEntry("listenPort", "9876");
    }

    @Test
    void aKeyThatTheOperatorLocksIsLockedBeforeAnythingElseIsValidated() throws Exception {
        ConfiguredNode node = node("configBlackList=supportActingMaster; orderMessageEnable\n");

        assertThatThrownBy(() -> node.validate(new TreeMap<>(Map.of("orderMessageEnable", "true", "aaa", "1"))))
                .isInstanceOf(ConfigRefused.class)
                .hasMessage("orderMessageEnable is locked");
        assertThatThrownBy(() -> node.validate(new TreeMap<>(Map.of("enableTopicList", "true", "aaa", "1"))))
                .isInstanceOf(ConfigRefused.class)
                .hasMessage("unknown key aaa");
        assertThat(node.validate(new TreeMap<>(Map.of("enableTopicList", "false"))))
                .isEqualTo(Map.of(ClusterSetting.ENABLE_TOPIC_LIST, false));
    }

    private ConfiguredNode node(String text) throws Exception {
        return new ConfiguredNode(ConfigFile.read(
                Files.writeString(directory.resolve("node.properties"), text), directory, new Properties()));
    }
}
