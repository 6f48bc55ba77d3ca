package dev.pileus.model.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Server;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.compare.ComparisonRow.Weight;
import dev.pileus.model.compare.Trait.Kind;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MemberComparisonTest {
    private static final Trait MTU = new Trait(Kind.PARENT_MTU, "lan");
    private static final Trait KERNEL = new Trait(Kind.KERNEL);
    private static final String IDS = "pileus:subuid 1000000:%1$s\npileus:subgid 1000000:%1$s\n";

    private Scene scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3");
    private final Map<String, MemberTraits> answers = new HashMap<>();
    private final Map<String, HostTraits> hosts = new HashMap<>();

    @Test
    void equalMembersShowNothing() {
        have(MTU, "9000", "9000", "9000");

        var comparison = compare();

        assertThat(comparison.notable()).isEmpty();
        assertThat(comparison.rows(Weight.EQUAL)).hasSize(1);
        assertThat(comparison.groups()).containsExactly(List.of("m1", "m2", "m3"));
        assertThat(comparison.summary().tone()).isEqualTo(Tone.OK);
        assertThat(said(comparison.summary().headline())).isEqualTo("The 3 members are equal.");
    }

    @Test
    void groupsEqualMembersAndPutsWhatMattersFirst() {
        have(KERNEL, "6.12.43", "6.12.48", "6.12.48");
        have(MTU, "1500", "9000", "9000");

        var comparison = compare();

        assertThat(comparison.groups()).containsExactly(List.of("m2", "m3"), List.of("m1"));
        assertThat(rows()).containsExactly("MATTERS parent_mtu:lan [m1]", "SHOWN kernel [m1]");
        assertThat(said(comparison.summary().headline())).isEqualTo("1 difference matters.");
    }

    @Test
    void anUnknownValueIsNeitherEqualNorDifferent() {
        have(MTU, "9000", "", "");
        have(KERNEL, "6.12.48", "6.12.48", "");

        assertThat(compare().rows())
                .singleElement()
                .satisfies(row ->
                        assertThat(said(row.text(List.of("m1", "m3"))))
                                .isEqualTo("6.12.48; unknown"))
                .returns(Weight.EQUAL, ComparisonRow::weight);
    }

    @Test
    void namesTheMembersThatWereNotCompared() {
        scene.silent("m2");
        answers.put("m1", MemberTraits.NONE);

        assertThat(compare().gaps())
                .map(gap -> said(gap.reason()))
                .containsExactly(
                        "m2 does not answer, and was not compared.",
                        "m3 did not describe itself, and was not compared.");
    }

    @Test
    void blamesALinkThatIsDownAlsoInTheMajority() {
        have(new Trait(Kind.PARENT_STATE, "lan"), "down", "missing", "up");

        assertThat(rows()).containsExactly("MATTERS parent_state:lan [m1, m2]");
    }

    @Test
    void comparesOnlyWhetherAnAddressIsSetAndNotWhenKeysAreHidden() {
        describe(
                "m1",
                Map.of(
                        "cluster.https_address",
                        "a:1",
                        "core.metrics_address",
                        "a:2",
                        "core.dns_address",
                        "a:53"),
                Map.of());
        describe(
                "m2",
                Map.of("cluster.https_address", "b:1", "core.metrics_address", "b:2"),
                Map.of());
        describe("m3", Map.of(), Map.of());

        assertThat(rows()).containsExactly("SHOWN key:core.dns_address [m2]");
    }

    @Test
    void aMissingBgpListenerMattersOnlyIfABridgeHasPeers() {
        describe(
                "m1",
                Map.of("cluster.https_address", "a:1", "core.bgp_address", "a:179"),
                Map.of());
        describe("m2", Map.of("cluster.https_address", "b:1"), Map.of());
        assertThat(rows()).containsExactly("SHOWN key:core.bgp_address [m2]");

        scene.bridge("lan", Map.of("bgp.peers.router.address", "192.0.2.1"));
        assertThat(rows()).containsExactly("MATTERS key:core.bgp_address [m2]");
    }

    @Test
    void comparesOnlyTheDriversOfPoolsAndNoFeaturesThatAreUntold() {
        scene.pool("fast", "zfs");
        var zfs = Map.of("Name", "zfs", "Version", "2.2");
        var lvm = Map.of("Name", "lvm", "Version", "2.03");
        describe(
                "m1",
                Map.of(),
                Map.of(
                        "storage_supported_drivers",
                        List.of(zfs, lvm),
                        "kernel_features",
                        Map.of("idmapped_mounts", "true")));
        describe(
                "m2",
                Map.of(),
                Map.of("storage_supported_drivers", List.of(zfs), "kernel_features", Map.of()));
        assertThat(rows()).isEmpty();

        describe("m3", Map.of(), Map.of("storage_supported_drivers", List.of(lvm)));
        assertThat(rows()).containsExactly("MATTERS storage_driver:zfs [m3]");
    }

    @Test
    void aSmallIdRangeMattersOnlyIfAContainerDoesNotFit() {
        printed(IDS.formatted(1_000_000_000), IDS.formatted(65_536), IDS.formatted(1_000_000_000));
        scene.running("m1", "web");
        assertThat(rows()).containsExactly("SHOWN id_range [m2]");

        scene.add(Guest.running("db").with("security.idmap.isolated", "true"));
        assertThat(rows()).containsExactly("MATTERS id_range [m2]");
        assertThat(said(compare().rows().getFirst().follows()))
                .isEqualTo("1 isolated container cannot start on m2.");
    }

    @Test
    void namesUsersAndGroupsWhereTheirRangesDiffer() {
        assertThat(said(IdRanges.text("100:65536" + HostTraits.GROUP_IDS + "100:99999")))
                .isEqualTo("users: 65536 from 100; groups: 99999 from 100");
    }

    @Test
    void aHostWithoutAnIdRangeMayUseTheDefault() {
        printed(IDS.formatted(1_000_000_000), IDS.formatted(1_000_000_000), "");
        scene.add(Guest.running("db").with("security.idmap.isolated", "true"));

        assertThat(rows()).containsExactly("SHOWN id_range [m3]");
    }

    @Test
    void showsPendingWorkAlsoIfAllMembersHaveIt() {
        var host = "pileus:lists 200000\npileus:pending libc6\npileus:pending curl\n";
        printed(host, host, host);

        var comparison = compare();

        assertThat(rows()).containsExactly("SHOWN updates [m1, m2, m3]");
        assertThat(said(comparison.summary().headline()))
                .isEqualTo("The 3 members are equal. 3 members have pending updates.");
        assertThat(said(comparison.rows().getFirst().follows()))
                .isEqualTo("The package lists are up to 2 days old.");
        assertThat(comparison.updatesDaemon()).isFalse();
    }

    @Test
    void noPendingUpdateIsToldWithTheAgeOfTheListsAndOnlyWithLists() {
        printed("pileus:lists 10\n", "pileus:lists 9000000\n", "");

        assertThat(compare().updateNotes())
                .map(MemberComparisonTest::said)
                .containsExactly(
                        "No update is pending on 2 members. The package lists are up to 104 days old.",
                        "Pending updates are unknown on m3, since apt has no usable package lists there.");
        assertThat(said(compare().summary().headline()))
                .isEqualTo("3 members are equal in what could be compared.");
    }

    @Test
    void findsAnUpdateOfTheDaemon() {
        printed("pileus:lists 10\npileus:pending incus-base\n", "", "");

        assertThat(compare().updatesDaemon()).isTrue();
    }

    @Test
    void aRebootIsDueForANewerKernelOfTheSameFlavour() {
        have(KERNEL, "6.1.0-9-amd64", "6.1.0-9-amd64", "6.1.0-9-amd64");
        var running = "pileus:running 6.1.0-9-amd64\npileus:installed 6.1.0-9-amd64\n";
        printed(
                running + "pileus:installed 6.1.0-18-amd64\n",
                running + "pileus:installed 6.1.0-18-cloud-amd64\n",
                running + "pileus:installed 6.1.0-7-amd64\npileus:installed linux-lts\n");

        assertThat(compare().pending(Kind.REBOOT)).containsExactly("m1");
        assertThat(said(compare().rows().getFirst().follows()))
                .isEqualTo("m1 has the kernel 6.1.0-18-amd64 installed.");
    }

    @Test
    void aThousandUnlikeMembersTakeFourColumns() {
        var names =
                IntStream.range(0, 1000).mapToObj(number -> "m" + number).toArray(String[]::new);
        scene = Scene.of(Software.INCUS_NEWEST, names);
        for (int number = 0; number < names.length; number++) {
            answers.put(
                    names[number],
                    MemberTraits.of(
                            Map.of(
                                    KERNEL,
                                    "6.12." + number % 50,
                                    MTU,
                                    number == 777 ? "1500" : "9000")));
        }

        var comparison = compare();

        assertThat(comparison.groups()).hasSize(51);
        assertThat(comparison.columns())
                .map(column -> said(column.title()))
                .containsExactly(
                        "m0, m50, m100, and 17 more",
                        "m777",
                        "m1, m51, m101, and 17 more",
                        "959 others");
        assertThat(said(comparison.rows().getLast().text(comparison.columns().getLast().members())))
                .isEqualTo("48 different values");
    }

    @ParameterizedTest
    @EnumSource
    void everyKindOfDifferenceHasItsTexts(Kind kind) {
        have(new Trait(kind, "x"), "1", "1", kind == Kind.REBOOT ? "yes" : "2");

        var row = compare().notable().getFirst();

        assertThat(row.weight() != Weight.MATTERS || kind.canMatter()).isTrue();
        assertThat(List.of(row.trait().title(), row.text(List.of("m1", "m3")), row.follows()))
                .map(MemberComparisonTest::said)
                .doesNotContain("");
    }

    /// Gives m1, m2 and so on a value; an empty one is unknown.
    private void have(Trait trait, String... values) {
        for (int index = 0; index < values.length; index++) {
            var own =
                    values[index].isEmpty()
                            ? MemberTraits.NONE
                            : MemberTraits.of(Map.of(trait, values[index]));
            answers.merge("m" + (index + 1), own, MemberTraits::and);
        }
    }

    private void printed(String... outputs) {
        for (int index = 0; index < outputs.length; index++) {
            answers.putIfAbsent("m" + (index + 1), MemberTraits.NONE);
            hosts.put("m" + (index + 1), HostTraits.parse(outputs[index], true));
        }
    }

    private void describe(
            String member, Map<String, String> config, Map<String, Object> environment) {
        var server =
                Json.mapper()
                        .convertValue(
                                Map.of("config", config, "environment", environment), Server.class);
        answers.put(member, DaemonTraits.of(server, scene.image()));
    }

    private Comparison compare() {
        ClusterImage image = scene.image();
        return new MemberAnswers(image, answers, 0).compare(new HostReadings(hosts, Map.of()));
    }

    private List<String> rows() {
        return compare().notable().stream()
                .map(row -> row.weight() + " " + row.trait().id() + " " + row.deviating())
                .toList();
    }

    /// Returns the English text, after checking that it is complete in both languages.
    private static String said(Phrase phrase) {
        for (var language : Language.values()) {
            assertThat(phrase.in(new Messages(language, Clock.systemUTC())))
                    .doesNotContain("compare.", "{", "}");
        }
        return phrase.in(new Messages(Language.ENGLISH, Clock.systemUTC()));
    }
}
