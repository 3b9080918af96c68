package io.github.raftns.cli.topics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicationTest {
    @ParameterizedTest
    @CsvSource({
        "1, brokerRole=ASYNC_MASTER",
        "2, brokerRole=SYNC_MASTER",
        "2, enableDLegerCommitLog=true dLegerPeers=n0-a:1;n1-b:1;n2-c:1;",
        "1, V5 brokerRole=SYNC_MASTER inSyncReplicas=1",
        "1, V5 brokerRole=ASYNC_MASTER inSyncReplicas=2",
        "3, V5 brokerRole=SYNC_MASTER inSyncReplicas=3 enableAutoInSyncReplicas=true",
        "1, V5 brokerRole=SYNC_MASTER inSyncReplicas=3 enableAutoInSyncReplicas=true enableSlaveActingMaster=true",
        "2, V5 enableControllerMode=true inSyncReplicas=2",
        "1, V5 enableControllerMode=true inSyncReplicas=2 allAckInSyncStateSet=true",
        "2, V5 enableControllerMode=true minInSyncReplicas=2 allAckInSyncStateSet=true"
    })
    void theMastersSettingsSayHowManyCopiesASendNeeds(int copies, String settings) {
        String lines = settings.replace("V5", "reviveQueueNum=8").replace(' ', '\n');

        assertThat(Replication.copiesNeeded(BrokerSettings.parse(lines))).isEqualTo(copies);
    }
}
