package dev.pileus.cloud.removal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ClusterMember;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.ServiceAddress;
import dev.pileus.cloud.removal.CephRemoval.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CephRemovalTest {
    private final FakeCeph ceph = new FakeCeph();
    private final List<String> names = new ArrayList<>(List.of("m1", "m2", "m3", "m4"));
    private final Set<String> unmarked = new TreeSet<>();
    private final Set<String> evacuated = new TreeSet<>();
    private final Watcher progress = new Watcher();

    private static final class Watcher implements CephRemoval.Progress {
        final List<String> warnings = new ArrayList<>();
        final List<String> drained = new ArrayList<>();
        boolean stopsInDrain;

        @Override
        public void draining(int left, int total) {
            drained.add(left + "/" + total);
        }

        @Override
        public void warn(Notice notice) {
            warnings.add(notice.key());
        }

        @Override
        public boolean isStopped() {
            return stopsInDrain && !drained.isEmpty();
        }
    }

    private CephRemoval removal(String name) {
        var members = names.stream().map(this::member).toList();
        return new CephRemoval(members, name, ceph, () -> unmarked.add(name), Duration.ZERO);
    }

    private ClusterMember member(String name) {
        var service = new ServiceAddress("192.0.2." + name.substring(1), 9445, "a".repeat(64));
        var status = evacuated.contains(name) ? "Evacuated" : "Online";
        return new ClusterMember(
                name,
                "",
                false,
                ceph.silent.contains(name) ? "Offline" : status,
                "",
                "",
                List.of(),
                "",
                "",
                unmarked.contains(name) ? Map.of() : Map.of(ServiceAddress.KEY, service.encode()),
                List.of());
    }

    @Test
    void handsOverDrainsPurgesAndCleansUp() {
        assertThat(removal("m1").check())
                .isEqualTo(new RemovalCheck(List.of(), List.of(Step.values()), List.of("m4"), 1));
        assertThat(ceph.changes).isEmpty();

        removal("m1").run(progress);

        assertThat(ceph.changes)
                .containsExactly(
                        "monitor m4 192.0.2.4",
                        "manager m4",
                        "drain m1",
                        "drain m1",
                        "drain m1",
                        "purge m1",
                        "remove m1");
        assertThat(progress.drained).containsExactly("2/2", "1/2", "0/2");
        assertThat(progress.warnings).isEmpty();
        assertThat(unmarked).containsExactly("m1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void finishesWhenRunAgainAfterAnyChange(int change) {
        ceph.breakAfter = change;
        assertThatThrownBy(() -> removal("m1").run(progress)).isInstanceOf(CloudException.class);
        assertThat(unmarked).isEmpty();

        removal("m1").run(progress);

        var rest = List.of("m2", "m3", "m4");
        assertThat(List.of(ceph.monitors, ceph.managers, ceph.osds, ceph.files))
                .containsOnly(Set.copyOf(rest));
        assertThat(unmarked).containsExactly("m1");
    }

    @Test
    void handsNothingOverForMemberWithoutMonitor() {
        assertThat(removal("m4").check().steps())
                .containsExactly(Step.DRAIN, Step.PURGE, Step.CLEAN_UP);
    }

    @Test
    void refusesToLoseAMonitorWhileTheSpareMemberIsNotOnline() {
        evacuated.add("m4");

        assertThatThrownBy(() -> removal("m1").run(progress))
                .hasMessageContaining("Bring m4 back first");
        assertThat(ceph.changes).isEmpty();
    }

    @Test
    void needsNoOnlineSpareOnceTheMonitorIsHandedOver() {
        names.add("m5");
        evacuated.add("m5");
        assertThat(removal("m1").check().notices()).isEmpty();

        removal("m1").run(Step.HAND_OVER, progress);

        assertThat(removal("m1").check().notices()).isEmpty();
    }

    @Test
    void warnsOfFewerMonitorsIfThereIsNoSpareMember() {
        names.remove("m4");
        ceph.osds.remove("m4");

        assertThat(removal("m1").check().notices())
                .containsExactly(Notice.warning("removal.monitors.fewer", "m1", 2));
        assertThat(removal("m1").check().losesMonitor()).isTrue();
    }

    @Test
    void takesDisksBackInWhenStopped() {
        progress.stopsInDrain = true;

        assertThatThrownBy(() -> removal("m4").run(progress)).hasMessageContaining("in use again");

        assertThat(ceph.changes).containsExactly("drain m4", "cancel m4");
        assertThat(unmarked).isEmpty();
    }

    @Test
    void purgesDeadMemberAndSaysThatItsFilesAreLeft() {
        ceph.silent.add("m1");

        removal("m1").run(progress);

        assertThat(ceph.changes).endsWith("purge m1");
        assertThat(progress.warnings).containsExactly("removal.files.left");
        assertThat(unmarked).containsExactly("m1");
    }

    @Test
    void refusesEveryStepIfDataWouldBeLost() {
        ceph.silent.add("m1");
        ceph.objections.add(Notice.error("test.loss"));

        assertThatThrownBy(() -> removal("m1").run(progress)).hasMessageContaining("test.loss");
        for (var step : Step.values()) {
            assertThatThrownBy(() -> removal("m1").run(step, progress))
                    .hasMessageContaining("test.loss");
        }
        assertThat(ceph.changes).isEmpty();
        assertThat(unmarked).isEmpty();
    }

    @Test
    void refusesIfNoOtherMemberAnswers() {
        ceph.silent.addAll(List.of("m2", "m3", "m4"));

        assertThat(removal("m1").check().notices())
                .extracting(Notice::key)
                .containsExactly("removal.unasked", "test.silent");
        assertThatThrownBy(() -> removal("m1").run(progress))
                .hasMessageContaining("could not be asked");
        assertThat(unmarked).isEmpty();
    }

    @Test
    void keepsMarkerWhileCephHasDaemonsThere() {
        ceph.silent.add("m1");

        assertThatThrownBy(() -> removal("m1").run(Step.CLEAN_UP, progress))
                .hasMessageContaining("still has daemons");
        assertThat(unmarked).isEmpty();
    }

    @Test
    void refusesMemberThatWasRenamed() {
        names.set(3, "m9");

        assertThatThrownBy(() -> removal("m9").run(progress)).hasMessageContaining("named m4");
        assertThat(ceph.changes).isEmpty();
    }

    @Test
    void refusesBeforeAnyChangeWhileCephListsAFormerMember() {
        ceph.osds.add("m7");

        assertThatThrownBy(() -> removal("m1").run(progress))
                .hasMessageContainingAll("m7", "ceph osd purge");
        assertThat(ceph.changes).isEmpty();

        ceph.osds.remove("m7");
        removal("m1").run(progress);

        assertThat(unmarked).containsExactly("m1");
    }

    @Test
    void tellsAPurgedMemberHowToPurgeAFormerMember() {
        ceph.osds.remove("m4");
        ceph.osds.add("m7");

        assertThatThrownBy(() -> removal("m4").run(progress))
                .hasMessageContainingAll("m7", "old name", "ceph osd purge");
    }

    @Test
    void refusesLastMemberWithCeph() {
        unmarked.addAll(List.of("m2", "m3", "m4"));

        assertThat(removal("m1").check().notices())
                .containsExactly(Notice.error("removal.last", "m1"));
    }

    @Test
    void leavesMemberWithoutMarkerAlone() {
        unmarked.add("m1");

        removal("m1").run(progress);

        assertThat(removal("m1").check()).isEqualTo(RemovalCheck.NOTHING);
        assertThat(ceph.changes).isEmpty();
    }
}
