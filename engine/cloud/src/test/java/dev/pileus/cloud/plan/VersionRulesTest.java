package dev.pileus.cloud.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostReport.Feature;
import dev.pileus.cloud.Notice;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VersionRulesTest {
    private final FakeLan lan = new FakeLan();
    private final FakeHost a = server("a");
    private final FakeHost b = server("b");
    private final FakeHost c = server("c");

    @Test
    void erasesNothingIfAServerCannotUseTheKeysOfAnother() {
        b.lacking.add(Feature.USES_AES256K_KEYS);
        var spec = proposed(lan.survey()).spec();
        assertThat(spec.ceph()).isPresent();
        a.lacking.add(Feature.CREATES_AES_KEYS);

        assertThat(proposed(lan.survey()).spec().ceph()).isEmpty();
        assertThat(build(CloudPlan.of(spec, lan.survey())).notices())
                .map(Notice::subject)
                .containsExactly("b");
        assertThat(lan.log).isEmpty();
    }

    @Test
    void judgesAnAddedServerByTheKeyOfItsCluster() {
        build(proposed(lan.survey()));
        var d = server("d");
        d.lacking.addAll(Set.of(Feature.CREATES_AES_KEYS, Feature.USES_AES256K_KEYS));

        assertThat(proposed(lan.surveyToAdd(d)).obstacles()).isEmpty();
        lan.cephKey = "AgBzZWNyZXQ=";
        assertThat(proposed(lan.surveyToAdd(d)).obstacles())
                .map(Notice::subject)
                .containsExactly("d");
    }

    @Test
    void refusesAnOldZfsForANewCluster() {
        c.lacking.add(Feature.ZFS_IDMAP);
        var spec = proposed(lan.survey()).spec();

        assertThat(spec.localDriver()).isEqualTo("btrfs");
        assertThat(CloudPlan.of(spec.withLocalDriver("zfs"), lan.survey()).obstacles())
                .map(Notice::subject)
                .containsExactly("c");
    }

    @Test
    void extendsAClusterOnAnOldZfsWithACaution() {
        build(proposed(lan.survey()));
        var d = server("d");
        d.lacking.add(Feature.ZFS_IDMAP);
        var plan = proposed(lan.surveyToAdd(d));

        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.cautions()).map(Notice::subject).contains("d");
    }

    @Test
    void allowsALimitedCephFsButDoesNotProposeIt() {
        var spec = proposed(lan.survey()).spec();
        lan.hosts.forEach(host -> host.lacking.add(Feature.CEPHFS_IDMAP));
        var plan = CloudPlan.of(spec, lan.survey());

        assertThat(CloudProposal.defaultCeph(lan.survey()).cephfs()).isFalse();
        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.cautions()).map(Notice::subject).contains("a, b, c");
    }

    @Test
    void saysThatAnOlderServerIsNotChecked() {
        b.reported.removeIf(feature -> feature.contains("-"));
        var plan = proposed(lan.survey());

        assertThat(plan.cautions()).map(Notice::key).contains("plan.caution.unchecked");
        assertThat(build(plan).isDone()).isTrue();
        assertThat(lan.log).contains("a testPool").doesNotContain("b testPool");
    }

    private FakeHost server(String name) {
        var host = lan.add(name);
        host.reported.add("zfs");
        host.addDisk("/dev/sdb", 900, HostReport.Disk.State.FREE);
        return host;
    }

    private static CloudPlan proposed(Survey survey) {
        return CloudPlan.of(CloudProposal.of(survey, "id"), survey);
    }

    private static CloudBuild.Outcome build(CloudPlan plan) {
        return new CloudBuild(plan)
                .run(Set.copyOf(plan.erasures()), Optional.empty(), (_, _) -> {});
    }
}
