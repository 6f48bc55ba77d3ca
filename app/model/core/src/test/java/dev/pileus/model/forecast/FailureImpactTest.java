package dev.pileus.model.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Image;
import dev.pileus.model.cluster.InstanceKey;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailureImpactTest {
    private final Scene scene =
            Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3", "m4")
                    .running("m2", "web")
                    .stopped("m2", "old");

    @Test
    void oneOfThreeVotersCanFail() {
        var impact = FailureImpact.of(scene.image(), Set.of("m2"));

        assertThat(impact.votes()).isEqualTo(1);
        assertThat(impact.stopsDatabase()).isFalse();
        assertThat(impact.instances()).containsExactly(new InstanceKey("default", "web"));
        assertThat(impact.healing()).isZero();
        assertThat(impact.stopped()).isEqualTo(1);
        assertThat(impact.all()).isEqualTo(2);
    }

    @Test
    void aDomainWithTheMajorityTakesTheDatabaseAlong() {
        assertThat(FailureImpact.of(scene.image(), Set.of("m2", "m3")).stopsDatabase()).isTrue();
    }

    @Test
    void aMemberWithoutVoteTakesNone() {
        assertThat(FailureImpact.of(scene.image(), Set.of("m4")).votes()).isZero();
    }

    @Test
    void whoeverIsOfflineCannotFailAgain() {
        var image = scene.status("Offline", "m2").image();

        assertThat(FailureImpact.of(image, Set.of("m2")).votes()).isZero();
        assertThat(FailureImpact.of(image, Set.of("m3")).stopsDatabase()).isTrue();
    }

    @Test
    void namesImagesThatLieNowhereElse() {
        var image = scene.image("aaa", "m2").image("bbb", "m2", "m3").image();

        assertThat(FailureImpact.of(image, Set.of("m2")).images())
                .extracting(Image::fingerprint)
                .containsExactly("aaa");
        assertThat(FailureImpact.of(image, Set.of("m2", "m3")).images()).hasSize(2);
    }

    @Test
    void tellsWhenTheClusterStartsInstancesElsewhere() {
        var image = scene.config("cluster.healing_threshold", "30").image();

        assertThat(FailureImpact.of(image, Set.of("m2")).healing()).isEqualTo(30);
    }

    @Test
    void predictsEachFailureDomainAsItsMembers() {
        var image =
                scene.member("m2", "failure_domain", "rack")
                        .member("m3", "failure_domain", "rack")
                        .image();

        var impacts = FailureImpact.ofDomains(image);

        assertThat(impacts.get("rack")).isEqualTo(FailureImpact.of(image, Set.of("m2", "m3")));
        assertThat(impacts.get("default")).isEqualTo(FailureImpact.of(image, Set.of("m1", "m4")));
    }
}
