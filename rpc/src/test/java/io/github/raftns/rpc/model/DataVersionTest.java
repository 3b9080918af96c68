package io.github.raftns.rpc.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DataVersionTest {
    private final DataVersion version = new DataVersion(1, 20_000, 7);

    @Test
    void aLaterStampOrAHigherCountIsNewer() {
        assertThat(new DataVersion(1, 20_001, 7).isNewerThan(version)).isTrue();
        assertThat(new DataVersion(1, 20_000, 8).isNewerThan(version)).isTrue();
        assertThat(new DataVersion(1, 20_000, 7).isNewerThan(version)).isFalse();
        assertThat(new DataVersion(1, 19_999, 6).isNewerThan(version)).isFalse();
    }

    @Test
    void aBrokerWhoseClockWasSetBackOrStoreWipedGoesOn() {
        assertThat(new DataVersion(1, 12_000, 8).isNewerThan(version)).isTrue();
        assertThat(new DataVersion(1, 21_000, 1).isNewerThan(version)).isTrue();
    }

    @Test
    void aLowerCounterIsOlderUnlessAnotherPartIsLater() {
        assertThat(new DataVersion(1, 20_000, 6).isOlderThan(version)).isTrue();
        assertThat(new DataVersion(0, 19_999, 6).isOlderThan(version)).isTrue();
        assertThat(new DataVersion(1, 20_001, 6).isOlderThan(version)).isFalse();
        assertThat(new DataVersion(2, 19_999, 6).isOlderThan(version)).isFalse();
    }

    @Test
    void anEqualOrHigherCounterIsNeverOlder() {
        assertThat(new DataVersion(1, 19_999, 7).isOlderThan(version)).isFalse();
        assertThat(new DataVersion(0, 12_000, 8).isOlderThan(version)).isFalse();
    }

    @Test
    void anotherStateVersionOutdoesBoth() {
        assertThat(new DataVersion(2, 1, 1).isNewerThan(version)).isTrue();
        assertThat(new DataVersion(0, 30_000, 99).isNewerThan(version)).isFalse();
    }
}
