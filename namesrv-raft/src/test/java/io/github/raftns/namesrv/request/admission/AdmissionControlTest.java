package io.github.raftns.namesrv.request.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

class AdmissionControlTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final AdmissionControl admission =
            new AdmissionControl(new AdmissionLimits(2, 100, 1, 1, 1, 1), new NodeMetrics(registry));

    @Test
    void theOuterPortsShareIsTakenFromTheMainPort() {
        AdmissionLimits node = new AdmissionLimits(4_096, 640 << 20, 4_096, 32, 256, 4_096);

        assertThat(node.outerShare()).isEqualTo(new AdmissionLimits(1, 1, 512, 4, 32, 512, 10 << 20));
        assertThat(node.withoutOuterShare())
                .isEqualTo(new AdmissionLimits(4_096, 640 << 20, 3_584, 28, 224, 3_584, 70 << 20));
    }

    @Test
    void aRequestClassAdmitsItsLimitAndShedsTheNextAtOnce() {
        Permit first = admission.registration(10, false).orElseThrow();
        assertThat(admission.registration(10, false)).isPresent();
        assertThat(admission.registration(10, false)).isEmpty();

        first.close();

        assertThat(admission.registration(10, false)).isPresent();
        assertThat(sheds("registration")).isEqualTo(1);
    }

    @Test
    void bytesAreLimitedToo() {
        Permit big = admission.registration(90, false).orElseThrow();
        assertThat(admission.registration(11, false)).isEmpty();
        Permit small = admission.registration(10, false).orElseThrow();
        small.close();

        big.close();

        assertThat(admission.registration(100, false)).isPresent();
    }

    @Test
    void aRegistrationShedForItsBytesKeepsNoSlot() {
        assertThat(admission.registration(100, false)).isPresent();
        assertThat(admission.registration(1, false)).isEmpty();

        assertThat(admission.registration(0, false)).isPresent();
    }

    @Test
    void requestClassesTakeNothingFromEachOther() {
        assertThat(admission.control(0)).isPresent();
        assertThat(admission.listing()).isPresent();
        assertThat(admission.nativeRequest()).isPresent();
        assertThat(admission.control(0)).isEmpty();
        assertThat(admission.listing()).isEmpty();
        assertThat(admission.nativeRequest()).isEmpty();

        assertThat(admission.registration(1, false)).isPresent();
        assertThat(sheds("control")).isEqualTo(1);
        assertThat(sheds("listing")).isEqualTo(1);
        assertThat(sheds("native")).isEqualTo(1);
        assertThat(sheds("registration")).isZero();
    }

    @Test
    void waitingReadsAndAdminWritesEachHaveAByteBudget() {
        AdmissionControl many = new AdmissionControl(new AdmissionLimits(1, 1, 9, 1, 1, 9), new NodeMetrics(registry));
        Permit read = many.waitingRead(2 << 20).orElseThrow();

        assertThat(many.waitingRead(1)).isEmpty();
        assertThat(many.waitingRead(0)).isPresent();
        assertThat(sheds("read")).isEqualTo(1);
        Permit change = many.control(2 << 20).orElseThrow();
        assertThat(many.control(1)).isEmpty();
        assertThat(sheds("control")).isEqualTo(1);

        read.close();
        read.close();
        assertThat(many.waitingRead(2 << 20)).isPresent();
        assertThat(many.waitingRead(1)).isEmpty();
        change.close();
        assertThat(many.control(1)).isPresent();
    }

    @Test
    void recountsGoOneAtATimeAndANativeRequestBesideThem() {
        AdmissionControl wide = new AdmissionControl(new AdmissionLimits(1, 1, 1, 1, 2, 1), new NodeMetrics(registry));
        Permit first = wide.recount().orElseThrow();
        assertThat(wide.recount()).isEmpty();
        Permit other = wide.nativeRequest().orElseThrow();
        assertThat(wide.nativeRequest()).isEmpty();

        first.close();
        Permit second = wide.recount().orElseThrow();
        assertThat(wide.nativeRequest()).isEmpty();

        second.close();
        other.close();
        assertThat(wide.recount()).isPresent();
    }

    @Test
    void aPermitGivenBackTwiceCountsOnce() {
        Permit permit = admission.registration(60, false).orElseThrow();
        permit.close();
        permit.close();
        assertThat(admission.registration(50, false)).isPresent();
        assertThat(admission.registration(50, false)).isPresent();

        assertThat(admission.registration(0, false)).isEmpty();
    }

    @Test
    void aRegistrationGrowsUpToTheBudgetAndReleasesAllOfIt() {
        GrowingPermit first = admission.registration(10, false).orElseThrow();
        assertThat(first.grow(50)).isTrue();
        GrowingPermit second = admission.registration(10, false).orElseThrow();
        assertThat(second.grow(31)).isFalse();
        assertThat(second.isTooLarge()).as("it fits once the others are done").isFalse();

        first.close();
        assertThat(second.grow(31)).isTrue();
        second.close();

        GrowingPermit alone = admission.registration(100, false).orElseThrow();
        assertThat(alone.grow(1)).isFalse();
        assertThat(alone.isTooLarge()).isTrue();
        alone.close();
        alone.close();
        assertThat(admission.registration(100, false)).isPresent();
        assertThat(admission.registration(1, false)).isEmpty();
    }

    @Test
    void aRegisteredBrokerHasReservedBytesThatOthersCannotTake() {
        AdmissionControl full =
                new AdmissionControl(new AdmissionLimits(8, 800, 1, 1, 1, 1), new NodeMetrics(registry));
        GrowingPermit hostile = full.registration(800, false).orElseThrow();
        assertThat(full.registration(1, false)).isEmpty();
        assertThat(sheds("registration")).isEqualTo(1);

        GrowingPermit renewal = full.registration(40, true).orElseThrow();
        assertThat(renewal.grow(60)).isTrue();
        assertThat(sheds("registration")).isEqualTo(1);
        assertThat(renewal.grow(1)).as("the reserve has an end").isFalse();
        assertThat(hostile.grow(1)).isFalse();

        renewal.close();
        assertThat(full.registration(100, true)).isPresent();
        hostile.close();
        assertThat(full.registration(800, false)).isPresent();
    }

    @Test
    void aRegisteredBrokerHasAReservedSlotThatOthersCannotTake() {
        AdmissionControl full =
                new AdmissionControl(new AdmissionLimits(8, 800, 1, 1, 1, 1), new NodeMetrics(registry));
        for (int i = 0; i < 8; i++) {
            assertThat(full.registration(1, i % 2 == 0)).isPresent();
        }

        assertThat(full.registration(1, false)).isEmpty();
        GrowingPermit renewal = full.registration(1, true).orElseThrow();
        assertThat(full.registration(1, true)).isEmpty();

        renewal.close();
        renewal.close();
        assertThat(full.registration(1, true)).isPresent();
        assertThat(full.registration(1, true)).isEmpty();
    }

    @Test
    void theBytesOfRegistrationsFollowTheHeap() {
        assertThat(AdmissionLimits.forHeap(200L << 20).registrationBytes()).isEqualTo(40L << 20);
        assertThat(AdmissionLimits.forHeap(1L << 20).registrationBytes()).isEqualTo(8L << 20);
        assertThat(AdmissionLimits.forHeap(4L << 30).registrationBytes())
                .as("300 bodies of 10,000 topics")
                .isGreaterThan(300 * 2_000_000L);
    }

    @Test
    void aLimitOfNothingIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> new AdmissionLimits(0, 1, 1, 1, 1, 1));
    }

    private double sheds(String lane) {
        return registry.counter("raftns.sheds", "lane", lane).count();
    }
}
