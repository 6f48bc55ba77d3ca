package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.Deadline;
import dev.pileus.model.hosts.HostAccessCheck.Kind;
import dev.pileus.model.hosts.HostAccessCheck.Result;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostAccessCheckTest {

    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final HostReply DENIED =
            new HostReply.NotConnected("", "rot@m: Permission denied (publickey).");

    private final AtomicInteger logins = new AtomicInteger();

    @Test
    void saysForEachMemberHowItWasReachedOrWhyNot() throws Exception {
        var replies =
                List.of(
                        own(0),
                        new HostReply.Succeeded("pileus-by-sudo\n" + row(1)),
                        own(0),
                        DENIED,
                        new HostReply.Succeeded(""));

        var results = check(6, Deadline.never(), replies::get);

        assertThat(results)
                .map(result -> result.member() + " " + result.text().in(ENGLISH))
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("m2").contains("belongs to m0:8443"),
                        line -> assertThat(line).startsWith("m3").contains("Permission denied"),
                        line ->
                                assertThat(line)
                                        .startsWith("m4")
                                        .contains("no database of a member in /state"),
                        line -> assertThat(line).isEqualTo("m5 Handled by hand."),
                        line -> assertThat(line).startsWith("m0 Reached as root"),
                        line -> assertThat(line).startsWith("m1 Reached by sudo"));
        assertThat(HostAccessCheck.summary(results).headline().in(ENGLISH))
                .contains("2 of 5 members");
    }

    @Test
    void givesUpAfterAFewRejectedLogins() throws Exception {
        var results = check(1000, Deadline.never(), _ -> DENIED);

        assertThat(logins).hasValue(HostRound.MOST_REJECTIONS);
        assertThat(results)
                .hasSize(1000)
                .filteredOn(result -> result.kind() == Kind.UNTESTED)
                .hasSize(994);
    }

    @Test
    void aFewAcceptedLoginsDoNotAllowHundredsOfRejectedOnes() throws Exception {
        check(1000, Deadline.never(), number -> number < 3 ? own(number) : DENIED);

        assertThat(logins).hasValueLessThan(20);
    }

    @Test
    void deadMembersDoNotEndTheTest() throws Exception {
        var dead =
                new HostReply.NotConnected(
                        "", "ssh: connect to host m port 22: Connection timed out");

        var results = check(1000, Deadline.never(), number -> number < 100 ? dead : own(number));

        assertThat(results).filteredOn(result -> result.kind() == Kind.WORKS).hasSize(900);
    }

    @Test
    void beginsNoLoginOnceItsTimeIsOver() throws Exception {
        var results = check(3, Deadline.in(Duration.ZERO), HostAccessCheckTest::own);

        assertThat(logins).hasValue(0);
        assertThat(HostAccessCheck.summary(results).tone()).isEqualTo(Tone.CAUTION);
    }

    private static HostReply own(int number) {
        return new HostReply.Succeeded(row(number));
    }

    private static String row(int number) {
        var address = "m" + number + ":8443";
        return "=" + (char) (2 * address.length() + 13) + "cluster.https_address" + address;
    }

    private record Shell(String host, Supplier<HostReply> reply) implements CommandShell {

        @Override
        public HostReply run(String command, String input) {
            return reply.get();
        }
    }

    /// Tests the members m0, m1 and so on, of which m5 is handled by hand.
    private List<Result> check(int count, Deadline end, IntFunction<HostReply> replies)
            throws InterruptedException {
        var access = HostAccess.ssh("{member}").with("m5", HostAccess.Host.BY_HAND);
        var hosts =
                new Hosts(
                        access,
                        "/state",
                        host ->
                                new Shell(
                                        host,
                                        () -> {
                                            logins.incrementAndGet();
                                            return replies.apply(
                                                    Integer.parseInt(host.substring(1)));
                                        }),
                        false);
        var members =
                IntStream.range(0, count)
                        .mapToObj(number ->
                                new HostTarget("m" + number, "https://m" + number + ":8443"))
                        .toList();
        return new HostAccessCheck(hosts, end).run(members, _ -> {});
    }
}
