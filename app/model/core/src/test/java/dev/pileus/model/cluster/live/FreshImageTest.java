package dev.pileus.model.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Images;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreshImageTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final FakeSource source = new FakeSource();

    private ClusterImage read() throws InterruptedException {
        return FreshImage.read(
                source, () -> source, EnumSet.allOf(Part.class), TIMEOUT, InstantSource.system());
    }

    @Test
    void readsEveryPartAndEveryMember() throws InterruptedException {
        source.members =
                IntStream.range(0, 1000).mapToObj(index -> Images.member("m" + index)).toList();

        var image = read();

        assertThat(image.pending()).isEmpty();
        assertThat(image.unread()).isEmpty();
        assertThat(image.members())
                .hasSize(1000)
                .allMatch(one -> one.answers() && one.load().isPresent());
        assertThat(source.count("members")).isOne();
    }

    @Test
    void asksAgainAfterAQuickFailure() throws InterruptedException {
        source.members = List.of(Images.member("m1"), Images.member("m2"));
        source.broken.put("ping m2", new Trouble.Refused(500, "EOF"));

        var image =
                FreshImage.read(
                        source,
                        () -> source,
                        Set.of(),
                        Duration.ofSeconds(3),
                        InstantSource.fixed(Instant.EPOCH));

        assertThat(source.count("ping m1")).isOne();
        assertThat(source.count("ping m2")).isEqualTo(2);
        assertThat(image.member("m2").orElseThrow().reachability().hasFailed()).isTrue();
    }

    @Test
    void aSlowCephDoesNotHideThatAMemberAnswers() throws InterruptedException {
        source.members = List.of(Images.member("m1"));
        source.pools =
                Scene.of(Software.INCUS_NEWEST, "m1")
                        .pool("remote", "ceph")
                        .pool("local", "dir")
                        .image()
                        .definitions()
                        .pools();
        source.broken.put("state m1", new Trouble.NoAnswer("timeout"));
        assertThat(read().members().getFirst().load().orElseThrow().pools())
                .containsOnlyKeys("local");
    }

    @Test
    void aPartThatFailsCostsNoOther() throws InterruptedException {
        source.broken.put("warnings", new Trouble.Refused(500, "broken"));

        assertThat(read().unread())
                .containsExactly(new UnreadPart(Part.WARNINGS, new Trouble.Refused(500, "broken")));
    }

    @Test
    void readsNothingElseWithoutTheMembers() throws InterruptedException {
        source.broken.put("members", new Trouble.NoLeader("no leader"));

        assertThat(read().link()).isInstanceOf(Link.Interrupted.class);
        assertThat(source.count("instances")).isZero();
    }
}
