package dev.pileus.model.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Images;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.Trouble.Unreachable.Cause;
import dev.pileus.model.cluster.UnreadPart;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoadWatchTest {
    private static final int MEMBERS = 100;

    private final FakeSource source = new FakeSource();
    private final MemberObservations book = new MemberObservations();
    private volatile Instant now = Instant.EPOCH;

    @Test
    void probesALargeClusterAlthoughItsInstancesNeverArrive() throws InterruptedException {
        book.seen(
                IntStream.range(0, MEMBERS).mapToObj(at -> Images.member("m" + at)).toList(), now);
        var reads = new CountDownLatch(MEMBERS);
        try (var holder = new ClusterImageHolder(() -> now)) {
            var watch =
                    new LoadWatch(source, holder, book, Duration.ofSeconds(3), reads::countDown);
            now = now.plusSeconds(5);

            watch.ask();

            assertThat(holder.image().pending()).contains(UnreadPart.Part.INSTANCES);
            assertThat(reads.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    @Test
    void endsTheTrustInAMemberWhenItsPingVanishesOnTheWay() {
        assertThat(answersAfter(new Trouble.NoAnswer("on an open connection"))).isFalse();
        book.answered("m2", now);
        assertThat(answersAfter(new Trouble.Unreachable(Cause.TIMED_OUT, "on a new one")))
                .isFalse();
    }

    @Test
    void doesNotBlameAMemberWhenTheForwardingOneRefusesTheConnection() {
        assertThat(answersAfter(new Trouble.Unreachable(Cause.NOTHING_LISTENS, ""))).isTrue();
    }

    @Test
    void blamesNoMemberWhileEveryRequestHangs() {
        source.broken.put("ping ", new Trouble.NoAnswer("the leader has failed"));

        assertThat(answersAfter(new Trouble.NoAnswer(""))).isFalse();
        assertThat(book.isFailing("m2")).isFalse();
        assertThat(book.isOutdated(now)).isTrue();
    }

    private boolean answersAfter(Trouble ping) {
        source.broken.put("ping m2", ping);
        source.broken.put("resources", ping);
        book.seen(List.of(Images.member("m2")), now);
        try (var holder = new ClusterImageHolder(() -> now)) {
            new LoadWatch(source, holder, book, Duration.ofSeconds(3), () -> {}).read("m2", true);
        }
        return book.images(now, Duration.ofSeconds(20)).getFirst().answers();
    }
}
